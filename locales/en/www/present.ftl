present_start = Present
present_reveal = Reveal outcomes
