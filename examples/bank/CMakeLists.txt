cmake_minimum_required(VERSION 4.4)
project(bank CXX)

# Already there if this folder is part of a project that fetched Touchline.
if(NOT TARGET Touchline::touchline)
  find_package(Touchline 0.4 REQUIRED)
endif()

touchline_catalogue(bank_messages bank.proto)

add_library(bank_entities STATIC account.cpp application.cpp transfer.cpp)
target_link_libraries(bank_entities PUBLIC bank_messages)

add_executable(bank main.cpp)
target_link_libraries(bank PRIVATE bank_entities)

enable_testing()
add_executable(bank_simulation_test simulation_test.cpp)
target_link_libraries(bank_simulation_test PRIVATE bank_entities Touchline::testing)
add_test(NAME bank_simulation_test COMMAND bank_simulation_test)
