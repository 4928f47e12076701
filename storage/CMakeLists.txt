# The storage room: LMDB, streams, snapshots, one group-committing writer. It knows opaque bytes only.
# lmdb.h stays inside the lmdb_*.cpp files.
touchline_room(storage HEADERS standard OPTIMIZED most
  SOURCES
    batch_sequence.cpp
    content_sums.cpp
    data_directory.cpp
    error.cpp
    layout.cpp
    lmdb_environment.cpp
    lmdb_log.cpp
    lmdb_store.cpp
    memory_store.cpp
    ordered_operations.cpp
    page_check.cpp
    page_format.cpp
    private_files.cpp
    reader_table.cpp
    redo_journal.cpp
    writer.cpp
  ALONE
    ordered_store.cpp
    overlaid_store.cpp
    write_batch.cpp
  LINKS PkgConfig::lmdb PkgConfig::xxhash tl::expected Threads::Threads)
