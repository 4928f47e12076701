// The read model of leagues' editions. An edition is an opaque value that changes whenever
// something may have been withdrawn from what a league shows, so that devices know when to drop
// saved pages.
#pragma once

#include "actors/runtime/recent_table.hpp"
#include "nodes/front/models/model_keeper.hpp"

#include <cstddef>
#include <map>
#include <string>

namespace touchline::front {

/// Leagues whose editions are kept in memory. One more replaces the one that was used longest ago.
inline constexpr std::size_t max_edition_leagues = 1'024;

/// An edition is a hash of random ids from stored records, not a counter. All gateways therefore
/// agree on it, it does not repeat after a restore, and it reveals no name or number.
class edition_index final : public read_model {
public:
  explicit edition_index(model_keeper& keeper);

  /// Sets `out` to a league's edition, in hexadecimal digits.
  [[nodiscard]] bool find(const std::string& pyramid, std::string& out);

private:
  /// What each of a league's entities adds to its edition, by address.
  using league_parts = std::map<std::string, std::string>;

  std::string key_of(const std::string& address) const override;
  bool is_affected_by(std::string_view kind, const Record& record) const override;
  bool update(const std::string& address) override;
  void clear() override;
  std::size_t size() const override { return leagues_.size(); }
  bool starts_empty() const override { return true; }

  bool update_erasures();
  bool read_rules(const std::string& address, std::string& out);
  bool read_last_withdrawal(const std::string& address, std::string& out);

  actors::recent_table<league_parts> leagues_{max_edition_leagues};
  /// By tenant, a hash of the erasures that have been applied to its records.
  std::map<std::string, std::string> erasures_;
  bool follows_erasures_ = false;
};

} // namespace touchline::front
