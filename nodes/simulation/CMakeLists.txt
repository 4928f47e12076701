# nodes/simulation/: whole clusters in one process, with a network, disks and a time that are simulated.
touchline_library(simulation HEADERS actor LEVEL warm EXCEPT ^kit/
  LINKS touchline_cluster)

# The test kit, touchline/testing.hpp. It redirects the clock functions of whatever links it (kit/shifted_clocks.cpp), so programs
# must not.
touchline_library(testing HEADERS actor LEVEL warm FOLDERS kit LINKS touchline_simulation touchline_views)
foreach(function time gettimeofday clock_gettime timespec_get
    _ZNSt6chrono3_V212system_clock3nowEv _ZNSt6chrono3_V212steady_clock3nowEv)
  target_link_options(touchline_testing INTERFACE LINKER:--wrap=${function})
endforeach()
