# Durable subscriptions and webhooks.

# Feeds and consumers that pull.

# Webhooks.
foreach(suite webhooks webhook_cluster)
  touchline_node_test(${suite}_test subscriptions/${suite}_test.mjs NEEDS api-test/node_modules/standardwebhooks LABELS cluster)
endforeach()

# The page for webhooks.
