# Match rules, and changes to several matches.
