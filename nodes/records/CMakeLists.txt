# nodes/records/: what is stored, read back: records, flows, states, and whether it all adds up.
touchline_room(records HEADERS actor OPTIMIZED little
  SOURCES
    audit.cpp
    flow_json.cpp
    flow_text.cpp
    message_fields.cpp
    message_json.cpp
    record_json.cpp
    state_replay.cpp
    stored_flows.cpp
    stored_state.cpp
    directory_copy.cpp
    kick_off.cpp
    known_seasons.cpp
    minute_book.cpp
    needed_fields.cpp
    privacy_facts.cpp
    reading_check.cpp
  ALONE
    league_changes.cpp
  LINKS touchline_configuration nlohmann_json::nlohmann_json date::date-tz)
