#include "server/imports/cups/cup_sender.hpp"

#include "actors/league/cups/cup_model.hpp"
#include "league/cups/draw.hpp"
#include "league/files/season_label.hpp"
#include "messages/league/matches/calendars.hpp"
#include "messages/league/matches/match_rules.hpp"

#include <algorithm>
#include <utility>

namespace touchline::nodes {

namespace {

/// The command that repeats an exported draw: its seed if that gives the same draw, or else its
/// pairings. Nothing if the draw does not fit the cup.
std::optional<CupDraw> repeated_draw(const RecordedDraw& recorded, const FixtureList& list) {
  const auto model = actors::model_of_cup(actors::parts_of_cup(list));
  const size_t round = recorded.stage() - 1;
  if (round >= model.bracket.rounds.size())
    return std::nullopt;
  const auto& slots = model.bracket.rounds[round].slots;
  const auto& plan = model.state.format.rounds[round];
  cups::round_draw own;
  for (const auto& x : recorded.entries())
    own.entries.emplace_back(x.positions().begin(), x.positions().end());
  for (const auto& x : recorded.matches())
    own.matches.emplace_back(x.positions().begin(), x.positions().end());
  if (!cups::fits_round(own, plan))
    return std::nullopt;
  CupDraw draw;
  draw.set_stage(recorded.stage());
  if (recorded.has_seed()
      && cups::random_draw(model.state.format, round, slots, recorded.seed()).entries
           == own.entries) {
    draw.set_seed(recorded.seed());
    return draw;
  }
  const auto key_at = [&](size_t position) {
    const auto& candidates = slots[position].candidates;
    return model.key_of(candidates.empty() ? cups::no_team : candidates.front());
  };
  for (const auto& entry : own.entries) {
    if (plan.has_groups()) {
      const auto number = draw.groups_size();
      auto& group = *draw.add_groups();
      if (number < recorded.names_size())
        group.set_name(recorded.names(number));
      for (const auto position : entry)
        group.add_teams(key_at(position));
    } else {
      auto& tie = *draw.add_ties();
      tie.set_home(key_at(entry.front()));
      tie.set_away(entry.size() == 2 ? key_at(entry.back()) : std::string{});
    }
  }
  for (const auto& pairing : own.matches) {
    auto& match = *draw.add_matches();
    match.set_home(key_at(pairing.front()));
    match.set_away(key_at(pairing.back()));
  }
  return draw;
}

class cup_import {
public:
  cup_import(cup_import_plan plan, cup_import_tools tools)
    : plan_{std::move(plan)},
      tools_{std::move(tools)},
      client_{tools_.client},
      is_done_(plan_.matches.size()) {}

  tl::expected<season_update, refusal> run() {
    tools_.display.begin(league::season_title(plan_.update.league_name, plan_.update.season),
                         static_cast<uint32_t>(plan_.matches.size()), 0);
    tools_.pace.begin();
    auto done = open().and_then([this] { return play_rounds(); });
    tools_.display.end();
    done = done.and_then([this] { return close(); });
    if (!done)
      return tl::unexpected{done.error()};
    return std::move(plan_.update);
  }

private:
  using outcome = tl::expected<void, refusal>;

  template <class Message>
  Message addressed(Message message) const {
    message.set_league(plan_.update.league);
    message.set_season(plan_.update.season);
    return message;
  }

  /// A command without which the import cannot go on.
  template <class Message>
  outcome require(Message message) {
    plan_.update.changes_cup = true;
    client_.send(tools_.scope, addressed(std::move(message)));
    return client_.finish();
  }

  /// A command whose refusal goes into the report.
  template <class Message>
  void attempt(Message message, const phrase& label, uint32_t number = 0) {
    client_.post(tools_.scope, addressed(std::move(message)),
                 [this, label, number](const answer& reply) {
                   if (reply.code == UNAVAILABLE || reply.code == OVERLOADED)
                     client_.fail({reply.code, reply.text});
                   else if (!reply.ok())
                     report_refusal(number, label, reply.text);
                   else
                     plan_.update.changes_cup = true;
                 });
  }

  void report_refusal(uint32_t number, const phrase& label, const phrase& why) {
    auto& report = plan_.update.report;
    // Forget the imported value, so that the next import applies it again.
    std::erase_if(said_, [number](const Fixture& x) { return x.number() == number; });
    for (auto* list : {&report.moved, &report.called_off, &report.results, &report.corrected})
      std::erase_if(*list, [number](const match_change& x) { return x.number == number; });
    report.left_out.push_back(
      {league::import_code::in_doubt, label + ": " + why, 0, 0, label, why});
  }

  outcome read_list() {
    auto list = client_.finish().and_then(
      [this] { return client_.read<FixtureList>(addressed(FixtureListGet{})); });
    if (!list)
      return tl::unexpected{list.error()};
    list_ = std::move(*list);
    return {};
  }

  outcome cancel_draw(uint32_t stage) {
    const auto& fixtures = plan_.known.list->fixtures();
    for (auto x = fixtures.rbegin(); x != fixtures.rend(); ++x)
      if (x->stage() == stage && x->has_score() && is_in_bracket(*x)) {
        ResultWithdraw message;
        message.set_number(x->number());
        message.set_confirm(true);
        if (auto done = require(std::move(message)); !done)
          return done;
      }
    CupCancelDraw message;
    message.set_stage(stage);
    return require(std::move(message));
  }

  outcome open() {
    outcome done;
    if (plan_.creation)
      done = require(*plan_.creation);
    if (done && plan_.redrawn_stage > 0)
      done = cancel_draw(plan_.redrawn_stage);
    if (done && plan_.change)
      done = require(*plan_.change);
    return done.and_then([this] { return read_list(); });
  }

  outcome play_rounds() {
    const auto rounds = static_cast<uint32_t>(list_.cup().format().rounds_size());
    for (uint32_t stage = 0; stage <= rounds; ++stage) {
      auto done = draw(stage)
                    .and_then([&] { return send_matches(stage); })
                    .and_then([&] { return send_decisions(stage); })
                    .and_then([&] { return send_matches(stage); });
      if (!done)
        return done;
    }
    return {};
  }

  outcome draw(uint32_t stage) {
    const auto& missing = plan_.missing;
    const auto typed = std::ranges::find(missing.draws, stage, &CupDraw::stage);
    const auto recorded = std::ranges::find(missing.recorded, stage, &RecordedDraw::stage);
    // A final on neutral ground needs no draw.
    const auto is_paired = std::ranges::any_of(list_.fixtures(), [stage](const Fixture& x) {
      return x.stage() == stage && is_in_bracket(x);
    });
    if (stage == 0 || is_paired
        || (typed == missing.draws.end() && recorded == missing.recorded.end()))
      return {};
    const auto label
      = phrase("cup-file.draw-label", "the draw for round {round}", {{"round", stage}});
    if (const auto message
        = typed != missing.draws.end() ? *typed : repeated_draw(*recorded, list_))
      attempt(*message, label);
    else
      report_refusal(0, label,
                     phrase("cup-file.draw-does-not-fit",
                            "It does not fit the cup's format. Export the cup again."));
    return read_list();
  }

  /// A withdrawal awards these matches itself.
  bool awaits_withdrawal(const file_match& x) const {
    const auto is_played = x.match.counts() && x.match.awarded_to == league::award::by_goals;
    return !is_played && std::ranges::any_of(plan_.withdrawals, [&](const Withdrawal& gone) {
      return gone.stage() <= x.stage
             && (gone.team() == plan_.teams[x.match.home].team()
                 || gone.team() == plan_.teams[x.match.away].team());
    });
  }

  /// Results add further matches, such as replays, so this goes on until none is left.
  outcome send_matches(uint32_t stage) {
    for (;;) {
      const auto found = find_cup_fixtures(plan_.matches, plan_.teams, list_);
      std::vector<size_t> due;
      for (size_t i = 0; i < found.size(); ++i)
        if (!is_done_[i] && found[i] != nullptr && found[i]->stage() <= stage
            && !awaits_withdrawal(plan_.matches[i]))
          due.push_back(i);
      if (due.empty())
        return {};
      // A first leg can have a shoot-out only once the second is void.
      std::ranges::stable_sort(due, {}, [&](size_t i) {
        return std::pair{plan_.matches[i].match.status != league::match_status::annulled,
                         found[i]->number()};
      });
      for (const auto i : due) {
        is_done_[i] = true;
        send_match(plan_.matches[i], at_ground_of(plan_.matches[i], *found[i]));
      }
      if (auto done = read_list(); !done)
        return done;
    }
  }

  /// A new match that the file has at the other team's ground is reversed before anything else.
  Fixture at_ground_of(const file_match& match, Fixture known) {
    if (match.stage == 0 || !is_open(known) || !is_new_match(known, plan_)
        || plan_.teams[match.match.home].team() == known.home())
      return known;
    FixturesChange message;
    auto& change = *message.add_matches();
    change.set_number(known.number());
    change.set_reverse(true);
    change.set_ground(known.ground());
    change.set_ground_id(known.ground_id());
    change.set_pitch(known.pitch());
    attempt(std::move(message), match_title(plan_.teams, known), known.number());
    known.mutable_home()->swap(*known.mutable_away());
    return known;
  }

  void send_match(const file_match& match, const Fixture& known) {
    auto update = compare_cup_match(match, known, plan_);
    const auto label = match_title(plan_.teams, known);
    said_.push_back(std::move(update.said));
    for (const auto* change : {&update.move, &update.postponement})
      if (*change)
        attempt(**change, label, known.number());
    if (update.result) {
      keep_pace();
      attempt(std::move(*update.result), label, known.number());
    }
    if (update.correction)
      attempt(std::move(*update.correction), label, known.number());
    tools_.display.advance(label);
  }

  void keep_pace() {
    const auto is_stopped = [this] { return tools_.stop && tools_.stop(); };
    if (tools_.pace.is_bounded())
      client_.wait();
    tools_.pace.wait(sent_++, [&] { return client_.failed() || is_stopped(); });
    if (is_stopped())
      client_.fail({UNAVAILABLE, "The import was stopped. Run the same command again to resume."});
  }

  /// An export's points adjustments and withdrawals, once their round has its results.
  outcome send_decisions(uint32_t stage) {
    const auto has_groups
      = stage > 0 && list_.cup().format().rounds(static_cast<int>(stage) - 1).has_groups();
    const auto adjusted = std::erase_if(plan_.adjustments, [&](const Adjustment& x) {
      if (!has_groups)
        return false;
      TableAdjust message;
      message.set_team(x.team());
      message.set_points(x.points());
      message.set_date(x.date());
      message.set_reason(x.reason());
      message.set_confirm(true);
      attempt(std::move(message), team_name_in(plan_.teams, x.team()));
      return true;
    });
    const auto withdrawn = std::erase_if(plan_.withdrawals, [&](const Withdrawal& x) {
      if (x.stage() > stage)
        return false;
      TeamWithdraw message;
      message.set_team(x.team());
      message.set_results_stand(x.results_stand());
      message.set_date(x.date());
      message.set_reason(x.reason());
      message.set_confirm(true);
      attempt(std::move(message), team_name_in(plan_.teams, x.team()));
      return true;
    });
    return adjusted + withdrawn > 0 ? read_list() : outcome{};
  }

  void record_import() {
    ImportRecord record;
    record.set_import(tools_.import);
    record.set_file(plan_.update.record.file());
    record.set_finished(true);
    const auto& before = plan_.known.list;
    if (before)
      *record.mutable_rules_before() = before->rules();
    for (const auto& x : list_.fixtures())
      if (!before || std::ranges::count(before->fixtures(), x.number(), &Fixture::number) == 0)
        record.add_added(x.number());
    record.mutable_said()->Add(said_.begin(), said_.end());
    client_.send(tools_.scope, addressed(std::move(record)));
  }

  outcome close() {
    auto& update = plan_.update;
    for (size_t i = 0; i < is_done_.size(); ++i)
      if (!is_done_[i])
        report_missing_match(plan_.matches[i], plan_);
    update.goes_on = !plan_.follows_file && !update.report.corrected.empty();
    if (update.changes_cup)
      record_import();
    // Guests exist once the team manager has heard of the cup.
    if (auto done = client_.finish().and_then([this] { return client_.settle(); }); !done)
      return done;
    for (auto alias : update.aliases) {
      alias.set_league(update.league);
      client_.post(tools_.scope, std::move(alias), [](const answer&) {});
    }
    auto cup = client_.read<Cup>(addressed(CupGet{}));
    if (!cup)
      return tl::unexpected{cup.error()};
    update.cup = std::move(*cup);
    return {};
  }

  cup_import_plan plan_;
  cup_import_tools tools_;
  season_client& client_;
  FixtureList list_;
  std::vector<bool> is_done_;
  std::vector<Fixture> said_;
  uint32_t sent_ = 0;
};

} // namespace

tl::expected<season_update, refusal> send_cup(cup_import_plan plan, cup_import_tools tools) {
  return cup_import{std::move(plan), std::move(tools)}.run();
}

} // namespace touchline::nodes
