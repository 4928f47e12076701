# Joined leagues, clubs' accounts, public leagues and squads.
touchline_node_test(joining_test joining/joining_test.mjs LABELS api)
touchline_node_test(pasted_squad_test joining/pasted_squad_test.mjs LABELS page)
touchline_node_test(people_page_test joining/people_page_test.mjs
  NEEDS page-test/node_modules/playwright-core /usr/bin/chromium-headless-shell
  LABELS page)
