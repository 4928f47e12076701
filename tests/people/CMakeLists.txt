# People in a league.

# One identity.

# A person's page, export and erasure.
touchline_node_test(office_erasure_test people/office_erasure_test.mjs)
touchline_node_test(person_routes_test people/person_routes_test.mjs)

# Accounts, retention and caches.
touchline_node_test(account_deletion_test people/account_deletion_test.mjs LABELS api)

