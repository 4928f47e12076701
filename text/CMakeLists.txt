# text/: helpers for text that both the runtime and the league's rules use.
touchline_library(text HEADERS standard LINKS tl::expected PkgConfig::icu nlohmann_json::nlohmann_json)
# For touchline/phrase.hpp.
target_include_directories(touchline_text PUBLIC $<BUILD_INTERFACE:${PROJECT_SOURCE_DIR}/include>)
