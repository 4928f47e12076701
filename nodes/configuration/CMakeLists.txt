# nodes/configuration/: what a file or an option can set.
touchline_room(configuration HEADERS actor OPTIMIZED little
  SOURCES
    cluster_configuration.cpp
    configuration.cpp
    host_port.cpp
    log_settings.cpp
    mail_settings.cpp
    nearest_name.cpp
    output_format.cpp
    pyramid_configuration.cpp
    settings_file.cpp
    settings_lines.cpp
    settings_section.cpp
    trace_settings.cpp
    whole_file.cpp
    windows_section.cpp
  LINKS touchline_actors nlohmann_json::nlohmann_json)
