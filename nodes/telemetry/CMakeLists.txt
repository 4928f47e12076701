# nodes/telemetry/: metrics, traces, logs, and what the process itself costs.
touchline_library(telemetry HEADERS actor LEVEL warm
  LINKS touchline_configuration PkgConfig::curl nlohmann_json::nlohmann_json)
