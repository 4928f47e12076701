#include "actors/league/match_desk/named_players.hpp"

#include "actors/league/match_desk/desk_reports.hpp"
#include "actors/league/match_desk/match_desk.hpp"
#include "actors/league/match_desk/registrations.hpp"
#include "actors/league/people/person_index.hpp"
#include "actors/league/squad_checks.hpp"
#include "messages/league/privacy/removed_person.hpp"
#include "messages/league/privacy/shown_people.hpp"

#include <algorithm>
#include <map>
#include <vector>

namespace touchline::actors {

namespace {

/// The players of a command that their teams have to vouch for.
struct named_players {
  /// Null for a registration, or a suspension that starts on a date.
  const Fixture* match = nullptr;
  std::map<std::string, std::vector<NamedPlayer>> by_team;

  template <class Row>
  void add(const std::string& team, const Row& row) {
    auto& added = by_team[team].emplace_back();
    added.set_player(row.player());
    added.set_name(row.name());
  }
};

/// A corrected report repeats the cards that are stored, which may be the league's. A club's typed
/// names are checked too, because a suspension follows a name through a transfer.
template <class Report>
named_players new_cards_in(const MatchDeskState& desk, const Report& report, bool is_from_club) {
  const auto match = find_match(desk, report.number());
  if (!match)
    return {};
  named_players out{&(*match)->fixture(), {}};
  for (const auto& card : report.cards()) {
    const auto is_same = [&card](const Card& x) {
      return x.team() == card.team() && x.player() == card.player() && x.name() == card.name()
             && x.kind() == card.kind();
    };
    if ((!card.player().empty() || (is_from_club && !is_removed_name(card.name())))
        && std::ranges::count_if(report.cards(), is_same)
             > std::ranges::count_if((*match)->sheet().cards(), is_same))
      out.add(card.team(), card);
  }
  return out;
}

/// Whoever is recorded as having played can stay in the line-up when it is corrected.
named_players new_players_in(const MatchDeskState& desk, const LineUpReport& line_up) {
  const auto match = find_match(desk, line_up.number());
  if (!match)
    return {};
  const auto& fixture = (*match)->fixture();
  const auto& stored
    = fixture.away() == line_up.team() ? (*match)->away_players() : (*match)->home_players();
  named_players out{&fixture, {}};
  for (const auto& x : line_up.players())
    if (!x.player().empty()
        && !(fixture.has_score()
             && std::ranges::count(stored, x.player(), &LinedPlayer::player) > 0))
      out.add(line_up.team(), x);
  return out;
}

/// Players who are registered or pending are not affected by another request.
named_players new_players_in(const MatchDeskState& desk, const PlayerRegister& request) {
  const auto existing = registrations_for(desk, request.team());
  named_players out;
  for (const auto& x : request.players())
    if (const auto known = std::ranges::find(existing, x.player(), &Registration::player);
        known == existing.end() || known->state() == REJECTED)
      out.add(request.team(), x);
  return out;
}

/// Lifting a suspension needs no check, because the player may have left since.
named_players new_players_in(const MatchDeskState& desk, const PlayerSuspend& suspension) {
  const auto match = find_match(desk, suspension.number());
  named_players out{match ? &(*match)->fixture() : nullptr, {}};
  if (suspension.matches() > 0)
    out.add(suspension.team(), suspension);
  return out;
}

named_players new_players_in(const MatchDeskState& desk, const LiveRecord& record) {
  const auto match = find_match(desk, record.number());
  if (!match || !record.entry().has_player())
    return {};
  named_players out{&(*match)->fixture(), {}};
  out.add(record.entry().team(), record.entry().player());
  return out;
}

named_players players_named_in(const MatchDeskState& desk, const CheckedCommand& x) {
  if (x.has_live_record())
    return new_players_in(desk, x.live_record());
  if (x.has_suspension())
    return new_players_in(desk, x.suspension());
  if (x.has_result_report())
    return new_cards_in(desk, x.result_report(), true);
  if (x.has_match_report())
    return new_cards_in(desk, x.match_report(), false);
  return x.has_line_up() ? new_players_in(desk, x.line_up())
                         : new_players_in(desk, x.registration());
}

/// Teams are asked one after the other, in the order of their keys.
std::optional<decision<MatchDeskEvent>> ask_next_team(const MatchDeskState& desk,
                                                      const CheckedCommand& command,
                                                      const std::string& last_team) {
  const auto named = players_named_in(desk, command);
  const auto next = named.by_team.upper_bound(last_team);
  if (next == named.by_team.end())
    return std::nullopt;
  SquadCheck question;
  question.set_league(desk.league());
  question.set_season(desk.season());
  question.set_team(next->first);
  *question.mutable_waiting() = command;
  const person_index people{desk.people()};
  for (const auto& x : next->second)
    if (x.player().empty())
      question.add_players()->set_name(x.name());
    else
      for (const auto& id : people.ids_of(x.player()))
        question.add_players()->set_player(id);
  return std::move(decision<MatchDeskEvent>{}.send(std::move(question)));
}

template <class Message>
std::optional<decision<MatchDeskEvent>> ask_first_team(const MatchDeskState& desk,
                                                       const Message& message, const header& head,
                                                       Message* (CheckedCommand::*body)()) {
  if (!needs_squad_check(head))
    return std::nullopt;
  CheckedCommand command;
  command.set_command(head.id);
  *(command.*body)() = message;
  auto asked = ask_next_team(desk, command, {});
  if (asked)
    asked->defer();
  return asked;
}

/// Judges the players of a command by their team's reply and the league's transfers and merges.
class squad_judge {
public:
  squad_judge(const MatchDeskState& desk, const SquadChecked& reply, const Fixture* match)
    : season_{desk.season()},
      people_{desk.people()},
      reply_{reply},
      match_{match} {}

  bool accepts(const NamedPlayer& x) const {
    if (x.player().empty())
      return accepts_typed(x.name());
    return std::ranges::any_of(people_.ids_of(x.player()),
                               [this](const std::string& key) { return belonged(key); });
  }

private:
  /// Any name will do, unless it can only mean a player who had been transferred by then.
  bool accepts_typed(const std::string& name) const {
    bool has_moved_on = false;
    for (const auto& x : reply_.members()) {
      if (folded_name(x.member().name()) != folded_name(name))
        continue;
      if (!x.transferred() || belonged(x.member().player()))
        return true;
      has_moved_on = true;
    }
    return !has_moved_on;
  }

  bool belonged(const std::string& key) const {
    const auto& members = reply_.members();
    const auto member = std::ranges::find_if(
      members, [&key](const SquadMember& x) { return x.member().player() == key; });
    const auto moves = people_.moves_of(key);
    const auto was_there
      = [&] { return moves.empty() || people_.was_with(key, reply_.team(), match_->date()); };
    if (member != members.end() && !member->has_left())
      return !match_ || !match_->has_score() || was_there();
    if (!match_ || match_->date().empty() || !was_there())
      return false;
    if (!moves.empty() && moves.back()->to_team() != reply_.team())
      return true;
    if (member == members.end())
      return false;
    // Earlier releases recorded only the season of a departure.
    return member->date().empty() ? member->season().empty() || season_ <= member->season()
                                  : match_->date() <= member->date();
  }

  const std::string& season_;
  person_index people_;
  const SquadChecked& reply_;
  const Fixture* match_;
};

/// It repeats only what the sender wrote, and is the same for another team's player as for a key
/// that nobody has.
phrase not_in_squad(const std::string& team, const NamedPlayer& x, bool is_for_match) {
  if (!is_for_match)
    return phrase("sheet.not-in-squad",
                  "{player} is not in {team, team}'s squad. Add them to the squad first.",
                  {{"player", x.name()}, {"team", team}});
  return phrase("sheet.not-in-squad-for-match",
                "{player} is not in {team, team}'s squad on the date of this match. Choose a "
                "player from the squad, or ask a league administrator to enter them.",
                {{"player", x.name()}, {"team", team}});
}

decided<MatchDeskEvent> decide_checked(const MatchDeskState& desk, const CheckedCommand& x,
                                       header head) {
  head.id = x.command();
  if (x.has_live_record())
    return match_desk::decide(desk, x.live_record(), head);
  if (x.has_suspension())
    return match_desk::decide(desk, x.suspension(), head);
  if (x.has_result_report())
    return match_desk::decide(desk, x.result_report(), head);
  if (x.has_match_report())
    return match_desk::decide(desk, x.match_report(), head);
  return x.has_line_up() ? match_desk::decide(desk, x.line_up(), head)
                         : match_desk::decide(desk, x.registration(), head);
}

} // namespace

std::optional<decision<MatchDeskEvent>> ask_about_players(const MatchDeskState& desk,
                                                          const ResultReport& message,
                                                          const header& head) {
  return ask_first_team(desk, message, head, &CheckedCommand::mutable_result_report);
}

std::optional<decision<MatchDeskEvent>> ask_about_players(const MatchDeskState& desk,
                                                          const MatchReport& message,
                                                          const header& head) {
  return ask_first_team(desk, message, head, &CheckedCommand::mutable_match_report);
}

std::optional<decision<MatchDeskEvent>> ask_about_players(const MatchDeskState& desk,
                                                          const LineUpReport& message,
                                                          const header& head) {
  return ask_first_team(desk, message, head, &CheckedCommand::mutable_line_up);
}

std::optional<decision<MatchDeskEvent>> ask_about_players(const MatchDeskState& desk,
                                                          const PlayerRegister& message,
                                                          const header& head) {
  return ask_first_team(desk, message, head, &CheckedCommand::mutable_registration);
}

std::optional<decision<MatchDeskEvent>> ask_about_players(const MatchDeskState& desk,
                                                          const PlayerSuspend& message,
                                                          const header& head) {
  return ask_first_team(desk, message, head, &CheckedCommand::mutable_suspension);
}

std::optional<decision<MatchDeskEvent>> ask_about_players(const MatchDeskState& desk,
                                                          const LiveRecord& message,
                                                          const header& head) {
  return ask_first_team(desk, message, head, &CheckedCommand::mutable_live_record);
}

decided<MatchDeskEvent> match_desk::decide(const state& now, const SquadChecked& message,
                                           const header& head) {
  const auto& waiting = message.waiting();
  auto named = players_named_in(now, waiting);
  const squad_judge judge{now, message, named.match};
  for (const auto& x : named.by_team[message.team()])
    if (!judge.accepts(x))
      return answered_later<event>(
        waiting.command(),
        refuse(FORBIDDEN, not_in_squad(message.team(), x, named.match != nullptr)));
  if (auto asked = ask_next_team(now, waiting, message.team()))
    return std::move(*asked);
  return answered_later(waiting.command(), decide_checked(now, waiting, head));
}

} // namespace touchline::actors
