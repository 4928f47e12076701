# nodes/subscriptions/: the feeds behind durable subscriptions.
touchline_library(subscriptions HEADERS actor LEVEL warm
  LINKS touchline_access)
