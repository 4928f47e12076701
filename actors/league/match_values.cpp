#include "actors/league/match_values.hpp"

#include "actors/league/calendar.hpp"
#include "actors/league/season_phrases.hpp"
#include "messages/league/field_names.hpp"
#include "messages/runtime/text.hpp"

#include <algorithm>

namespace touchline::actors {

std::optional<phrase> check_decision(const std::string& reason, const std::string& date) {
  auto length = count_code_points(reason);
  if (!length || *length > max_reason_code_points)
    return reason_too_long();
  if (std::ranges::any_of(reason, [](char c) { return static_cast<unsigned char>(c) < ' '; }))
    return reason_not_one_line();
  if (!date.empty() && !parse_date(date))
    return not_a_date(date);
  return std::nullopt;
}

std::optional<phrase> check_kick_off(const std::string& time) {
  auto is_number
    = [&time](size_t at, char highest) { return time[at] >= '0' && time[at] <= highest; };
  if (time.empty()
      || (time.size() == 5 && is_number(0, '2') && is_number(1, time[0] == '2' ? '3' : '9')
          && time[2] == ':' && is_number(3, '5') && is_number(4, '9')))
    return std::nullopt;
  return phrase("match.invalid-time",
                "\"{text}\" is not a valid time. Write it as HH:MM, from 00:00 to 23:59.",
                {{"text", excerpt(time)}});
}

std::optional<phrase> check_venue(const MatchSlot& slot) {
  for (const auto& [what, text] : {std::pair{field_names::ground_name, &slot.ground()},
                                   std::pair{field_names::pitch_name, &slot.pitch()}})
    if (auto wrong = text->empty() ? std::nullopt : check_name(what, *text))
      return wrong;
  if (slot.ground_id().empty())
    return std::nullopt;
  if (slot.ground().empty())
    return "Give the ground's name in `ground` together with `ground_id`.";
  return check_key(field_names::ground_id, slot.ground_id());
}

bool is_surplus(const Fixture& match) {
  return match.state() == VOID && match.cause() == FEWER_MEETINGS;
}

bool is_played_surplus(const Fixture& match) {
  return is_surplus(match) && match.has_former_score() && match.abandoned_on().empty();
}

Fixture as_told(Fixture x) {
  x.clear_listed();
  x.clear_listed_slot();
  if (!x.date().empty())
    x.clear_postponed_from();
  if (x.has_score() && x.state() == SCHEDULED)
    x.set_state(x.score().award() == BY_GOALS ? PLAYED : AWARDED);
  return x;
}

ChangedMatches as_told(const google::protobuf::RepeatedPtrField<ChangedMatch>& matches) {
  ChangedMatches result;
  for (const auto& match : matches) {
    auto& told = *result.add_matches();
    told.set_league(match.league());
    *told.mutable_before() = as_told(match.before());
    *told.mutable_after() = as_told(match.after());
  }
  return result;
}

phrase reason_not_one_line() {
  return phrase("season.reason-not-one-line",
                "The reason must be a single line, without control characters.");
}

phrase reason_too_long() {
  return phrase("season.reason-too-long", "The reason can be at most {most} characters long.",
                {{"most", max_reason_code_points}});
}

} // namespace touchline::actors
