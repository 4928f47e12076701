// An encrypted store: what its files show, wrong keys, altered values, and changing the key.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "storage/encryption/directory_key.hpp"
#include "storage/encryption/value_cipher.hpp"
#include "storage/lmdb/page_check.hpp"
#include "storage/purge.hpp"
#include "tests/support/small_disk.hpp"
#include "tests/support/storage/fixtures.hpp"

#include <sys/wait.h>
#include <unistd.h>

#include <csignal>
#include <fstream>
#include <map>
#include <set>
#include <sstream>

using namespace touchline::storage;
using namespace touchline::storage::test;
namespace fs = std::filesystem;

namespace {

const std::string secret = "Zofia Quillfeather";
constexpr std::uint64_t record_count = 40;

const encryption_key& key_a() {
  static const auto key = encryption_key::generate();
  return key;
}

const encryption_key& key_b() {
  static const auto key = encryption_key::generate();
  return key;
}

/// The options of a cluster node.
lmdb_options node_options(const fs::path& path, store_keys keys) {
  auto options = options_for(path);
  options.keys = std::move(keys);
  options.applies_current_key = true;
  options.journal_bytes = 256 << 10;
  options.groups = 1;
  options.group_of = [](std::string_view) { return std::size_t{0}; };
  options.compaction.step_bytes = 1'024;
  options.compaction.reserve_bytes = 0;
  return options;
}

std::unique_ptr<lmdb_store> open_node(const fs::path& path, store_keys keys) {
  return value_of(lmdb_store::open(node_options(path, std::move(keys))));
}

std::string record_at(std::uint64_t position) {
  return secret + std::string(500 + position, 'r');
}

void journal(lmdb_store& store, const write_batch& batch) {
  const auto* pointer = &batch;
  BOOST_TEST_REQUIRE(value_of(store.journal({&pointer, 1})));
}

/// Puts the secret into tables, free pages, rows of the log and the journal. Returns the sum.
std::uint64_t fill(const fs::path& path, store_keys keys) {
  const auto store = open_node(path, std::move(keys));
  for (std::uint64_t i = 1; i <= record_count; ++i) {
    auto batch = record_batch("team/a", i, record_at(i));
    batch.put_snapshot("team/a", i, record_at(i));
    batch.put_command("team/a", "id-" + std::to_string(i), i);
    batch.put_dead_letter(std::to_string(i), secret);
    if (i > 1)
      batch.erase_dead_letter(std::to_string(i - 1));
    value_of(commit(*store, batch));
  }
  write_batch rows;
  rows.put_meta(ring_row, "");
  rows.put_meta("note", secret);
  rows.put_staged("0", 1, secret);
  for (std::uint64_t i = 1; i <= 3; ++i)
    rows.put_log("0", i, record_at(i));
  value_of(commit(*store, rows));
  write_batch entries;
  entries.erase_log("0", 1, 1);
  entries.put_log("0", 4, record_at(4));
  entries.put_replica("0", "vote", secret);
  journal(*store, entries);
  return store->content_sum(0);
}

void check_content(const lmdb_store& store, std::uint64_t sum) {
  const auto records = records_of(store, "team/a");
  BOOST_TEST_REQUIRE(records.size() == record_count);
  for (std::uint64_t i = 1; i <= record_count; ++i)
    BOOST_TEST(records[i - 1] == record_at(i));
  BOOST_TEST(value_of(store.read_snapshot("team/a")).value().bytes == record_at(record_count));
  BOOST_TEST(value_of(store.meta("note")).value() == secret);
  BOOST_TEST(value_of(store.read_replica("0", "vote")).value() == secret);
  std::vector<std::string> entries;
  value_of(store.read_log("0", 2, {}, [&entries](std::uint64_t, std::string_view entry) {
    entries.emplace_back(entry);
    return true;
  }));
  BOOST_TEST((entries == std::vector{record_at(2), record_at(3), record_at(4)}));
  BOOST_TEST(value_of(store.log_bounds("0")).value().first == 2U);
  BOOST_TEST(store.content_sum(0) == sum);
}

std::map<std::string, std::string> files_in(const fs::path& folder) {
  std::map<std::string, std::string> out;
  for (const auto& entry : fs::recursive_directory_iterator{folder}) {
    std::ostringstream bytes;
    if (entry.is_regular_file())
      bytes << std::ifstream{entry.path(), std::ios::binary}.rdbuf();
    out[entry.path().lexically_relative(folder)] = bytes.str();
  }
  return out;
}

/// The names of the files that show the secret, each followed by a space.
std::string exposed_in(const fs::path& folder) {
  std::string out;
  for (const auto& [name, bytes] : files_in(folder))
    if (bytes.find(secret) != std::string::npos)
      out.append(name).append(" ");
  return out;
}

void write_file(const fs::path& file, const std::string& bytes) {
  std::ofstream{file, std::ios::binary} << bytes;
}

storage_error refusal_of(const lmdb_options& options) {
  const auto opened = lmdb_store::open(options);
  BOOST_TEST_REQUIRE(!opened);
  return opened.error();
}

std::uint64_t format_of(const fs::path& path) {
  return value_of(check_data_file(path / "data.mdb", check_depth::everything)).format;
}

/// Two records of equal length, whose stored values a test can alter.
struct two_records {
  static constexpr std::size_t payload_bytes = 100;
  static constexpr auto stored_bytes
    = value_header_bytes + value_cipher::overhead_bytes + payload_bytes;

  two_records() {
    auto batch = record_batch("team/a", 1, std::string(payload_bytes, 'a'));
    batch.append("team/b", 1, std::string(payload_bytes, 'b'));
    value_of(commit(*open_node(folder.path(), {key_a()}), batch));
    file = files_in(folder.path()).at("data.mdb");
  }

  /// In a leaf page, the value follows its key.
  char* value_of_team(std::string_view address) {
    const key_buffer key{address, 1};
    return &file.at(file.rfind(key.view())) + key.view().size();
  }

  /// Whether reading the address reports damage, once its checksum has been forged.
  bool is_refused(std::string_view address) {
    seal_value(table::streams, key_buffer{address, 1}.view(), value_of_team(address), stored_bytes);
    write_file(folder.path() / "data.mdb", file);
    const auto read
      = open_node(folder.path(), {key_a()})->read_stream(address, 1, {}, [](auto, auto) {
          return true;
        });
    return !read && read.error().code == error_code::damaged;
  }

  const temporary_folder folder;
  std::string file;
};

} // namespace

BOOST_AUTO_TEST_CASE(an_encrypted_store_has_the_same_content_and_sum_but_shows_nothing) {
  const temporary_folder plain;
  const temporary_folder encrypted;
  const auto sum = fill(plain.path(), {});
  BOOST_TEST(exposed_in(plain.path()) == "data.mdb journal ");
  BOOST_TEST(fill(encrypted.path(), {key_a()}) == sum);
  BOOST_TEST(exposed_in(encrypted.path()) == "");
  BOOST_TEST(format_of(encrypted.path()) == first_encrypted_format);
  const auto store = open_node(encrypted.path(), {key_a()});
  check_content(*store, sum);
  BOOST_TEST(store->key_id() == key_a().id());
  // A log is replayed over its own effects.
  BOOST_TEST(commit(*store, record_batch("team/a", 1, record_at(1))).has_value());
  BOOST_TEST(!commit(*store, record_batch("team/a", 1, record_at(2))));
  value_of(purge(*store));
  check_content(*store, sum);
  BOOST_TEST(exposed_in(encrypted.path()) == "");
}

BOOST_AUTO_TEST_CASE(the_sum_is_worked_out_again_from_encrypted_values) {
  const temporary_folder folder;
  const auto sum = fill(folder.path(), {key_a()});
  auto without_sums = node_options(folder.path(), {key_a()});
  without_sums.groups = 0;
  write_batch batch;
  batch.put_meta("other", "x");
  value_of(commit(*value_of(lmdb_store::open(without_sums)), batch));
  check_content(*open_node(folder.path(), {key_a()}), sum);
}

BOOST_AUTO_TEST_CASE(a_wrong_or_missing_key_changes_no_byte) {
  const temporary_folder folder;
  fill(folder.path(), {key_a()});
  write_file(folder.path() / "touchline.lock", "1\n");
  for (const auto has_lock_files : {true, false}) {
    if (!has_lock_files)
      for (const auto* name : {"touchline.lock", "lock.mdb"})
        fs::remove(folder.path() / name);
    const auto before = files_in(folder.path());
    for (const auto& keys : {store_keys{}, store_keys{key_b()}, store_keys{{}, {key_b()}}}) {
      auto options = node_options(folder.path(), keys);
      options.accept_loss = true;
      const auto error = refusal_of(options);
      BOOST_TEST((error.code == error_code::incompatible));
      BOOST_TEST(error.text.find(key_a().id()) != std::string::npos, error.text);
      BOOST_TEST((files_in(folder.path()) == before));
    }
  }
}

BOOST_FIXTURE_TEST_CASE(a_flipped_byte_is_damage, two_records) {
  value_of_team("team/a")[stored_bytes / 2] ^= 1;
  write_file(folder.path() / "data.mdb", file);
  BOOST_TEST((refusal_of(node_options(folder.path(), {key_a()})).code == error_code::damaged));
  BOOST_TEST(is_refused("team/a"));
  BOOST_TEST(!is_refused("team/b"));
  // A new key must not make it look authentic.
  BOOST_TEST(
    (refusal_of(node_options(folder.path(), {key_b(), {key_a()}})).code == error_code::damaged));
  BOOST_TEST(value_of(key_id_of(folder.path())) == key_a().id());
}

BOOST_FIXTURE_TEST_CASE(the_value_of_another_row_is_damage, two_records) {
  std::copy_n(value_of_team("team/b"), stored_bytes, value_of_team("team/a"));
  BOOST_TEST(is_refused("team/a"));
}

BOOST_FIXTURE_TEST_CASE(the_same_row_of_another_directory_is_damage, two_records) {
  two_records other;
  std::copy_n(other.value_of_team("team/a"), stored_bytes, value_of_team("team/a"));
  BOOST_TEST(is_refused("team/a"));
}

BOOST_AUTO_TEST_CASE(a_value_is_bound_to_its_table_and_nonces_differ_between_copies) {
  const value_cipher original{key_a()};
  const value_cipher copy{key_a(), original.row()};
  const std::string value(value_header_bytes + position_bytes, 'v');
  std::set<std::string> nonces;
  std::string stored;
  std::string buffer;
  for (const auto* cipher : {&original, &original, &copy, &copy}) {
    cipher->encrypt(table::outbox, "team/a", value, stored);
    nonces.insert(stored.substr(value_header_bytes, aes_gcm::nonce_bytes));
    BOOST_TEST(!copy.decrypt(table::outbox, "team/a", stored, buffer).empty());
    BOOST_TEST(copy.decrypt(table::deadlines, "team/a", stored, buffer).empty());
  }
  BOOST_TEST(nonces.size() == 4U);
}

BOOST_AUTO_TEST_CASE(a_machine_without_aes_instructions_writes_and_reads_the_same_bytes) {
  const aes_gcm usual{key_a()};
  const aes_gcm portable{key_a(), true};
  const std::string nonce(aes_gcm::nonce_bytes, 'n');
  for (const auto& text : {std::string{}, secret, record_at(5'000)}) {
    std::string expected(text.size() + aes_gcm::tag_bytes, '\0');
    auto encrypted = expected;
    usual.encrypt(nonce.data(), "row", text, expected.data());
    portable.encrypt(nonce.data(), "row", text, encrypted.data());
    BOOST_TEST((encrypted == expected));
    std::string decrypted(text.size(), '\0');
    BOOST_TEST(portable.decrypt(nonce.data(), "row", encrypted, decrypted.data()));
    BOOST_TEST(decrypted == text);
    BOOST_TEST(!portable.decrypt(nonce.data(), "other", encrypted, decrypted.data()));
  }
}

BOOST_AUTO_TEST_CASE(encryption_is_switched_on_rotated_and_switched_off) {
  const temporary_folder folder;
  const auto sum = fill(folder.path(), {});
  fs::create_directory(folder.path() / "restoring");
  write_file(folder.path() / "restoring" / "data.mdb", secret);
  auto reading = node_options(folder.path(), {key_a()});
  reading.applies_current_key = false;
  BOOST_TEST(value_of(lmdb_store::open(reading))->key_id() == "");

  check_content(*open_node(folder.path(), {key_a()}), sum);
  BOOST_TEST(exposed_in(folder.path()) == "");
  check_content(*open_node(folder.path(), {key_b(), {key_a()}}), sum);
  BOOST_TEST((refusal_of(node_options(folder.path(), {key_a()})).code == error_code::incompatible));
  check_content(*open_node(folder.path(), {key_b()}), sum);
  BOOST_TEST(exposed_in(folder.path()) == "");
  check_content(*open_node(folder.path(), {{}, {key_b()}}), sum);
  check_content(*open_node(folder.path(), {}), sum);
  BOOST_TEST(format_of(folder.path()) == ring_format);
}

BOOST_AUTO_TEST_CASE(the_revision_row_raises_the_format_for_good) {
  const temporary_folder folder;
  const auto sum = fill(folder.path(), {key_a()});
  const auto put = [&folder](std::string_view row, const store_keys& keys) {
    write_batch batch;
    batch.put_meta(row, "4");
    value_of(open_node(folder.path(), keys)->commit({&batch, 1}));
  };
  put(revision_row, {key_a()});
  BOOST_TEST(format_of(folder.path()) == encrypted_format);
  put(archive_row, {{}, {key_a()}});
  BOOST_TEST(format_of(folder.path()) == store_format);
  check_content(*open_node(folder.path(), {key_b()}), sum);
  BOOST_TEST(format_of(folder.path()) == encrypted_format);
}

BOOST_AUTO_TEST_CASE(a_key_change_survives_a_kill_at_every_step) {
  for (const auto& from : {store_keys{}, store_keys{key_a()}}) {
    const temporary_folder original;
    const auto sum = fill(original.path(), from);
    const store_keys to{key_b(), {key_a()}};
    int kills = 0;
    for (auto was_killed = true; was_killed; kills += was_killed ? 1 : 0) {
      const temporary_folder folder;
      fs::copy(original.path(), folder.path());
      const auto child = ::fork();
      if (child == 0) {
        auto options = node_options(folder.path(), to);
        options.compaction.before_step = [left = kills](bool) mutable {
          if (std::exchange(left, left - 1) == 0)
            ::kill(::getpid(), SIGKILL);
        };
        ::_exit(lmdb_store::open(options) ? 0 : 1);
      }
      int status = 0;
      ::waitpid(child, &status, 0);
      was_killed = WIFSIGNALED(status);
      BOOST_TEST_REQUIRE((was_killed ? WTERMSIG(status) == SIGKILL : status == 0));
      check_content(*open_node(folder.path(), to), sum);
      BOOST_TEST(exposed_in(folder.path()) == "");
      BOOST_TEST(value_of(key_id_of(folder.path())) == key_b().id());
    }
    BOOST_TEST(kills >= 8);
  }
}

BOOST_AUTO_TEST_CASE(a_full_disk_keeps_the_old_directory,
                     *boost::unit_test::label("encrypted_full_disk_test")
                       * touchline::testing::small_disk::needed()) {
  const touchline::testing::small_disk disk{"4m"};
  const auto path = disk.path() / "data";
  const auto sum = fill(path, {});
  auto options = node_options(path, {key_a()});
  // The disk is full from the start, and then it fills up at later and later steps.
  for (int step = 0; step < 4; ++step) {
    if (step == 0)
      disk.fill();
    options.compaction.before_step = [&disk, seen = 0, step](bool) mutable {
      if (++seen > step)
        disk.fill();
    };
    const auto error = refusal_of(options);
    BOOST_TEST((error.code == error_code::disk_full), error.text);
    disk.make_room();
    check_content(*open_node(path, {}), sum);
  }
  check_content(*open_node(path, {key_a()}), sum);
  BOOST_TEST(exposed_in(path) == "");
}

BOOST_AUTO_TEST_CASE(quarantined_data_follow_the_key) {
  const temporary_folder folder;
  const auto sum = fill(folder.path(), {});
  value_of(set_aside(folder.path()));
  open_node(folder.path(), {key_a()});
  BOOST_TEST(exposed_in(folder.path()) == "");
  open_node(folder.path(), {key_b(), {key_a()}});
  check_content(*open_node(aside(folder.path()), {key_b()}), sum);
}

BOOST_AUTO_TEST_CASE(damaged_quarantined_data_are_neither_deleted_nor_left_readable) {
  const temporary_folder folder;
  fill(folder.path(), {});
  value_of(set_aside(folder.path()));
  const auto sum = fill(folder.path(), {});
  const auto file = aside(folder.path()) / "data.mdb";
  fs::resize_file(file, fs::file_size(file) / 2);
  const auto before = files_in(aside(folder.path()));
  const auto error = refusal_of(node_options(folder.path(), {key_a()}));
  BOOST_TEST((error.code == error_code::incompatible));
  BOOST_TEST(error.text.find(aside(folder.path()).string()) != std::string::npos, error.text);
  BOOST_TEST((files_in(aside(folder.path())) == before));
  for (const auto& [name, bytes] : before)
    fs::remove(aside(folder.path()) / name);
  check_content(*open_node(folder.path(), {key_a()}), sum);
  BOOST_TEST(exposed_in(folder.path()) == "");
}

BOOST_AUTO_TEST_CASE(the_records_before_a_gap_in_an_encrypted_journal_are_saved) {
  const temporary_folder folder;
  const auto sum = fill(folder.path(), {key_a()});
  {
    const auto store = open_node(folder.path(), {key_a()});
    for (const auto* group : {"lost", "after"}) {
      write_batch batch;
      batch.put_log(group, 1, secret);
      journal(*store, batch);
    }
  }
  auto bytes = files_in(folder.path()).at("journal");
  bytes.at(bytes.find("lost")) ^= 1;
  write_file(folder.path() / "journal", bytes);
  auto options = node_options(folder.path(), {key_a()});
  BOOST_TEST((refusal_of(options).code == error_code::damaged));
  options.accept_loss = true;
  check_content(*value_of(lmdb_store::open(options)), sum);
}
