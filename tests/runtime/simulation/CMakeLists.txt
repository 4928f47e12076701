# Simulated clusters: scenarios one by one, and seeds in parts that run beside each other.
touchline_test(cluster_simulation_test SOURCES cluster_simulation_test.cpp LINKS touchline_installed_league
  TIMEOUT 600)

foreach(part three_nodes_1 three_nodes_2 three_nodes_3 five_nodes)
  touchline_add_test(cluster_simulation_${part}
    cluster_simulation_test --run_test=seeds/${part} --log_level=test_suite --color_output=no)
  touchline_test_properties(cluster_simulation_${part} 600 "")
endforeach()

touchline_test(catch_up_test SOURCES catch_up_test.cpp LINKS touchline_installed_league)
touchline_test(broken_link_simulation_test SOURCES broken_link_simulation_test.cpp LINKS touchline_installed_league)

# The test kit, with an application of its own.
touchline_test(kit_test SOURCES kit_test.cpp LINKS kit_messages touchline_testing)
touchline_test(mass_wake_test SOURCES mass_wake_test.cpp LINKS kit_messages touchline_testing)
touchline_test(kit_workflows_test SOURCES kit_workflows_test.cpp LINKS booking_application touchline_testing)
touchline_catalogue(derived_work_messages derived_work.proto)
touchline_test(derived_work_test SOURCES derived_work_test.cpp LINKS derived_work_messages Touchline::testing)

# The kit's clusters of whole programs.
touchline_test(cluster_testing_test SOURCES cluster_testing_test.cpp LINKS Touchline::testing)
add_dependencies(cluster_testing_test booking booking_next_release)

# The whole-program simulator.
add_executable(awkward_program awkward_program.cpp)
set_target_properties(awkward_program PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/tests)
target_link_libraries(awkward_program PRIVATE touchline_warnings Threads::Threads)
touchline_node_test(simulator_test simulator_test.mjs NEEDS tests/awkward_program)
touchline_test(world_test SOURCES world_test.cpp LINKS touchline_world)
add_dependencies(world_test awkward_program)
