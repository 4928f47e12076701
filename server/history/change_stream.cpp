#include "server/history/change_stream.hpp"

#include <spdlog/fmt/fmt.h>

namespace touchline::nodes {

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

history_entry change_stream::new_entry() const {
  auto entry = history_log::entry_for(*record_, address_, serial_, record_->handled_ms());
  if (command_ != 0)
    entry.cause.set_message(command_);
  return entry;
}

void change_stream::note(history_fact fact, const change_options& options,
                         const value_comparison& compare) {
  if (fact.before && fact.after
      && fact.before->SerializeAsString() == fact.after->SerializeAsString())
    return;
  const auto before = log_.query.with_undo ? compare(fact.before) : 0;
  const auto after = log_.query.with_undo ? compare(fact.after) : 0;
  add(std::move(fact), options, before, after);
}

void change_stream::note_sum(history_fact fact, const change_options& options, uint64_t added) {
  auto& sum = sums_[options.subject];
  const auto before = std::exchange(sum, sum + added);
  add(std::move(fact), options, before, sum);
}

void change_stream::add(history_fact fact, const change_options& options, uint64_t before,
                        uint64_t after) {
  auto entry = new_entry();
  latest_[{fact.kind, fact.team, fact.key}] = entry.id;
  if (log_.query.with_undo && options.is_tracked && before != after) {
    auto subject = options.subject.empty()
                     ? fmt::format("{}/{}/{}", static_cast<int>(fact.kind), fact.team, fact.key)
                     : options.subject;
    entry.mark = tracker_.note(entry.id, {{std::move(subject), before, after}});
  }
  if (!options.is_shown)
    return;
  if (!options.league.empty())
    entry.leagues.push_back(options.league);
  if (!options.other_league.empty() && options.other_league != options.league)
    entry.leagues.push_back(options.other_league);
  entry.replaced = options.replaced;
  fact.names = names_;
  entry.facts.push_back(std::move(fact));
  log_.add(std::move(entry));
}

void change_stream::finish(const undo_maker& offer) {
  for (auto* entry : log_.entries_of(address_)) {
    const auto& fact = entry->facts.front();
    entry->is_latest = latest_[{fact.kind, fact.team, fact.key}] == entry->id;
    if (!entry->is_latest)
      entry->replaced = nullptr;
    if (is_still_undoable(tracker_, *entry))
      offer(*entry, fact);
  }
}

} // namespace touchline::nodes
