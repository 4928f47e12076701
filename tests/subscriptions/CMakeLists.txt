# Durable subscriptions and webhooks.

# Feeds and consumers that pull.

# Webhooks.

# The page for webhooks.
