# The tasks of docs/guide, done on a phone in the demo league.
touchline_browser_test(guide_test guide_test.mjs)
