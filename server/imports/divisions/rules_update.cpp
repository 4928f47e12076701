// The part of a division's import that is about the season as a whole. Declared in
// update_draft.hpp.
#include "actors/league/compatibility/old_records.hpp"
#include "actors/league/fixture_manager/imported_rules.hpp"
#include "actors/league/season_rules.hpp"
#include "league/rules/fixture_list.hpp"
#include "server/imports/divisions/season_split.hpp"
#include "server/imports/divisions/update_draft.hpp"
#include "server/imports/import_rules.hpp"

#include <algorithm>
#include <set>

namespace touchline::server {

namespace {

class rules_planner {
public:
  explicit rules_planner(update_draft& draft)
    : draft_{draft},
      file_{draft.file},
      known_{draft.known},
      choice_{draft.choice},
      season_{draft.season},
      rules_{*draft.season.mutable_rules()},
      out_{draft.out} {}

  void plan() {
    take_export();
    if (choice_.written_rules) {
      written_ = with_team_keys(*choice_.written_rules, file_, season_.teams(), out_.report.notes);
      report_unused_rules(*written_, false, out_.report.notes);
    }
    parts_ = split_parts(file_);
    read_points();
    if (known_.list) {
      tell_other_rules();
      plan_meetings();
      readmit_teams();
    } else if (written_) {
      rules_ = with_season(*written_, rules_);
    }
    if (!parts_.empty())
      plan_split();
    if (known_.list && rules_.SerializeAsString() != known_.list->rules().SerializeAsString())
      send_rules(rules_);
    plan_points();
    if (written_)
      plan_decisions(*written_);
    if (exported_) {
      plan_moves(*exported_);
      plan_decisions(*exported_);
      if (SeasonUpdate sections; draft_.copies_split) {
        *sections.mutable_rules() = *exported_;
        draft_.departures.push_back({{}, {std::move(sections), out_.league_name}});
      }
    }
  }

private:
  void note(phrase sentence) { out_.report.notes.push_back(std::move(sentence)); }

  void send_rules(const SeasonRules& rules) {
    SeasonUpdate message;
    *message.mutable_rules() = without_decisions(rules);
    out_.opening.emplace_back(std::move(message));
    draft_.changes_rules = true;
  }

  // -- the rules ----------------------------------------------------------------------------------

  /// What the caller says goes before what the file does.
  void take_export() {
    if (file_.exported.empty())
      return;
    const auto list = read_exported(file_);
    if (!list)
      return note(phrase("import.rules-ignored", "The rules in the file are ignored. {problem}",
                         {{"problem", list.error()}}));
    exported_ = list->rules();
    const auto has_sections = exported_->has_split() && !exported_->groups().empty();
    draft_.copies_split = has_sections && draft_.is_creating() && !draft_.is_divided()
                          && !(choice_.written_rules && choice_.written_rules->has_split());
    for (const auto& x : file_.matches)
      if (exported_->ending() != PLAYED_OUT && !x.counts()
          && x.status != league::match_status::annulled)
        draft_.open_rows.insert(x.place);
    rewind_decisions(*exported_, !has_sections || draft_.copies_split || draft_.is_divided(),
                     file_);
    if (choice_.reading.meetings == 0)
      file_.meetings = usual_meetings(*exported_);
    if (known_.list)
      return;
    if (ImportRecord record; !list->promotion().skipped().empty()) {
      *record.mutable_skipped() = list->promotion().skipped();
      out_.commands.push_back({std::move(record), season_.league_name()});
    }
    auto own = without_decisions(*exported_);
    // The last section of a split gave up a place for each team that moved out.
    if (!own.split().sizes().empty())
      *own.mutable_split()->mutable_sizes()->rbegin()
        += static_cast<uint32_t>(exported_->moved_size());
    if (!choice_.rules.rule_set.empty())
      own.set_rule_set(rules_.rule_set());
    if (choice_.reading.meetings > 0)
      own.set_meetings(rules_.meetings());
    if (!rules_.deductions().empty())
      *own.mutable_deductions() = rules_.deductions();
    own.set_points_per_game(own.points_per_game() || rules_.points_per_game());
    rules_ = std::move(own);
    // Lots are drawn by the places of teams in the list.
    const auto place = [&list](const TeamRef* x) {
      return actors::index_of_team(list->teams(), x->team()).value_or(league::max_teams);
    };
    auto& teams = *season_.mutable_teams();
    std::stable_sort(teams.pointer_begin(), teams.pointer_end(),
                     [&place](auto* a, auto* b) { return place(a) < place(b); });
  }

  void tell_other_rules() {
    const auto& chosen = choice_.rules.rule_set;
    auto written = written_;
    if (!written && !chosen.empty() && chosen != rules_.rule_set())
      return note(phrase("import.rule-set-kept",
                         "The season keeps the rule set '{name}'. An import does not change an "
                         "existing season's rule set.",
                         {{"name", rules_.rule_set()}}));
    if (!written && exported_) {
      written = without_decisions(*exported_);
      written->set_pyramid(rules_.pyramid());
      written->set_simulation_model(rules_.simulation_model());
    }
    if (!written)
      return;
    if (auto others = actors::changed_rule_names(rules_, with_season(*written, rules_));
        !others.empty())
      note(phrase("import.rules-kept",
                  "The season keeps its own rules, although the file has different settings for "
                  "{rules, list}. To use those, change the season's rules.",
                  {{"rules", others}}));
  }

  /// How often teams meet may show in the course of a season.
  void plan_meetings() {
    const auto meetings = static_cast<uint32_t>(file_.meetings);
    std::set<std::pair<league::team_index, league::team_index>> pairs;
    for (auto& x : file_.matches)
      pairs.insert(std::minmax(x.home, x.away));
    // A file that still lists the surplus matches does not undo the decision to void them.
    const auto was_reduced
      = std::ranges::count(season_.fixtures(), FEWER_MEETINGS, &Fixture::cause) > 0;
    const auto shows_more
      = !was_reduced && meetings > usual_meetings(rules_) && pairs.size() < file_.matches.size();
    if (meetings == usual_meetings(rules_) || rules_.has_split()
        || (!shows_more && choice_.reading.meetings == 0 && parts_.empty()))
      return;
    rules_.set_meetings(meetings);
    note(phrase("import.meetings",
                "Teams play each other {count, plural, one {once} =2 {twice} other {# times}}.",
                {{"count", meetings}}));
  }

  /// Teams that left the table when their import was taken back come again with their matches.
  void readmit_teams() {
    auto& expelled = *rules_.mutable_expelled();
    const auto is_back = [this](const std::string& team) {
      return std::ranges::count(file_.teams, team, &league::season_team::key) > 0
             && std::ranges::none_of(
               season_.fixtures(),
               [&team](auto& x) { return x.home() == team || x.away() == team; })
             && known_.imports && std::ranges::any_of(known_.imports->fixtures(), [&team](auto& x) {
                  return x.home() == team || x.away() == team;
                });
    };
    expelled.erase(std::remove_if(expelled.begin(), expelled.end(), is_back), expelled.end());
  }

  // -- a split ------------------------------------------------------------------------------------

  bool waits_for_split() const { return !parts_.empty() && draft_.awaits_split(); }

  void plan_split() {
    const auto is_halved = choice_.points_halved || (written_ && written_->split().points_halved());
    auto at_split = season_;
    for (auto& x : new_points())
      *at_split.mutable_rules()->add_adjustments() = x;
    if (!rules_.has_split())
      divide(find_split_rule(at_split), is_halved);
    for (auto& group : rules_.groups())
      if (!exported_ && std::ranges::any_of(group.teams(), [&](auto& x) {
            return part_of(x) != part_of(group.teams(0));
          }))
        note(phrase("import.split-kept",
                    "The file splits the division differently. The season keeps its section "
                    "'{section}' unchanged.",
                    {{"section", group.name()}}));
    if (rules_.split().points_halved() || rules_.split().section_results_only()
        || !later_points_.empty())
      return;
    if (is_halved && season_.teams_size() <= static_cast<int>(league::max_teams))
      later_points_ = halved_points(file_, at_split);
    else if (!exported_
             && std::ranges::count(rules_.adjustments(), SPLIT_HALVING, &Adjustment::cause) == 0)
      note(phrase("import.points-not-halved",
                  "The file does not say whether points are halved at the split, so teams keep all "
                  "their points. If your league halves them, the table and the champions may be "
                  "wrong. In that case, deduct the points under Discipline{hint, api}.",
                  {{"hint", ", or import the file with points_halved (an HTTP parameter, or a "
                            "field of split in the --rules file)"}}));
  }

  /// Where nobody has chosen the tie-breaks, the parts of teams that were level show them.
  tl::expected<Split, phrase> find_split_rule(FixtureList season) {
    auto split = split_rule(file_, season);
    if (split || rules_.rule_set() != "standard" || !rules_.tie_breaks().empty()
        || !choice_.rules.rule_set.empty())
      return split;
    for (const auto first : {WINS, HEAD_TO_HEAD_POINTS}) {
      season.mutable_rules()->clear_tie_breaks();
      for (const auto x : {first, GOAL_DIFFERENCE, GOALS_FOR})
        season.mutable_rules()->add_tie_breaks(x);
      if (auto other = split_rule(file_, season)) {
        *rules_.mutable_tie_breaks() = season.rules().tie_breaks();
        note(phrase(
          "import.tie-break-chosen",
          "Teams that are level on points are ranked by {wins, select, true {wins} other "
          "{head-to-head points}} before goal difference, so that the split matches the file.",
          {{"wins", first == WINS}}));
        return other;
      }
    }
    return split;
  }

  size_t part_of(const std::string& team) const {
    const auto at = parts_.find(team);
    return at == parts_.end() ? 0 : at->second;
  }

  void divide(const tl::expected<Split, phrase>& split, bool is_halved) {
    if (!split)
      return note(phrase("import.split-failed",
                         "The file splits the division, but the split cannot be applied. {problem} "
                         "All matches count in one table, so a team from a lower section may "
                         "finish above a team from a higher one.",
                         {{"problem", split.error()}}));
    // A season is divided at the moment at which it would end: one that is over has to go on first.
    if (known_.imports && known_.imports->over()) {
      auto longer = rules_;
      longer.set_meetings(league::max_meetings);
      send_rules(longer);
    }
    // The written rules may give the rounding and the dates, and leave the sections to the file.
    *rules_.mutable_split() = written_ ? written_->split() : Split{};
    rules_.mutable_split()->clear_sizes();
    rules_.mutable_split()->MergeFrom(*split);
    rules_.mutable_split()->set_points_halved(is_halved);
    std::vector<std::string> sizes;
    for (auto size : split->sizes())
      sizes.push_back(std::to_string(size));
    note(phrase("import.split",
                "The division splits into sections of {sizes, list} teams. Teams cannot move "
                "between sections after the split.",
                {{"sizes", sizes}}));
  }

  // -- what the league decided --------------------------------------------------------------------

  void read_points() {
    std::vector<Adjustment> all;
    if (exported_)
      all.assign(exported_->adjustments().begin(), exported_->adjustments().end());
    for (auto& x : choice_.points)
      if (const auto team = file_.find_team(x.team)) {
        auto& entry = all.emplace_back();
        entry.set_team(file_.teams[*team].key);
        entry.set_points(x.points);
        entry.set_date(x.date);
        entry.set_reason(x.reason);
        // A spreadsheet has only the reason.
        actors::read_old_fields(entry);
      }
    if (written_)
      for (auto& x : actors::without_each(written_->adjustments(), all))
        all.push_back(std::move(x));
    std::set<std::string> halved;
    for (auto& x : all) {
      if (x.cause() == SPLIT_HALVING)
        halved.insert(x.team());
      (halved.contains(x.team()) ? later_points_ : points_).push_back(x);
    }
  }

  /// Each adjustment or deduction of the season accounts for one equal adjustment of the file.
  std::vector<Adjustment> new_points() const {
    auto known = rules_.adjustments();
    for (const auto& x : rules_.deductions()) {
      auto& deduction = *known.Add();
      deduction.set_team(x.team());
      deduction.set_points(-static_cast<int>(x.points()));
    }
    auto out = actors::without_each(points_, known);
    std::erase_if(out, [this](const Adjustment& x) {
      return x.cause() == SPLIT_HALVING && rules_.split().points_halved() && !draft_.copies_split;
    });
    return out;
  }

  phrase points_note(const Adjustment& x) const {
    auto sentence
      = phrase("import.points",
               "{team}: {points, plural, one {# point} other {# points}} {deducted, select, true "
               "{deducted} other {added}}{dated, select, true { on {date, date}} other {}}.",
               {{"team", team_name_in(season_.teams(), x.team())},
                {"points", std::abs(x.points())},
                {"deducted", x.points() < 0},
                {"dated", !x.date().empty()},
                {"date", x.date()}});
    if (x.reason().empty())
      return sentence;
    return phrase("import.points-reason", "{points} Reason: {reason}",
                  {{"points", sentence}, {"reason", x.reason()}});
  }

  /// What the league has said already it does not say again.
  void plan_points() {
    if (!waits_for_split())
      points_.insert(points_.end(), later_points_.begin(), later_points_.end());
    for (auto& x : new_points()) {
      out_.commands.push_back(adjustment_command(x));
      ++out_.adjustments;
      note(points_note(x));
    }
  }

  /// A move also changes the team's registration, so only a copy of the season repeats it.
  void plan_moves(const SeasonRules& exported) {
    for (const auto& team : exported.moved()) {
      if (is_expelled(rules_, team) || !draft_.is_creating())
        continue;
      ImportRecord message;
      message.add_moved(team);
      note(phrase("import.team-moved", "The file records that {team} moved to another division.",
                  {{"team", team_name_in(season_.teams(), team)}}));
      draft_.departures.push_back(
        {team, {std::move(message), team_name_in(season_.teams(), team)}});
      // It is registered with the division that it has joined.
      std::erase_if(out_.teams, [&team](const TeamCreate& x) { return x.team() == team; });
    }
  }

  void plan_decisions(const SeasonRules& decided) {
    for (auto& x : decided.withdrawn()) {
      if (std::ranges::count(rules_.withdrawn(), x.team(), &Withdrawal::team) > 0
          || std::ranges::any_of(draft_.departures, [&x](auto& y) { return y.first == x.team(); })
          || (waits_for_split() && parts_.contains(x.team())))
        continue;
      draft_.departures.emplace_back(x.team(), withdrawal_command(x));
      note(phrase("import.withdrawal", "The file records that {team} withdrew.",
                  {{"team", team_name_in(season_.teams(), x.team())}}));
    }
    if (decided.ending() == PLAYED_OUT || draft_.end || season_.complete() || waits_for_split()
        || rules_.ending() != PLAYED_OUT)
      return;
    draft_.end.emplace().set_how(decided.ending());
    draft_.end->set_reason(decided.ending_reason());
    note(phrase("import.ended-early", "The file records that the season ended early."));
  }

  update_draft& draft_;
  league::season_file& file_;
  const known_season& known_;
  const import_choice& choice_;
  FixtureList& season_;
  SeasonRules& rules_;
  season_update& out_;
  std::optional<SeasonRules> exported_;
  std::optional<SeasonRules> written_;
  std::map<std::string, size_t> parts_;
  std::vector<Adjustment> points_;
  std::vector<Adjustment> later_points_; // the halving at a split, and what follows it
};

} // namespace

void plan_rules(update_draft& draft) {
  rules_planner{draft}.plan();
}

} // namespace touchline::server
