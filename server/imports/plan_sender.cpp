#include "server/imports/plan_sender.hpp"

#include "actors/league/compatibility/old_records.hpp"
#include "actors/league/fixture_manager/season_course.hpp"
#include "league/files/season_label.hpp"
#include "messages/league/matches/calendars.hpp"
#include "server/imports/reports/report_phrases.hpp"

#include <algorithm>
#include <map>
#include <memory>
#include <set>
#include <span>
#include <utility>

namespace touchline::server {

namespace {

/// Adds the items of `more` whose keys `list` does not have.
template <class Item, class Key>
void add_unlisted(std::vector<Item>& list, const std::vector<Item>& more, Key key_of) {
  std::set<std::string> known;
  for (const auto& x : list)
    known.insert(std::invoke(key_of, x));
  for (const auto& x : more)
    if (!known.contains(std::invoke(key_of, x)))
      list.push_back(x);
}

/// Most commands for a single match copy the season, so more than this many are sent in batches.
constexpr int max_single_commands = 64;

/// False if a batch cannot take this kind of command.
bool add_to_batch(const import_message& message, FixturesChange& batch) {
  const auto add = [&]<class Message>(Message* (MatchCommand::*field)()) {
    const auto* found = std::get_if<Message>(&message);
    if (found != nullptr)
      *(batch.add_commands()->*field)() = *found;
    return found != nullptr;
  };
  return add(&MatchCommand::mutable_add) || add(&MatchCommand::mutable_update)
         || add(&MatchCommand::mutable_remove) || add(&MatchCommand::mutable_enter_result)
         || add(&MatchCommand::mutable_correct_result) || add(&MatchCommand::mutable_remove_result);
}

class plan_sender {
public:
  plan_sender(season_update& plan, const sending_tools& tools)
    : plan_{plan},
      tools_{tools},
      client_{tools.client},
      numbered_{plan.fixtures_before} {}

  tl::expected<void, refusal> send() {
    const auto& report = plan_.report;
    unshown_ = static_cast<uint32_t>(is_import() ? report.results.size() + report.corrected.size()
                                                 : plan_.commands.size());
    tools_.display.begin(league::season_title(plan_.league_name, plan_.season),
                         report.known_results + unshown_, report.known_results);
    tools_.pace.begin();
    auto done = send_steps();
    tools_.display.end();
    return done.and_then([this] { return finish(); });
  }

private:
  using outcome = tl::expected<void, refusal>;

  /// An undo or a simulation has no record, and stops at any refusal.
  bool is_import() const { return !plan_.record.import().empty(); }

  template <class Message>
  void post(Message message, actors::answer_callback answered) {
    message.set_league(plan_.league);
    if constexpr (requires { message.mutable_season(); })
      message.set_season(plan_.season);
    if constexpr (std::is_same_v<Message, ImportRecord>)
      if (!message.undone()) {
        message.set_import(plan_.record.import());
        message.set_file(plan_.record.file());
        if (plan_.record.has_rules_before() && !std::exchange(has_begun_, true))
          *message.mutable_rules_before() = plan_.record.rules_before();
      }
    // A second equal command, such as a repeated deduction, is not a retry of the first.
    const auto earlier = posted_[command_id({}, number_of<Message>, message)]++;
    client_.post(plan_.scope + (earlier == 0 ? "" : '/' + std::to_string(earlier)),
                 std::move(message), [this, answered = std::move(answered)](const answer& reply) {
                   if (reply.code == UNAVAILABLE || reply.code == OVERLOADED)
                     client_.fail({reply.code, reply.text});
                   else
                     answered(reply);
                 });
  }

  /// Stops the import at any refusal but `tolerated`.
  actors::answer_callback required(std::optional<ErrorCode> tolerated = {}) {
    return [this, tolerated](const answer& reply) {
      if (!reply.ok() && reply.code != tolerated)
        client_.fail({reply.code, reply.text});
    };
  }

  /// A cluster whose upgrade is not finished goes without the record.
  void record(ImportRecord message, uint32_t fixtures) {
    for (; numbered_ < fixtures; ++numbered_)
      message.add_added(numbered_ + 1);
    post(std::move(message), [this](const answer& reply) {
      is_upgrading_ = reply.code == UNSUPPORTED;
      required(UNSUPPORTED)(reply);
    });
    client_.wait();
  }

  void keep_pace() {
    const auto is_stopped = [this] { return tools_.stop && tools_.stop(); };
    // Shows each match as it is played rather than when the window is full.
    if (tools_.pace.is_bounded())
      client_.wait();
    tools_.pace.wait(played_++, [&] { return client_.failed() || is_stopped(); });
    if (!is_stopped())
      return;
    client_.wait();
    client_.fail({UNAVAILABLE, "The season was stopped. Run the same command again to resume."});
  }

  void show_result(const std::string& label) {
    if (unshown_ == 0)
      return;
    --unshown_;
    tools_.display.advance(label);
  }

  /// Waits for the answer, and returns whether the batch was accepted.
  bool send_batch(const FixturesChange& batch) {
    const auto is_accepted = std::make_shared<bool>();
    post(batch, [is_accepted](const answer& reply) { *is_accepted = reply.ok(); });
    client_.wait();
    for (const auto& x : batch.commands())
      if (*is_accepted && (x.has_enter_result() || x.has_correct_result()))
        show_result(plan_.league_name);
    return *is_accepted;
  }

  template <class Message>
  void attempt(Message message, const import_command& command) {
    if constexpr (std::is_same_v<Message, ResultCreate>)
      keep_pace();
    constexpr auto is_result
      = std::is_same_v<Message, ResultCreate> || std::is_same_v<Message, ResultCorrect>;
    // The oldest release knows a match only by its teams.
    if constexpr (is_result)
      if (is_upgrading_)
        message.clear_number();
    if constexpr (std::is_same_v<Message, ResultCorrect>)
      if (is_upgrading_)
        message.clear_revision();
    post(std::move(message), [this, label = command.label, number = command.number](auto& reply) {
      if (reply.ok() && is_result) {
        show_result(label);
      } else if (!reply.ok() && is_import()) {
        refused_.insert(number);
        faults_[{number, label + reply.text}] = refused_command(label, reply.text);
      } else {
        required()(reply);
      }
    });
  }

  /// The commands of a batch that is refused are sent singly. The last command always is, so that
  /// subscribers to its event are notified.
  template <class Command, class Message, class Send>
  void send_all(const std::vector<Command>& all, Message message_of, Send send_one) {
    const auto is_slow = [&](const Command& x) {
      const auto* result = std::get_if<ResultCreate>(&std::invoke(message_of, x));
      return plan_.cup || result == nullptr || !result->has_score()
             || result->abandoned() != NOT_ABANDONED;
    };
    const auto has_batches = is_import() && !tools_.pace.is_bounded()
                             && std::ranges::count_if(all, is_slow) > max_single_commands;
    for (std::span rest{all}; !rest.empty() && !client_.failed();) {
      FixturesChange batch;
      batch.set_confirm(plan_.cup.has_value());
      size_t count = 0;
      while (has_batches && count < std::min(rest.size() - 1, actors::max_matches_per_decision)
             && add_to_batch(std::invoke(message_of, rest[count]), batch))
        ++count;
      const auto is_sent = count > 1 && send_batch(batch);
      count = std::max(count, size_t{1});
      for (const auto& x : rest.first(is_sent ? 0 : count))
        if (!client_.failed())
          send_one(x);
      rest = rest.subspan(count);
    }
  }

  outcome send_step(const season_update& step) {
    send_all(step.opening, std::identity{}, [this](const import_message& x) {
      std::visit([this](const auto& message) { post(message, required()); }, x);
      client_.wait();
    });
    const auto changes = !step.opening.empty() || !step.commands.empty();
    has_changed_ = has_changed_ || changes;
    if (changes && is_import()) {
      ImportRecord before;
      for (const auto& x : step.record.before())
        if (x.number() <= plan_.fixtures_before)
          *before.add_before() = x;
      record(std::move(before), step.fixtures_after);
    }
    for (const auto& x : step.record.said())
      said_[x.number()] = x;
    send_all(step.commands, &import_command::message, [this](const import_command& x) {
      std::visit([&](const auto& message) { attempt(message, x); }, x.message);
    });
    // The last result makes a division draw further matches, a moment after it is answered.
    return changes && is_import() && !plan_.cup ? client_.settle() : client_.finish();
  }

  void add_report(const season_update& step) {
    auto& report = plan_.report;
    for (const auto list : match_change_lists) {
      std::erase_if(report.*list, std::mem_fn(&match_change::is_announced));
      auto more = step.report.*list;
      std::erase_if(more, std::mem_fn(&match_change::is_announced));
      add_unlisted(report.*list, more,
                   [](const match_change& x) { return std::to_string(x.number) + x.after; });
    }
    // A cup's missing matches were only announced too.
    std::erase_if(report.left_out,
                  [](const auto& x) { return x.code == league::import_code::unknown_team; });
    add_unlisted(report.left_out, step.report.left_out, &league::import_error::message);
    add_unlisted(report.notes, step.report.notes, std::identity{});
    add_unlisted(report.new_teams, step.report.new_teams, std::identity{});
    plan_.waiting = step.waiting;
    plan_.has_later_changes = has_changed_;
  }

  outcome send_steps() {
    // An earlier season of the same file may have created a team in another division.
    for (const auto& x : plan_.teams)
      post(x, required(ALREADY_EXISTS));
    auto done = client_.finish().and_then([this] { return send_step(plan_); });
    for (auto next = std::exchange(plan_.next, {}); done && next;) {
      auto step = read_known_season(client_, plan_.league, plan_.season).and_then(next);
      if (!step)
        return tl::unexpected{step.error()};
      done = send_step(*step);
      add_report(*step);
      next = std::move(step->next);
    }
    return done;
  }

  /// What the league has refused did not happen, and is new again for the next import.
  void report_refusals() {
    auto& report = plan_.report;
    std::erase_if(said_, [this](const auto& x) { return refused_.contains(x.first); });
    for (auto* list : {&report.moved, &report.called_off, &report.results, &report.corrected})
      std::erase_if(*list, [this](const auto& x) { return refused_.contains(x.number); });
    for (auto& [key, x] : faults_)
      report.left_out.push_back(std::move(x));
    std::ranges::move(std::exchange(plan_.waiting, {}), std::back_inserter(report.skipped));
  }

  outcome finish() {
    if (!is_import())
      return client_.settle();
    report_refusals();
    const auto known = read_known_season(client_, plan_.league, plan_.season);
    if (!known)
      return tl::unexpected{known.error()};
    const auto* begun = known->unfinished_import();
    const auto is_open = begun != nullptr && begun->import() == plan_.record.import();
    if (known->imports && (is_open || !said_.empty())) {
      ImportRecord end;
      end.set_finished(true);
      for (auto& [number, x] : said_)
        *end.add_said() = std::move(x);
      record(std::move(end), static_cast<uint32_t>(known->imports->fixtures_size()));
    }
    if (is_upgrading_ && has_changed_)
      plan_.report.notes.push_back(phrase(
        "import.no-undo",
        "This import cannot be undone in one step, because a server upgrade is in progress."));
    // A cup's guests exist once the team manager has heard of it.
    if (auto done = client_.settle(); !done)
      return done;
    for (const auto& x : plan_.aliases)
      post(x, [](const answer&) {});
    return client_.finish();
  }

  season_update& plan_;
  const sending_tools& tools_;
  season_client& client_;
  /// The highest number of a match that the import's record knows.
  uint32_t numbered_;
  std::map<std::string, uint32_t> posted_;
  uint32_t played_ = 0;
  /// Results that the progress display still expects.
  uint32_t unshown_ = 0;
  bool has_begun_ = false;
  bool has_changed_ = false;
  bool is_upgrading_ = false;
  std::map<uint32_t, Fixture> said_;
  std::set<uint32_t> refused_;
  /// By match and message, because a later step may send a refused command again.
  std::map<std::pair<uint32_t, std::string>, league::import_error> faults_;
};

} // namespace

tl::expected<known_season, refusal> read_known_season(season_client& client,
                                                      const std::string& league,
                                                      const std::string& season) {
  known_season out;
  std::optional<refusal> failure;
  auto is_upgrading = false;
  const auto read = [&]<class Reply, class Message>(const Message&, std::optional<Reply>& into) {
    auto reply
      = failure ? tl::unexpected{*failure} : client.read_about<Reply, Message>(league, season);
    if (reply)
      into = std::move(*reply);
    else if (reply.error().code == UNSUPPORTED)
      is_upgrading = true;
    else if (reply.error().code != NOT_FOUND)
      failure = reply.error();
  };
  read(AliasList{}, out.teams);
  read(FixtureListGet{}, out.list);
  read(ImportList{}, out.imports);
  // A leader of the oldest release has neither aliases nor imports.
  std::optional<Teams> members;
  if (is_upgrading)
    read(TeamList{}, members);
  for (const auto& x : (members ? *members : Teams::default_instance()).teams())
    out.add_team(x.team(), x.name());
  if (out.list && !out.imports)
    *out.imports.emplace().mutable_fixtures() = out.list->fixtures();
  if (out.imports)
    for (auto& x : *out.imports->mutable_fixtures())
      actors::read_old_fields(x);
  if (failure)
    return tl::unexpected{*failure};
  return out;
}

tl::expected<void, refusal> send_plan(season_update& plan, const sending_tools& tools) {
  return plan_sender{plan, tools}.send();
}

} // namespace touchline::server
