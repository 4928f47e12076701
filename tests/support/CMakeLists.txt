# Test harness code that several folders share. Most of it is headers and JavaScript modules, which need no target.

# Every test runs under this program (touchline_add_test).
add_executable(record_cost record_cost.cpp)
set_target_properties(record_cost PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/tests)
target_link_libraries(record_cost PRIVATE touchline_warnings)
file(MAKE_DIRECTORY ${CMAKE_BINARY_DIR}/test-costs)
# The examples are also projects of their own, so they call add_test, which puts this property before the command.
foreach(name bank_simulation_test booking_cluster_test booking_simulation_test parcels_cluster_test parcels_simulation_test)
  set_property(TARGET ${name} PROPERTY TEST_LAUNCHER ${CMAKE_BINARY_DIR}/tests/record_cost ${CMAKE_BINARY_DIR}/test-costs/${name})
endforeach()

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
