# The web app for supporters, clubs and referees.
touchline_node_test(club_reports_test site/club_reports_test.mjs LABELS api)
touchline_node_test(due_page_test site/due_page_test.mjs
  NEEDS page-test/node_modules/playwright-core /usr/bin/chromium-headless-shell
  LABELS page)
touchline_node_test(design_tokens_test site/design_tokens_test.mjs
  NEEDS page-test/node_modules/css-tree
  LABELS page)
touchline_node_test(every_page_test site/every_page_test.mjs
  NEEDS page-test/node_modules/playwright-core /usr/bin/chromium-headless-shell
  LABELS page)
touchline_node_test(league_home_test site/home_test.mjs LABELS api)
touchline_node_test(notices_test site/notices_test.mjs LABELS api)
touchline_node_test(home_page_test site/home_pages_test.mjs
  NEEDS page-test/node_modules/playwright-core /usr/bin/chromium-headless-shell
  LABELS page)
touchline_node_test(served_pages_test site/served_pages_test.mjs
  NEEDS page-test/node_modules/playwright-core /usr/bin/chromium-headless-shell
  LABELS page)
touchline_node_test(referee_plan_test site/referee_plan_test.mjs LABELS page)
touchline_node_test(availability_test site/availability_test.mjs LABELS api)
touchline_node_test(age_limits_test site/age_limits_test.mjs LABELS api)
touchline_node_test(officials_page_test site/officials_page_test.mjs
  NEEDS page-test/node_modules/playwright-core /usr/bin/chromium-headless-shell
  LABELS page)
touchline_node_test(site_sign_in_test site/sign_in_test.mjs
  NEEDS page-test/node_modules/playwright-core /usr/bin/chromium-headless-shell
  LABELS page)
touchline_node_test(site_team_test site/team_test.mjs
  NEEDS page-test/node_modules/playwright-core /usr/bin/chromium-headless-shell
  LABELS page)
touchline_node_test(site_keys_test site/keys_test.mjs
  NEEDS page-test/node_modules/playwright-core /usr/bin/chromium-headless-shell
  LABELS page)
foreach(name offline offline_entries offline_match_day)
  touchline_node_test(site_${name}_test site/${name}_test.mjs
    NEEDS page-test/node_modules/playwright-core /usr/bin/chromium-headless-shell
    LABELS page)
endforeach()
touchline_node_test(site_update_test site/update_test.mjs
  NEEDS page-test/node_modules/playwright-core /usr/bin/chromium-headless-shell /usr/bin/esbuild
  LABELS page)
