# nodes/application/: the application that this process runs.
touchline_protos(application_protos nodes/application/open_workflows.proto)

touchline_library(application HEADERS actor LINKS touchline_application_protos touchline_actors touchline_built_in_contexts)
