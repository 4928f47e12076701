# nodes/telemetry/: metrics, traces, and what the process itself costs.
touchline_room(telemetry HEADERS actor OPTIMIZED little
  SOURCES
    otlp_json.cpp
    process_limits.cpp
    processor_load.cpp
    program_version.cpp
    resident_memory.cpp
    shown_metrics.cpp
    span_exporter.cpp
  LINKS touchline_configuration PkgConfig::curl nlohmann_json::nlohmann_json)

set_source_files_properties(program_version.cpp PROPERTIES COMPILE_DEFINITIONS TOUCHLINE_VERSION="${PROJECT_VERSION}")
