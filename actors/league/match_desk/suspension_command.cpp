// player.suspend: the league imposes, changes or lifts a suspension.
#include "actors/league/local_date.hpp"
#include "actors/league/match_desk/carried/carried_suspensions.hpp"
#include "actors/league/match_desk/carried/suspension_parts.hpp"
#include "actors/league/match_desk/departed_teams.hpp"
#include "actors/league/match_desk/desk_commands.hpp"
#include "actors/league/match_desk/desk_reports.hpp"
#include "actors/league/match_desk/match_desk.hpp"
#include "actors/league/match_desk/named_players.hpp"
#include "actors/league/match_desk/sheet_checks.hpp"
#include "actors/league/match_desk/suspensions.hpp"
#include "actors/league/match_values.hpp"
#include "actors/league/revisions.hpp"
#include "actors/league/squad_checks.hpp"
#include "messages/runtime/text.hpp"

#include <algorithm>
#include <utility>

namespace touchline::actors {

namespace {

/// A competition secretary must not suspend the players of other competitions' teams.
std::optional<refusal> check_suspended_team(const MatchDeskState& desk,
                                            const PlayerSuspend& message, const header& head) {
  const auto plays = [&team = message.team()](const DeskMatch& x) {
    return x.fixture().home() == team || x.fixture().away() == team;
  };
  if (!needs_squad_check(head) || !message.carried_from().empty()
      || (!message.team().empty() && std::ranges::any_of(desk.matches(), plays)))
    return std::nullopt;
  return refusal{FORBIDDEN, phrase("sheet.suspension-for-other-team",
                                   "{team, team} has no match in this competition. Ask an "
                                   "administrator to suspend the player.",
                                   {{"team", excerpt(message.team())}})};
}

std::optional<refusal> check_suspension(const MatchDeskState& desk, const PlayerSuspend& message,
                                        const header& head) {
  static constexpr field_name a_suspension{"sheet.a-suspension", "A suspension"};
  if (auto stale = check_seen_revision(
        message, [&] { return suspensions_revision(desk); }, a_suspension))
    return stale;
  if (auto wrong = check_person(message.player(), message.name()))
    return refusal{INVALID_ARGUMENT, *wrong};
  if (auto wrong = check_decision({}, message.date()))
    return refusal{INVALID_ARGUMENT, *wrong};
  if (auto wrong = check_suspended_team(desk, message, head))
    return wrong;
  if (message.number() > 0 && !message.date().empty())
    return refusal{INVALID_ARGUMENT, "Give either `number` or `date`, but not both."};
  if (message.number() > 0 && !message.carried_from().empty())
    return refusal{INVALID_ARGUMENT, "Give either `number` or `carried_from`, but not both."};
  if (message.restore_carried() && message.carried_from().empty())
    return refusal{INVALID_ARGUMENT, "Give `carried_from` with `restore_carried`."};
  if (message.matches() > max_suspended_matches)
    return refusal{INVALID_ARGUMENT, phrase("sheet.suspension-too-long",
                                            "A suspension can last at most {most} matches.",
                                            {{"most", max_suspended_matches}})};
  if (message.number() > 0)
    if (auto found = find_match(desk, message.number()); !found)
      return found.error();
  if (desk.suspensions_size() >= max_suspensions && head.from_outside())
    return refusal{
      CONFLICT,
      phrase("sheet.too-many-suspensions",
             "The league can impose at most {most} suspensions in a division in one season.",
             {{"most", max_suspensions}})};
  return std::nullopt;
}

Suspension imposed_suspension(const MatchDeskState& desk, const PlayerSuspend& message,
                              const header& head) {
  Suspension made;
  made.set_team(message.team());
  made.set_player(message.player());
  made.set_name(message.name());
  made.set_number(message.number());
  made.set_matches(message.matches());
  made.set_left(message.matches());
  made.set_reason(message.reason());
  made.set_this_competition_only(message.this_competition_only());
  const auto& zone = desk.time_zone().empty() ? message.time_zone() : desk.time_zone();
  made.set_date(message.date().empty() ? local_date(head.time_ms, zone) : message.date());
  if (message.number() > 0)
    made.set_date(desk.matches(static_cast<int>(message.number()) - 1).fixture().date());
  // During an upgrade a command that needs the exemption is refused, instead of recorded wrongly.
  if (message.number() == 0 && (head.allows(3) || head.from_outside()))
    discipline{desk}.exempt_played_matches(made);
  if (!message.date().empty())
    keep_exemptions(made, desk.league(), [&](std::string_view league, uint32_t number) {
      const auto is_named
        = [&](const auto& x) { return x.league() == league && x.number() == number; };
      return league == desk.league() ? std::ranges::contains(message.already_played(), number)
                                     : std::ranges::any_of(message.played_elsewhere(), is_named);
    });
  return made;
}

/// The player's suspensions without a match number that the desk lists or has lifted.
std::vector<Suspension> dated_suspensions_of(const MatchDeskState& desk, Suspension player) {
  player.set_team(std::string{continuing_team(desk, player.team())});
  const discipline record{desk};
  std::vector<Suspension> all;
  for (const auto& ban : record.bans())
    if (const auto& x = ban.suspension;
        x.league().empty() && x.number() == 0 && are_for_same_player(x, player))
      all.push_back(x);
  return all;
}

/// Names in `made` the suspensions from earlier seasons that the command changes.
std::optional<refusal> name_carried_parts(const MatchDeskState& desk, const PlayerSuspend& message,
                                          Suspension& made) {
  const auto is_explicit = !message.carried_from().empty();
  if (!is_explicit && (message.number() > 0 || message.keep_carried()))
    return std::nullopt;
  const auto dated = dated_suspensions_of(desk, made);
  const auto is_from_this_season = [](const Suspension& x) { return x.carried_from().empty(); };
  if (!is_explicit && std::ranges::any_of(dated, is_from_this_season))
    return std::nullopt;
  Suspension named;
  *named.mutable_carried_from() = message.carried_from();
  for (const auto& x : dated)
    if (is_explicit ? have_common_origin(x, named) : x.left() > 0)
      made.mutable_carried_from()->MergeFrom(x.carried_from());
  if (!is_explicit || !made.carried_from().empty())
    return std::nullopt;
  return refusal{NOT_FOUND,
                 phrase("sheet.no-carried-suspension",
                        "{player} no longer has this suspension from an earlier season. Check the "
                        "list of suspensions.",
                        {{"player", message.name()}})};
}

/// A decision that was stored before its team was merged is replaced under the same key.
void use_stored_team(const MatchDeskState& desk, Suspension& made) {
  for (const auto& x : desk.suspensions())
    if (x.player() == made.player() && x.name() == made.name() && x.number() == made.number()
        && continuing_team(desk, x.team()) == made.team())
      return made.set_team(x.team());
}

/// The event's form of a suspension that follows the earlier season again.
Suspension restored_suspension(const MatchDeskState& desk, Suspension made) {
  made.clear_date();
  made.clear_already_played();
  made.clear_played_elsewhere();
  MatchDeskEvent fact;
  *fact.mutable_suspended() = made;
  auto next = desk;
  match_desk::apply(next, fact);
  made.clear_matches();
  made.clear_left();
  made.clear_reason();
  for (const auto& x : dated_suspensions_of(next, made))
    if (have_common_origin(x, made)) {
      made.set_matches(made.matches() + x.matches());
      made.set_left(made.left() + x.left());
    }
  return made;
}

/// The player's earlier suspension from a date ends, also if it names their former team.
void end_suspensions_with_former_teams(const MatchDeskState& desk, const Suspension& made,
                                       decision<MatchDeskEvent>& result) {
  if (made.number() > 0 || made.player().empty() || !made.carried_from().empty())
    return;
  for (const auto& x : desk.suspensions())
    if (x.number() == 0 && x.carried_from().empty() && x.player() == made.player()
        && x.team() != made.team()) {
      auto& ended = *result.events.emplace_back().mutable_suspended() = x;
      ended.clear_matches();
      ended.clear_left();
    }
}

} // namespace

decided<MatchDeskEvent> match_desk::decide(const state& now, const PlayerSuspend& message,
                                           const header& head) {
  const auto is_inherited = !head.from_outside();
  if (!now.known() && !is_inherited)
    return wait_for_season(now, message, head);
  if (auto wrong = check_suspension(now, message, head))
    return tl::unexpected{*wrong};
  if (auto asked = ask_about_players(now, message, head))
    return std::move(*asked);
  auto made = imposed_suspension(now, message, head);
  if (auto wrong = name_carried_parts(now, message, made))
    return tl::unexpected{*wrong};
  use_stored_team(now, made);
  if (message.restore_carried())
    made = restored_suspension(now, std::move(made));
  decision<event> result;
  // Only a desk that follows its season can pass the suspension on.
  if (is_inherited)
    ask_for_season(now, message.league(), message.season(), result);
  end_suspensions_with_former_teams(now, made, result);
  result.answer_with(made);
  *result.events.emplace_back().mutable_suspended() = std::move(made);
  return result;
}

} // namespace touchline::actors
