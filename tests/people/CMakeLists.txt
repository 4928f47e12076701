# People in a league.

# One identity.

# A person's page, export and erasure.

# Accounts, retention and caches.

