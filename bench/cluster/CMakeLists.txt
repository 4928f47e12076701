# Clusters beside etcd, whose protocol is gRPC. Without that they measure Touchline alone; bench/cluster/run installs it.
add_library(touchline_bench_cluster STATIC child_process.cpp costs.cpp postgres_cluster.cpp result_load.cpp service_gap.cpp
  trial_cluster.cpp)
target_link_libraries(touchline_bench_cluster PUBLIC touchline_installed_league PRIVATE touchline_warnings)
touchline_precompiled(touchline_bench_cluster league)
touchline_level(touchline_bench_cluster warm)
touchline_joined(touchline_bench_cluster)

pkg_check_modules(grpc QUIET IMPORTED_TARGET grpc++)
find_program(TOUCHLINE_GRPC_PLUGIN grpc_cpp_plugin)
if(grpc_FOUND AND TOUCHLINE_GRPC_PLUGIN)
  set(generated ${CMAKE_BINARY_DIR}/generated)
  set(etcd_sources ${generated}/bench/cluster/etcd_kv.pb.cc ${generated}/bench/cluster/etcd_kv.grpc.pb.cc)
  file(MAKE_DIRECTORY ${generated}/bench/cluster)
  add_custom_command(
    OUTPUT ${etcd_sources}
    COMMAND protobuf::protoc -I${PROJECT_SOURCE_DIR} --cpp_out=${generated} --grpc_out=${generated}
      --plugin=protoc-gen-grpc=${TOUCHLINE_GRPC_PLUGIN} bench/cluster/etcd_kv.proto
    WORKING_DIRECTORY ${PROJECT_SOURCE_DIR}
    DEPENDS etcd_kv.proto
    COMMENT "protoc bench/cluster/etcd_kv.proto" VERBATIM)
  add_library(touchline_bench_etcd_protos STATIC ${etcd_sources})
  target_include_directories(touchline_bench_etcd_protos SYSTEM PUBLIC ${generated})
  target_link_libraries(touchline_bench_etcd_protos PUBLIC protobuf::libprotobuf PkgConfig::grpc)
  add_library(touchline_bench_etcd STATIC etcd_cluster.cpp)
  target_link_libraries(touchline_bench_etcd PUBLIC touchline_bench_cluster
    PRIVATE touchline_bench_etcd_protos touchline_warnings)
  target_compile_definitions(touchline_bench_etcd INTERFACE TOUCHLINE_BENCH_ETCD)
endif()

foreach(name throughput partitions growth failover catch_up operator encryption)
  touchline_benchmark(bench_cluster_${name} cluster_${name}.cpp
    $<TARGET_NAME_IF_EXISTS:touchline_bench_etcd> touchline_bench_cluster touchline_allocator)
  # It starts nodes of the real program.
  add_dependencies(bench_cluster_${name} touchline)
endforeach()
