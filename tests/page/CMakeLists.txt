# The front's page in a real Chromium, before a real cluster.
touchline_node_test(page_test page/page_test.mjs
  NEEDS page-test/node_modules/playwright-core /usr/bin/chromium-headless-shell
  LABELS cluster page)
touchline_node_test(operator_page_test page/operator_test.mjs
  NEEDS bank page-test/node_modules/playwright-core /usr/bin/chromium-headless-shell
  LABELS cluster page)
touchline_node_test(office_test page/office_test.mjs
  NEEDS page-test/node_modules/playwright-core /usr/bin/chromium-headless-shell
  LABELS page)
touchline_node_test(forecast_page_test page/forecast_test.mjs
  NEEDS page-test/node_modules/playwright-core /usr/bin/chromium-headless-shell
  LABELS page)
touchline_node_test(clubs_page_test page/clubs_test.mjs
  NEEDS page-test/node_modules/playwright-core /usr/bin/chromium-headless-shell
  LABELS page)
touchline_node_test(entries_page_test page/entries_test.mjs
  NEEDS page-test/node_modules/playwright-core /usr/bin/chromium-headless-shell
  LABELS page)
touchline_node_test(old_browsers_test page/old_browsers_test.mjs
  NEEDS page-test/node_modules/css-tree /usr/bin/esbuild
  LABELS page)
touchline_node_test(page_layers_test page/page_layers_test.mjs LABELS page)
touchline_node_test(page_texts_test page/texts_test.mjs LABELS page)
touchline_node_test(mail_page_test page/mail_test.mjs
  NEEDS page-test/node_modules/playwright-core /usr/bin/chromium-headless-shell
  LABELS page)
touchline_node_test(public_site_test page/site_test.mjs
  NEEDS page-test/node_modules/playwright-core /usr/bin/chromium-headless-shell
  LABELS page)
touchline_node_test(office_year_test page/office_year_test.mjs
  NEEDS page-test/node_modules/playwright-core /usr/bin/chromium-headless-shell
  LABELS cluster page)
touchline_node_test(upgrade_page_test page/upgrade_test.mjs
  NEEDS page-test/node_modules/playwright-core /usr/bin/chromium-headless-shell
  LABELS cluster page)
# The stored cluster has fixed ports, which another test could take.
set_tests_properties(upgrade_page_test PROPERTIES RUN_SERIAL TRUE)
