# nodes/simulation/: whole clusters in one process, with a network, disks and a time that are simulated.
touchline_library(simulation HEADERS actor LEVEL warm EXCEPT "^(guest|kit|life|world)/"
  LINKS touchline_cluster)

# What the processes of a `world` preload. It replaces functions of the C library, so it must work without a sanitizer's runtime and
# with any program's C++ library.
add_library(touchline_guest MODULE guest/channel.cpp guest/cycle_counter.cpp guest/descriptor.cpp guest/machine.cpp
  guest/notifications.cpp guest/polling.cpp guest/scheduler.cpp guest/socket_calls.cpp guest/stream.cpp guest/thread_calls.cpp
  guest/turns.cpp)
touchline_joined(touchline_guest)
target_include_directories(touchline_guest PRIVATE ${PROJECT_SOURCE_DIR} ${sodium_INCLUDE_DIRS})
target_compile_options(touchline_guest PRIVATE -O2 -U_FORTIFY_SOURCE -fno-sanitize=all -fno-exceptions -fno-threadsafe-statics
  -fvisibility=hidden -fvisibility-inlines-hidden -ffunction-sections)
# Some flags make the linker take std::random_device from the C++ library too. The first definition counts.
target_link_options(touchline_guest PRIVATE -fno-sanitize=all -static-libstdc++ -static-libgcc
  LINKER:--gc-sections,--allow-multiple-definition,--version-script=${CMAKE_CURRENT_SOURCE_DIR}/guest/exports.map)
target_link_libraries(touchline_guest PRIVATE touchline_warnings Threads::Threads ${CMAKE_DL_LIBS})
add_custom_command(OUTPUT guest_library.cpp
  COMMAND ${CMAKE_COMMAND} -D LIBRARY=$<TARGET_FILE:touchline_guest> -D OUTPUT=${CMAKE_CURRENT_BINARY_DIR}/guest_library.cpp
    -P ${PROJECT_SOURCE_DIR}/cmake/embed_guest.cmake
  DEPENDS touchline_guest world/guest_library.cpp.in ${PROJECT_SOURCE_DIR}/cmake/embed_guest.cmake
  COMMENT "" VERBATIM)
touchline_library(world HEADERS actor LEVEL warm FOLDERS life world GENERATED ${CMAKE_CURRENT_BINARY_DIR}/guest_library.cpp
  LINKS touchline_simulation)

# The test kit, touchline/testing.hpp. It redirects the clock functions of whatever links it (kit/shifted_clocks.cpp), so programs
# must not.
touchline_library(testing HEADERS actor LEVEL warm FOLDERS kit LINKS touchline_views touchline_world)
foreach(function time gettimeofday clock_gettime timespec_get
    _ZNSt6chrono3_V212system_clock3nowEv _ZNSt6chrono3_V212steady_clock3nowEv)
  target_link_options(touchline_testing INTERFACE LINKER:--wrap=${function})
endforeach()
# GNU ld reads each archive once, and a test of whole programs calls no clock before the runtime's archive does.
target_link_options(touchline_testing INTERFACE LINKER:--undefined=__wrap_time)
