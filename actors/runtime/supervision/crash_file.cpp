#include "actors/runtime/supervision/crash_file.hpp"

#include "messages/runtime/catalogue.hpp"
#include "storage/file_descriptor.hpp"
#include "storage/private_files.hpp"

#include <spdlog/spdlog.h>

#include <algorithm>
#include <cerrno>
#include <new>
#include <random>
#include <set>
#include <system_error>
#include <tuple>

#include <fcntl.h>
#include <sys/mman.h>

namespace touchline::actors {

namespace {

/// A file with another first word is emptied.
constexpr uint64_t crash_file_layout = 0x31'48'53'41'52'43'4c'54;

/// Null on failure. The blocks are allocated first, so that a full disk cannot fault a write.
void* map_crash_file(const std::filesystem::path& path, std::size_t bytes) {
  const storage::file_descriptor file{
    ::open(path.c_str(), O_RDWR | O_CREAT | O_CLOEXEC | O_NOFOLLOW, storage::private_file_mode)};
  auto error = file ? ::posix_fallocate(file.get(), 0, static_cast<off_t>(bytes)) : errno;
  if (error == 0) {
    std::ignore = storage::give_to_owner_of_parent(path);
    auto* memory = ::mmap(nullptr, bytes, PROT_READ | PROT_WRITE, MAP_SHARED, file.get(), 0);
    if (memory != MAP_FAILED)
      return memory;
    error = errno;
  }
  // A full disk is reported by the store.
  spdlog::log(error == ENOSPC ? spdlog::level::debug : spdlog::level::warn,
              "cannot write {}, so crashes will be forgotten at a restart: {}", path.string(),
              std::system_category().message(error));
  return nullptr;
}

} // namespace

crash_file::crash_file(const std::filesystem::path& path, uint64_t program) {
  auto* memory = path.empty() ? nullptr : map_crash_file(path, sizeof(content));
  if (!memory)
    memory = ::mmap(nullptr, sizeof(content), PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS,
                    -1, 0);
  if (memory == MAP_FAILED)
    throw std::bad_alloc{};
  content_ = static_cast<content*>(memory);
  if (content_->layout != crash_file_layout)
    std::construct_at(content_)->layout = crash_file_layout;
  take_marks();
  content_->program = program;
}

crash_file::~crash_file() {
  ::munmap(content_, sizeof(content));
}

/// If one thread is known to have crashed, the others are innocent.
void crash_file::take_marks() {
  using stage = call_mark::stage;
  const auto has_crashed = std::ranges::any_of(
    content_->marks, [](const call_mark& x) { return x.state == stage::crashed; });
  for (auto& x : content_->marks) {
    if (x.state.exchange(stage::idle) != (has_crashed ? stage::crashed : stage::running))
      continue;
    if (has_crashed)
      add(x.key, failure_kind::crashed, x.trial != trial_kind::none);
    else
      add(x.key, failure_kind::killed, x.trial == trial_kind::much_memory);
    const auto* info = catalogue_data::find(x.key.message_number());
    spdlog::warn("the previous process {} while {}; that call will first be tried in a child "
                 "process",
                 has_crashed ? "crashed" : "was killed",
                 info ? "handling " + info->name : "loading an entity");
  }
}

void crash_file::add(const call_key& key, failure_kind kind, bool was_tried) {
  std::random_device chance;
  // Repeated contained failures of one entity renew one entry.
  const auto id = kind == failure_kind::contained ? key.entity ^ key.handler
                                                  : uint64_t{chance()} << 32U | chance();
  merge({id | 1U, key, content_->program, 0, kind, was_tried});
}

void crash_file::merge(const suspect& x) {
  if (x.id == 0 || x.age_ms < 0 || x.age_ms >= suspect_lifetime_ms)
    return;
  auto* const known = std::ranges::find(content_->suspects, x.id, &suspect::id);
  if (known != content_->suspects.end()) {
    const auto is_cleared = known->kind == failure_kind::cleared || x.kind == failure_kind::cleared;
    if (x.age_ms < known->age_ms)
      *known = x;
    if (is_cleared)
      known->kind = failure_kind::cleared;
  } else if (auto& room = room_for_suspect();
             room.id == 0 || x.age_ms <= room.age_ms || x.key.handler != room.key.handler) {
    room = x;
  }
}

suspect& crash_file::room_for_suspect() {
  auto& all = content_->suspects;
  return *std::ranges::max_element(all, {}, [&all](const suspect& x) {
    const auto same_handler = std::ranges::count_if(
      all, [&x](const suspect& other) { return other.key.handler == x.key.handler; });
    return std::tuple{x.id == 0, same_handler, x.age_ms};
  });
}

void crash_file::clear(const call_key& key) {
  for (auto& x : content_->suspects)
    if (x.id != 0 && x.key == key && x.kind == failure_kind::killed)
      x.kind = failure_kind::cleared;
}

void crash_file::age(int64_t elapsed_ms) {
  for (auto& x : content_->suspects) {
    if (x.id == 0)
      continue;
    x.age_ms += elapsed_ms;
    if (x.age_ms >= suspect_lifetime_ms)
      x = {};
  }
}

std::vector<suspect> crash_file::suspects() const {
  std::vector<suspect> out;
  std::ranges::copy_if(content_->suspects, std::back_inserter(out),
                       [](const suspect& x) { return x.id != 0; });
  return out;
}

/// A kill may have been an operator's, so it weighs half as much as a crash.
verdict crash_file::judge(const call_key& key) const {
  constexpr int crash_weight = 2;
  const auto is_load = key.message == 0;
  auto has_failed = false;
  auto against_call = 0;
  auto against_entity = 0;
  auto against_handler = 0;
  std::set<uint64_t> entities_of_handler;
  for (const auto& x : content_->suspects) {
    if (x.id == 0)
      continue;
    const auto is_kill = x.kind == failure_kind::killed || x.kind == failure_kind::cleared;
    const auto weight = is_kill ? 1 : crash_weight;
    const auto is_recent = x.age_ms < probation_ms;
    has_failed = has_failed || x.key == key;
    // Either a trial run did not reproduce the fault, or another one would only repeat it.
    if (x.key == key && is_recent && x.program == content_->program
        && (x.was_tried || (is_load && x.kind == failure_kind::contained)))
      against_call += weight;
    // Loading is rare, so its trial runs can go on for longer.
    if (x.kind == failure_kind::cleared || (!is_recent && (x.key.message != 0 || !is_load)))
      continue;
    against_entity += x.key.entity == key.entity ? weight : 0;
    if (x.key.handler == key.handler) {
      against_handler += weight;
      entities_of_handler.insert(x.key.entity);
    }
  }
  if (against_call >= crash_weight)
    return verdict::rejected;
  return has_failed || against_entity >= crash_weight
             || (entities_of_handler.size() > 1 && against_handler > crash_weight)
           ? verdict::trial_run
           : verdict::nothing;
}

} // namespace touchline::actors
