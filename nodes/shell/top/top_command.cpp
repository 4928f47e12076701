// top.
#include "nodes/access/top_report.hpp"
#include "nodes/cluster/admin/top_ranking.hpp"
#include "nodes/shell/command_families.hpp"
#include "nodes/shell/session.hpp"
#include "nodes/shell/shell_extension.hpp"
#include "nodes/shell/top/top_view.hpp"

#include <chrono>

namespace touchline::shell {

namespace {

using cluster::TopQuery;

/// How long the entities get to measure their states, which the first query makes them do.
constexpr std::chrono::milliseconds measuring_time{200};

tl::expected<TopQuery, std::string> top_query_of(const invocation& how) {
  TopQuery out;
  out.set_pattern(how.argument(0));
  out.set_is_reversed(how.has("--reverse"));
  const auto limit = how.number("--limit", cluster::default_top_rows);
  if (limit == 0 || limit > cluster::max_top_rows)
    return tl::unexpected{"--limit must be between 1 and " + std::to_string(cluster::max_top_rows)
                          + ". Use `actors` to list every entity."};
  out.set_limit(static_cast<uint32_t>(limit));
  const auto sort = nodes::parse_top_column(how.has("--sort") ? how.value("--sort") : "messages");
  const auto group = nodes::parse_top_grouping(how.has("--group") ? how.value("--group") : "actor");
  if (!sort || !group)
    return tl::unexpected{sort ? group.error() : sort.error()};
  out.set_sort(*sort);
  out.set_grouping(*group);
  return out;
}

/// Runs the views until the user leaves.
class top_screen {
public:
  top_screen(session& with, const TopQuery& query) : with_{with}, list_{query} {
    with_.access().stop_waiting_when([this] { return is_tired_of_waiting(); });
  }
  top_screen(const top_screen&) = delete;
  top_screen& operator=(const top_screen&) = delete;
  ~top_screen() {
    with_.access().stop_waiting_when([&with = with_] { return with.stopped(); });
  }

  const top_list& list() const noexcept { return list_; }

  void run() {
    constexpr std::chrono::milliseconds resize_check{100};
    while (!with_.stopped()) {
      if (clock::now() >= due_)
        refresh();
      draw({});
      const auto left = std::chrono::ceil<std::chrono::milliseconds>(due_ - clock::now());
      if (const auto key = screen_.read_key(std::clamp(left, {}, resize_check)); key && !take(*key))
        return;
    }
  }

private:
  using clock = std::chrono::steady_clock;
  static constexpr std::chrono::seconds refresh_period{1};

  void draw(const std::string& warning) {
    screen_lines lines{full_screen::size(), with_.options().style.colours};
    lines.add_warnings(warning);
    screen_.draw(actor_ ? actor_->draw(lines) : list_.draw(lines, with_.cluster()));
  }

  /// While the cluster does not answer, the screen says so, and the keys keep working.
  bool is_tired_of_waiting() {
    const auto waited = std::chrono::floor<std::chrono::seconds>(clock::now() - asked_);
    if (waited < refresh_period)
      return with_.stopped();
    draw("No answer from the cluster for " + std::to_string(waited.count())
         + " s, so this is out of date.");
    return with_.stopped() || screen_.has_key();
  }

  void refresh() {
    asked_ = clock::now();
    if (actor_)
      actor_->refresh(with_, full_screen::size());
    else
      list_.refresh(with_, full_screen::size());
    // A slow answer is not followed by the next question at once.
    due_ = std::max(asked_ + refresh_period, clock::now() + measuring_time);
  }

  /// False to leave.
  bool take(const key_press& key) {
    const auto action = actor_ ? actor_->press(key) : list_.press(key);
    if (action == top_action::open_actor)
      actor_.emplace(list_.selected_name());
    if (action == top_action::go_back)
      actor_.reset();
    if (action != top_action::none)
      due_ = {};
    return action != top_action::quit && key.what != key_press::kind::hang_up;
  }

  session& with_;
  full_screen screen_;
  top_list list_;
  std::optional<top_actor> actor_;
  clock::time_point asked_;
  clock::time_point due_;
};

/// Its first rows stay on the screen, so that their addresses can be used in the next command.
report watch_top(session& with, const TopQuery& query) {
  constexpr int rows_left_behind = 5;
  top_screen screen{with, query};
  screen.run();
  auto sample = screen.list().sample();
  if (!sample)
    return {};
  auto& rows = *sample->value.mutable_row();
  rows.erase(rows.begin() + std::min(rows.size(), rows_left_behind), rows.end());
  return top_sample_report(screen.list().query(), *sample, with.options().style.width);
}

tl::expected<report, std::string> show_top(session& with, const invocation& how) {
  const auto query = top_query_of(how);
  if (!query)
    return tl::unexpected{query.error()};
  auto sample = with.questions().top(*query);
  if (!sample)
    return tl::unexpected{with.explain(sample.error())};
  with.pause(measuring_time);
  if (!how.has("--once") && !how.has("--limit") && with.options().format == output_format::text
      && full_screen::is_available())
    return watch_top(with, *query);
  return with.explained(with.questions().top(*query).map(
    [&](const top_answer& x) { return top_sample_report(*query, x, with.options().style.width); }));
}

} // namespace

command top_command() {
  return {
    "top",
    {{"PATTERN", word_kind::pattern, false}},
    {{"--sort", "COLUMN", word_kind::text,
      "messages (default), time, mailbox, size, restarts, node, partition, name or actors"},
     {"--reverse", "", word_kind::text, "sort in the opposite order"},
     {"--group", "BY", word_kind::text, "add up by kind, tenant, partition or node"},
     {"--once", "", word_kind::text, "print one sample, as in a script"},
     {"--limit", "N", word_kind::number, "print one sample of N rows (default: 20)"}},
    "Show the busiest actors of the cluster, refreshed every second",
    "Msg/s is the number of messages that an actor handled in the last second, and Ms/s the\n"
    "milliseconds that this took: at 1000, it is always busy. Mailbox is its queued messages,\n"
    "State the size of its state, and Part its partition. Only actors in memory are listed.\n"
    "Enter shows an actor's state and latest messages. The other keys are in the last line.",
    "top " + application_shell().example_kind() + "/* --sort size",
    nullptr,
    show_top};
}

} // namespace touchline::shell
