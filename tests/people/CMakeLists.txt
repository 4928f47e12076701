# People in a league.

# One identity.

# A person's page, export and erasure.

# Accounts, retention and caches.
touchline_node_test(account_deletion_test people/account_deletion_test.mjs LABELS api)

