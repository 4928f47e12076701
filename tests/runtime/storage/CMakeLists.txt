# The storage room's suites. crash_writer is a helper that the crash suite kills.
add_executable(storage_crash_writer crash_writer.cpp)
set_target_properties(storage_crash_writer PROPERTIES
  RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/tests)
target_link_libraries(storage_crash_writer PRIVATE touchline_storage touchline_warnings)

touchline_test(storage_test
  SOURCES
    concurrency_test.cpp
    content_test.cpp
    layout_test.cpp
    lmdb_log_test.cpp
    lmdb_store_test.cpp
    memory_store_test.cpp
    opening_test.cpp
    redo_journal_test.cpp
    space_test.cpp
    store_test.cpp
    write_batch_test.cpp
    writer_test.cpp
  LINKS touchline_storage
  APART storage_full_disk_test storage_btrfs_test storage_xfs_test)
touchline_joined(storage_test)

touchline_test(storage_archive_test SOURCES archive_test.cpp LINKS touchline_storage)

touchline_test(storage_delayed_reader_test SOURCES delayed_reader_test.cpp LINKS touchline_storage)

touchline_test(storage_damage_test SOURCES damage_test.cpp LINKS touchline_storage)

touchline_test(storage_lost_meta_page_test SOURCES lost_meta_page_test.cpp LINKS touchline_storage)

touchline_test(storage_crash_test SOURCES crash_test.cpp LINKS touchline_storage)
add_dependencies(storage_crash_test storage_crash_writer)

touchline_test(storage_compaction_test SOURCES compaction_test.cpp LINKS touchline_storage APART compaction_full_disk_test)
