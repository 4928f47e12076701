#include "messages/league/privacy/committee_messages.hpp"

#include "messages/league/administration/undo.hpp"
#include "messages/league/competitions/cups.hpp"
#include "messages/league/competitions/seasons.hpp"
#include "messages/league/matches/calendars.hpp"
#include "messages/league/matches/match_desk.hpp"
#include "messages/league/privacy/committee.hpp"
#include "messages/runtime/access_policy.hpp"
#include "touchline/options.pb.h"

#include <google/protobuf/descriptor.h>
#include <google/protobuf/message.h>

#include <algorithm>
#include <array>
#include <initializer_list>
#include <string>
#include <string_view>
#include <vector>

namespace touchline {

namespace {

using google::protobuf::FieldDescriptor;
using google::protobuf::Message;

/// Each acts only on the competition in its field `league`. Many other messages have that field but
/// act on the whole league, so a message that is not listed is refused.
constexpr auto competition_messages = std::to_array<std::string_view>(
  {"cup.canceldraw", "cup.draw",       "cup.updateround",  "desk.get",        "fixture.add",
   "fixture.answer", "fixture.remove", "fixture.update",   "fixtures.change", "lineup.report",
   "mail.remind",    "match.report",   "note.acknowledge", "player.approve",  "player.register",
   "player.suspend", "referee.answer", "referee.appoint",  "referee.get",     "report.drop",
   "result.correct", "result.create",  "result.withdraw",  "table.adjust"});

/// Reads of the whole league. Their handlers limit the replies for a competition secretary.
constexpr auto secretary_queries
  = std::to_array<std::string_view>({"league.history", "leagueseason.get", "matchday.get"});

constexpr auto messages_that_name_players
  = std::to_array<std::string_view>({"live.record", "live.remove", "match.report", "minutes.get",
                                     "notice.list", "referee.answer", "referee.get"});

std::vector<const FieldDescriptor*> fields_set_in(const Message& body) {
  std::vector<const FieldDescriptor*> fields;
  body.GetReflection()->ListFields(body, &fields);
  return fields;
}

bool sets_only(const Message& body, std::initializer_list<std::string_view> names) {
  return std::ranges::all_of(fields_set_in(body), [names](const FieldDescriptor* field) {
    return std::ranges::count(names, field->name()) > 0;
  });
}

/// Whether every field `league` of a message and its parts is empty or one of the secretary's.
bool names_only_own_competitions(const Grant& who, const Message& body) {
  if (const auto key = text_field(body, "league"); !key.empty() && !is_secretary_of(who, key))
    return false;
  const auto& values = *body.GetReflection();
  return std::ranges::all_of(fields_set_in(body), [&](const FieldDescriptor* field) {
    if (field->cpp_type() != FieldDescriptor::CPPTYPE_MESSAGE)
      return true;
    if (!field->is_repeated())
      return names_only_own_competitions(who, values.GetMessage(body, field));
    for (int i = 0; i < values.FieldSize(body, field); ++i)
      if (!names_only_own_competitions(who, values.GetRepeatedMessage(body, field, i)))
        return false;
    return true;
  });
}

/// Some messages do match work or change a competition's teams and rules, depending on their
/// fields.
bool is_match_work(const message_info& info, const Message& body) {
  // A competition's first appointment switches appointments on.
  if (const auto* update = dynamic_cast<const DeskUpdate*>(&body))
    return update->rules().referees() && sets_only(update->rules(), {"referees"});
  if (const auto* undo = dynamic_cast<const DecisionUndo*>(&body))
    return undo->number() > 0 && undo->team().empty();
  if (info.number == number_of<CupUpdate>)
    return sets_only(body, {"league", "season", "format", "revision", "confirm", "preview"});
  if (info.number == number_of<SeasonRestore>)
    return sets_only(body, {"league", "season", "matches", "revision", "adjustment", "reason",
                            "confirm", "ruling"});
  return std::ranges::count(competition_messages, info.name) > 0;
}

bool is_secretary_work(const Grant& who, const message_info& info, const Message& body) {
  const auto is_own = [&who](const std::string& key) { return is_secretary_of(who, key); };
  const bool is_own_league = is_secretary_in(who, text_field(body, "pyramid"));
  if (std::ranges::count(secretary_queries, info.name) > 0)
    return is_own_league;
  if (!names_only_own_competitions(who, body))
    return false;
  if (info.name == "schedule.rearrange")
    return is_own_league;
  // Closed dates apply to every competition.
  if (const auto* change = dynamic_cast<const ScheduleChange*>(&body))
    return is_own_league && change->close().empty();
  if (const auto* undo = dynamic_cast<const ScheduleUndo*>(&body))
    return !undo->leagues().empty() && std::ranges::all_of(undo->leagues(), is_own);
  return is_own(text_field(body, "league")) && is_match_work(info, body);
}

bool is_treasurer_work(const message_info& info, const Message& body) {
  if (const auto* update = dynamic_cast<const DeskUpdate*>(&body))
    return sets_only(update->rules(), {"yellow_card_fine", "red_card_fine", "walkover_fine",
                                       "late_result_fine", "late_result_days", "propose_fines"});
  return info.name == "team.fine"
         || info.descriptor->file()->name().starts_with("messages/league/money/");
}

} // namespace

bool is_committee_work(const Grant& who, const message_info& info, const Message& body) {
  const auto is_for_administrators
    = [](const message_permission& x) { return x.role == LEAGUE_ADMINISTRATOR; };
  if (who.duties().empty() || std::ranges::none_of(info.allowed, is_for_administrators))
    return false;
  return (std::ranges::count(who.duties(), treasurer_duty) > 0 && is_treasurer_work(info, body))
         || is_secretary_work(who, info, body);
}

std::optional<refusal> check_treasurer_privacy(const Grant& who, const Message& body) {
  if (!sees_no_players(who))
    return std::nullopt;
  const auto& name = body.GetDescriptor()->options().GetExtension(catalogue).name();
  if (std::ranges::count(messages_that_name_players, name) == 0)
    return std::nullopt;
  return withheld_from_treasurer();
}

refusal withheld_from_treasurer() {
  return {FORBIDDEN, phrase("access.withheld-from-treasurer",
                            "This is not available to a treasurer, because it can show players' "
                            "details. Ask an administrator.")};
}

} // namespace touchline
