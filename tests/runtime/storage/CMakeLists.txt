# The storage engine. crash_writer is a helper that the crash suite kills.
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
    lost_files_test.cpp
    memory_store_test.cpp
    opening_test.cpp
    redo_journal_test.cpp
    space_test.cpp
    store_test.cpp
    write_batch_test.cpp
    writer_test.cpp
  LINKS touchline_storage
  APART storage_full_disk_test storage_btrfs_test storage_xfs_test
  LABELS disk)
touchline_joined(storage_test)

touchline_tests(storage_file_tests
  PREFIX storage_
  TESTS archive_test compaction_test crash_test damage_test delayed_reader_test
  APART compaction_full_disk_test
  LINKS touchline_storage
  NEEDS storage_crash_writer
  LABELS disk)

# Replaces pwrite(), so it needs a program of its own.
touchline_test(storage_lost_meta_page_test SOURCES lost_meta_page_test.cpp LINKS touchline_storage LABELS disk)
