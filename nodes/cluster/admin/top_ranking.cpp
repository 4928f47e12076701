#include "nodes/cluster/admin/top_ranking.hpp"

#include "messages/runtime/access_policy.hpp"
#include "messages/runtime/catalogue.hpp"

#include <algorithm>
#include <compare>
#include <tuple>
#include <unordered_map>

namespace touchline::cluster {

namespace {

/// What a row is sorted by. Most rows are dropped, so only these keys are made for all of them.
struct rank_key {
  /// The least comes first.
  double value = 0;
  double messages = 0;
  int64_t last_active = 0;
  std::string_view name;
};

struct row_values {
  std::string_view name;
  uint64_t actors;
  double messages;
  double handler_ms;
  uint64_t mailbox;
  uint64_t state_bytes;
  uint64_t restarts;
  uint32_t node;
  uint32_t partition;
  int64_t last_active_s;
};

double sort_value(const TopQuery& query, const row_values& x) {
  switch (query.sort()) {
    case TopQuery::HANDLER_TIME:
      return -x.handler_ms;
    case TopQuery::MAILBOX:
      return -static_cast<double>(x.mailbox);
    case TopQuery::STATE_SIZE:
      return -static_cast<double>(x.state_bytes);
    case TopQuery::RESTARTS:
      return -static_cast<double>(x.restarts);
    case TopQuery::ACTORS:
      return -static_cast<double>(x.actors);
    case TopQuery::NODE:
      return x.node;
    case TopQuery::PARTITION:
      return x.partition;
    case TopQuery::NAME:
      // These names are numbers.
      if (query.grouping() == TopQuery::BY_NODE)
        return x.node;
      return query.grouping() == TopQuery::BY_PARTITION ? x.partition : 0;
    default:
      return -x.messages;
  }
}

rank_key key_of(const TopQuery& query, const row_values& x) {
  if (query.sort() == TopQuery::NAME)
    return {sort_value(query, x), 0, 0, x.name};
  return {sort_value(query, x), -x.messages, -x.last_active_s, x.name};
}

rank_key key_of(const TopQuery& query, const TopRow& x) {
  return key_of(query,
                {x.name(), x.actors(), x.messages_per_second(), x.handler_ms_per_second(),
                 x.mailbox(), x.state_bytes(), x.restarts(), x.node().empty() ? 0 : x.node(0),
                 x.partition().empty() ? 0 : x.partition(0), x.last_active_s()});
}

/// Leaves the first `limit` in order. Ties go to the busier row, then to the one that was active
/// last.
template <class Item>
void keep_first(const TopQuery& query, std::vector<std::pair<rank_key, Item>>& items,
                size_t limit) {
  const auto is_before = [&query](const auto& x, const auto& y) {
    const auto order
      = std::tie(x.first.value, x.first.messages, x.first.last_active, x.first.name)
        <=> std::tie(y.first.value, y.first.messages, y.first.last_active, y.first.name);
    return query.is_reversed() ? std::is_gt(order) : std::is_lt(order);
  };
  const auto end = items.begin() + static_cast<std::ptrdiff_t>(std::min(limit, items.size()));
  std::partial_sort(items.begin(), end, items.end(), is_before);
  items.erase(end, items.end());
}

size_t row_limit(const TopQuery& query) {
  return query.limit() == 0 ? default_top_rows : std::min(query.limit(), max_top_rows);
}

void add_number(google::protobuf::RepeatedField<uint32_t>& sorted, uint32_t number) {
  if (std::binary_search(sorted.begin(), sorted.end(), number))
    return;
  sorted.Add(number);
  std::sort(sorted.begin(), sorted.end());
}

void add_row(TopRow& sum, const TopRow& x) {
  sum.set_actors(sum.actors() + x.actors());
  sum.set_messages_per_second(sum.messages_per_second() + x.messages_per_second());
  sum.set_handler_ms_per_second(sum.handler_ms_per_second() + x.handler_ms_per_second());
  sum.set_mailbox(sum.mailbox() + x.mailbox());
  sum.set_state_bytes(sum.state_bytes() + x.state_bytes());
  sum.set_unmeasured(sum.unmeasured() + x.unmeasured());
  sum.set_restarts(sum.restarts() + x.restarts());
  sum.set_last_active_s(std::max(sum.last_active_s(), x.last_active_s()));
  for (const auto node : x.node())
    add_number(*sum.mutable_node(), node);
  for (const auto partition : x.partition())
    add_number(*sum.mutable_partition(), partition);
}

/// An entity and where it runs.
struct placed_load {
  const actors::load_row* load;
  uint32_t partition;
  uint32_t node;

  /// Leaves the name as it is.
  void copy_to(TopRow& out) const {
    out.set_actors(1);
    out.set_messages_per_second(load->messages_per_second);
    out.set_handler_ms_per_second(load->handler_ms_per_second);
    out.set_mailbox(load->waiting);
    out.set_state_bytes(load->state_bytes.value_or(0));
    out.set_unmeasured(load->state_bytes ? 0 : 1);
    out.set_restarts(load->restarts);
    out.set_last_active_s(load->last_active_s);
    out.clear_node();
    out.add_node(node);
    out.clear_partition();
    out.add_partition(partition);
  }

  std::string group(TopQuery::Grouping grouping) const {
    switch (grouping) {
      case TopQuery::BY_KIND:
        return std::string{kind_of(load->address)};
      case TopQuery::BY_TENANT:
        return policy().tenant_of(load->address);
      case TopQuery::BY_PARTITION:
        return std::to_string(partition);
      default:
        return std::to_string(node);
    }
  }

  row_values values() const {
    return {load->address,
            1,
            load->messages_per_second,
            load->handler_ms_per_second,
            load->waiting,
            load->state_bytes.value_or(0),
            load->restarts,
            node,
            partition,
            load->last_active_s};
  }
};

using rows_by_name = std::unordered_map<std::string, TopRow>;

void add_first_rows(const TopQuery& query, rows_by_name& rows, size_t limit, TopSample& out) {
  std::vector<std::pair<rank_key, const TopRow*>> ranked;
  for (auto& [name, row] : rows) {
    row.set_name(name);
    ranked.emplace_back(key_of(query, row), &row);
  }
  keep_first(query, ranked, limit);
  for (const auto& [key, row] : ranked)
    *out.add_row() = *row;
}

} // namespace

std::string check_top(const TopQuery& query) {
  if (!TopQuery::Column_IsValid(query.sort()) || !TopQuery::Grouping_IsValid(query.grouping())
      || !TopQuery::Grouping_IsValid(query.within()))
    return "This node's version does not know that column or grouping.";
  return {};
}

TopSample rank_entities(const TopQuery& query, const partition_loads& loads, uint32_t partitions,
                        uint32_t node) {
  TopSample out;
  std::vector<std::pair<rank_key, placed_load>> entities;
  rows_by_name groups;
  TopRow one;
  for (const auto& [partition, found] : loads)
    for (const auto& load : found.rows) {
      const placed_load x{&load, partition, node};
      if (query.within() != TopQuery::BY_ACTOR && x.group(query.within()) != query.within_name())
        continue;
      x.copy_to(one);
      add_row(*out.mutable_total(), one);
      if (query.grouping() == TopQuery::BY_ACTOR)
        entities.emplace_back(key_of(query, x.values()), x);
      else
        add_row(groups[x.group(query.grouping())], one);
    }
  out.set_matching_rows(entities.size() + groups.size());
  keep_first(query, entities, row_limit(query));
  for (const auto& [key, x] : entities) {
    auto& row = *out.add_row();
    row.set_name(x.load->address);
    x.copy_to(row);
  }
  // A group that is small here can be the largest of the cluster.
  out.set_is_approximate(groups.size() > max_top_groups);
  add_first_rows(query, groups, max_top_groups, out);
  for (uint32_t i = 0; i < partitions; ++i)
    if (!loads.contains(i))
      out.add_missing_partition(i);
  return out;
}

TopSample merge_samples(const TopQuery& query, const std::vector<TopSample>& samples) {
  const auto is_grouped = query.grouping() != TopQuery::BY_ACTOR;
  TopSample out;
  rows_by_name rows;
  std::map<uint32_t, size_t> missing;
  for (const auto& sample : samples) {
    // Two nodes can answer for an entity while its partition changes its leader.
    for (const auto& row : sample.row())
      if (is_grouped)
        add_row(rows[row.name()], row);
      else
        rows.emplace(row.name(), row);
    add_row(*out.mutable_total(), sample.total());
    out.set_is_approximate(out.is_approximate() || sample.is_approximate());
    for (const auto partition : sample.missing_partition())
      ++missing[partition];
  }
  out.set_matching_rows(is_grouped ? rows.size() : out.total().actors());
  add_first_rows(query, rows, row_limit(query), out);
  for (const auto& [partition, count] : missing)
    if (count == samples.size())
      out.add_missing_partition(partition);
  return out;
}

} // namespace touchline::cluster
