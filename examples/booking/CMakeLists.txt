cmake_minimum_required(VERSION 4.4)
project(booking CXX)

# Already there if this folder is part of a project that fetched Touchline.
if(NOT TARGET Touchline::touchline)
  find_package(Touchline 0.5 REQUIRED)
endif()
find_package(CURL REQUIRED)

touchline_catalogue(booking_messages booking.proto)

add_library(booking_application STATIC application.cpp lists.cpp payments.cpp show.cpp workflow.cpp)
target_link_libraries(booking_application PUBLIC booking_messages PRIVATE CURL::libcurl)

add_executable(booking main.cpp)
target_link_libraries(booking PRIVATE booking_application)

enable_testing()
add_executable(booking_simulation_test simulation_test.cpp)
target_link_libraries(booking_simulation_test PRIVATE booking_application Touchline::testing)
add_test(NAME booking_simulation_test COMMAND booking_simulation_test)

add_executable(booking_next_release next_release.cpp)
target_link_libraries(booking_next_release PRIVATE booking_application)
add_executable(booking_cluster_test cluster_test.cpp)
target_link_libraries(booking_cluster_test PRIVATE booking_messages Touchline::testing)
add_dependencies(booking_cluster_test booking booking_next_release)
add_test(NAME booking_cluster_test COMMAND booking_cluster_test $<TARGET_FILE:booking> $<TARGET_FILE:booking_next_release>)
set_tests_properties(booking_cluster_test PROPERTIES SKIP_RETURN_CODE 77)
