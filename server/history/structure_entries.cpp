// The entries about a league's settings, divisions, clubs, grounds and calendar, and the commands
// that undo them.
#include "actors/league/club_manager/club_manager.hpp"
#include "actors/league/ground_manager/ground_manager.hpp"
#include "actors/league/pyramid/league_description.hpp"
#include "actors/league/season_calendar/season_calendar.hpp"
#include "messages/league/competitions/rollover_undo.hpp"
#include "messages/league/competitions/seasons.hpp"
#include "messages/league/pyramid.hpp"
#include "server/history/change_stream.hpp"
#include "server/history/decision_entries.hpp"

#include <algorithm>
#include <set>
#include <span>

namespace touchline::server {

namespace {

std::shared_ptr<const history_names> league_names_of(history_log& log) {
  if (log.league_names)
    return log.league_names;
  const auto names = std::make_shared<history_names>();
  for (const auto& tenant : log.query.tenants) {
    const auto own = team_names_of(log, tenant);
    for (const auto& [team, name] : *own)
      (*names)[team_id(log.query.pyramid, tenant, team)] = name;
  }
  return log.league_names = names;
}

// -- settings and divisions -----------------------------------------------------------------------

/// The command that a task carries out. Its own records are caused by other entities' answers.
uint32_t command_of_task(const actors::PyramidTask& task) {
  if (task.has_update())
    return number_of<PyramidUpdate>;
  if (task.has_move())
    return number_of<TeamMove>;
  if (task.has_undo())
    return number_of<RolloverUndo>;
  return task.has_next() ? number_of<SeasonNext> : number_of<RolloverConfirm>;
}

bool has_divisions_of(const League& league, const League& other) {
  return std::ranges::all_of(other.divisions(), [&league](const Division& x) {
    return actors::find_division(league, x.league()) != nullptr;
  });
}

void note_description(change_stream& stream, const history_value& before, const League& after,
                      bool is_shown) {
  history_fact fact{HistoryEntry::LEAGUE, before, history_copy(after)};
  for (const auto& division : after.divisions())
    if (actors::is_joined(after, division)
        && !actors::lists_key(history_as<League>(before), division.league())) {
      fact.kind = HistoryEntry::LEAGUE_JOINED;
      fact.key = division.name();
    }
  stream.note(std::move(fact),
              {.subject = "league", .is_shown = is_shown, .is_tracked = before != nullptr},
              compared_as<League>([](League x) {
                x.clear_revision();
                return x;
              }));
}

/// Divisions whose results are read to decide whether a rollover's undo is offered. The command
/// itself checks all of them.
constexpr int max_checked_divisions = 16;
/// Competitions that are checked for changes since the rollover. The confirmation warns of others.
constexpr size_t max_checked_competitions = 32;

void offer_rollover_undo(history_entry& entry, const history_fact& fact, history_log& log) {
  const auto& plan = history_as<RolloverPlan>(fact.after);
  const auto& divisions = plan.divisions();
  if (std::ranges::any_of(divisions, [](const auto& x) { return x.league() != x.from_league(); })) {
    entry.obstacle = phrase("history.rollover-joined",
                            "This cannot be undone, because it brought in another league's teams.");
    return;
  }
  for (int i = 0; i < std::min(divisions.size(), max_checked_divisions); ++i)
    if (has_results(log, divisions[i].league(), plan.next_season()))
      return note_overtaken(entry, phrase("history.rollover-played",
                                          "This cannot be undone, because {season} has results.",
                                          {{"season", plan.next_season()}}));
  const std::span all{log.query.seasons_of};
  for (const auto& key : all.first(std::min(all.size(), max_checked_competitions)))
    if (was_changed_after(log, key, plan.next_season(), entry.id))
      return note_overtaken(
        entry, phrase("history.rollover-changed",
                      "{season} has been changed since it started. To discard those changes too, "
                      "undo the start of the season under Settings{hint, api}.",
                      {{"season", plan.next_season()}, {"hint", " (rollover.undo)"}}));
  RolloverUndo command;
  command.set_pyramid(log.query.pyramid);
  command.set_season(fact.key);
  offer_undo(entry, command);
  confirm_undo_with(entry, phrase("history.confirm-rollover-undo",
                                  "Undo the start of {season} in the whole league? Its fixtures, "
                                  "cups, appointments and registrations will be discarded.",
                                  {{"season", plan.next_season()}}));
}

class league_stream final : public change_stream_of<actors::PyramidEvent> {
public:
  using change_stream_of::change_stream_of;

private:
  void take_event(const actors::PyramidEvent& event) override {
    if (event.has_task_started())
      task_ = event.task_started();
    if (event.has_task_ended())
      task_.Clear();
    const auto has_task = task_.request_case() != actors::PyramidTask::REQUEST_NOT_SET;
    set_command(has_task ? command_of_task(task_) : 0);
    if (event.has_described()) {
      const auto before = std::exchange(league_, history_copy(event.described()));
      note_description(*this, before, event.described(), !has_task || task_.has_update());
    }
    if (const auto& move = event.team_moved(); !move.season().empty())
      add_to_season({HistoryEntry::TEAM_MOVE, nullptr, history_copy(move), move.team(),
                     team_id(owner(), move.from_league(), move.team()), move.reason()},
                    {move.from_league(), move.to_league()}, move.season());
    if (event.has_rolled_over())
      add_rollover(event.rolled_over());
    if (event.has_rollover_undone())
      add_undone_rollover(event.rollover_undone());
  }

  void add_rollover(const RolloverPlan& plan) {
    const auto& ended = task_.has_next() ? task_.next().season() : task_.rollover().season();
    auto entry = new_entry();
    entry.facts.push_back({HistoryEntry::ROLLOVER, nullptr, history_copy(plan), {}, ended});
    for (const auto& division : plan.divisions())
      entry.leagues.push_back(division.league());
    // Each attempt has a value of its own, or the next one would count as an undo of the undo.
    track(entry, {"rollover/" + ended, 0, rollovers_[ended] = record().position()});
    keep_in_seasons(entry, {ended, plan.next_season()});
  }

  void add_undone_rollover(const RolloverUndone& undone) {
    auto entry = new_entry();
    entry.facts.push_back({HistoryEntry::ROLLOVER_UNDONE,
                           nullptr,
                           history_copy(undone),
                           {},
                           undone.season(),
                           task_.undo().reason()});
    track(entry, {"rollover/" + undone.season(), rollovers_[undone.season()], 0});
    keep_in_seasons(entry, {undone.season(), undone.next_season()});
  }

  void offer(history_entry& entry, const history_fact& fact, history_log& log) const override {
    if (fact.kind == HistoryEntry::ROLLOVER)
      return offer_rollover_undo(entry, fact, log);
    if (fact.kind == HistoryEntry::ROLLOVER_UNDONE)
      return;
    const auto& before = history_as<League>(fact.before);
    const auto& present = history_as<League>(league_);
    // Adding or dropping a division depends on its teams, and Settings does that.
    if (before.joined_to() != present.joined_to() || !has_divisions_of(before, present)
        || !has_divisions_of(present, before))
      return;
    PyramidUpdate command;
    command.set_pyramid(owner());
    *command.mutable_settings() = before.settings();
    *command.mutable_divisions() = before.divisions();
    command.set_revision(present.revision());
    offer_undo(entry, command);
  }

  std::shared_ptr<const history_names> names_for(const history_fact&,
                                                 history_log& log) const override {
    return league_names_of(log);
  }

  void add_to_season(history_fact fact, std::vector<std::string> divisions,
                     const std::string& season) {
    auto entry = new_entry();
    entry.facts.push_back(std::move(fact));
    entry.leagues = std::move(divisions);
    keep_in_seasons(entry, {season});
  }

  void keep_in_seasons(const history_entry& entry, const std::set<std::string>& seasons) {
    auto group = group_of_entry(entry);
    for (const auto& season : seasons) {
      group.season = season;
      if (!season.empty())
        keep(entry, group);
    }
  }

  std::size_t own_bytes() const override { return history_as<League>(league_).SpaceUsedLong(); }

  history_value league_;
  actors::PyramidTask task_;
  /// The position of the latest rollover that followed each season.
  std::map<std::string, uint64_t> rollovers_;
};

// -- clubs and grounds ----------------------------------------------------------------------------

const std::string& group_key(const Club& club) {
  return club.club();
}

const std::string& group_key(const Ground& ground) {
  return ground.ground_id();
}

void offer_group_undo(history_entry& entry, const std::string& pyramid, const Club* before,
                      const Club* present) {
  const auto offer = [&](auto command) {
    command.set_pyramid(pyramid);
    command.set_club(group_key(before ? *before : *present));
    if constexpr (requires { command.revision(); })
      command.set_revision(present->revision());
    offer_undo(entry, command);
  };
  if (!before)
    return offer(ClubRemove{});
  // No command of a club gives an account the teams that it had before it became an official.
  if (!std::ranges::equal(before->officials(),
                          (present ? *present : Club::default_instance()).officials())) {
    entry.obstacle = present ? phrase("history.officials-changed",
                                      "This cannot be undone, because it changed a club's "
                                      "officials. Change their teams under People instead.")
                             : phrase("history.club-had-officials",
                                      "This cannot be undone, because the club had officials. "
                                      "Create the club again, and add its officials under People.");
    return;
  }
  if (!present) {
    ClubCreate command;
    command.set_name(before->name());
    *command.mutable_teams() = before->teams();
    return offer(command);
  }
  ClubUpdate command;
  command.set_name(before->name());
  // Teams are removed first, so this also restores their order.
  *command.mutable_remove_teams() = present->teams();
  *command.mutable_add_teams() = before->teams();
  offer(command);
}

void offer_group_undo(history_entry& entry, const std::string& pyramid, const Ground* before,
                      const Ground* present) {
  const auto offer = [&](auto command) {
    command.set_pyramid(pyramid);
    command.set_ground_id(group_key(before ? *before : *present));
    if constexpr (requires { command.revision(); })
      command.set_revision(present->revision());
    offer_undo(entry, command);
  };
  if (!before)
    return offer(GroundRemove{});
  if (!present) {
    GroundCreate command;
    command.set_name(before->name());
    command.set_address(before->address());
    *command.mutable_pitches() = before->pitches();
    *command.mutable_closed() = before->closed();
    *command.mutable_closed_pitches() = before->closed_pitches();
    *command.mutable_teams() = before->teams();
    return offer(command);
  }
  GroundUpdate command;
  *command.mutable_ground() = *before;
  for (const auto* field : {"name", "address", "pitches", "closed", "teams"})
    command.add_mask(field);
  // During an upgrade, older nodes refuse a mask that names this field.
  if (!before->closed_pitches().empty() || !present->closed_pitches().empty())
    command.add_mask("closed_pitches");
  offer(command);
}

/// `Item` is Club or Ground.
template <class Item, class Event, HistoryEntry::Kind Kind>
class team_group_stream final : public change_stream_of<Event> {
public:
  using change_stream_of<Event>::change_stream_of;

private:
  void take_event(const Event& event) override {
    const auto& key = group_key(event.has_saved() ? event.saved() : event.removed());
    const auto after = event.has_saved() ? history_copy(event.saved()) : nullptr;
    // The item that the command was about comes last.
    const auto is_last = ++in_record_ == this->record().event_size();
    in_record_ = is_last ? 0 : in_record_;
    if (!is_last)
      with_taken_teams_.insert(this->record().position());
    const auto is_shown = is_last && !is_decision_step(this->record().cause());
    this->note({Kind, std::exchange(items_[key], after), after, {}, key}, {.is_shown = is_shown},
               compared_as<Item>([](Item x) {
                 x.clear_revision();
                 return x;
               }));
  }

  void offer(history_entry& entry, const history_fact& fact, history_log&) const override {
    if (with_taken_teams_.contains(entry.position)) {
      entry.obstacle
        = phrase("history.team-taken", "This cannot be undone, because it took a team from another "
                                       "club or ground. Move the team back instead.");
      return;
    }
    const auto& before = history_as<Item>(fact.before);
    for (const auto& [key, value] : items_) {
      const auto& other = history_as<Item>(value);
      const auto has_team
        = std::ranges::find_first_of(other.teams(), before.teams()) != other.teams().end();
      if (value && key != fact.key && (has_team || other.name() == before.name()))
        return note_overtaken(
          entry,
          phrase(
            "history.name-or-team-taken",
            "This cannot be undone, because {name} now has the same name or one of the same teams.",
            {{"name", other.name()}}));
    }
    const auto& present = items_.at(fact.key);
    offer_group_undo(entry, this->owner(), fact.before ? &before : nullptr,
                     present ? &history_as<Item>(present) : nullptr);
  }

  std::shared_ptr<const history_names> names_for(const history_fact& fact,
                                                 history_log& log) const override {
    const auto& before = history_as<Club>(fact.before).officials();
    const auto& after = history_as<Club>(fact.after).officials();
    if (std::ranges::equal(before, after))
      return league_names_of(log);
    auto names = std::make_shared<history_names>(*league_names_of(log));
    for (const auto* officials : {&before, &after})
      for (const auto& account : *officials)
        if (auto name = holder_name_of(log, account); !name.empty())
          names->emplace(account, std::move(name));
    return names;
  }

  std::size_t own_bytes() const override { return bytes_of_values(items_); }

  std::map<std::string, history_value> items_;
  /// Records that took a team from another item, which one command does not put back.
  std::set<uint64_t> with_taken_teams_;
  int in_record_ = 0;
};

using club_stream = team_group_stream<Club, actors::ClubManagerEvent, HistoryEntry::CLUB>;
using ground_stream = team_group_stream<Ground, actors::GroundManagerEvent, HistoryEntry::GROUND>;

// -- the calendar ---------------------------------------------------------------------------------

/// Gives the entry of a schedule.change or of its undo the matches of all divisions.
void add_schedule_parts(const std::vector<schedule_part>& parts, history_entry& entry) {
  for (const auto& part : parts) {
    const auto& division = part.entry.leagues.front();
    // A division has a second part only where an undo had to be rolled back.
    if (std::ranges::count(entry.leagues, division) > 0)
      continue;
    entry.leagues.push_back(division);
    for (auto fact : part.entry.facts)
      if (is_match_change(fact.kind)) {
        fact.key = division;
        entry.facts.push_back(std::move(fact));
      }
  }
}

void offer_schedule_undo(const history_log& log, const actors::CalendarState& state,
                         uint32_t change, const std::vector<schedule_part>& parts,
                         history_entry& entry) {
  const auto all = [&parts](auto holds) { return std::ranges::all_of(parts, holds); };
  if (entry.mark->is_undone
      || (!entry.leagues.empty() && all([](auto& x) { return x.entry.mark->is_undone; }))) {
    entry.state = HistoryEntry::UNDONE;
  } else if (!all([](auto& x) { return x.is_untouched; })) {
    entry.state = HistoryEntry::CHANGED_SINCE;
  } else if (std::ranges::count(state.changes(), change, &actors::StoredChange::number) == 0) {
    entry.obstacle = phrase(
      "history.too-old",
      "This change is too old to undo. Only recent changes to the fixtures can be undone.");
  } else {
    ScheduleUndo command;
    command.set_pyramid(log.query.pyramid);
    command.set_season(log.query.season);
    command.set_change(change);
    offer_undo(entry, command);
  }
}

class calendar_stream final : public change_stream_of<actors::CalendarEvent> {
public:
  using change_stream_of::change_stream_of;

  void add_changes(history_log& log) const {
    for (auto change = changes_.rbegin(); change != changes_.rend(); ++change) {
      if (!log.is_in_range(change->entry.id))
        continue;
      auto entry = change->entry;
      const auto parts = schedule_parts_of(log, change->number, change->is_undo);
      add_schedule_parts(parts, entry);
      if (!change->is_undo)
        offer_schedule_undo(log, state_, change->number, parts, entry);
      log.add(std::move(entry));
    }
  }

private:
  void take_event(const actors::CalendarEvent& event) override {
    if (!event.has_stored() && !event.has_changed() && !event.has_undone())
      return;
    const auto before
      = state_.calendar().revision() > 0 ? history_copy(state_.calendar()) : nullptr;
    actors::season_calendar::apply(state_, event);
    if (state_.calendar().revision() > 0)
      note({HistoryEntry::CALENDAR, before, history_copy(state_.calendar())},
           {.is_shown = event.has_stored(), .is_tracked = before != nullptr},
           compared_as<Calendar>([](Calendar x) {
             x.clear_revision();
             return x;
           }));
    if (event.has_stored())
      return;
    const auto number = event.has_changed() ? event.changed().number() : event.undone();
    auto entry = new_entry();
    entry.cause.set_message(event.has_changed() ? number_of<ScheduleChange>
                                                : number_of<ScheduleUndo>);
    entry.reason = event.changed().reason();
    for (const auto& dates : event.changed().closed())
      entry.facts.push_back({HistoryEntry::MATCHES_CHANGED, nullptr, history_copy(dates)});
    entry.mark = std::make_shared<undo_mark>();
    entry.mark->id = entry.id;
    if (event.has_changed()) {
      marks_[number] = entry.mark;
    } else if (const auto& undone = marks_[number]) {
      undone->is_undone = true;
      entry.mark->undoes = undone;
    }
    changes_.push_back({std::move(entry), number, event.has_undone()});
  }

  void offer(history_entry& entry, const history_fact& fact, history_log&) const override {
    CalendarSet command;
    command.set_pyramid(owner());
    command.set_season(key());
    *command.mutable_calendar() = history_as<Calendar>(fact.before);
    command.set_revision(state_.calendar().revision());
    offer_undo(entry, command);
  }

  std::shared_ptr<const history_names> names_for(const history_fact&,
                                                 history_log& log) const override {
    return league_names_of(log);
  }

  std::size_t own_bytes() const override {
    return state_.SpaceUsedLong() + (2 * changes_.size() * sizeof(schedule_change));
  }

  struct schedule_change {
    /// Without the matches, which are in the divisions' streams.
    history_entry entry;
    uint32_t number = 0;
    bool is_undo = false;
  };

  actors::CalendarState state_;
  std::map<uint32_t, std::shared_ptr<undo_mark>> marks_;
  std::vector<schedule_change> changes_;
};

std::string calendar_address(const history_query& query) {
  return std::string{"calendar/"}.append(query.pyramid).append("/").append(query.season);
}

} // namespace

void include_structure_history(history_log& log) {
  const auto& pyramid = log.query.pyramid;
  log.include<league_stream>("pyramid/" + pyramid);
  log.include<club_stream>("club-manager/" + pyramid);
  log.include<ground_stream>("ground-manager/" + pyramid);
  log.include<calendar_stream>(calendar_address(log.query));
}

void add_schedule_changes(history_log& log) {
  log.open<calendar_stream>(calendar_address(log.query))->add_changes(log);
}

} // namespace touchline::server
