# nodes/records/: what is stored, read back: records, flows, states, and whether it all adds up.
touchline_batch(hot message_fields state_replay stored_state)
touchline_library(records HEADERS actor LEVEL warm
  LINKS touchline_security nlohmann_json::nlohmann_json)
