# nodes/records/: what is stored, read back: records, flows, states, and whether it all adds up.
touchline_library(records HEADERS actor
  LINKS touchline_configuration nlohmann_json::nlohmann_json)
