# storage/: LMDB, streams, snapshots, one group-committing writer. It knows opaque bytes only.
# lmdb.h stays inside the lmdb_*.cpp files.
touchline_library(storage HEADERS standard
  ALONE
    ordered_store.cpp
    overlaid_store.cpp
    write_batch.cpp
  LINKS touchline_text PkgConfig::lmdb PkgConfig::xxhash PkgConfig::zstd PkgConfig::sodium OpenSSL::Crypto
    tl::expected Threads::Threads)
