#include "nodes/cluster/reads/record_selection.hpp"

#include "actors/runtime/partitions/placement.hpp"
#include "actors/runtime/subscriptions/subscription_list.hpp"
#include "messages/runtime/access_policy.hpp"
#include "messages/runtime/catalogue.hpp"
#include "messages/runtime/feed_key.hpp"
#include "messages/runtime/record.pb.h"
#include "nodes/application/installed_application.hpp"
#include "nodes/records/message_rules.hpp"
#include "nodes/views/viewed_entity.hpp"

#include <algorithm>

namespace touchline::cluster {

namespace {

const record_effects& effects_of(selectable_record& x) {
  if (x.effects)
    return *x.effects;
  auto& out = x.effects.emplace();
  Record record;
  if (!record.ParseFromString(x.bytes))
    return out;
  const auto kind = kind_of(x.address);
  out.removes_data = nodes::removes_data(record);
  out.changes_lookups = can_change_lookups(kind, &record);
  for (const auto& source : nodes::installed_application().views)
    if (source->kind == kind && !nodes::can_change_rows(*source, &record))
      out.unchanged.push_back(source.get());
  return out;
}

} // namespace

bool can_change_lookups(std::string_view kind, const Record* record) {
  return !record || nodes::removes_data(*record)
         || nodes::extension<nodes::message_rules>().may_change_lookups(kind, *record);
}

uint32_t collecting_partition(std::string_view feed, uint32_t partitions) {
  return actors::partition_of(std::string{actors::subscription_list::kind}.append("/").append(feed),
                              partitions);
}

std::optional<record_selection> record_selection::of(const TailQuery& query, uint32_t partitions) {
  if (query.selection().build() != nodes::view_build())
    return std::nullopt;
  return record_selection{query.selection(), partitions};
}

record_selection::record_selection(const TailSelection& x, uint32_t partitions)
  : slots_{nodes::decoded_slots(x.slots())},
    partitions_{partitions},
    feed_partitions_{x.feed_partition().begin(), x.feed_partition().end()} {
  for (const auto& kind : x.whole_kind())
    by_kind_[kind].is_whole = true;
  for (const auto& kind : x.lookup_kind())
    by_kind_[kind].for_lookups = true;
  for (const auto& kind : x.removal_kind())
    by_kind_[kind].for_removals = true;
  for (const auto& source : nodes::installed_application().views) {
    if (std::ranges::contains(x.view(), source->of.name))
      by_kind_[source->kind].held.push_back(source.get());
    if (std::ranges::contains(x.observed_view(), source->of.name))
      by_kind_[source->kind].observed.push_back(source.get());
  }
}

bool record_selection::is_for_feeds(std::string_view address) const {
  if (feed_partitions_.empty())
    return false;
  if (kind_of(address) == actors::subscription_list::kind)
    return feed_partitions_.contains(actors::partition_of(address, partitions_));
  const auto feed = feed_key(policy().tenant_of(address));
  return feed_partitions_.contains(collecting_partition(feed, partitions_));
}

bool record_selection::includes(selectable_record& record) const {
  const auto found = by_kind_.find(kind_of(record.address));
  if (found == by_kind_.end())
    return is_for_feeds(record.address);
  const auto& x = found->second;
  const auto is_held = [&](const detail::view_source* source) {
    return slots_[nodes::slot_of_entity(source->of, record.address)];
  };
  const auto is_changed = [&record](const detail::view_source* source) {
    return !std::ranges::contains(effects_of(record).unchanged, source);
  };
  return x.is_whole || std::ranges::any_of(x.held, is_held)
         || (x.for_lookups && effects_of(record).changes_lookups)
         || (x.for_removals && effects_of(record).removes_data)
         || std::ranges::any_of(x.observed, is_changed) || is_for_feeds(record.address);
}

} // namespace touchline::cluster
