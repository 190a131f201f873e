share_rejected = This view cannot open the link or file. { $cause }
share_invalid_options = Its settings are damaged or come from a newer version of kubeloupe. Ask for a new link.
share_invalid_option = The setting "{ $name }" has an invalid value. Ask for a new link.
share_unknown_preset = This version of kubeloupe has no preset named "{ $name }". Ask for the scenario file instead.
