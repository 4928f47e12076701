# actors/runtime/: durable entities on CAF, and the contexts that every application has.
set(contexts identity operations subscriptions)
list(JOIN contexts "|" any_context)

touchline_batch(hot . entities partitions supervision time calls)
touchline_batch(hot effects fairness workflows)
touchline_batch(warm schedules)
touchline_library(actors HEADERS actor EXCEPT "^(${any_context})/"
  LINKS touchline_storage touchline_runtime_messages CAF::core spdlog::spdlog touchline_backtrace)
target_link_libraries(touchline_actors PRIVATE date::date-tz PkgConfig::sodium)

file(GLOB protos RELATIVE ${PROJECT_SOURCE_DIR} CONFIGURE_DEPENDS */*.proto)
touchline_batch(warm actors/runtime/identity actors/runtime/operations)
touchline_protos(built_in_protos ${protos})
target_link_libraries(touchline_built_in_protos PUBLIC touchline_runtime_protos)
touchline_library(built_in_contexts HEADERS protobuf LEVEL warm FOLDERS ${contexts}
  LINKS touchline_built_in_protos touchline_runtime_messages PkgConfig::sodium OpenSSL::Crypto)
