cmake_minimum_required(VERSION 4.4)
project(parcels CXX)

# Already there if this folder is part of a project that fetched Touchline.
if(NOT TARGET Touchline::touchline)
  find_package(Touchline 0.5 REQUIRED)
endif()
find_package(CURL REQUIRED)

touchline_catalogue(parcels_messages parcels.proto)

add_library(parcels_application STATIC application.cpp)
target_link_libraries(parcels_application PUBLIC parcels_messages PRIVATE CURL::libcurl)

add_executable(parcels main.cpp)
target_link_libraries(parcels PRIVATE parcels_application)

enable_testing()
add_executable(parcels_simulation_test simulation_test.cpp)
target_link_libraries(parcels_simulation_test PRIVATE parcels_application Touchline::testing)
add_test(NAME parcels_simulation_test COMMAND parcels_simulation_test)

# Version 1.1.0, which screens a parcel before it is booked.
touchline_catalogue(parcels_release2_messages parcels.proto release2/customs.proto)
add_executable(parcels_release2 application.cpp main.cpp)
target_compile_definitions(parcels_release2 PRIVATE RELEASE_2)
# Its catalogue gets the name of the first, so that one project can build both.
file(CONFIGURE OUTPUT release2/parcels_messages.hpp CONTENT [[
#pragma once
#include "parcels_release2_messages.hpp"
inline touchline::message_catalogue parcels_messages() { return parcels_release2_messages(); }
]])
target_include_directories(parcels_release2 PRIVATE ${CMAKE_CURRENT_BINARY_DIR}/release2)
target_link_libraries(parcels_release2 PRIVATE parcels_release2_messages CURL::libcurl)

add_executable(parcels_cluster_test cluster_test.cpp)
target_link_libraries(parcels_cluster_test PRIVATE parcels_messages Touchline::testing)
add_dependencies(parcels_cluster_test parcels parcels_release2)
add_test(NAME parcels_cluster_test COMMAND parcels_cluster_test $<TARGET_FILE:parcels> $<TARGET_FILE:parcels_release2>)
set_tests_properties(parcels_cluster_test PROPERTIES SKIP_RETURN_CODE 77)
