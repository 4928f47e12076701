// A read model answers questions about many entities from memory. The gateway's `model_keeper`
// tells it which entities have changed, and it reads only those from the store.
#pragma once

#include "nodes/access/league_access.hpp"
#include "storage/store.hpp"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace google::protobuf {
class Message;
} // namespace google::protobuf

namespace touchline {
class Record;
} // namespace touchline

namespace touchline::front {

/// A changed entity is read after this time, unless a query needs it earlier. By then a single
/// server has written it to its store, and a burst of changes costs one read.
inline constexpr int64_t model_refresh_ms = 2'000;

class read_model;

/// What a model needs of the `model_keeper` that runs it.
class model_host {
public:
  virtual ~model_host() = default;

private:
  friend class read_model;

  virtual void add(read_model& model) = 0;
  virtual nodes::league_access& access() = 0;
  virtual bool has_time() = 0;
  virtual void note_update() = 0;
  /// Returns false, for the model to pass on.
  virtual bool note_failure() = 0;
};

/// Groups its entities by a key, such as their tenant. A key is stale from the time that one of its
/// entities changes until it is refreshed, which happens in the background or when a query needs
/// it. So a query about one key never waits for the rest of the model to be built.
///
/// Used on the keeper's thread only. A function that returns false has run out of time or could not
/// read the store. Its caller returns false too, and is called again later.
class read_model {
public:
  read_model(const read_model&) = delete;
  read_model& operator=(const read_model&) = delete;
  virtual ~read_model() = default;

  /// Brings one key up to date.
  [[nodiscard]] bool refresh(const std::string& key);

  /// Brings every key up to date.
  [[nodiscard]] bool refresh_all();

protected:
  /// Follows the entities of `kinds`. Construct it before the keeper starts, and destroy it after
  /// the keeper has closed.
  read_model(model_host& keeper, std::vector<std::string> kinds);

  /// The key that an entity belongs to.
  virtual std::string key_of(const std::string& address) const = 0;

  /// Whether a record can change the model. It is called for every record of the model's kinds.
  virtual bool is_affected_by(std::string_view kind, const Record& record) const;

  /// Reads an entity that is new, has changed or has been deleted.
  virtual bool update(const std::string& address) = 0;

  /// Called when all changed entities of a key have been updated.
  virtual bool complete(const std::string& key);

  /// Forgets everything, because the model is about to be built again.
  virtual void clear() = 0;

  /// The number of entries in memory, for the metrics.
  virtual std::size_t size() const = 0;

  /// Whether it reads only the entities that change, and those that it passes to `mark_unread`.
  virtual bool starts_empty() const { return false; }

  /// Has `update` called for an entity.
  void mark_unread(const std::string& address);

  /// Has `complete` called for a key that depends on something else that has changed.
  void mark_stale(const std::string& key);

  /// The first stale key that is greater than `after`.
  std::optional<std::string> next_stale(const std::string& after) const;

  /// Whether every key has been read at least once.
  bool is_built() const { return is_built_; }

  /// Whether an entity has records and has not been deleted. Nothing if the store fails.
  std::optional<bool> exists(const std::string& address);

  /// Reads an entity's state. Leaves `state` unchanged if the entity does not exist or is damaged,
  /// so that one damaged entity does not hide all others.
  [[nodiscard]] bool load(const std::string& address, google::protobuf::Message& state);

  /// Whether the model can carry on after this error of the store, as it can after damage.
  [[nodiscard]] bool tolerates(const storage::storage_error& error);

  /// Whether there is time to read another entity before other queries get their turn.
  bool has_time();

  const storage::store& store() const;

private:
  friend class model_keeper;

  struct stale_key {
    /// The changed entities, each with the position that the store must have reached.
    std::map<std::string, uint64_t> positions;
    /// When it is refreshed in the background.
    int64_t due_ms = 0;
  };

  bool follows(std::string_view kind) const;
  void note_change(const std::string& address, uint64_t position);
  bool restart();
  bool refresh_due(int64_t now_ms);

  model_host& keeper_;
  const std::vector<std::string> kinds_;
  std::map<std::string, stale_key> stale_;
  bool is_built_ = false;
};

} // namespace touchline::front
