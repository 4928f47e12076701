# A large view, through the public API only.
touchline_catalogue(bench_view_messages orders.proto)
add_executable(bench_views orders.cpp)
target_link_libraries(bench_views PRIVATE bench_view_messages touchline_warnings)
