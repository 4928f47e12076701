# nodes/configuration/: what a file or an option can set.
touchline_library(configuration HEADERS actor LEVEL cold
  LINKS touchline_application nlohmann_json::nlohmann_json)
