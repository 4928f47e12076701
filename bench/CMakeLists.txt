# Benchmarks: figures that the README claims, measured side by side in one run. bench/README.md names the commands. The tests
# start each of them for a moment; bench/run and bench/cluster/run build and run them.

# touchline_benchmark(NAME SOURCE LIBRARY...): a program, which tests/system/bench/benchmarks_test.cpp starts.
function(touchline_benchmark name source)
  add_executable(${name} ${source})
  target_link_libraries(${name} PRIVATE ${ARGN} touchline_warnings)
  # Those that run a node, or talk to one, include what the actors' rooms do.
  if(ARGN MATCHES "^touchline_(league|storage)$")
    touchline_precompiled(${name} standard)
  else()
    touchline_precompiled(${name} league)
    touchline_level(${name} warm)
  endif()
  set_property(GLOBAL APPEND PROPERTY TOUCHLINE_BENCHMARKS ${name})
endfunction()

# The league's rules and match model without actors: how fast, how they were fitted, and how good fixture lists are.
touchline_benchmark(season_monte_carlo season_monte_carlo.cpp touchline_league)
touchline_benchmark(season_forecast season_forecast.cpp touchline_league)
touchline_benchmark(match_model_fit match_model_fit.cpp touchline_league)
touchline_benchmark(timetabling timetabling.cpp touchline_league)
touchline_benchmark(bench_league_schedule league_schedule.cpp touchline_league)
touchline_benchmark(bench_storage_writer storage_writer.cpp touchline_storage)
foreach(name commit_path season_replay pyramid idle_memory)
  touchline_benchmark(bench_${name} ${name}.cpp touchline_installed_league touchline_lmdb touchline_allocator)
endforeach()

add_subdirectory(cluster)
add_subdirectory(views)
add_subdirectory(workflows)
