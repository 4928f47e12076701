// actors.
#include "messages/runtime/gateway_address.hpp"
#include "nodes/access/operator_report.hpp"
#include "nodes/cluster/admin/operator_questions.hpp"
#include "nodes/shell/command_families.hpp"
#include "nodes/shell/missing_answers.hpp"
#include "nodes/shell/session.hpp"
#include "nodes/shell/shell_extension.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <set>
#include <tuple>

namespace touchline::shell {

namespace {

using nlohmann::json;

constexpr uint64_t usual_rows = 100;
/// Of one answer of the cluster.
constexpr uint64_t page_rows = cluster::max_page;
constexpr uint64_t max_rows = 1'000'000;

std::string idle_text(const cluster::ActorRow& x) {
  return x.passive() ? "-" : std::to_string(x.idle_ms() / 1'000) + " s";
}

std::vector<std::string> row_of(const cluster::ActorRow& x) {
  return {x.address(),
          std::to_string(x.node()),
          is_gateway_address(x.address()) ? "-" : std::to_string(x.partition()),
          x.state(),
          std::to_string(x.mailbox()),
          std::to_string(x.handled()),
          std::to_string(x.restarts()),
          is_gateway_address(x.address()) ? "-" : std::to_string(x.position()),
          idle_text(x)};
}

/// The order of `actors --sort`: amounts from the greatest, and everything else from the least.
class actor_order {
public:
  static tl::expected<actor_order, std::string> parse(const invocation& how) {
    const auto name = how.has("--sort") ? how.value("--sort") : "address";
    const auto* at = std::ranges::find(names, name);
    if (at == names.end())
      return tl::unexpected{fmt::format("--sort must be one of {}.", fmt::join(names, ", "))};
    actor_order out;
    out.column_ = static_cast<column>(at - names.begin());
    out.is_reversed_ = how.has("--reverse");
    return out;
  }

  /// The cluster's pages come in this order, so the others are not needed.
  bool is_by_address() const noexcept { return column_ == column::address && !is_reversed_; }

  bool operator()(const cluster::ActorRow& x, const cluster::ActorRow& y) const {
    return is_reversed_ ? key_of(y) < key_of(x) : key_of(x) < key_of(y);
  }

private:
  enum class column : uint8_t {
    address,
    node,
    partition,
    state,
    mailbox,
    handled,
    restarts,
    position,
    idle
  };
  static constexpr std::array<std::string_view, 9> names{
    "address", "node", "partition", "state", "mailbox", "handled", "restarts", "position", "idle"};

  std::tuple<uint64_t, std::string_view, std::string_view> key_of(
    const cluster::ActorRow& x) const {
    const auto greatest_first = [](uint64_t value) { return UINT64_MAX - value; };
    const std::array<uint64_t, names.size()> values{0,
                                                    x.node(),
                                                    x.partition(),
                                                    0,
                                                    greatest_first(x.mailbox()),
                                                    greatest_first(x.handled()),
                                                    greatest_first(x.restarts()),
                                                    greatest_first(x.position()),
                                                    x.passive() ? UINT64_MAX : x.idle_ms()};
    return {values.at(static_cast<size_t>(column_)),
            column_ == column::state ? x.state() : std::string_view{}, x.address()};
  }

  column column_ = column::address;
  bool is_reversed_ = false;
};

struct actor_list {
  std::vector<cluster::ActorRow> rows;
  /// Also those that did not make it into `rows`.
  uint64_t seen = 0;
  /// Set if the list ends before the entities do.
  std::optional<std::string> next;
  std::set<uint32_t> unreached;
  std::set<uint32_t> missing;
};

/// Holds at most twice the limit and a page, however many entities there are.
tl::expected<actor_list, std::string> list_actors(session& with, cluster::ActorsQuery query,
                                                  const actor_order& order, uint64_t limit) {
  actor_list out;
  const auto keep_first = [&] {
    std::ranges::sort(out.rows, order);
    out.rows.resize(std::min<size_t>(out.rows.size(), limit));
  };
  for (bool more = true; more && (!order.is_by_address() || out.seen < limit);) {
    query.set_limit(static_cast<uint32_t>(
      order.is_by_address() ? std::min(page_rows, limit - out.seen) : page_rows));
    const auto page = with.questions().actors(query);
    if (!page || with.stopped())
      return tl::unexpected{page ? "Stopped." : with.explain(page.error())};
    out.rows.insert(out.rows.end(), page->value.actor().begin(), page->value.actor().end());
    out.seen += static_cast<uint64_t>(page->value.actor_size());
    if (out.rows.size() > 2 * limit)
      keep_first();
    query.set_after(page->value.next());
    more = !page->value.at_end();
    out.next = more ? std::optional{page->value.next()} : std::nullopt;
    out.unreached.insert(page->unreached.begin(), page->unreached.end());
    out.missing.insert(page->value.missing_partition().begin(),
                       page->value.missing_partition().end());
  }
  keep_first();
  return out;
}

tl::expected<report, std::string> show_actors(session& with, const invocation& how) {
  const auto order = actor_order::parse(how);
  if (!order)
    return tl::unexpected{order.error()};
  cluster::ActorsQuery query;
  query.set_pattern(how.argument(0));
  query.set_after(how.value("--after"));
  query.set_active_only(how.has("--active"));
  const auto found = list_actors(
    with, query, *order, std::clamp<uint64_t>(how.number("--limit", usual_rows), 1, max_rows));
  if (!found)
    return tl::unexpected{found.error()};
  text_table table{{{"Address", false, 12},
                    {"Node", true},
                    {"Partition", true},
                    {"State", false, 7},
                    {"Mailbox", true},
                    {"Handled", true},
                    {"Restarts", true},
                    {"Position", true},
                    {"Idle", true}},
                   {}};
  report out{{{"actors", json::array()},
              {"next", found->next ? json(*found->next) : json()},
              {"unreached", found->unreached},
              {"missing_partitions", found->missing}}};
  for (const auto& x : found->rows) {
    out.data["actors"].push_back(nodes::to_json(x));
    table.rows.push_back(row_of(x));
  }
  out.table = std::move(table);
  out.after = missing_nodes_text(found->unreached) + missing_partitions_text(found->missing);
  if (!order->is_by_address())
    out.data["matching"] = found->seen;
  if (found->next)
    out.after += "There are more entities. Use --after " + *found->next
                 + " for the next page, or a higher --limit.\n";
  if (found->seen > found->rows.size())
    out.after += fmt::format("These are the first {} of {} entities. Use --limit to see more.\n",
                             found->rows.size(), found->seen);
  if (found->rows.empty())
    out.after += "No entity matches " + (how.argument(0).empty() ? "*" : how.argument(0))
                 + ". Use * as a wildcard, as in " + application_shell().example_kind() + "/*.\n";
  return out;
}

} // namespace

command actors_command() {
  return {
    "actors",
    {{"PATTERN", word_kind::pattern, false}},
    {{"--active", "", word_kind::text, "list only entities that are in memory"},
     {"--sort", "COLUMN", word_kind::text, "sort by this column, such as position or restarts"},
     {"--reverse", "", word_kind::text, "sort in the opposite order"},
     {"--limit", "N", word_kind::number, "maximum number of entities (default: 100)"},
     {"--after", "ADDRESS", word_kind::address, "start after this address"}},
    "List entities with their location and activity",
    "In a pattern, * matches any text and ? matches one byte. Mailbox is the number of queued\n"
    "messages, Handled the number since the entity was loaded, and Position its latest record.\n"
    "A passive entity is not in memory. Sorting reads every entity that matches; `top` finds the\n"
    "busiest ones at once.",
    "actors " + application_shell().example_kind() + "/*",
    nullptr,
    show_actors};
}

} // namespace touchline::shell
