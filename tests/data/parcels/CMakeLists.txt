cmake_minimum_required(VERSION 3.25)
project(parcels CXX)

find_package(Touchline 0.4 REQUIRED)
find_package(CURL REQUIRED)

touchline_catalogue(parcels_messages parcels.proto)

add_executable(parcels application.cpp http.cpp main.cpp)
target_link_libraries(parcels PRIVATE parcels_messages CURL::libcurl)
