present_start = Present
present_stop = Exit presentation
present_reveal = Reveal outcomes
