# Upgrades from release 0.3.0, and rollbacks by mistake.
touchline_node_test(stored_release_test upgrade/stored_release_test.mjs LABELS cluster)
touchline_node_test(mistaken_rollback_test upgrade/mistaken_rollback_test.mjs LABELS cluster)
touchline_node_test(unfinished_webhook_page_test upgrade/unfinished_webhook_page_test.mjs
  NEEDS page-test/node_modules/playwright-core /usr/bin/chromium-headless-shell
  LABELS page)
