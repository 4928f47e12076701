# Touchline's side of bench/workflows/run. It uses only the public API.
touchline_catalogue(bench_workflow_messages steps.proto)
add_executable(bench_workflows steps.cpp)
target_link_libraries(bench_workflows PRIVATE bench_workflow_messages touchline_warnings)
