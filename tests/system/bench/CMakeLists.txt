# Every program of bench/, so that none can break unseen.
get_property(benchmarks GLOBAL PROPERTY TOUCHLINE_BENCHMARKS)
touchline_tests(benchmark_tests TESTS benchmarks_test NEEDS ${benchmarks} LABELS cluster)
# Compiled only: nodes that share a machine with other tests do not answer operators in time.
list(REMOVE_ITEM benchmarks bench_cluster_operator)
list(JOIN benchmarks " " names)
target_compile_definitions(benchmark_tests PRIVATE TOUCHLINE_BENCHMARKS="${names}")

touchline_node_test(script_benchmarks_test script_benchmarks_test.mjs NEEDS bench_workflows LABELS cluster)
