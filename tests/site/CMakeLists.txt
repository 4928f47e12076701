# The web app for supporters, clubs and referees.
