# nodes/views/: the rows of views, and how they are derived from stored entities.
touchline_batch(hot row_blocks row_table)
touchline_library(views HEADERS actor LEVEL warm LINKS touchline_records touchline_security PkgConfig::xxhash)
