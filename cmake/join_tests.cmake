# Makes one source of several suites, each in a namespace and a Boost.Test suite of the file's name:
#
#   cmake -D OUTPUT=actors_0.cpp -D TESTS="tests/league/actors/squad_test.cpp;..." -P join_tests.cmake
#
# The headers that they include come first, outside of the namespaces.
cmake_minimum_required(VERSION 4.4)

set(headers)
set(suites "")
foreach(test IN LISTS TESTS)
  file(STRINGS ${test} included REGEX "^#include ")
  list(APPEND headers ${included})
  get_filename_component(name ${test} NAME_WE)
  file(RELATIVE_PATH test ${CMAKE_CURRENT_LIST_DIR}/.. ${test})
  string(APPEND suites "BOOST_AUTO_TEST_SUITE(${name})\n#include \"${test}\"\nBOOST_AUTO_TEST_SUITE_END()\n")
endforeach()
list(REMOVE_DUPLICATES headers)
list(JOIN headers "\n" headers)
# file(CONFIGURE) leaves the file alone when nothing has changed in it, and with it the compiler.
file(CONFIGURE OUTPUT ${OUTPUT} CONTENT "${headers}\n\n${suites}" @ONLY)
