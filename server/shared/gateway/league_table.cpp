#include "server/shared/gateway/league_table.hpp"

#include <ranges>
#include <vector>

namespace touchline::server {

shared_listed_league league_table::find(std::string_view pyramid) const {
  const auto found = read_.find(pyramid);
  return found == read_.end() ? nullptr : found->second;
}

std::optional<std::string> league_table::next(std::string_view first, const audience_set& audiences,
                                              const keys& others) const {
  const std::string* least = nullptr;
  const auto look_in = [&](const keys& all) {
    if (const auto at = all.lower_bound(first); at != all.end() && (!least || *at < *least))
      least = &*at;
  };
  look_in(unread_);
  look_in(others);
  for (const auto& [is_wanted, all] : std::views::zip(audiences, by_audience_))
    if (is_wanted)
      look_in(all);
  return least ? std::optional{*least} : std::nullopt;
}

void league_table::add(const std::string& pyramid) {
  if (!read_.contains(pyramid))
    make_unread(pyramid);
}

void league_table::keep(const shared_listed_league& league) {
  const auto& key = league->pyramid;
  remove(key);
  unread_.erase(key);
  if (!league->exists && league->related.empty())
    return;
  read_.emplace(key, league);
  if (league->exists)
    by_audience_.at(static_cast<std::size_t>(league->audience)).insert(key);
  for (const auto& other : league->related)
    dependants_.emplace(other, key);
}

void league_table::forget(const std::string& pyramid) {
  std::vector all{pyramid};
  for (auto at = dependants_.lower_bound({pyramid, {}});
       at != dependants_.end() && at->first == pyramid; ++at)
    all.push_back(at->second);
  for (const auto& key : all)
    make_unread(key);
}

void league_table::forget_all() {
  while (!read_.empty())
    make_unread(std::string{read_.begin()->first});
}

league_table::keys& league_table::changed() {
  if (!changed_) {
    changed_ = unread_;
    changed_->insert_range(read_ | std::views::keys);
  }
  return *changed_;
}

void league_table::remove(const std::string& pyramid) {
  const auto found = read_.extract(pyramid);
  if (!found)
    return;
  by_audience_.at(static_cast<std::size_t>(found.mapped()->audience)).erase(pyramid);
  for (const auto& other : found.mapped()->related)
    dependants_.erase({other, pyramid});
}

void league_table::make_unread(const std::string& pyramid) {
  remove(pyramid);
  unread_.insert(pyramid);
  if (changed_)
    changed_->insert(pyramid);
}

} // namespace touchline::server
