#include "server/seasons/commanded_matches.hpp"

#include "messages/league/administration/leagues.hpp"
#include "messages/league/administration/undo.hpp"
#include "messages/league/competitions/seasons.hpp"
#include "messages/league/matches/calendars.hpp"
#include "messages/league/matches/fixtures.hpp"
#include "messages/league/matches/match_rules.hpp"
#include "messages/league/matches/match_sheets.hpp"
#include "messages/league/pyramid.hpp"
#include "server/shared/reads/optional_reads.hpp"

#include <algorithm>
#include <map>

namespace touchline::server {

namespace {

using maybe_changed = std::optional<changed_matches>;

template <class Reply>
Reply parsed_reply(const std::string& bytes) {
  Reply out;
  return out.ParseFromString(bytes) ? out : Reply{};
}

template <class Command>
changed_matches in_season_of(const Command& command) {
  if constexpr (requires { command.league(); })
    return {std::string{pyramid_of(command.league())}, command.season()};
  else
    return {command.pyramid(), command.season()};
}

template <class Command>
changed_matches one_match(const Command& command, Fixture match) {
  auto out = in_season_of(command);
  out.matches.emplace_back().set_league(command.league());
  *out.matches.back().mutable_after() = std::move(match);
  return out;
}

Fixture with_number(uint32_t number) {
  Fixture out;
  out.set_number(number);
  return out;
}

template <class Command>
maybe_changed answered_match(entity_access&, const Command& command, const std::string& reply) {
  auto match = parsed_reply<Fixture>(reply);
  return is_scheduled(match) ? maybe_changed{one_match(command, std::move(match))} : std::nullopt;
}

template <class Command>
maybe_changed answered_matches(entity_access&, const Command& command, const std::string& reply) {
  auto out = in_season_of(command);
  const auto answer = parsed_reply<ChangedMatches>(reply);
  out.matches.assign(answer.matches().begin(), answer.matches().end());
  if constexpr (requires { command.preview(); })
    out.is_preview = command.preview();
  if constexpr (requires { command.close(); })
    out.closed.assign(command.close().begin(), command.close().end());
  return out;
}

template <class Command>
maybe_changed whole_division(entity_access&, const Command& command, const std::string&) {
  auto out = in_season_of(command);
  out.divisions = {command.league()};
  return out;
}

maybe_changed requested_match(entity_access& access, const FixtureRequestCreate& command,
                              const std::string&) {
  if (command.postponed())
    return std::nullopt;
  const auto list = optional_reads{access}.of_season<FixtureList, FixtureListGet>(command.league(),
                                                                                  command.season());
  const auto stored = std::ranges::find(list.fixtures(), command.number(), &Fixture::number);
  auto match = stored == list.fixtures().end() ? with_number(command.number()) : *stored;
  if (!command.date().empty()) {
    match.set_date(command.date());
    match.clear_state();
  }
  if (!command.time().empty())
    match.set_time(command.time());
  if (!command.ground().empty()) {
    match.set_ground(command.ground());
    match.clear_ground_id();
    match.clear_pitch();
  }
  auto out = one_match(command, std::move(match));
  out.is_preview = true;
  return out;
}

maybe_changed granted_match(entity_access&, const FixtureRequestAnswer& command,
                            const std::string& reply) {
  if (!command.granted())
    return std::nullopt;
  return one_match(command, with_number(parsed_reply<FixtureRequest>(reply).number()));
}

maybe_changed refereed_match(entity_access&, const RefereeAppoint& command, const std::string&) {
  if (command.account().empty())
    return std::nullopt;
  return one_match(command, with_number(command.number()));
}

maybe_changed restored_matches(entity_access& access, const DecisionUndo& command,
                               const std::string& reply) {
  if (command.number() == 0)
    return whole_division(access, command, reply);
  return one_match(command, with_number(command.number()));
}

maybe_changed restored_season(entity_access& access, const SeasonRestore& command,
                              const std::string& reply) {
  if (command.reopen())
    return whole_division(access, command, reply);
  auto out = in_season_of(command);
  for (const auto& x : command.matches()) {
    out.matches.emplace_back().set_league(command.league());
    *out.matches.back().mutable_after() = x.fixture();
  }
  return out.matches.empty() ? std::nullopt : maybe_changed{std::move(out)};
}

/// The scheduled matches of an answer of the type Changes, to be checked as in a preview.
maybe_changed with_listed_matches(changed_matches out, const std::string& league,
                                  const std::string& reply) {
  for (const auto answer = parsed_reply<Changes>(reply); const auto& x : answer.matches())
    if (is_scheduled(x)) {
      out.matches.emplace_back().set_league(league);
      *out.matches.back().mutable_after() = x;
    }
  out.is_preview = true;
  return out.matches.empty() && out.divisions.empty() ? std::nullopt
                                                      : maybe_changed{std::move(out)};
}

maybe_changed updated_season(entity_access&, const SeasonUpdate& command,
                             const std::string& reply) {
  return with_listed_matches(in_season_of(command), command.league(), reply);
}

maybe_changed moved_team(entity_access&, const TeamMove& command, const std::string& reply) {
  auto out = in_season_of(command);
  out.divisions = {command.to_league()};
  if (!command.preview())
    return out;
  out.moved_team = command.team();
  return with_listed_matches(std::move(out), command.to_league(), reply);
}

template <class Command>
maybe_changed next_season(entity_access&, const Command& command, const std::string& reply) {
  auto out = in_season_of(command);
  out.season = parsed_reply<Changes>(reply).season();
  out.is_about_all = true;
  return out.season.empty() ? std::nullopt : maybe_changed{std::move(out)};
}

template <class Command>
maybe_changed cup_matches(entity_access&, const Command& command, const std::string& reply) {
  auto cup = parsed_reply<Cup>(reply);
  if (std::ranges::none_of(cup.matches(), is_scheduled))
    return std::nullopt;
  auto out = in_season_of(command);
  for (const auto& x : cup.matches()) {
    out.matches.emplace_back().set_league(command.league());
    *out.matches.back().mutable_after() = x;
  }
  if constexpr (requires { command.preview(); })
    out.is_preview = command.preview();
  if (out.is_preview)
    out.previewed_cup = std::move(cup);
  return out;
}

using match_reader
  = maybe_changed (*)(entity_access&, const google::protobuf::Message&, const std::string&);

template <class Command, auto read>
std::pair<uint32_t, match_reader> reader_for() {
  return {number_of<Command>, [](entity_access& access, const google::protobuf::Message& command,
                                 const std::string& reply) {
            return read(access, static_cast<const Command&>(command), reply);
          }};
}

const std::map<uint32_t, match_reader>& booking_commands() {
  static const std::map<uint32_t, match_reader> all{
    reader_for<FixtureListGenerate, whole_division<FixtureListGenerate>>(),
    reader_for<FixtureUpdate, answered_match<FixtureUpdate>>(),
    reader_for<FixtureAdd, answered_match<FixtureAdd>>(),
    reader_for<ResultWithdraw, answered_match<ResultWithdraw>>(),
    reader_for<FixtureRequestCreate, requested_match>(),
    reader_for<FixtureRequestAnswer, granted_match>(),
    reader_for<FixturesChange, answered_matches<FixturesChange>>(),
    reader_for<ScheduleChange, answered_matches<ScheduleChange>>(),
    reader_for<ScheduleUndo, answered_matches<ScheduleUndo>>(),
    reader_for<RefereeAppoint, refereed_match>(),
    reader_for<DecisionUndo, restored_matches>(),
    reader_for<SeasonRestore, restored_season>(),
    reader_for<SeasonReopen, whole_division<SeasonReopen>>(),
    reader_for<SeasonUpdate, updated_season>(),
    reader_for<TeamMove, moved_team>(),
    reader_for<CupCreate, cup_matches<CupCreate>>(),
    reader_for<CupDraw, cup_matches<CupDraw>>(),
    reader_for<CupUpdate, cup_matches<CupUpdate>>(),
    reader_for<CupRoundUpdate, cup_matches<CupRoundUpdate>>(),
    reader_for<SeasonNext, next_season<SeasonNext>>(),
    reader_for<RolloverConfirm, next_season<RolloverConfirm>>()};
  return all;
}

} // namespace

bool may_book_matches(uint32_t number) {
  return booking_commands().contains(number);
}

std::optional<changed_matches> commanded_matches(entity_access& access, uint32_t number,
                                                 const google::protobuf::Message& command,
                                                 const std::string& reply) {
  return booking_commands().at(number)(access, command, reply);
}

} // namespace touchline::server
