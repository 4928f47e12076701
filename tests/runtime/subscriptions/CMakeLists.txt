# Durable subscriptions and webhooks.

# Feeds and consumers that pull.
touchline_tests(feed_tests TESTS feed_test LINKS touchline_installed_league touchline_front)
touchline_node_test(subscription_test subscriptions/subscription_test.mjs LABELS cluster)
touchline_node_test(absent_consumer_test subscriptions/absent_consumer_test.mjs LABELS cluster)
touchline_busy_tests(absent_consumer_test)

# Webhooks.
foreach(suite webhooks webhook_cluster)
  touchline_node_test(${suite}_test subscriptions/${suite}_test.mjs NEEDS api-test/node_modules/standardwebhooks LABELS cluster)
endforeach()

touchline_node_test(webhook_receivers_test subscriptions/webhook_receivers_test.mjs
  NEEDS api-test/node_modules/express LABELS cluster)

# The page for webhooks.
touchline_node_test(webhooks_page_test subscriptions/webhooks_page_test.mjs
  NEEDS page-test/node_modules/playwright-core /usr/bin/chromium-headless-shell
  LABELS page)
