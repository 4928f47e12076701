#include "server/history/change_stream.hpp"

#include <spdlog/fmt/fmt.h>

namespace touchline::server {

uint64_t value_of(const history_value& value) {
  return value ? content_hash(0, *value) : 0;
}

void note_overtaken(history_entry& entry, phrase obstacle) {
  entry.state = HistoryEntry::CHANGED_SINCE;
  entry.obstacle = std::move(obstacle);
}

void confirm_undo_with(history_entry& entry, const phrase& question) {
  entry.undo.set_confirmation(question.text());
  entry.undo.set_confirmation_phrase(question.json());
}

std::size_t bytes_of_values(const std::map<std::string, history_value>& values) {
  std::size_t out = 0;
  for (const auto& [key, value] : values)
    out += sizeof(decltype(*values.begin())) + key.size() + (value ? value->SpaceUsedLong() : 0);
  return out;
}

void change_stream::begin_event(const Record& record) {
  record_ = &record;
  ++serial_;
}

history_entry change_stream::new_entry() const {
  auto entry = entry_for(*record_, serial_, record_->handled_ms());
  if (command_ != 0)
    entry.cause.set_message(command_);
  return entry;
}

void change_stream::note(history_fact fact, const change_options& options,
                         const value_comparison& compare) {
  if (fact.before && fact.after
      && fact.before->SerializeAsString() == fact.after->SerializeAsString())
    return;
  const auto before = compare(fact.before);
  const auto after = compare(fact.after);
  add(std::move(fact), options, before, after);
}

void change_stream::note_sum(history_fact fact, const change_options& options, uint64_t added) {
  auto& sum = sums_[options.subject];
  const auto before = std::exchange(sum, sum + added);
  add(std::move(fact), options, before, sum);
}

void change_stream::track(history_entry& entry, const touched_subject& touched) {
  entry.mark = undo_log_.add(entry.id, 0, {touched},
                             touched.before == touched.after ? undo_links{}
                                                             : undo_log_.links_of_setting(touched));
}

void change_stream::add(history_fact fact, const change_options& options, uint64_t before,
                        uint64_t after) {
  auto entry = new_entry();
  latest_[{fact.kind, fact.team, fact.key}] = {serial_, options.replaced};
  if (options.is_tracked && before != after) {
    auto subject = options.subject.empty()
                     ? fmt::format("{}/{}/{}", static_cast<int>(fact.kind), fact.team, fact.key)
                     : options.subject;
    track(entry, {std::move(subject), before, after});
  }
  if (!options.is_shown)
    return;
  if (!options.league.empty())
    entry.leagues.push_back(options.league);
  if (!options.other_league.empty() && options.other_league != options.league)
    entry.leagues.push_back(options.other_league);
  entry.facts.push_back(std::move(fact));
  keep(entry, group_of_entry(entry));
}

std::shared_ptr<const history_names> change_stream::names_for(const history_fact&,
                                                              history_log& log) const {
  return team_names_of(log, owner());
}

void change_stream::complete(history_entry& entry, history_log& log) const {
  auto& fact = entry.facts.front();
  fact.names = names_for(fact, log);
  const auto latest = latest_.find({fact.kind, fact.team, fact.key});
  entry.is_latest = latest != latest_.end() && latest->second.serial == entry.serial;
  if (entry.is_latest)
    entry.replaced = latest->second.replaced;
  if (log.query.with_undo && is_still_undoable(undo_log_, entry))
    offer(entry, fact, log);
}

std::size_t change_stream::state_bytes() const {
  constexpr std::size_t bytes_per_thing = 256;
  return undo_log_.bytes() + ((latest_.size() + sums_.size()) * bytes_per_thing) + own_bytes();
}

} // namespace touchline::server
