# The tasks of docs/guide, done on a phone in the demo league.
touchline_node_test(guide_test guide/guide_test.mjs
  NEEDS page-test/node_modules/playwright-core /usr/bin/chromium-headless-shell
  LABELS page)
