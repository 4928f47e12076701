# nodes/erasure/: finding one person in the stored records, and erasing them.
touchline_library(erasure HEADERS actor LEVEL warm
  LINKS touchline_access PkgConfig::xxhash)
