// Which changes of a stream are in force, and so which can be undone next.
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
  /// The ID of a season's ruling; 0 for any other change.
  std::uint32_t ruling = 0;
  /// Sorted by subject.
  std::vector<touched_subject> touched;
  bool is_undone = false;
  /// The change that this one has undone; null for none.
  std::shared_ptr<undo_mark> undoes;
};

/// What a change does to earlier ones.
struct undo_links {
  std::vector<std::shared_ptr<undo_mark>> retracted = {};
  std::vector<std::shared_ptr<undo_mark>> reinstated = {};
};

class undo_log {
public:
  /// Takes the next change. `touched` must be sorted by subject.
  std::shared_ptr<undo_mark> add(std::string id, std::uint32_t ruling,
                                 std::vector<touched_subject> touched, const undo_links& links);

  /// What a change of a setting undoes. A setting is one value without consequences, so to set the
  /// value before is to undo the change.
  undo_links links_of_setting(const touched_subject& change) const;

  /// The newest change of a subject that is in force, and its newest of all. Null for none.
  std::shared_ptr<undo_mark> in_force(const std::string& subject) const;
  std::shared_ptr<undo_mark> latest(const std::string& subject) const;

  /// Whether a change is that one for all of its subjects.
  bool is_in_force(const undo_mark& change) const;
  bool is_latest(const undo_mark& change) const;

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

  void push(const std::shared_ptr<undo_mark>& change, const std::string& subject);

  std::map<std::string, subject_log> logs_;
  std::size_t marks_ = 0;
};

} // namespace touchline::server
