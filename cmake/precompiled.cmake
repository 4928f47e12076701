# Headers that are compiled once. Of Touchline's own, only those that nearly every user of the set includes anyway, because a change
# to one compiles all of them again.
#
#   standard      the standard library and JSON
#   protobuf      the standard library and Protobuf
#   context       protobuf, the public API and the league's basic messages
#   actor         standard, protobuf, CAF, the log and the runtime's client
#   league        actor and the league's common messages
#   test          other libraries and Boost.Test, not optimised
#   league_test   league and Boost.Test, not optimised
#
# Not CLI11: its global objects would be compiled with every source, two seconds each, and made again at every start.
set(touchline_library_headers <tl/expected.hpp>
  <algorithm> <array> <atomic> <charconv> <chrono> <cmath> <condition_variable> <deque> <filesystem> <fstream>
  <functional> <iostream> <map> <memory> <mutex> <numeric> <optional> <set> <shared_mutex> <span> <sstream> <string> <thread>
  <unordered_map> <variant> <vector>)
set(touchline_standard_headers ${touchline_library_headers} <cmake/precompiled_json.hpp>)
set(touchline_protobuf_headers ${touchline_library_headers}
  <caf/error.hpp> <caf/sec.hpp> <caf/type_id.hpp> <google/protobuf/descriptor.pb.h> <google/protobuf/empty.pb.h>
  <google/protobuf/extension_set.h> <google/protobuf/generated_message_reflection.h> <google/protobuf/map_field_inl.h>
  <google/protobuf/message.h> <google/protobuf/repeated_field.h>)
set(touchline_caf_headers ${touchline_standard_headers} ${touchline_protobuf_headers}
  <caf/actor_system.hpp> <caf/actor_system_config.hpp> <caf/event_based_actor.hpp> <caf/scoped_actor.hpp> <caf/send.hpp>
  <spdlog/spdlog.h> <cmake/precompiled_log.hpp> <future> <random> <caf/io/middleman.hpp>)
set(touchline_entity_headers <touchline/entity.hpp> <messages/runtime/codec.hpp> <messages/runtime/error.hpp>
  <messages/runtime/header.hpp> <messages/runtime/text.hpp>)
set(touchline_basic_headers <messages/league/values.hpp> <messages/league/administration/leagues.pb.h>
  <messages/league/matches/fixtures.pb.h>)

set(touchline_context_headers ${touchline_protobuf_headers} ${touchline_entity_headers} ${touchline_basic_headers})
set(touchline_actor_headers ${touchline_caf_headers} ${touchline_entity_headers} <actors/runtime/client.hpp>
  <messages/runtime/accounts.hpp> <messages/runtime/catalogue.hpp> <storage/store.hpp>)
set(touchline_league_headers ${touchline_actor_headers} ${touchline_basic_headers} <messages/league/clubs/teams.pb.h>
  <messages/league/competitions/cups.pb.h> <messages/league/competitions/divisions.pb.h> <messages/league/competitions/seasons.pb.h>
  <messages/league/competitions/tables.pb.h> <messages/league/matches/match_desk.pb.h> <messages/league/matches/match_sheets.pb.h>)
set(touchline_test_headers ${touchline_caf_headers} <cmake/precompiled_test.hpp>)
set(touchline_league_test_headers ${touchline_league_headers} <cmake/precompiled_test.hpp>)

# The libraries whose generated headers a set has.
set(touchline_actor_links touchline_runtime_messages)
foreach(set context league league_test)
  set(touchline_${set}_links touchline_league_messages)
endforeach()

# GCC uses a precompiled header only with the macros that it was compiled with, and Boost's target defines the last two.
set(touchline_test_options $<$<CONFIG:Release>:-O0> -DBOOST_TEST_DYN_LINK= -DBOOST_ALL_NO_LIB -DBOOST_UNIT_TEST_FRAMEWORK_DYN_LINK)
set(touchline_league_test_options ${touchline_test_options})

# GCC warns about its own library once the headers are precompiled, because it forgets that they are system headers.
if(CMAKE_CXX_COMPILER_ID STREQUAL GNU)
  set(touchline_precompiled_warnings -Wno-array-bounds -Wno-maybe-uninitialized -Wno-restrict -Wno-stringop-overflow
    -Wno-stringop-overread)
endif()

# touchline_precompiled(TARGET SET): the target takes the headers of a set, and is compiled as they were.
function(touchline_precompiled target set)
  set(headers touchline_${set}_headers)
  if(NOT TARGET ${headers})
    # Current versions of Protobuf no longer have this header.
    if(Protobuf_VERSION VERSION_GREATER_EQUAL 4)
      list(TRANSFORM ${headers} REPLACE map_field_inl map_field)
    endif()
    add_library(${headers} OBJECT ${PROJECT_SOURCE_DIR}/cmake/precompiled.cpp)
    target_link_libraries(${headers} PRIVATE touchline_warnings CAF::core protobuf::libprotobuf nlohmann_json::nlohmann_json
      tl::expected ${touchline_${set}_links})
    target_include_directories(${headers} PRIVATE ${PROJECT_SOURCE_DIR})
    if(<spdlog/spdlog.h> IN_LIST ${headers})
      target_link_libraries(${headers} PRIVATE spdlog::spdlog)
    endif()
    # CMake gives the list the time of its first header, so only another command makes Ninja see that it has changed.
    string(MD5 of_list "${${headers}}")
    target_compile_options(${headers} PRIVATE ${touchline_${set}_options} -frandom-seed=${of_list})
    target_precompile_headers(${headers} PRIVATE ${${headers}})
  endif()
  target_precompile_headers(${target} REUSE_FROM ${headers})
  target_include_directories(${target} PRIVATE ${PROJECT_SOURCE_DIR})
  target_compile_options(${target} PRIVATE ${touchline_${set}_options} ${touchline_precompiled_warnings})
  if(<spdlog/spdlog.h> IN_LIST ${headers})
    target_link_libraries(${target} PRIVATE touchline_formatting)
  endif()
  if(<caf/error.hpp> IN_LIST ${headers})
    target_link_libraries(${target} PRIVATE CAF::core protobuf::libprotobuf)
  endif()
endfunction()
