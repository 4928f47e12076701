// Adding entries to a live log, and removing them.
#include "actors/league/calendar.hpp"
#include "actors/league/live_scores/live_scores.hpp"
#include "actors/league/local_date.hpp"
#include "actors/league/match_desk/desk_commands.hpp"
#include "actors/league/match_desk/desk_reports.hpp"
#include "actors/league/match_desk/live_logs.hpp"
#include "actors/league/match_desk/match_desk.hpp"
#include "actors/league/match_desk/named_players.hpp"
#include "actors/league/match_desk/sheet_checks.hpp"
#include "actors/league/season_phrases.hpp"
#include "messages/league/matches/match_rules.hpp"

#include <algorithm>
#include <chrono>
#include <optional>
#include <string>
#include <utility>

namespace touchline::actors {

namespace {

/// The permission is granted for either `team` or `account`, so a command must not have both.
template <class Message>
tl::expected<const DeskMatch*, refusal> find_live_match(const MatchDeskState& desk,
                                                        const Message& message) {
  if (message.team().empty() == message.account().empty())
    return refuse(INVALID_ARGUMENT, "Give either `team` or `account`, but not both.");
  if (!message.team().empty())
    return find_match_of(desk, message.number(), message.team());
  auto found = find_match(desk, message.number());
  if (found && !is_referee(**found, message.account()))
    return refuse(NOT_FOUND, not_appointed(message.account(), message.number()));
  return found;
}

std::optional<phrase> check_live_date(const Fixture& match, const LiveRecord& message,
                                      const std::string& today) {
  if ((!has_match_ended(match) && !is_scheduled(match))
      || (!message.date().empty() && message.date() != match.date()))
    return phrase("live.match-off",
                  "{match} has been moved or is not being played, so it cannot have a live score. "
                  "Contact the league if this is wrong.",
                  {{"match", match_phrase(match)}});
  if (match.date() > today)
    return phrase("live.match-in-future",
                  "{match} is not until {date, date}. Start the live score on that day.",
                  {{"match", match_phrase(match)}, {"date", match.date()}});
  return std::nullopt;
}

std::optional<phrase> check_live_entry(const Fixture& match, const LiveEntry& x) {
  if (x.id() == 0 || x.kind() == LiveEntry::NO_KIND || !LiveEntry::Kind_IsValid(x.kind()))
    return phrase("live.entry-incomplete", "An entry needs a kind and an ID above 0.");
  if (x.minute() > max_minute)
    return phrase("live.minute-too-high", "The minute can be at most {most}.",
                  {{"most", max_minute}});
  const bool needs_team = is_live_goal(x) || is_live_card(x);
  if (needs_team ? x.team() != match.home() && x.team() != match.away() : !x.team().empty())
    return phrase("live.wrong-team",
                  "Choose one of the match's two teams for a goal or a card, and no team for any "
                  "other entry.");
  if (x.has_player() && (!needs_team || x.kind() == LiveEntry::OWN_GOAL))
    return phrase("live.player-not-needed",
                  "This kind of entry cannot name a player. Send it without one.");
  return x.has_player() ? check_person(x.player().player(), x.player().name()) : std::nullopt;
}

std::optional<refusal> check_live_record(const MatchDeskState& desk, const Fixture& match,
                                         const LiveRecord& message, const header& head) {
  const auto& entry = message.entry();
  if (auto wrong = check_live_date(match, message, latest_day(head.time_ms, desk.time_zone())))
    return refusal{CONFLICT, *wrong};
  if (auto wrong = check_live_entry(match, entry))
    return refusal{INVALID_ARGUMENT, *wrong};
  if (is_live_card(entry) && !rules_of(desk).cards())
    return refusal{CONFLICT, cards_switched_off()};
  if (!message.team().empty() && entry.team() != message.team()
      && (entry.has_player() || is_live_card(entry)))
    return refusal{FORBIDDEN, phrase("live.opponents-player",
                                     "A club can record scorers and cards only for its own team. "
                                     "Record the opponents' goals without a name.")};
  return std::nullopt;
}

bool has_entry_id(const LiveEntry& x, uint32_t id) {
  return x.id() == id || std::ranges::count(x.merged(), id) > 0;
}

const LiveEntry* find_live_entry(const LiveLog& log, uint32_t id) {
  const auto at
    = std::ranges::find_if(log.entries(), [id](const LiveEntry& x) { return has_entry_id(x, id); });
  return at == log.entries().end() ? nullptr : &*at;
}

int count_live_entries(const LiveLog& log) {
  int count = log.entries_size();
  for (const auto& x : log.entries())
    count += x.merged_size();
  return count;
}

/// The new entry, or a colleague's entry for the same incident with the new one merged into it.
LiveEntry live_entry_to_store(const LiveLog& log, const LiveRecord& message) {
  auto entry = message.entry();
  entry.clear_merged();
  const auto same = std::ranges::find_if(log.entries(), [&](const LiveEntry& x) {
    return message.merge() && is_same_incident(x, entry)
           && std::ranges::none_of(message.seen(),
                                   [&x](uint32_t id) { return has_entry_id(x, id); });
  });
  if (same == log.entries().end())
    return entry;
  auto merged = *same;
  merged.add_merged(entry.id());
  add_missing_player(entry, merged);
  return merged;
}

/// 0 for an entry that arrives after the match's day or its end. It only helps with the report.
int64_t live_expiry_ms(const MatchDeskState& desk, const Fixture& match, int64_t time_ms) {
  const auto date = parse_date(match.date());
  if (!date || has_match_ended(match))
    return 0;
  // Without a time zone, the day ends where it ends last.
  constexpr int64_t half_day_ms = 43'200'000;
  const auto midnight_ms
    = start_of_day_ms(std::chrono::sys_days{*date} + std::chrono::days{1}, desk.time_zone())
      + (desk.time_zone().empty() ? half_day_ms : 0);
  const auto until_ms = std::min(time_ms, midnight_ms) + live_score_lifetime_ms;
  return until_ms > time_ms ? until_ms : 0;
}

decision<MatchDeskEvent> change_live_log(const MatchDeskState& desk, DeskMatch match,
                                         const std::string& team, LiveEntry entry,
                                         int64_t until_ms) {
  decision<MatchDeskEvent> result;
  auto& change = *result.events.emplace_back().mutable_live_changed();
  change.set_number(match.fixture().number());
  change.set_team(team);
  *change.mutable_entry() = std::move(entry);
  change.set_until_ms(until_ms);
  apply_live_change(change, match);
  publish_live_score(desk, match, result);
  result.answer_with(live_log_of(match, team));
  return result;
}

} // namespace

decided<MatchDeskEvent> match_desk::decide(const state& desk, const LiveRecord& message,
                                           const header& head) {
  const bool needs_settings
    = is_live_card(message.entry()) && !rules_of(desk).cards() && awaits_division_settings(desk);
  if (message.account().empty() && (!desk.known() || needs_settings))
    return wait_for_season(desk, message, head);
  const auto found = find_live_match(desk, message);
  if (!found)
    return tl::unexpected{found.error()};
  const auto& match = **found;
  if (auto wrong = check_live_record(desk, match.fixture(), message, head))
    return tl::unexpected{*wrong};
  const auto log = live_log_of(match, message.team());
  // Entries that a phone sends after the report are not mistakes, so they are not refused.
  if (!keeps_live_log(match, message.team()) || find_live_entry(log, message.entry().id()))
    return decision<event>{}.answer_with(log);
  if (count_live_entries(log) >= max_live_entries)
    return refuse(CONFLICT, phrase("live.too-many-entries",
                                   "A live score can have at most {most} entries. Enter the rest "
                                   "in the match report.",
                                   {{"most", max_live_entries}}));
  if (auto asked = ask_about_players(desk, message, head))
    return std::move(*asked);
  return change_live_log(desk, match, message.team(), live_entry_to_store(log, message),
                         live_expiry_ms(desk, match.fixture(), head.time_ms));
}

decided<MatchDeskEvent> match_desk::decide(const state& desk, const LiveRemove& message,
                                           const header& head) {
  if (message.account().empty() && !desk.known())
    return wait_for_season(desk, message, head);
  const auto found = find_live_match(desk, message);
  if (!found)
    return tl::unexpected{found.error()};
  const auto log = live_log_of(**found, message.team());
  const auto* stored = find_live_entry(log, message.entry());
  if (!stored)
    return decision<event>{}.answer_with(log);
  LiveEntry left;
  left.set_id(stored->id());
  // The sender has not seen the colleague's entry that theirs was merged into, so that one stays.
  if (stored->id() != message.entry()) {
    left = *stored;
    left.mutable_merged()->erase(
      std::find(left.merged().begin(), left.merged().end(), message.entry()));
  }
  const auto until_ms = (*found)->live_until_ms();
  return change_live_log(desk, **found, message.team(), std::move(left),
                         until_ms > head.time_ms ? until_ms : 0);
}

} // namespace touchline::actors
