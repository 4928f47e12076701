# Durable subscriptions and webhooks.
touchline_tests(feed_tests TESTS feed_test LINKS touchline_installed_league touchline_front)

touchline_node_test(absent_consumer_test absent_consumer_test.mjs LABELS cluster)
touchline_node_test(subscription_test subscription_test.mjs LABELS cluster)
touchline_node_test(webhook_cluster_test webhook_cluster_test.mjs NEEDS api-test/node_modules/standardwebhooks LABELS cluster)
touchline_node_test(webhook_receivers_test webhook_receivers_test.mjs NEEDS api-test/node_modules/express LABELS cluster)
touchline_node_test(webhooks_test webhooks_test.mjs NEEDS api-test/node_modules/standardwebhooks LABELS cluster)
