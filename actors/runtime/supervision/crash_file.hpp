// What a node knows about crashes, in a memory-mapped file that outlives the process. The file
// holds hashes only, so it needs neither erasure nor encryption.
#pragma once

#include <array>
#include <atomic>
#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <vector>

namespace touchline::actors {

/// For how long after a failure the messages of its entity or handler need a trial run.
inline constexpr int64_t probation_ms = int64_t{10} * 60'000;

/// For how long a failure is remembered. Only time in which the node runs counts.
inline constexpr int64_t suspect_lifetime_ms = int64_t{24} * 60 * 60'000;

/// Failures that a node remembers. The oldest one of the most frequent handler gives way.
inline constexpr std::size_t max_suspects = 64;

/// Identifies a call of a handler.
struct call_key {
  /// The hash of the address.
  uint64_t entity = 0;
  /// The hash of the entity's kind, with the message's number in its lowest 16 bits.
  uint64_t handler = 0;
  /// The hash of the message's id; 0 while the entity is being loaded.
  uint64_t message = 0;

  uint32_t message_number() const noexcept { return static_cast<uint16_t>(handler); }

  friend bool operator==(const call_key&, const call_key&) = default;
};

/// The numbers are stored, and sent to other nodes.
enum class failure_kind : uint8_t {
  /// The process was killed during the call, perhaps for an unrelated reason.
  killed = 0,
  /// The call crashed the process.
  crashed = 1,
  /// The call failed its trial run or its time limit, and the process survived.
  contained = 2,
  /// As `killed`, but the call has since passed a trial run.
  cleared = 3,
};

/// A call that has failed on this node or another.
struct suspect {
  /// The same on every node; never 0.
  uint64_t id = 0;
  call_key key;
  /// The hash of the program's build.
  uint64_t program = 0;
  int64_t age_ms = 0;
  failure_kind kind = failure_kind::killed;
  /// A trial run did not prevent it. For a kill, only one that used much memory counts.
  bool was_tried = false;
};

/// The trial run that a call has passed, or is having.
enum class trial_kind : uint8_t {
  none,
  ordinary,
  /// The system may kill the node for such a call, and a container's processes all at once.
  much_memory,
};

/// The call that one thread is running. Each has its own cache line.
struct alignas(64) call_mark {
  enum class stage : uint8_t { idle, running, crashed };

  std::atomic<stage> state = stage::idle;
  trial_kind trial = trial_kind::none;
  call_key key;
};

/// What a call needs before it may run in the node's process.
enum class verdict : uint8_t { nothing, trial_run, rejected };

/// Not thread safe, except for the marks.
class crash_file {
public:
  /// Threads beyond this number have no mark.
  static constexpr std::size_t max_marks = 256;

  /// Opens or creates the file, and turns the marks of the previous process into suspects. With an
  /// empty path, or a file that cannot be written, nothing outlives the process.
  crash_file(const std::filesystem::path& path, uint64_t program);
  crash_file(const crash_file&) = delete;
  crash_file& operator=(const crash_file&) = delete;
  ~crash_file();

  call_mark& mark(std::size_t index) { return content_->marks.at(index); }

  /// Records a failure of this program.
  void add(const call_key& key, failure_kind kind, bool was_tried);

  /// Adds a failure that another node reports.
  void merge(const suspect& x);

  /// A call has passed a trial run, so a kill during it says nothing about other calls.
  void clear(const call_key& key);

  /// Lets time pass, and forgets what has expired.
  void age(int64_t elapsed_ms);

  std::vector<suspect> suspects() const;

  verdict judge(const call_key& key) const;

private:
  struct content {
    uint64_t layout = 0;
    uint64_t program = 0;
    std::array<call_mark, max_marks> marks;
    std::array<suspect, max_suspects> suspects;
  };

  void take_marks();
  suspect& room_for_suspect();

  content* content_ = nullptr;
};

} // namespace touchline::actors
