#include "nodes/simulation/kit/programs/trial_steps.hpp"

#include "nodes/simulation/dice.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>

namespace touchline::simulated {

namespace {

using namespace std::chrono_literals;
using std::chrono::microseconds;
using testing::action;
using testing::step;

/// With fewer nodes, the default number of replicas does not survive the loss of one.
constexpr size_t min_redundant_nodes = 3;
constexpr size_t max_trial_nodes = 5;

struct action_kind {
  action what;
  const char* name;
  /// How often it is chosen while it is valid. Steps that end a fault or advance an upgrade weigh
  /// more, because other steps wait for them.
  uint32_t weight;
  /// How many of `node` and `other` it uses.
  uint32_t nodes = 0;
};

constexpr std::array<action_kind, 18> action_kinds{{
  {action::work, "work", 1, 1},
  {action::run_for, "run_for", 1},
  {action::stop, "stop", 1, 1},
  {action::kill, "kill", 3, 1},
  {action::start, "start", 8, 1},
  {action::outage, "outage", 3},
  {action::break_link, "break_link", 3, 2},
  {action::slow_link, "slow_link", 2, 2},
  {action::repair_link, "repair_link", 6, 2},
  {action::isolate, "isolate", 2, 1},
  {action::add_node, "add_node", 2},
  {action::remove_node, "remove_node", 5, 1},
  {action::upgrade, "upgrade", 12, 1},
  {action::roll_back, "roll_back", 3, 1},
  {action::finish_upgrade, "finish_upgrade", 8},
  {action::back_up, "back_up", 3},
  {action::restore, "restore", 2},
  {action::restore_earlier, "restore_earlier", 2},
}};

/// What the steps so far have done to a cluster. It has at most one fault: a node that is down, or
/// a link that is broken or slow.
class cluster_model {
public:
  explicit cluster_model(const testing::cluster_options& options)
    : has_earlier_{!options.earlier_program.empty()},
      is_finished_{!has_earlier_ && options.files.empty()},
      last_node_{options.nodes} {
    for (uint32_t node = 1; node <= last_node_; ++node)
      is_upgraded_[node] = !has_earlier_;
  }

  uint32_t last_node() const noexcept { return last_node_; }

  bool allows(const step& x) const {
    const auto is_member = is_upgraded_.contains(x.node);
    const auto is_healthy = down_ == 0 && !bad_link_;
    const auto may_fail = is_member && is_healthy && is_upgraded_.size() >= min_redundant_nodes;
    const auto may_restart = is_member && (down_ == 0 || down_ == x.node) && !is_link_broken();
    const auto is_link = x.node < x.other && is_upgraded_.contains(x.other);
    switch (x.what) {
      case action::work:
        return is_member && down_ != x.node;
      case action::stop:
      case action::kill:
      case action::isolate:
        return may_fail;
      case action::start:
        return is_member && down_ == x.node;
      case action::break_link:
        // Releases before 0.5.0 cannot relay.
        return may_fail && is_link && are_all_upgraded();
      case action::slow_link:
        return may_fail && is_link;
      case action::repair_link:
        return bad_link_ && bad_link_->node == x.node && bad_link_->other == x.other;
      case action::add_node:
        return is_healthy && is_upgraded_.size() < max_trial_nodes;
      case action::remove_node:
        return may_restart && !bad_link_ && is_upgraded_.size() > min_redundant_nodes;
      case action::upgrade:
        return may_restart && !is_upgraded_.at(x.node);
      case action::roll_back:
        return may_restart && has_earlier_ && !is_finished_ && is_upgraded_.at(x.node);
      case action::finish_upgrade:
        return !is_finished_ && down_ == 0 && are_all_upgraded();
      case action::restore:
        return is_backup_finished_.has_value() && !bad_link_;
      case action::restore_earlier:
        return has_earlier_ && is_backup_finished_ == false && !bad_link_;
      case action::run_for:
      case action::outage:
      case action::back_up:
        break;
    }
    return true;
  }

  void apply(const step& x) {
    if (x.what == action::stop || x.what == action::kill)
      down_ = x.node;
    else if (x.node == down_)
      down_ = 0;

    if (x.what == action::break_link || x.what == action::slow_link)
      bad_link_ = x;
    else if (x.what == action::repair_link)
      bad_link_.reset();
    else if (x.what == action::add_node)
      is_upgraded_.emplace(++last_node_, is_upgraded_.begin()->second);
    else if (x.what == action::remove_node)
      is_upgraded_.erase(x.node);
    else if (x.what == action::upgrade || x.what == action::roll_back)
      is_upgraded_[x.node] = x.what == action::upgrade;
    else if (x.what == action::finish_upgrade)
      is_finished_ = true;
    else if (x.what == action::back_up)
      is_backup_finished_ = is_finished_;
    else if (x.what == action::restore || x.what == action::restore_earlier)
      restore(x.what == action::restore);
  }

private:
  void restore(bool is_upgraded) {
    down_ = 0;
    is_finished_ = is_upgraded;
    for (auto& node : is_upgraded_)
      node.second = is_upgraded;
  }

  bool are_all_upgraded() const {
    return std::ranges::all_of(is_upgraded_, [](const auto& x) { return x.second; });
  }

  bool is_link_broken() const { return bad_link_ && bad_link_->what == action::break_link; }

  bool has_earlier_;
  /// No upgrade waits for `upgrade finish`.
  bool is_finished_;
  uint32_t last_node_;
  /// Has every member.
  std::map<uint32_t, bool> is_upgraded_;
  uint32_t down_ = 0;
  /// The step that has caused it.
  std::optional<step> bad_link_;
  /// Empty before the first backup.
  std::optional<bool> is_backup_finished_;
};

template <class List>
auto one_of(dice& chance, const List& list) {
  return list[chance.below(list.size())];
}

microseconds choose_time(action what, dice& chance) {
  // On both sides of the limits for trusting the clock, five minutes and 30 days.
  constexpr std::array<microseconds, 7> outages{1s, 2min, 1h, 72h, 29 * 24h, 45 * 24h, 400 * 24h};
  constexpr std::array<microseconds, 4> pauses{5s, 2h, 25h, 31 * 24h};
  if (what == action::outage)
    return one_of(chance, outages);
  if (what == action::run_for)
    return one_of(chance, pauses);
  if (what == action::kill)
    return 1us * chance.between(1, 3'000);
  if (what == action::slow_link)
    return 1ms * chance.between(1, 50);
  if (what == action::isolate)
    return 1s * chance.between(0, 8);
  return 0us;
}

step_list valid_choices(const cluster_model& model, const action_kind& kind) {
  const auto last = [&](uint32_t field) { return kind.nodes >= field ? model.last_node() : 0; };
  step_list out;
  for (auto node = std::min(1U, last(1)); node <= last(1); ++node)
    for (auto other = std::min(1U, last(2)); other <= last(2); ++other)
      if (const step x{kind.what, node, other}; model.allows(x))
        out.push_back(x);
  return out;
}

std::string time_code(microseconds time) {
  constexpr std::array<std::pair<microseconds, const char*>, 4> units{
    {{1h, "h"}, {1min, "min"}, {1s, "s"}, {1ms, "ms"}}};
  for (const auto& [unit, suffix] : units)
    if (time % unit == 0us)
      return fmt::format("{}{}", time / unit, suffix);
  return fmt::format("{}us", time.count());
}

} // namespace

step_list choose_steps(const testing::cluster_options& options, uint64_t seed, uint32_t count) {
  dice chance{seed};
  std::vector<action_kind> weighted;
  for (const auto& kind : action_kinds)
    weighted.insert(weighted.end(), kind.weight, kind);
  cluster_model model{options};
  step_list out;
  while (out.size() < count) {
    const auto choices = valid_choices(model, one_of(chance, weighted));
    if (choices.empty())
      continue;
    auto& x = out.emplace_back(one_of(chance, choices));
    x.time = choose_time(x.what, chance);
    model.apply(x);
  }
  return out;
}

step_list valid_steps(const testing::cluster_options& options, const step_list& steps) {
  cluster_model model{options};
  step_list out;
  for (const auto& x : steps)
    if (model.allows(x))
      model.apply(out.emplace_back(x));
  return out;
}

step_list shrink_steps(const testing::cluster_options& options, step_list failing,
                       const step_runner& run, uint32_t max_runs) {
  // Removing different parts often leaves the same valid steps.
  std::vector<step_list> tried;
  const auto remove = [&](size_t first, size_t count) {
    auto rest = failing;
    const auto begin = rest.begin() + static_cast<ptrdiff_t>(first);
    rest.erase(begin, begin + static_cast<ptrdiff_t>(std::min(count, rest.size() - first)));
    rest = valid_steps(options, rest);
    // The failing run has already passed every shorter beginning of its steps.
    if (tried.size() >= max_runs || std::equal(rest.begin(), rest.end(), failing.begin())
        || std::ranges::count(tried, rest) > 0)
      return false;
    auto shorter = run(tried.emplace_back(std::move(rest)));
    if (shorter)
      failing = std::move(*shorter);
    return shorter.has_value();
  };
  for (auto part = std::max<size_t>(failing.size() / 2, 1); part > 0;) {
    const auto before = failing.size();
    for (size_t first = 0; first < failing.size();)
      if (!remove(first, part))
        first += part;
    if (part > 1 || failing.size() == before)
      part /= 2;
  }
  return failing;
}

std::string step_code(const step& x) {
  const auto kind = std::ranges::find(action_kinds, x.what, &action_kind::what);
  const auto has_time = x.time != 0us;
  auto out = fmt::format("{{{}action::{}", has_time ? ".what = " : "", kind->name);
  if (x.node != 0)
    out += fmt::format(", {}{}", has_time ? ".node = " : "", x.node);
  if (x.other != 0)
    out += fmt::format(", {}{}", has_time ? ".other = " : "", x.other);
  if (has_time)
    out += ", .time = " + time_code(x.time);
  return out + '}';
}

} // namespace touchline::simulated
