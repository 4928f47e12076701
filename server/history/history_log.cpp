#include "server/history/history_log.hpp"

#include "nodes/records/stream_ends.hpp"

#include <algorithm>

namespace touchline::server {

namespace {

stream_summary summarise_stream(const history_stream& stream, uint64_t position) {
  stream_summary out{.position = position, .schedule_changes = stream.schedule_changes()};
  for (const auto& [group, entries] : stream.entries().groups()) {
    out.groups.push_back(group);
    if (out.oldest_id.empty() || entries.front().id < out.oldest_id)
      out.oldest_id = entries.front().id;
    out.newest_id = std::max(out.newest_id, entries.back().id);
  }
  return out;
}

} // namespace

std::vector<std::string> history_log::addresses(const std::string& prefix) {
  std::vector<std::string> out;
  if (failure_)
    return out;
  auto found = nodes::stream_ends(reader_.from_, prefix);
  if (!found) {
    failure_ = found.error();
    return out;
  }
  for (auto& x : *found) {
    last_positions_.try_emplace(x.address, x.position);
    out.push_back(std::move(x.address));
  }
  return out;
}

uint64_t history_log::last_position(const std::string& address) {
  const auto [at, is_new] = last_positions_.try_emplace(address);
  if (is_new && !failure_) {
    if (const auto last = reader_.from_.last_position(address))
      at->second = *last;
    else
      failure_ = last.error();
  }
  return at->second;
}

std::shared_ptr<const stream_fold> history_log::open(const std::string& address,
                                                     maker make_stream) {
  if (pinned_)
    if (const auto known = pinned_->find(address); known != pinned_->end())
      return known->second;
  const auto last = last_position(address);
  if (failure_)
    return make_stream(address);
  auto fold = reader_.folds_.advance(address, last, [&] { return make_stream(address); });
  if (!fold) {
    failure_ = fold.error();
    return make_stream(address);
  }
  if (pinned_)
    pinned_->emplace(address, *fold);
  return std::move(*fold);
}

const stream_summary* history_log::summary_of(const std::string& address) {
  static const stream_summary of_no_records;
  const auto last = last_position(address);
  const auto* known = last == 0 ? &of_no_records : reader_.summaries_.find(address);
  return known && known->position == last ? known : nullptr;
}

bool history_log::is_in_range(const std::string& id) const {
  return (query.before.empty() || id < query.before)
         && (kept_.size() <= query.limit || id > kept_.begin()->first);
}

bool history_log::is_wanted(const entry_group& group) const {
  return (group.season.empty() || group.season == query.season)
         && (!query.is_wanted_group || query.is_wanted_group(group));
}

bool history_log::may_contribute(const stream_summary& summary) const {
  return (query.before.empty() || summary.oldest_id < query.before)
         && (kept_.size() <= query.limit || summary.newest_id > kept_.begin()->first)
         && std::ranges::any_of(summary.groups, [this](const auto& x) { return is_wanted(x); });
}

void history_log::keep(const std::string& id, candidate found) {
  kept_.insert_or_assign(id, std::move(found));
  if (kept_.size() > query.limit + 1)
    kept_.erase(kept_.begin());
}

void history_log::add(history_entry entry) {
  if (!is_in_range(entry.id) || !is_wanted(group_of_entry(entry))
      || (query.is_wanted && !query.is_wanted(entry)))
    return;
  const auto id = entry.id;
  keep(id, {nullptr, {}, std::make_unique<history_entry>(std::move(entry))});
}

void history_log::collect(const source& from) {
  const auto stream = std::static_pointer_cast<const history_stream>(open(from.address, from.make));
  if (!failure_ && !summary_of(from.address))
    reader_.summaries_.put(from.address, summarise_stream(*stream, last_position(from.address)));
  for (const auto& [group, entries] : stream->entries().groups()) {
    if (!is_wanted(group))
      continue;
    auto at = query.before.empty()
                ? entries.end()
                : std::ranges::lower_bound(entries, query.before, {}, &packed_entry::id);
    while (at != entries.begin() && is_in_range(std::prev(at)->id)) {
      --at;
      if ((query.before_position == 0 || at->position < query.before_position)
          && (!query.is_wanted || query.is_wanted(stream->entries().unpack(*at))))
        keep(at->id, {stream, *at});
    }
  }
}

void history_log::collect() {
  // Taking the newest streams first fills the page early, so that most others can be skipped.
  std::multimap<std::string, const source*, std::greater<>> unchanged;
  for (const auto& x : sources_)
    if (const auto* summary = summary_of(x.address); !summary)
      collect(x);
    else if (may_contribute(*summary))
      unchanged.emplace(summary->newest_id, &x);
  for (const auto& [newest_id, x] : unchanged)
    if (kept_.size() <= query.limit || newest_id > kept_.begin()->first)
      collect(*x);
  sources_.clear();
}

storage::result<history_page> history_log::finish() {
  history_page page{.entries = {}, .has_more = kept_.size() > query.limit};
  if (page.has_more)
    kept_.erase(kept_.begin());
  pinned_.emplace();
  page.entries.reserve(kept_.size());
  for (auto at = kept_.rbegin(); at != kept_.rend(); ++at) {
    const auto& [stream, packed, ready] = at->second;
    if (ready) {
      page.entries.push_back(std::move(*ready));
      continue;
    }
    auto& entry = page.entries.emplace_back(stream->entries().unpack(packed));
    entry.address = stream->address();
    stream->complete(entry, *this);
  }
  if (failure_)
    return tl::unexpected{*failure_};
  return page;
}

storage::result<history_page> history_reader::read(const history_query& query) {
  history_log log{*this, query};
  for (const auto& tenant : query.tenants) {
    include_tenant_history(log, tenant);
    include_decision_history(log, tenant);
    if (query.with_money)
      include_money_history(log, tenant);
  }
  for (const auto& division : query.desks_of)
    include_desk_history(log, division);
  for (const auto& division : query.seasons_of)
    include_season_history(log, division);
  if (!query.pyramid.empty())
    include_structure_history(log);
  log.collect();
  if (!query.pyramid.empty())
    add_schedule_changes(log);
  return log.finish();
}

} // namespace touchline::server
