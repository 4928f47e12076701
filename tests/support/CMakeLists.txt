# Test harness code that several folders share. Most of it is headers and JavaScript modules, which need no target.

# A cluster of real processes on this machine.
add_library(touchline_real_cluster STATIC
  cluster/real_cluster.cpp cluster/recording_client.cpp cluster/slow_link.cpp cluster/test_network.cpp)
touchline_only_tests(touchline_real_cluster touchline_installed_league)
touchline_joined(touchline_real_cluster)
target_link_libraries(touchline_real_cluster PUBLIC touchline_installed_league nlohmann_json::nlohmann_json
  PRIVATE touchline_warnings Boost::unit_test_framework)
target_include_directories(touchline_real_cluster PUBLIC ${PROJECT_SOURCE_DIR})

add_library(touchline_http_client STATIC front/http_client.cpp)
target_include_directories(touchline_http_client PUBLIC ${PROJECT_SOURCE_DIR})
touchline_only_tests(touchline_http_client)
target_link_libraries(touchline_http_client PRIVATE touchline_warnings)

# A real cluster with HTTP gateways.
add_library(touchline_served_cluster STATIC front/served_cluster.cpp)
touchline_only_tests(touchline_served_cluster touchline_real_cluster)
target_link_libraries(touchline_served_cluster PUBLIC touchline_real_cluster touchline_http_client
  PRIVATE touchline_warnings Boost::unit_test_framework)

add_subdirectory(kit)
