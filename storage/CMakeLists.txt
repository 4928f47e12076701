# storage/: LMDB, streams, snapshots, one group-committing writer. It knows opaque bytes only.
# lmdb.h stays inside lmdb/.
touchline_batch(hot write_batch)
touchline_batch(hot streams/ordered_store)
touchline_batch(hot streams/overlaid_store)
touchline_batch(hot . archive encryption journal lmdb streams)
touchline_library(storage HEADERS standard
  LINKS touchline_text touchline_lmdb PkgConfig::xxhash PkgConfig::zstd PkgConfig::sodium OpenSSL::Crypto
    tl::expected Threads::Threads)
