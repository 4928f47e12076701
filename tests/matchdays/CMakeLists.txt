# The admin pages for matches.
