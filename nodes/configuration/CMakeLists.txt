# nodes/configuration/: what a file or an option can set.
touchline_library(configuration HEADERS actor
  LINKS touchline_application nlohmann_json::nlohmann_json)
