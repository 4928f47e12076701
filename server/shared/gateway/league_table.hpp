// The leagues that a gateway knows of, with what it has read about them.
#pragma once

#include "server/shared/gateway/listed_league.hpp"

#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>

namespace touchline::server {

/// No operation but `forget_all` takes time in proportion to the leagues. Not thread safe.
class league_table {
public:
  using keys = std::set<std::string, std::less<>>;

  /// Null unless the league has been read since it last changed.
  shared_listed_league find(std::string_view pyramid) const;

  /// The leagues that may exist, and have to be read.
  const keys& unread() const noexcept { return unread_; }

  std::size_t size() const noexcept { return read_.size() + unread_.size(); }

  /// The first key from `first` on that is unread, has one of the audiences, or is in `others`.
  std::optional<std::string> next(std::string_view first, const audience_set& audiences,
                                  const keys& others) const;

  /// Adds the key as unread, unless it is known.
  void add(const std::string& pyramid);

  /// The key of a removed league is dropped until it is added or changes again.
  void keep(const shared_listed_league& league);

  /// The league has changed. Those that were made from its rows are forgotten too.
  void forget(const std::string& pyramid);
  void forget_all();

  /// The keys that have changed since the caller last erased them here. At first that is all keys.
  keys& changed();

private:
  void remove(const std::string& pyramid);
  void make_unread(const std::string& pyramid);

  std::map<std::string, shared_listed_league, std::less<>> read_;
  keys unread_;
  /// The leagues of `read_` that exist.
  std::array<keys, Audience_ARRAYSIZE> by_audience_;
  /// A league, and one that was made from its rows.
  std::set<std::pair<std::string, std::string>> dependants_;
  std::optional<keys> changed_;
};

} // namespace touchline::server
