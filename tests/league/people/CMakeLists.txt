# People in a league.

# One identity.
foreach(suite identity following shown_names)
  touchline_node_test(people_${suite}_test people/${suite}_test.mjs LABELS cluster)
endforeach()

# A person's page, export and erasure.
touchline_node_test(office_erasure_test people/office_erasure_test.mjs)
touchline_node_test(person_routes_test people/person_routes_test.mjs)

# Accounts, retention and caches.
touchline_test(retention_test SOURCES retention_test.cpp LINKS touchline_installed_league)
touchline_node_test(account_deletion_test people/account_deletion_test.mjs LABELS api)
touchline_node_test(erasure_caches_test people/erasure_caches_test.mjs LABELS api)
touchline_node_test(retention_page_test people/retention_page_test.mjs
  NEEDS page-test/node_modules/playwright-core /usr/bin/chromium-headless-shell
  LABELS page)

