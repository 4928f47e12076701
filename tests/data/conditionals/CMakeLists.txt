cmake_minimum_required(VERSION 4.4)
project(conditionals CXX)

find_package(Touchline 0.5 REQUIRED)
touchline_catalogue(conditionals_messages conditionals.proto)
add_executable(conditionals main.cpp)
target_link_libraries(conditionals PRIVATE conditionals_messages Touchline::testing)
