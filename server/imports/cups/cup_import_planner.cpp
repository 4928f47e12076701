// Compares a file with a cup's teams, rounds and draws. Declared in cup_import_plan.hpp.
#include "actors/league/fixture_manager/imported_rules.hpp"
#include "actors/league/season_rules.hpp"
#include "league/cup_files/group_order.hpp"
#include "server/imports/cups/cup_import_plan.hpp"
#include "server/imports/import_rules.hpp"
#include "server/imports/import_teams.hpp"
#include "server/imports/local_times.hpp"
#include "server/imports/reports/report_phrases.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

namespace touchline::server {

namespace {

using key_pairs = std::set<std::pair<std::string, std::string>>;

int rounds_in_section(const CupFormat& format, CupSection section) {
  return static_cast<int>(std::ranges::count(format.rounds(), section, &CupRound::section));
}

class cup_planner {
public:
  cup_planner(league::season_file file, const import_target& target, const known_season& known,
              const import_choice& choice)
    : file_{std::move(file)},
      target_{target},
      choice_{choice},
      list_{known.list},
      teams_{*out_.season.mutable_teams()} {
    out_.known = known;
    out_.takes_corrections = choice.corrections;
    out_.season.mutable_rules()->set_cup(true);
  }

  tl::expected<cup_import_plan, phrase> plan(const std::string& file_name) {
    if (file_.cup && !file_.exported.empty()) {
      exported_ = parse_exported(file_);
      if (!exported_ || !exported_->has_cup()
          || std::cmp_greater(exported_->teams_size(), cups::max_cup_teams))
        return tl::unexpected{
          phrase("cup-file.export-unreadable",
                 "The cup's format and draws in this file cannot be read. Export "
                 "the cup again, and do not change its season rules.")};
      take_exported_teams();
    }
    name_teams(file_name);
    if (!out_.update.report.questions.empty())
      return std::move(out_);
    rules_ = list_ ? list_->rules() : new_rules();
    convert_times();
    if (exported_)
      follow_export();
    else if (file_.cup)
      if (auto done = follow_layout(); !done)
        return tl::unexpected{done.error()};
    take_matches();
    describe_plan();
    return std::move(out_);
  }

private:
  /// The export's list is complete and in seeding order. The matches name only some of its teams.
  void take_exported_teams() {
    std::vector<league::season_team> teams;
    for (const auto& x : exported_->teams())
      teams.push_back({x.name(), x.team(), {}});
    std::vector<league::team_index> places;
    for (const auto& x : file_.teams) {
      auto at = std::ranges::find(teams, x.name, &league::season_team::name);
      if (const auto keyed = std::ranges::find(teams, x.key, &league::season_team::key);
          keyed != teams.end() && (at == teams.end() || keyed->name == x.name))
        at = keyed;
      if (at == teams.end() && teams.size() < cups::max_cup_teams)
        at = teams.insert(at, x);
      places.push_back(static_cast<league::team_index>(at - teams.begin()));
    }
    for (auto& x : file_.matches)
      std::tie(x.home, x.away) = std::pair{places[x.home], places[x.away]};
    file_.teams = std::move(teams);
  }

  /// cup.create makes a guest of each team that the league does not know.
  void name_teams(const std::string& file_name) {
    // The notes on a plain list are about a division's table.
    if (!file_.cup)
      file_.notes.clear();
    auto& update = out_.update = begin_plan(file_, target_, out_.known, choice_, file_name);
    update.cup.emplace();
    update.teams.clear();
    new_teams_ = std::exchange(update.report.new_teams, {});
    std::map<std::string, std::string> names;
    for (const auto& x : league_teams(out_.known))
      names[x.key] = x.name;
    for (const auto& x : file_.teams) {
      auto& team = *teams_.Add();
      team.set_team(x.key);
      team.set_name(names.try_emplace(x.key, x.name).first->second);
    }
  }

  SeasonRules new_rules() {
    if (exported_)
      return exported_->rules();
    auto choice = choice_;
    if (auto& written = choice.written_rules) {
      *written = with_team_keys(*written, file_, teams_, out_.update.report.notes);
      out_.adjustments.assign(written->adjustments().begin(), written->adjustments().end());
      report_unused_rules(*written, true, out_.update.report.notes);
    }
    return rules_of_new_cup(file_, target_, choice, teams_);
  }

  /// A tournament's file gives the time at each ground, which needs no conversion.
  void convert_times() {
    const auto is_in_utc = [](const league::season_match& x) { return x.utc_offset == 0; };
    if (!to_local_times(file_.matches, actors::time_zone_of(rules_))
        && std::ranges::any_of(file_.matches, is_in_utc))
      out_.update.report.notes.push_back(reported_no_time_zone());
  }

  knock_out_row row_of(const league::season_match& match, uint32_t stage) const {
    return {match, {teams_[match.home].team(), teams_[match.away].team()}, stage};
  }

  void take_matches() {
    for (size_t i = 0; i < file_.matches.size(); ++i) {
      auto& x = file_.matches[i];
      // A spreadsheet calls the results of a team that was expelled void.
      if (exported_ && x.full_time && x.status == league::match_status::annulled)
        x.status = league::match_status::none;
      out_.matches.push_back(
        row_of(x, out_.follows_file ? static_cast<uint32_t>(file_.cup->places[i].round) + 1 : 0));
    }
    // A plain list's last matches may have been read as play-offs.
    for (const auto& x : file_.play_offs)
      if (x.home < file_.teams.size() && x.away < file_.teams.size())
        out_.matches.push_back(row_of(x, 0));
      else
        out_.update.report.skipped.emplace_back(
          x.place,
          phrase("cup-file.skipped-unknown-team",
                 "One of the teams has no other match in the file. Import the whole cup."));
  }

  void describe_plan() {
    auto season = list_.value_or(FixtureList{});
    const auto found
      = find_knock_outs(out_.matches, bracket_matches(out_.known), out_.season.rules());
    season.mutable_teams()->MergeFrom(teams_);
    season.mutable_rules()->set_cup(true);
    row_planner rows{target_.season, out_.known, season};
    for (size_t i = 0; i < found.size(); ++i)
      rows.add(out_.matches[i].match, out_.matches[i].teams, found[i]);
    auto& update = out_.update;
    update.planned = std::move(rows).take();
    update.adjustments = out_.adjustments.size();
    *update.cup.emplace().mutable_teams() = teams_;
    update.cup->set_winner(out_.missing.winner);
  }

  /// The import is recorded first, so that its record has the cup as it was.
  void change_cup(import_message message) {
    auto& opening = out_.update.opening;
    if (opening.empty())
      opening.emplace_back(ImportRecord{});
    opening.push_back(std::move(message));
  }

  void cancel_redrawn_round() {
    if (out_.redrawn_stage == 0)
      return;
    const auto& fixtures = list_->fixtures();
    for (auto x = fixtures.rbegin(); x != fixtures.rend(); ++x)
      if (x->stage() == out_.redrawn_stage && x->has_score() && is_in_bracket(*x)) {
        ResultWithdraw message;
        message.set_number(x->number());
        message.set_confirm(true);
        change_cup(std::move(message));
      }
    CupCancelDraw message;
    message.set_stage(out_.redrawn_stage);
    change_cup(std::move(message));
  }

  void create(const CupFormat& format, const std::set<std::string>& absent = {}) {
    CupCreate message;
    message.set_league_name(out_.update.league_name);
    for (const auto& x : teams_)
      if (!absent.contains(x.team()))
        *message.add_teams() = x;
    *message.mutable_format() = format;
    *message.mutable_rules() = rules_;
    out_.update.opening.emplace_back(std::move(message));
    out_.update.report.new_teams = new_teams_;
  }

  bool is_drawn(uint32_t stage) const {
    return list_ && stage != out_.redrawn_stage
           && (std::ranges::count(list_->cup().draws(), stage, &RecordedDraw::stage) > 0
               || !known_pairs(stage).empty());
  }

  // -- Touchline's own export ---------------------------------------------------------------------

  void follow_export() {
    std::map<std::string, std::string> keys;
    for (int i = 0; i < exported_->teams_size(); ++i)
      keys[exported_->teams(i).team()] = teams_[i].team();
    adopt_cup_export(keys, target_.league, *exported_);
    out_.follows_file = !list_ || continues_cup();
    if (!out_.follows_file)
      return;
    const auto& own = exported_->rules();
    if (!list_) {
      rules_ = own;
      rules_.clear_adjustments();
      rules_.clear_withdrawn();
      // The list also has teams that were taken out of the cup before its draw.
      std::set<std::string> absent;
      for (const auto& x : teams_)
        absent.insert(x.team());
      for (const auto& round : exported_->cup().format().rounds())
        for (const auto& key : round.entrants())
          absent.erase(key);
      create(exported_->cup().format(), absent);
    }
    for (const auto& x : exported_->cup().draws())
      if (!is_drawn(x.stage()))
        out_.missing.recorded.push_back(x);
    for (const auto& x : own.withdrawn())
      if (std::ranges::count(rules_.withdrawn(), x.team(), &Withdrawal::team) == 0)
        out_.withdrawals.push_back(x);
    out_.adjustments = actors::without_each(
      std::vector<Adjustment>{own.adjustments().begin(), own.adjustments().end()},
      rules_.adjustments());
  }

  /// Whether the cup has the export's teams and rounds, and no draw that differs from the export's.
  bool continues_cup() const {
    const auto& own = exported_->cup();
    const auto agrees = [&own](const RecordedDraw& x) {
      const auto same = std::ranges::find(own.draws(), x.stage(), &RecordedDraw::stage);
      return same == own.draws().end()
             || std::ranges::equal(x.entries(), same->entries(), has_same_bytes);
    };
    const auto has_same_teams = [](const CupRound& a, const CupRound& b) {
      return a.ties() == b.ties() && std::ranges::equal(a.entrants(), b.entrants());
    };
    return std::ranges::equal(list_->cup().format().rounds(), own.format().rounds(), has_same_teams)
           && std::ranges::all_of(list_->cup().draws(), agrees);
  }

  // -- another program's file ---------------------------------------------------------------------

  tl::expected<void, phrase> follow_layout() {
    auto layout = *file_.cup;
    auto table_rules = actors::to_league_rules(rules_, teams_);
    if (table_rules)
      layout.table_rules = std::move(*table_rules);
    else if (!list_)
      return tl::unexpected{table_rules.error()};
    const auto notes = league::follow_pairings(file_, layout);
    const auto played = league::play_layout(file_, layout, layout.rounds.size());
    if (!played)
      return list_ ? tl::expected<void, phrase>{} : tl::unexpected{played.error()};
    out_.missing = describe_cup(file_, layout, teams_);
    out_.follows_file = !list_ || has_same_draws();
    if (!out_.follows_file) {
      out_.missing = {};
      return {};
    }
    if (const auto winner = cups::resolve_bracket(*played).winner; winner != cups::no_team)
      out_.missing.winner = teams_[winner].team();
    std::ranges::copy(notes, std::back_inserter(out_.update.report.notes));
    if (list_) {
      cancel_redrawn_round();
      extend_cup();
    } else {
      create(out_.missing.format);
    }
    std::erase_if(out_.missing.draws, [this](const CupDraw& x) { return is_drawn(x.stage()); });
    return {};
  }

  key_pairs known_pairs(uint32_t stage) const {
    key_pairs pairs;
    for (const auto& x : list_->fixtures())
      if (x.stage() == stage && is_in_bracket(x))
        pairs.insert(std::minmax(x.home(), x.away()));
    return pairs;
  }

  std::vector<knock_out_row> matches_of_stage(uint32_t stage) const {
    std::vector<knock_out_row> matches;
    for (size_t i = 0; i < file_.matches.size(); ++i)
      if (file_.cup->places[i].round + 1 == stage)
        matches.push_back(row_of(file_.matches[i], stage));
    return matches;
  }

  bool was_imported() const { return out_.known.imports && !out_.known.imports->imports().empty(); }

  /// Whether the file has every result of the cup's last drawn round, so that none is lost.
  bool can_redraw(uint32_t stage) const {
    const auto matches = matches_of_stage(stage);
    const auto stored = bracket_matches(out_.known);
    const auto found = find_knock_outs(matches, stored, out_.season.rules());
    const auto is_lost = [&](const Fixture* x) {
      const auto at = static_cast<size_t>(std::ranges::find(found, x) - found.begin());
      return x->stage() > stage
             || (x->stage() == stage && x->has_score()
                 && (at == found.size() || !has_result_of(*x, matches[at], out_.season.rules())));
    };
    return was_imported() && std::ranges::none_of(stored, is_lost);
  }

  bool has_same_draws() {
    const auto& format = list_->cup().format();
    if (format.draw() != DRAW_EACH_ROUND)
      return false;
    for (const auto& draw : out_.missing.draws) {
      const auto stage = draw.stage();
      if (!is_drawn(stage))
        continue;
      key_pairs own;
      const auto matches = matches_of_stage(stage);
      for (const auto& x : matches)
        own.insert(std::minmax(x.teams.first, x.teams.second));
      const auto known = known_pairs(stage);
      const auto& round = format.rounds(static_cast<int>(stage) - 1);
      const auto is_same_size = round.has_groups() ? own.size() == known.size()
                                                   : std::cmp_equal(round.ties(), draw.ties_size())
                                                       || own.size() == known.size();
      if (!std::ranges::includes(own, known) || (!is_same_size && !can_redraw(stage)))
        return false;
      if (!is_same_size)
        out_.redrawn_stage = stage;
    }
    return true;
  }

  /// The file's round, with the settings that the league has given the cup's.
  CupRound merged_round(CupRound own, const CupRound& known, uint32_t stage) const {
    auto out = known;
    if (!is_drawn(stage)) {
      out.set_ties(own.ties());
      out.mutable_entrants()->Swap(own.mutable_entrants());
      out.mutable_reinstated()->Swap(own.mutable_reinstated());
      if (out.name().empty())
        out.set_name(own.name());
    }
    if (!own.order().empty())
      out.mutable_order()->Swap(own.mutable_order());
    if (own.has_groups() && was_imported())
      *out.mutable_groups() = own.groups();
    if (own.has_rules() && was_imported()) {
      const auto has_extra_time = own.rules().extra_time() || known.rules().extra_time();
      // A file with only first legs does not show that second legs follow.
      if (own.rules().format() != ONE_MATCH || !is_drawn(stage)
          || stage < out_.missing.draws.back().stage())
        *out.mutable_rules() = own.rules();
      out.mutable_rules()->set_extra_time(has_extra_time);
    }
    return out;
  }

  /// Adds new teams and rounds. A cup with teams that the file lacks keeps its format.
  void extend_cup() {
    const auto is_in = [](const auto& teams, const TeamRef& x) {
      return std::ranges::count(teams, x.team(), &TeamRef::team) > 0;
    };
    const auto& known = list_->cup().format();
    const auto& own = out_.missing.format;
    const auto is_ahead = std::ranges::any_of(list_->cup().draws(), [this](const RecordedDraw& x) {
      return std::ranges::count(out_.missing.draws, x.stage(), &CupDraw::stage) == 0;
    });
    if (is_ahead || !std::ranges::all_of(list_->teams(), [&](auto& x) { return is_in(teams_, x); }))
      return;
    CupUpdate message;
    // Recorded draws refer to the order of the teams.
    *message.mutable_teams() = list_->teams();
    for (const auto& x : teams_)
      if (!is_in(list_->teams(), x))
        *message.add_teams() = x;
    auto& format = *message.mutable_format() = known;
    format.clear_rounds();
    format.set_third_place(known.third_place() || own.third_place());
    const auto is_same_length
      = rounds_in_section(known, MAIN_DRAW) == rounds_in_section(own, MAIN_DRAW);
    auto differs = message.teams_size() > list_->teams_size();
    for (int i = 0; i < own.rounds_size(); ++i) {
      const auto stage = static_cast<uint32_t>(i) + 1;
      const auto& round = own.rounds(i);
      const auto is_in_file = std::ranges::count(out_.missing.draws, stage, &CupDraw::stage) > 0;
      const auto is_known = i < known.rounds_size() && (is_same_length || is_drawn(stage))
                            && known.rounds(i).section() == round.section()
                            && known.rounds(i).has_groups() == round.has_groups();
      auto& merged = *format.add_rounds() = round;
      if (is_known)
        merged = is_in_file ? merged_round(round, known.rounds(i), stage) : known.rounds(i);
      if (!is_in_file)
        merged.clear_ties();
      differs = differs || (is_in_file && (!is_known || !has_same_bytes(merged, known.rounds(i))));
    }
    for (const auto& x : known.rounds())
      if (x.section() != MAIN_DRAW && rounds_in_section(own, x.section()) == 0)
        *format.add_rounds() = x;
    if (!differs)
      return;
    message.set_confirm(true);
    change_cup(std::move(message));
    out_.update.report.new_teams = new_teams_;
  }

  league::season_file file_;
  const import_target& target_;
  const import_choice& choice_;
  const std::optional<FixtureList>& list_;
  cup_import_plan out_;
  google::protobuf::RepeatedPtrField<TeamRef>& teams_;
  std::optional<FixtureList> exported_;
  SeasonRules rules_;
  std::vector<std::string> new_teams_;
};

} // namespace

tl::expected<season_update, refusal> plan_cup_import(const league::season_file& file,
                                                     const import_target& target,
                                                     const known_season& known,
                                                     const import_choice& choice,
                                                     const std::string& file_name) {
  auto plan = cup_planner{file, target, known, choice}.plan(file_name);
  if (!plan)
    return tl::unexpected{refusal{INVALID_ARGUMENT, plan.error()}};
  if (!plan->update.report.questions.empty())
    return std::move(plan->update);
  const auto has_other_draws = file.cup && !plan->follows_file;
  if (has_other_draws && choice.corrections)
    plan->again = [=, teams = known.teams](known_season corrected) {
      auto rest = choice;
      rest.corrections = false;
      corrected.teams = teams;
      return plan_cup_import(file, target, corrected, rest, file_name);
    };
  auto step = first_cup_step(std::move(*plan));
  if (has_other_draws && step.report.corrected.empty())
    step.report.notes.push_back(
      phrase("cup-file.other-draw",
             "The file's rounds are not the same as the cup's, so no draw is imported. Only the "
             "matches that the cup already has get their dates and results."));
  return step;
}

} // namespace touchline::server
