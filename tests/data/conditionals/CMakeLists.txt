cmake_minimum_required(VERSION 4.4)
project(conditionals CXX)

find_package(Touchline 0.5 REQUIRED)
touchline_catalogue(conditionals_messages conditionals.proto)
add_executable(conditionals main.cpp)
target_link_libraries(conditionals PRIVATE conditionals_messages Touchline::testing)

# GCC must refuse this.
add_library(nested_in_both OBJECT EXCLUDE_FROM_ALL main.cpp)
target_compile_definitions(nested_in_both PRIVATE NESTED_IN_BOTH)
target_link_libraries(nested_in_both PRIVATE conditionals_messages)
