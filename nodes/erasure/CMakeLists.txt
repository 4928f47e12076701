# nodes/erasure/: finding one person in the stored records, and erasing them.
touchline_protos(erasure_protos nodes/erasure/traces.proto)
target_link_libraries(touchline_erasure_protos PUBLIC touchline_runtime_protos)

touchline_library(erasure HEADERS actor LEVEL warm
  LINKS touchline_access touchline_erasure_protos PkgConfig::xxhash)
