# Joined leagues, and clubs' accounts.
