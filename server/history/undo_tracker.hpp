// Finds out from values alone which changes were undone, and which can be undone next. A change is
// undone when a later one puts back exactly what it replaced, whichever command did that.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <vector>

namespace touchline::server {

/// Changes of one thing that can be undone one after the other.
inline constexpr std::size_t max_undo_depth = 64;

/// One thing that a change touched. Equal numbers stand for equal values.
struct touched_subject {
  std::string subject;
  std::uint64_t before = 0;
  std::uint64_t after = 0;
};

/// A change. It is updated while later ones are read.
struct undo_mark {
  /// Of its history entry.
  std::string id;
  /// Sorted by subject.
  std::vector<touched_subject> touched;
  bool is_undone = false;
  /// The change that this one has undone; null for none.
  std::shared_ptr<undo_mark> undoes;
};

class undo_tracker {
public:
  /// Takes the next change. One that leaves all values as they were, such as a correction of
  /// scorers, undoes another only if `is_undo_command`.
  std::shared_ptr<undo_mark> note(std::string id, std::vector<touched_subject> touched,
                                  bool is_undo_command = false);

  /// Whether everything that a change touched is as it left it: nothing has happened since, or all
  /// of that was undone.
  bool is_current(const undo_mark& change) const;

  /// An estimate of its memory.
  std::size_t bytes() const;

private:
  struct subject_log {
    /// Changes that are in force, the newest last.
    std::vector<std::shared_ptr<undo_mark>> standing;
    std::shared_ptr<undo_mark> last;
  };

  bool is_on_top(const undo_mark& change) const;
  bool is_last(const undo_mark& change) const;
  void push(const std::shared_ptr<undo_mark>& change);

  std::map<std::string, subject_log> logs_;
  std::size_t marks_ = 0;
};

} // namespace touchline::server
