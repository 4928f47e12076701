# The admin pages that set a league up.
