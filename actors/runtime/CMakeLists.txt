# actors/runtime/: durable entities on CAF, and the contexts that every application has.
touchline_library(actors HEADERS actor
  LINKS touchline_storage touchline_runtime_messages CAF::core spdlog::spdlog)

touchline_protos(built_in_protos actors/runtime/identity/identity.proto actors/runtime/identity/email_index.proto actors/runtime/operations/operations.proto)
target_link_libraries(touchline_built_in_protos PUBLIC touchline_runtime_protos)
touchline_library(built_in_contexts HEADERS protobuf FOLDERS ../identity ../operations ../subscriptions
  LINKS touchline_built_in_protos touchline_runtime_messages PkgConfig::sodium)
