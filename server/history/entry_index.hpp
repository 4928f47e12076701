// The history entries of one stream, stored compactly and grouped so that a filter can skip them.
#pragma once

#include "server/history/history_entry.hpp"

#include <compare>
#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <vector>

namespace touchline::server {

/// The properties by which entries can be selected without unpacking them.
struct entry_group {
  HistoryEntry::Kind kind = HistoryEntry::OTHER;
  std::vector<std::string> leagues;
  /// False if another entry of the league's history says the same.
  bool is_listed = true;
  /// Set if the entries belong to one season although their stream does not.
  std::string season = {};

  friend auto operator<=>(const entry_group&, const entry_group&) = default;
};

entry_group group_of_entry(const history_entry& entry);

struct packed_entry {
  std::string id;
  std::uint64_t position = 0;
  std::shared_ptr<undo_mark> mark;
  std::string bytes;
};

class entry_index {
public:
  /// Keeps what a record says, and not what depends on later ones. Of the cause it keeps the
  /// message, the sender and the account.
  void add(const history_entry& entry, const entry_group& group);

  /// The entry without its address.
  history_entry unpack(const packed_entry& packed) const;

  /// The entries of each group are sorted by id.
  const std::map<entry_group, std::vector<packed_entry>>& groups() const { return groups_; }

  /// An estimate of its memory.
  std::size_t bytes() const { return bytes_; }

private:
  void pack_value(const history_value& value, std::string& out);
  history_value unpack_value(std::string_view& bytes) const;

  std::map<entry_group, std::vector<packed_entry>> groups_;
  // The packed bytes refer to these by index.
  std::vector<const google::protobuf::Message*> prototypes_;
  std::vector<std::shared_ptr<const history_names>> names_;
  std::vector<phrase> rounds_;
  std::size_t bytes_ = 0;
};

} // namespace touchline::server
