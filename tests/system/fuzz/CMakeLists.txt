# What arrives as bytes, given to libFuzzer (tools/fuzz), and to every compiler as an ordinary test.
#
# A target is a source with one function and the seeds that it begins with. Its replay runs it on its seeds, on what was
# found before (found/TARGET/), and on some changes of both.
#
# tools/fuzz reads this list, so keep it on one line.
set(fuzz_targets request peer season settings bank stored schedule value)

if(NOT TOUCHLINE_FUZZ)
  add_library(touchline_fuzz_parts STATIC fuzz_target.cpp small_league.cpp)
  touchline_only_tests(touchline_fuzz_parts)
  target_link_libraries(touchline_fuzz_parts PUBLIC touchline_installed_league PRIVATE touchline_warnings)
  add_library(touchline_fuzz_replay OBJECT replay.cpp)
  target_link_libraries(touchline_fuzz_replay PUBLIC touchline_fuzz_parts PRIVATE touchline_warnings)
  touchline_only_tests(touchline_fuzz_replay)
  foreach(target IN LISTS fuzz_targets)
    add_executable(fuzz_${target}_replay ${target}_target.cpp)
    set_target_properties(fuzz_${target}_replay PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/tests)
    target_link_libraries(fuzz_${target}_replay PRIVATE touchline_fuzz_replay touchline_warnings)
    touchline_only_tests(fuzz_${target}_replay)
    touchline_add_test(fuzz_${target}_replay fuzz_${target}_replay ${CMAKE_CURRENT_SOURCE_DIR}/found/${target})
    touchline_test_properties(fuzz_${target}_replay 300 fuzz)
  endforeach()
  return()
endif()

add_library(touchline_fuzzed INTERFACE)
target_link_libraries(touchline_fuzzed INTERFACE touchline_installed_league)

add_library(touchline_fuzz_parts OBJECT fuzz_target.cpp small_league.cpp)
target_link_libraries(touchline_fuzz_parts PUBLIC touchline_fuzzed PRIVATE touchline_warnings)
foreach(target IN LISTS fuzz_targets)
  add_library(touchline_fuzz_${target} OBJECT ${target}_target.cpp)
  target_link_libraries(touchline_fuzz_${target} PUBLIC touchline_fuzz_parts PRIVATE touchline_warnings)
  add_executable(fuzz_${target} $<TARGET_OBJECTS:touchline_fuzz_${target}> $<TARGET_OBJECTS:touchline_fuzz_parts>)
  set_target_properties(fuzz_${target} PROPERTIES LINKER_LANGUAGE CXX)
  target_link_libraries(fuzz_${target} PRIVATE touchline_fuzzed -fsanitize=fuzzer)
  # Writes the seeds, and runs what was found under the sanitizers.
  add_executable(fuzz_${target}_replay
    replay.cpp $<TARGET_OBJECTS:touchline_fuzz_${target}> $<TARGET_OBJECTS:touchline_fuzz_parts>)
  target_link_libraries(fuzz_${target}_replay PRIVATE touchline_fuzzed touchline_warnings)
endforeach()
