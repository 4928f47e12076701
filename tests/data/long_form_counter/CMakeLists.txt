cmake_minimum_required(VERSION 4.4)
project(counter CXX)

find_package(Touchline 0.4 REQUIRED)
touchline_catalogue(counter_messages counter.proto)
add_executable(counter main.cpp)
target_link_libraries(counter PRIVATE counter_messages)
