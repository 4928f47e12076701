# nodes/subscriptions/: the feeds behind durable subscriptions.
touchline_library(subscriptions HEADERS actor
  LINKS touchline_access)
