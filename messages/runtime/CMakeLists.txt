# messages/runtime/: what every application's messages have in common, and the runtime's own messages.
set(own_messages messages/runtime/account_deletion.proto messages/runtime/accounts.proto messages/runtime/calls.proto messages/runtime/cron_schedules.proto messages/runtime/deletion.proto messages/runtime/effects.proto messages/runtime/email_index.proto messages/runtime/erasure.proto messages/runtime/feeds.proto messages/runtime/loading.proto messages/runtime/operations.proto messages/runtime/second_factor.proto messages/runtime/service_tokens.proto messages/runtime/subscriptions.proto messages/runtime/webhooks.proto messages/runtime/workflows.proto)
touchline_batch(hot messages/runtime/accounts messages/runtime/calls messages/runtime/record messages/runtime/workflows touchline/errors touchline/options)
touchline_protos(runtime_protos touchline/errors.proto touchline/options.proto messages/runtime/query_options.proto messages/runtime/record.proto ${own_messages})

# Only the generator knows the options of services.
touchline_run_protoc(service_options ${PROJECT_SOURCE_DIR} ${touchline_generated} touchline/service.proto)
set_source_files_properties(${service_options} PROPERTIES COMPILE_OPTIONS -w)
add_executable(touchline_catalogue_generator
  generator/builders.cpp generator/catalogue_generator.cpp generator/services.cpp catalogue_check.cpp ${service_options})
add_executable(Touchline::catalogue_generator ALIAS touchline_catalogue_generator)
set_target_properties(touchline_catalogue_generator PROPERTIES OUTPUT_NAME touchline-catalogue EXPORT_NAME catalogue_generator)
target_include_directories(touchline_catalogue_generator PRIVATE ${PROJECT_SOURCE_DIR})
target_link_libraries(touchline_catalogue_generator PRIVATE touchline_runtime_protos touchline_warnings)
touchline_precompiled(touchline_catalogue_generator protobuf)
touchline_level(touchline_catalogue_generator cold)
touchline_joined(touchline_catalogue_generator)

touchline_run_generator(table messages/runtime/runtime_messages ${PROJECT_SOURCE_DIR} ${touchline_generated} ${own_messages})
touchline_library(runtime_messages HEADERS protobuf EXCEPT ^generator/ GENERATED ${table}
  LINKS touchline_runtime_protos touchline_text CAF::core PkgConfig::xxhash)
