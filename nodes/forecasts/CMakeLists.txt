# nodes/forecasts/: how seasons will end: what forecasts are made of, who makes them in a node, and how they are shown.
touchline_room(forecasts HEADERS actor OPTIMIZED little
  SOURCES
    forecast_answer.cpp
    forecast_desk.cpp
    forecast_format.cpp
    forecast_material.cpp
    league_material.cpp
  LINKS touchline_records touchline_telemetry)
