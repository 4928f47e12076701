# nodes/application/: the application that this process runs.
touchline_library(application HEADERS actor LINKS touchline_actors touchline_built_in_contexts)
