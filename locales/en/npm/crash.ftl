# www/boot.js has a copy of the crash_ messages. Update it with `UPDATE_EXPECT=1 npm run build` in web/npm.

crash_title = kubeloupe stopped because of an internal error.
crash_recovered = Your work was recovered. You can restore it, or save it as a scenario file.
crash_not_recovered = Your work could not be recovered. Your files are unchanged.
crash_restore = Restart and restore
crash_restart = Restart
crash_save_scenario = Save scenario
crash_save_report = Save error report
crash_report = Error report
crash_privacy = The report describes the error and what was open. It is not sent anywhere.
crash_too_large = The scenario is too large to restore automatically. Save it, reload the page, and open the saved file.
crash_start_failed = kubeloupe could not start
element_all_stopped = All simulations on this page have stopped. The rest of the page is not affected.
