# How tests are built and named.

# touchline_only_tests(TARGET [LIBRARY...]): sources of tests. What is tested is optimized, they are not: they compile in half the
# time. If one of the libraries is the league's program, its headers are precompiled too.
function(touchline_only_tests target)
  if(ARGN MATCHES "touchline_(installed_league|real_cluster|served_cluster)")
    touchline_precompiled(${target} league_test)
  else()
    touchline_precompiled(${target} test)
  endif()
  target_link_libraries(${target} PRIVATE Boost::unit_test_framework touchline_paths)
endfunction()

# touchline_program_of_tests(NAME SOURCES ... LINKS ...): a Boost.Test executable.
function(touchline_program_of_tests name)
  cmake_parse_arguments(test "" "" "SOURCES;LINKS" ${ARGN})
  # Every program has the same main(): it is compiled once.
  if(NOT TARGET touchline_suite)
    add_library(touchline_suite OBJECT ${PROJECT_SOURCE_DIR}/tests/support/suite.cpp)
    target_link_libraries(touchline_suite PRIVATE touchline_warnings Boost::unit_test_framework)
  endif()
  add_executable(${name} ${test_SOURCES} $<TARGET_OBJECTS:touchline_suite>)
  set_target_properties(${name} PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/tests)
  target_include_directories(${name} PRIVATE ${PROJECT_SOURCE_DIR})
  touchline_only_tests(${name} ${test_LINKS})
  target_link_libraries(${name} PRIVATE ${test_LINKS} touchline_warnings Boost::unit_test_framework)
endfunction()

# touchline_add_test(NAME COMMAND ARGUMENT...): like add_test, but the test records its cost for tools/test-costs. COMMAND is an
# executable target or a path.
function(touchline_add_test name command)
  if(TARGET ${command})
    set(command $<TARGET_FILE:${command}>)
  endif()
  add_test(NAME ${name} COMMAND record_cost ${CMAKE_BINARY_DIR}/test-costs/${name} ${command} ${ARGN})
endfunction()

# touchline_boost_test(NAME PROGRAM TIMEOUT LABELS ARGUMENT...): a CTest test that runs a Boost.Test program. The program exits with 77
# if nothing failed but a case was skipped (tests/support/suite.cpp).
function(touchline_boost_test name program timeout labels)
  touchline_add_test(${name} ${program} ${ARGN} --log_level=test_suite --color_output=no)
  touchline_test_properties(${name} "${timeout}" "${labels}")
  set_tests_properties(${name} PROPERTIES SKIP_RETURN_CODE 77)
endfunction()

# touchline_tests_apart(OUT PROGRAM TIMEOUT LABELS NAME...): the cases with the Boost.Test label NAME become the CTest test NAME, so that
# skipping them does not hide the results of the others (tests/support/needs.hpp). OUT gets the arguments that leave these cases out.
function(touchline_tests_apart out program timeout labels)
  set(names ${ARGN})
  foreach(name IN LISTS names)
    add_custom_target(${name} DEPENDS ${program})
    touchline_boost_test(${name} ${program} "${timeout}" "${labels}" --run_test=@${name})
  endforeach()
  list(TRANSFORM names PREPEND "--run_test=!@")
  set(${out} ${names} PARENT_SCOPE)
endfunction()

# touchline_test(NAME SOURCES ... LINKS ... [APART NAME...] [LABELS ...] [TIMEOUT SECONDS]): one executable, one CTest test of the same name.
function(touchline_test name)
  cmake_parse_arguments(test "" "TIMEOUT" "SOURCES;LINKS;LABELS;APART" ${ARGN})
  touchline_program_of_tests(${name} SOURCES ${test_SOURCES} LINKS ${test_LINKS})
  touchline_tests_apart(others ${name} "${test_TIMEOUT}" "${test_LABELS}" ${test_APART})
  touchline_boost_test(${name} ${name} "${test_TIMEOUT}" "${test_LABELS}" ${others})
endfunction()

# touchline_test_properties(NAME TIMEOUT LABELS): a test's time limit and labels, when it starts, and where its temporary files go.
function(touchline_test_properties name timeout labels)
  if(NOT timeout)
    set(timeout 600)
  endif()
  set_tests_properties(${name} PROPERTIES TIMEOUT ${timeout})
  if(labels)
    set_tests_properties(${name} PROPERTIES LABELS "${labels}")
  endif()
  touchline_schedule_test(${name} "${labels}")
  # The others may have their files in memory (tests/memory_folder.cmake).
  if(disk IN_LIST labels OR packaging IN_LIST labels)
    set_tests_properties(${name} PROPERTIES ENVIRONMENT_MODIFICATION TMPDIR=set:/var/tmp)
  endif()
endfunction()

# touchline_schedule_test(NAME LABELS): long tests start first, and CTest runs as many at once as the processors can serve. One of
# CTest's slots is a hundredth of a processor. A test that tests/costs.txt does not list is estimated from its labels. Node.js tests
# with the label "background" run at a low priority beside all others, and use the processors while those wait.
function(touchline_schedule_test name labels)
  if(background IN_LIST labels)
    set_tests_properties(${name} PROPERTIES COST 10000 PROCESSORS 1 TIMEOUT 4500)
    return()
  endif()
  file(STRINGS ${PROJECT_SOURCE_DIR}/tests/costs.txt measured REGEX "^${name} ")
  if(measured MATCHES " ([0-9]+) +([0-9]+)$")
    set_tests_properties(${name} PROPERTIES COST ${CMAKE_MATCH_1})
    set(quarters ${CMAKE_MATCH_2})
  elseif(page IN_LIST labels)
    set_tests_properties(${name} PROPERTIES COST 15)
    set(quarters 4)
  elseif(cluster IN_LIST labels)
    set_tests_properties(${name} PROPERTIES COST 10)
    set(quarters 2)
  else()
    set(quarters 3)
  endif()
  # Under a sanitizer, even a test that mostly waits needs a whole processor.
  if(TOUCHLINE_SANITIZE)
    set(quarters 4)
  endif()
  math(EXPR slots "25 * ${quarters}")
  set_tests_properties(${name} PROPERTIES PROCESSORS ${slots})
endfunction()

# touchline_tests(PROGRAM TESTS ... [SOURCES ...] LINKS ... [PREFIX text] [BATCH N] [NEEDS target...] [APART NAME...] [LABELS ...] [TIMEOUT SECONDS]):
# one executable of many tests. Each of TESTS is a source NAME.cpp, a CTest test and a target of the name PREFIX + NAME. Nine of
# them, or N, are compiled at a time, because most of a test's time goes to the headers that all of them include. What the program needs
# when it runs stands under NEEDS.
function(touchline_tests program)
  cmake_parse_arguments(test "" "TIMEOUT;PREFIX;BATCH" "TESTS;SOURCES;LINKS;LABELS;NEEDS;APART" ${ARGN})
  set(at_a_time 9)
  if(test_BATCH)
    set(at_a_time ${test_BATCH})
  endif()
  list(LENGTH test_TESTS count)
  set(first 0)
  set(joined)
  while(first LESS count)
    list(SUBLIST test_TESTS ${first} ${at_a_time} some)
    list(TRANSFORM some REPLACE "(.+)" "${CMAKE_CURRENT_SOURCE_DIR}/\\1.cpp")
    set(source ${CMAKE_CURRENT_BINARY_DIR}/${program}_${first}.cpp)
    add_custom_command(OUTPUT ${source}
      COMMAND ${CMAKE_COMMAND} -D OUTPUT=${source} -D "TESTS=${some}" -P ${PROJECT_SOURCE_DIR}/cmake/join_tests.cmake
      DEPENDS ${some} ${PROJECT_SOURCE_DIR}/cmake/join_tests.cmake
      COMMENT "" VERBATIM)
    list(APPEND joined ${source})
    math(EXPR first "${first} + ${at_a_time}")
  endwhile()
  touchline_program_of_tests(${program} SOURCES ${joined} ${test_SOURCES} LINKS ${test_LINKS})
  if(test_NEEDS)
    add_dependencies(${program} ${test_NEEDS})
  endif()
  touchline_tests_apart(others ${program} "${test_TIMEOUT}" "${test_LABELS}" ${test_APART})
  foreach(suite IN LISTS test_TESTS)
    set(name ${test_PREFIX}${suite})
    add_custom_target(${name} DEPENDS ${program})
    touchline_boost_test(${name} ${program} "${test_TIMEOUT}" "${test_LABELS}" --run_test=${suite} ${others})
  endforeach()
endfunction()

# touchline_node_test(NAME FILE [NEEDS ...] [LABELS ...]): a CTest test that runs FILE, from the current folder, with Node.js. NEEDS are
# paths, absolute or below the build folder: files that ./test installs, and programs other than touchline that the build makes, which
# ./test -R then builds. If one is missing, the test is skipped and says so.
function(touchline_node_test name file)
  cmake_parse_arguments(test "" "" "NEEDS;LABELS" ${ARGN})
  file(RELATIVE_PATH file ${PROJECT_SOURCE_DIR}/tests ${CMAKE_CURRENT_SOURCE_DIR}/${file})
  if(background IN_LIST test_LABELS)
    set(priority nice -n 19)
  endif()
  touchline_add_test(${name} ${priority} ${PROJECT_SOURCE_DIR}/tests/run_node_test ${file} ${test_NEEDS})
  touchline_test_properties(${name} 1200 "${test_LABELS}")
  # For tests/support/built_program.mjs, which refuses a program that is not declared.
  list(JOIN test_NEEDS " " needs)
  set_tests_properties(${name} PROPERTIES SKIP_RETURN_CODE 77
    ENVIRONMENT "TOUCHLINE_BINARY_DIR=${CMAKE_BINARY_DIR};TOUCHLINE_NEEDS=touchline ${needs}")
endfunction()

# touchline_browser_test(NAME FILE [NEEDS ...] [LABELS ...]): a Node.js test that opens Chromium.
function(touchline_browser_test name file)
  cmake_parse_arguments(test "" "" "NEEDS;LABELS" ${ARGN})
  touchline_node_test(${name} ${file}
    NEEDS page-test/node_modules/playwright-core /usr/bin/chromium-headless-shell ${test_NEEDS}
    LABELS page ${test_LABELS})
endfunction()
