// A disk that has no room at the moment at which LMDB writes its meta page, the last step of a
// transaction: LMDB then refuses everything until the file is opened anew.
#include "tests/support/storage/fixtures.hpp"

#include <cerrno>

#include <fcntl.h>
#include <sys/syscall.h>
#include <unistd.h>

using namespace touchline::storage;
using namespace touchline::storage::test;

namespace {

bool is_full = false;

/// LMDB writes its meta pages, and nothing else, through a descriptor that syncs by itself.
bool is_refused(int file) {
  return is_full && (::fcntl(file, F_GETFL) & O_DSYNC) != 0;
}

ssize_t write_at(int file, const void* bytes, size_t count, off_t offset) {
  if (is_refused(file)) {
    errno = ENOSPC;
    return -1;
  }
  return ::syscall(SYS_pwrite64, file, bytes, count, offset);
}

} // namespace

// LMDB finds these before those of the C library.
extern "C" ssize_t pwrite(int file, const void* bytes, size_t count, off_t offset) {
  return write_at(file, bytes, count, offset);
}
extern "C" ssize_t pwrite64(int file, const void* bytes, size_t count, off_t offset) {
  return write_at(file, bytes, count, offset);
}

BOOST_AUTO_TEST_CASE(a_store_goes_on_after_its_meta_page_found_no_room) {
  const temporary_folder folder;
  auto store = open_store(folder.path());
  value_of(commit(*store, record_batch("team/a", 1, "one")));
  for (int round = 0; round < 3; ++round) {
    const auto next = static_cast<std::uint64_t>(round) + 2;
    is_full = true;
    const auto refused = commit(*store, record_batch("team/a", next, "more"));
    is_full = false;
    BOOST_TEST_REQUIRE(!refused.has_value());
    BOOST_TEST((refused.error().code == error_code::disk_full), refused.error().text);
    BOOST_TEST(records_of(*store, "team/a").size() == next - 1);
    value_of(commit(*store, record_batch("team/a", next, "more")));
  }
  store.reset();
  BOOST_TEST(records_of(*open_store(folder.path()), "team/a").size() == 4u);
}
