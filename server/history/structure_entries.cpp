// The entries about a league's settings, divisions, clubs, grounds and calendar, and the commands
// that undo them.
#include "actors/club_manager/club_manager.hpp"
#include "actors/ground_manager/ground_manager.hpp"
#include "actors/pyramid/league_description.hpp"
#include "actors/season_calendar/season_calendar.hpp"
#include "messages/pyramid.hpp"
#include "messages/seasons.hpp"
#include "server/history/change_stream.hpp"

#include <algorithm>
#include <set>

namespace touchline::nodes {

namespace {

// -- settings and divisions -----------------------------------------------------------------------

/// The command that a task carries out. Its own records are caused by other entities' answers.
uint32_t command_of_task(const actors::PyramidTask& task) {
  if (task.has_update())
    return number_of<PyramidUpdate>;
  if (task.has_move())
    return number_of<TeamMove>;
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

void read_league_entity(history_log& log) {
  const auto& query = log.query;
  change_stream stream{log, "pyramid/" + query.pyramid, log.names};
  history_value league;
  actors::PyramidTask task;
  const auto add = [&](history_fact fact, std::vector<std::string> divisions) {
    auto entry = stream.new_entry();
    fact.names = log.names;
    entry.facts.push_back(std::move(fact));
    entry.leagues = std::move(divisions);
    log.add(std::move(entry));
  };
  stream.read<actors::PyramidEvent>([&](const actors::PyramidEvent& event) {
    if (event.has_task_started())
      task = event.task_started();
    if (event.has_task_ended())
      task.Clear();
    const auto has_task = task.request_case() != actors::PyramidTask::REQUEST_NOT_SET;
    stream.set_command(has_task ? command_of_task(task) : 0);
    if (event.has_described()) {
      const auto before = std::exchange(league, history_copy(event.described()));
      note_description(stream, before, event.described(), !has_task || task.has_update());
    }
    if (const auto& move = event.team_moved(); move.season() == query.season)
      add({HistoryEntry::TEAM_MOVE, nullptr, history_copy(move), move.team(),
           team_id(query.pyramid, move.from_league(), move.team()), move.reason()},
          {move.from_league(), move.to_league()});
    const auto& ended = task.has_next() ? task.next().season() : task.rollover().season();
    if (const auto& plan = event.rolled_over();
        event.has_rolled_over() && (plan.next_season() == query.season || ended == query.season)) {
      std::vector<std::string> divisions;
      for (const auto& division : plan.divisions())
        divisions.push_back(division.league());
      add({HistoryEntry::ROLLOVER, nullptr, history_copy(plan)}, std::move(divisions));
    }
  });
  stream.finish([&](history_entry& entry, const history_fact& fact) {
    const auto& before = history_as<League>(fact.before);
    const auto& present = history_as<League>(league);
    // Adding or dropping a division depends on its teams, and Settings does that.
    if (before.joined_to() != present.joined_to() || !has_divisions_of(before, present)
        || !has_divisions_of(present, before))
      return;
    PyramidUpdate command;
    command.set_pyramid(query.pyramid);
    *command.mutable_settings() = before.settings();
    *command.mutable_divisions() = before.divisions();
    command.set_revision(present.revision());
    offer_undo(entry, command);
  });
}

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
    *command.mutable_teams() = before->teams();
    return offer(command);
  }
  GroundUpdate command;
  *command.mutable_ground() = *before;
  for (const auto* field : {"name", "address", "pitches", "closed", "teams"})
    command.add_mask(field);
  offer(command);
}

/// `Item` is Club or Ground.
template <class Item, class Event>
void read_team_groups(history_log& log, const std::string& context, HistoryEntry::Kind kind) {
  change_stream stream{log, context + '/' + log.query.pyramid, log.names};
  std::map<std::string, history_value> items;
  // Records that took a team from another item, which one command does not put back.
  std::set<uint64_t> with_taken_teams;
  int in_record = 0;
  stream.read<Event>([&](const Event& event) {
    const auto& key = group_key(event.has_saved() ? event.saved() : event.removed());
    const auto after = event.has_saved() ? history_copy(event.saved()) : nullptr;
    // The item that the command was about comes last.
    const auto is_last = ++in_record == stream.record().event_size();
    in_record = is_last ? 0 : in_record;
    if (!is_last)
      with_taken_teams.insert(stream.record().position());
    stream.note({kind, std::exchange(items[key], after), after, {}, key}, {.is_shown = is_last},
                compared_as<Item>([](Item x) {
                  x.clear_revision();
                  return x;
                }));
  });
  stream.finish([&](history_entry& entry, const history_fact& fact) {
    if (with_taken_teams.contains(entry.position)) {
      entry.obstacle
        = phrase("history.team-taken", "This cannot be undone, because it took a team from another "
                                       "club or ground. Move the team back instead.");
      return;
    }
    const auto& before = history_as<Item>(fact.before);
    for (const auto& [key, value] : items) {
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
    const auto& present = items[fact.key];
    offer_group_undo(entry, log.query.pyramid, fact.before ? &before : nullptr,
                     present ? &history_as<Item>(present) : nullptr);
  });
}

// -- the calendar ---------------------------------------------------------------------------------

/// Gives the entry of a schedule.change or of its undo the matches of all divisions.
void add_schedule_parts(const history_log& log, std::pair<uint32_t, bool> change,
                        history_entry& entry) {
  const auto parts = log.schedule_parts.find(change);
  if (parts == log.schedule_parts.end())
    return;
  for (const auto& part : parts->second) {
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
                         uint32_t change, history_entry& entry) {
  const auto found = log.schedule_parts.find({change, false});
  const auto all = [&](auto holds) {
    return found == log.schedule_parts.end() || std::ranges::all_of(found->second, holds);
  };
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

void read_calendar(history_log& log) {
  const auto address = "calendar/" + log.query.pyramid + '/' + log.query.season;
  change_stream stream{log, address, log.names};
  actors::CalendarState state;
  std::map<uint32_t, std::shared_ptr<undo_mark>> marks;
  std::map<std::string, uint32_t> changes;
  stream.read<actors::CalendarEvent>([&](const actors::CalendarEvent& event) {
    if (!event.has_stored() && !event.has_changed() && !event.has_undone())
      return;
    const auto before = state.calendar().revision() > 0 ? history_copy(state.calendar()) : nullptr;
    actors::season_calendar::apply(state, event);
    if (state.calendar().revision() > 0)
      stream.note({HistoryEntry::CALENDAR, before, history_copy(state.calendar())},
                  {.is_shown = event.has_stored(), .is_tracked = before != nullptr},
                  compared_as<Calendar>([](Calendar x) {
                    x.clear_revision();
                    return x;
                  }));
    if (event.has_stored())
      return;
    const auto number = event.has_changed() ? event.changed().number() : event.undone();
    auto entry = stream.new_entry();
    entry.address += "/changes";
    entry.cause.set_message(event.has_changed() ? number_of<ScheduleChange>
                                                : number_of<ScheduleUndo>);
    entry.reason = event.changed().reason();
    for (const auto& dates : event.changed().closed())
      entry.facts.push_back({HistoryEntry::MATCHES_CHANGED, nullptr, history_copy(dates)});
    add_schedule_parts(log, {number, event.has_undone()}, entry);
    entry.mark = std::make_shared<undo_mark>();
    entry.mark->id = entry.id;
    if (event.has_changed()) {
      marks[number] = entry.mark;
      changes[entry.id] = number;
    } else if (const auto& undone = marks[number]) {
      undone->is_undone = true;
      entry.mark->undoes = undone;
    }
    log.add(std::move(entry));
  });
  for (auto* entry : log.entries_of(address + "/changes"))
    if (const auto change = changes.find(entry->id); change != changes.end())
      offer_schedule_undo(log, state, change->second, *entry);
  stream.finish([&](history_entry& entry, const history_fact& fact) {
    CalendarSet command;
    command.set_pyramid(log.query.pyramid);
    command.set_season(log.query.season);
    *command.mutable_calendar() = history_as<Calendar>(fact.before);
    command.set_revision(state.calendar().revision());
    offer_undo(entry, command);
  });
}

} // namespace

void read_structure_history(history_log& log) {
  read_league_entity(log);
  read_team_groups<Club, actors::ClubManagerEvent>(log, "club-manager", HistoryEntry::CLUB);
  read_team_groups<Ground, actors::GroundManagerEvent>(log, "ground-manager", HistoryEntry::GROUND);
  read_calendar(log);
}

} // namespace touchline::nodes
