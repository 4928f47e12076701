#include "nodes/front/views/routed_reader.hpp"

#include "actors/runtime/time/clock.hpp"
#include "nodes/application/installed_views.hpp"
#include "nodes/cluster/admin/failed_reply.hpp"
#include "nodes/cluster/reads/view_messages.hpp"
#include "nodes/front/http/common_phrases.hpp"
#include "touchline/signing.hpp"

#include <algorithm>
#include <list>
#include <ranges>
#include <thread>
#include <utility>

namespace touchline::front {

namespace {

/// Added to a gateway's own timeout, for the way there and back.
constexpr int64_t slot_reply_margin_ms = 1'000;
constexpr std::chrono::milliseconds slot_poll_pause{50};

int64_t routed_reader_ms() {
  return actors::system_clock().steady_ms();
}

/// What one gateway has returned, less the rows that have been passed on.
struct view_part {
  nodes::view_slots slots;
  cluster::ViewRows rows;
  int taken = 0;

  bool is_used_up() const { return taken == rows.row_size(); }
  const std::string& cursor() const { return rows.row(taken).cursor(); }
};

using view_parts = std::list<view_part>;

class routed_reader final : public view_reader {
public:
  routed_reader(const view_routes& routes, std::unique_ptr<nodes::index_reader> own,
                view_freshness wanted)
    : routes_{routes},
      own_{std::move(own)},
      wanted_{std::move(wanted)} {}

  bool is_incomplete() const override { return is_incomplete_ || own_->is_incomplete(); }

  tl::expected<view_page<detail::encoded_row>, refusal> read_rows(
    std::string_view name, const view_range& range) override {
    const auto slots = foreign_read(name, range);
    if (!slots)
      return own_->read_rows(name, range);
    const std::lock_guard guard{mutex_};
    auto read = cluster::view_read_of(name, range, false);
    if (slots->all())
      return merged_page(std::move(read), nodes::page_limit_of(range));
    return gather(read, *slots, false).map([](view_parts&& found) {
      return cluster::page_of(std::move(found.front().rows));
    });
  }

  tl::expected<uint64_t, refusal> count_rows(std::string_view name,
                                             const view_range& range) override {
    const auto slots = foreign_read(name, range);
    if (!slots)
      return own_->count_rows(name, range);
    const std::lock_guard guard{mutex_};
    return gather(cluster::view_read_of(name, range, true), *slots, slots->all())
      .map([](const view_parts& found) {
        uint64_t sum = 0;
        for (const auto& x : found)
          sum += x.rows.count();
        return sum;
      });
  }

private:
  using done = tl::expected<void, refusal>;

  /// One call of `gather`.
  struct gathering {
    const cluster::ViewRead& read;
    bool crosses_groups = false;
    nodes::view_slots missing;
    int64_t deadline_ms = 0;
    std::set<uint32_t> refused = {};
    view_parts found = {};
  };

  /// The slots of a read, unless all of them are this gateway's own.
  std::optional<nodes::view_slots> foreign_read(std::string_view name, const view_range& range) {
    const auto* source = nodes::find_view(name);
    if (!source)
      return std::nullopt;
    const auto slots = nodes::slots_of_read(source->of, range);
    const auto assigned = routes_.peers.with_roster([](const auto& x) { return x.assigned(); });
    return nodes::includes(assigned, slots) ? std::nullopt : std::optional{slots};
  }

  /// Returns parts that cover the slots between them.
  tl::expected<view_parts, refusal> gather(const cluster::ViewRead& read,
                                           const nodes::view_slots& slots, bool crosses_groups) {
    gathering x{read, crosses_groups, slots, routed_reader_ms() + wanted_.timeout_ms};
    for (;;) {
      // A gateway that is cut off would otherwise stand in for all others.
      if (routes_.is_closed
          || (wanted_.addresses.empty() && routes_.access.partition_without_leader()))
        return refuse(UNAVAILABLE, records_unavailable());
      const auto plan = routes_.peers.with_roster(
        [&x](const gateway_roster& all) { return all.plan_read(x.missing, x.refused); });
      if (!plan || routed_reader_ms() >= x.deadline_ms)
        return tl::unexpected{nodes::views_unavailable()};
      if (auto asked = carry_out(*plan, x); !asked)
        return tl::unexpected{std::move(asked.error())};
      if (x.missing.none())
        return std::move(x.found);
      std::this_thread::sleep_for(slot_poll_pause);
    }
  }

  /// Asks the other gateways at the same time. Fails only if another attempt would not help.
  done carry_out(const gateway_roster::plan& plan, gathering& x) {
    // Half of the time is left for another gateway.
    const auto left_ms = x.deadline_ms - routed_reader_ms();
    const auto timeout_ms = std::min(x.refused.empty() ? left_ms / 2 : left_ms, max_slot_read_ms);
    cluster::SlotRead request;
    *request.mutable_view() = x.read;
    request.mutable_address()->Add(wanted_.addresses.begin(), wanted_.addresses.end());
    request.set_timeout_ms(timeout_ms);
    std::map<uint32_t, view_peers::future_reply> pending;
    for (const auto& [node, slots] : plan) {
      if (node == routes_.peers.self())
        continue;
      if (x.crosses_groups)
        request.set_slots(nodes::encoded_slots(slots));
      request.set_ticket(tickets_[node]);
      pending[node] = routes_.peers.ask(node, request, timeout_ms + slot_reply_margin_ms);
    }
    if (const auto own = plan.find(routes_.peers.self()); own != plan.end()) {
      auto rows = read_slot_rows(*own_, x.read,
                                 x.crosses_groups ? std::optional{own->second} : std::nullopt);
      if (!rows)
        return tl::unexpected{std::move(rows.error())};
      add_part(x, own->second, std::move(*rows));
    }
    for (auto& [node, reply] : pending) {
      while (reply.wait_for(slot_poll_pause) != std::future_status::ready)
        if (routes_.is_closed || routed_reader_ms() > x.deadline_ms)
          return tl::unexpected{nodes::views_unavailable()};
      auto answered = reply.get().value_or(cluster::failed(UNAVAILABLE, {}));
      if (auto taken = take_reply(x, node, plan.at(node), std::move(answered)); !taken)
        return taken;
    }
    return {};
  }

  done take_reply(gathering& x, uint32_t node, const nodes::view_slots& slots,
                  cluster::Reply reply) {
    const auto code
      = static_cast<ErrorCode>(reply.code() != 0 ? reply.code() : reply.gateway().code());
    const bool is_running = reply.code() == 0 || code == OVERLOADED;
    const bool is_final = is_running && code != UNAVAILABLE && code != OVERLOADED;
    routes_.peers.with_roster(
      [&](gateway_roster& all) { all.note_outcome(node, is_running, is_final); });
    if (is_final && code != OK)
      return refuse(code, reply.gateway().text());
    if (is_final) {
      tickets_[node] = reply.gateway().rows().ticket();
      add_part(x, slots, std::move(*reply.mutable_gateway()->mutable_rows()));
      return {};
    }
    ++routes_.peers.failed;
    if (is_running)
      x.refused.insert(node);
    return {};
  }

  void add_part(gathering& x, const nodes::view_slots& slots, cluster::ViewRows rows) {
    is_incomplete_ = is_incomplete_ || rows.is_incomplete();
    x.missing &= ~slots;
    x.found.push_back({slots, std::move(rows)});
  }

  /// Replaces each part that is used up by its next page, or removes it.
  done refill(view_parts& parts, cluster::ViewRead read) {
    for (auto at = parts.begin(); at != parts.end();) {
      if (!at->is_used_up()) {
        ++at;
        continue;
      }
      if (!at->rows.next().empty()) {
        read.set_after(at->rows.next());
        auto more = gather(read, at->slots, true);
        if (!more)
          return tl::unexpected{std::move(more.error())};
        parts.splice(parts.end(), *more);
      }
      at = parts.erase(at);
    }
    return {};
  }

  /// The rows that do not fit are kept for the next page, so that each row is transferred once.
  tl::expected<view_page<detail::encoded_row>, refusal> merged_page(cluster::ViewRead read,
                                                                    std::size_t limit) {
    auto parts = std::exchange(next_read_, {}) == read.SerializeAsString()
                   ? std::move(next_parts_)
                   : gather(read, nodes::all_view_slots(), true);
    if (!parts)
      return tl::unexpected{std::move(parts.error())};
    view_page<detail::encoded_row> out;
    std::string last;
    for (std::size_t bytes = 0;;) {
      if (std::ranges::any_of(*parts, &view_part::is_used_up))
        if (auto filled = refill(*parts, read); !filled)
          return tl::unexpected{std::move(filled.error())};
      if (parts->empty())
        return out;
      if (out.rows.size() == limit || bytes >= nodes::max_view_page_bytes)
        break;
      auto& first = *std::ranges::min_element(*parts, {}, &view_part::cursor);
      last = first.cursor();
      const auto& row
        = out.rows.emplace_back(cluster::take_row(*first.rows.mutable_row(first.taken++)));
      bytes += last.size() + row.value.size();
    }
    out.next = to_base64(last);
    read.set_after(out.next);
    next_read_ = read.SerializeAsString();
    next_parts_ = std::move(*parts);
    return out;
  }

  const view_routes routes_;
  const std::unique_ptr<nodes::index_reader> own_;
  const view_freshness wanted_;
  std::atomic<bool> is_incomplete_ = false;
  /// Guards the members below.
  std::mutex mutex_;
  /// By node: see `SlotRead.ticket`.
  std::map<uint32_t, uint64_t> tickets_;
  /// The read of the page after the last merged one, and the rows that have arrived for it.
  std::string next_read_;
  view_parts next_parts_;
};

} // namespace

tl::expected<cluster::ViewRows, refusal> read_slot_rows(
  nodes::index_reader& from, const cluster::ViewRead& read,
  const std::optional<nodes::view_slots>& slots) {
  const auto range = cluster::range_of(read);
  cluster::ViewRows out;
  if (read.counts()) {
    const auto count = from.count_slots(read.name(), range, slots);
    if (!count)
      return tl::unexpected{count.error()};
    out.set_count(*count);
  } else {
    auto found = from.read_slots(read.name(), range, slots);
    if (!found)
      return tl::unexpected{std::move(found.error())};
    out = cluster::rows_of(std::move(found->page));
    for (auto&& [row, cursor] : std::views::zip(*out.mutable_row(), found->cursors))
      row.set_cursor(std::move(cursor));
  }
  out.set_is_incomplete(from.is_incomplete());
  return out;
}

std::unique_ptr<view_reader> make_routed_reader(const view_routes& routes,
                                                std::unique_ptr<nodes::index_reader> own,
                                                view_freshness wanted) {
  return std::make_unique<routed_reader>(routes, std::move(own), std::move(wanted));
}

} // namespace touchline::front
