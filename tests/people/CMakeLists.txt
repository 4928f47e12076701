# People in a league.

# One identity.
foreach(suite identity following shown_names)
  touchline_node_test(people_${suite}_test people/${suite}_test.mjs LABELS cluster)
endforeach()

# A person's page, export and erasure.
touchline_node_test(office_erasure_test people/office_erasure_test.mjs)
touchline_node_test(person_routes_test people/person_routes_test.mjs)

# Accounts, retention and caches.
touchline_node_test(account_deletion_test people/account_deletion_test.mjs LABELS api)

