# The web app without a connection, and its updates.
touchline_browser_test(new_language_test new_language_test.mjs NEEDS /usr/bin/esbuild)
touchline_browser_test(site_alerts_test alerts_test.mjs NEEDS /usr/bin/chromium)
touchline_browser_test(site_offline_entries_test offline_entries_test.mjs)
touchline_browser_test(site_offline_match_day_test offline_match_day_test.mjs)
touchline_browser_test(site_offline_test offline_test.mjs)
touchline_browser_test(site_update_test update_test.mjs NEEDS /usr/bin/esbuild)
