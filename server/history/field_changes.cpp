#include "server/history/field_changes.hpp"

#include "actors/league/age_limits.hpp"
#include "actors/league/calendar.hpp"
#include "actors/league/referee_manager/referee_manager.hpp"
#include "league/files/formats/currency.hpp"
#include "messages/league/competitions/cup_values.hpp"
#include "messages/league/matches/grounds.hpp"
#include "messages/league/matches/match_desk.hpp"
#include "messages/league/privacy/committee.hpp"
#include "server/shared/formats/field_labels.hpp"

#include <google/protobuf/text_format.h>
#include <google/protobuf/util/message_differencer.h>

#include <optional>
#include <utility>

namespace touchline::server {

namespace {

using proto_field = google::protobuf::FieldDescriptor;
using proto_message = google::protobuf::Message;

phrase steps_text(const YellowCardSteps& steps) {
  std::vector<phrase> items;
  for (const auto& x : steps.steps())
    items.push_back(phrase("history.yellow-card-step",
                           "{matches, plural, one {# match} other {# matches}} at {cards, plural, "
                           "one {# card} other {# cards}}",
                           {{"matches", x.matches()}, {"cards", x.cards()}}));
  return items.empty() ? phrase{}
                       : phrase("history.yellow-card-steps", "{steps}", {{"steps", items}});
}

phrase duty_text(const std::string& duty) {
  if (!duty.starts_with(secretary_duty_prefix))
    return phrase("history.duty-treasurer", "Treasurer");
  return phrase("history.duty-secretary", "Secretary for {competition, division}",
                {{"competition", duty.substr(secretary_duty_prefix.size())}});
}

phrase spoken_closure(const DateRange& closure) {
  std::vector<phrase> weekdays;
  for (const auto weekday : closure.times().weekdays())
    weekdays.push_back(phrase("history.every-weekday",
                              "{weekday, select, 1 {Mondays} 2 {Tuesdays} 3 {Wednesdays} 4 "
                              "{Thursdays} 5 {Fridays} 6 {Saturdays} other {Sundays}}",
                              {{"weekday", weekday}}));
  auto text = spoken_dates(closure);
  if (!weekdays.empty())
    text = phrase("history.closed-on-weekdays", "{dates} on {weekdays, list}",
                  {{"dates", text}, {"weekdays", weekdays}});
  if (const auto& time = closure.times().from_time(); !time.empty())
    text = phrase("history.closed-from-time", "{dates} from {time}",
                  {{"dates", text}, {"time", time}});
  return text;
}

/// `index` is -1 for a field that is not repeated. Nothing for a value without a short text.
std::optional<phrase> item_text(const history_fact& fact, const proto_message& value,
                                const proto_field& field, int index) {
  const auto& access = *value.GetReflection();
  if (field.cpp_type() == proto_field::CPPTYPE_MESSAGE) {
    const auto& part = index < 0 ? access.GetMessage(value, &field)
                                 : access.GetRepeatedMessage(value, &field, index);
    if (const auto* money = dynamic_cast<const Money*>(&part))
      return money->minor_units() == 0 ? phrase{} : league::currency_phrase(*money);
    if (const auto* dates = dynamic_cast<const DateRange*>(&part))
      return spoken_closure(*dates);
    if (const auto* closure = dynamic_cast<const PitchClosure*>(&part))
      return phrase("history.pitch-closure", "{pitch} ({dates})",
                    {{"pitch", closure->pitch()}, {"dates", spoken_closure(closure->dates())}});
    if (const auto* dates = dynamic_cast<const UnavailableDates*>(&part))
      return spoken_dates(actors::as_date_range(*dates));
    if (const auto* limits = dynamic_cast<const AgeLimits*>(&part))
      return actors::age_limits_phrase(*limits);
    if (const auto* steps = dynamic_cast<const YellowCardSteps*>(&part))
      return steps_text(*steps);
    if (const auto* reset = dynamic_cast<const YellowCardReset*>(&part))
      return phrase{reset->round()};
    return std::nullopt;
  }
  if (field.cpp_type() == proto_field::CPPTYPE_STRING) {
    const auto text = index < 0 ? access.GetString(value, &field)
                                : access.GetRepeatedString(value, &field, index);
    const auto& name = field.name();
    if (name == "duties")
      return duty_text(text);
    if (name == "dates")
      return spoken_date(text);
    const auto is_named = name == "officials" || name == "teams" || name == "order"
                          || name == "entrants" || name == "reinstated";
    return phrase{is_named ? fact.name_of(text) : text};
  }
  if (field.name() == "crest" || field.name().ends_with("minor_units"))
    return std::nullopt;
  std::string text;
  google::protobuf::TextFormat::PrintFieldValueToString(value, &field, index, &text);
  if (field.cpp_type() == proto_field::CPPTYPE_BOOL)
    return phrase("history.yes-or-no", "{value, select, true {yes} other {no}}", {{"value", text}});
  return field.enum_type() ? label_of_choice(text) : phrase{text};
}

std::optional<phrase> field_text(const history_fact& fact, const proto_message& value,
                                 const proto_field& field) {
  std::vector<phrase> items;
  const auto count = field.is_repeated() ? value.GetReflection()->FieldSize(value, &field) : 1;
  for (int i = 0; i < count; ++i) {
    auto item = item_text(fact, value, field, field.is_repeated() ? i : -1);
    if (!item)
      return std::nullopt;
    if (!item->empty())
      items.push_back(std::move(*item));
  }
  if (items.empty())
    return phrase("history.no-value", "none");
  if (items.size() == 1)
    return items.front();
  return phrase("history.several-values", "{values}", {{"values", items}});
}

void add_field_changes(const history_fact& fact, const proto_message& before,
                       const proto_message& after, std::vector<phrase>& out) {
  const auto& type = *before.GetDescriptor();
  for (int i = 0; i < type.field_count(); ++i) {
    const auto& field = *type.field(i);
    const auto& access = *before.GetReflection();
    google::protobuf::util::MessageDifferencer differencer;
    differencer.set_message_field_comparison(differencer.EQUIVALENT);
    if (field.name() == "revision" || field.name() == "league" || field.name() == "divisions"
        || field.name() == "shared_cup" || (fact.is_in_cup && field.name() == "ground_id")
        || differencer.CompareWithFields(before, after, {&field}, {&field}))
      continue;
    const auto was = field_text(fact, before, field);
    const auto is = field_text(fact, after, field);
    // Elsewhere, `draw` is the points for a drawn match.
    const auto is_draw_method = field.enum_type() == DrawMethod_descriptor();
    const phrase_parameter label{"field",
                                 label_of_field(is_draw_method ? "cup_draw" : field.name())};
    if (was && is)
      out.push_back(phrase("history.value-changed", "{field}: {before} → {after}",
                           {label, {"before", *was}, {"after", *is}}));
    else if (field.message_type() && !field.is_repeated())
      add_field_changes(fact, access.GetMessage(before, &field), access.GetMessage(after, &field),
                        out);
    else
      out.push_back(phrase("history.field-changed", "{field} changed", {label}));
  }
}

} // namespace

phrase spoken_date(const std::string& date) {
  const auto parsed = actors::parse_date(date);
  if (!parsed)
    return date;
  return phrase(
    "history.date",
    "{day} {month, select, 1 {January} 2 {February} 3 {March} 4 {April} 5 {May} 6 {June} 7 {July} "
    "8 {August} 9 {September} 10 {October} 11 {November} other {December}}",
    {{"day", unsigned{parsed->day()}}, {"month", std::to_string(unsigned{parsed->month()})}});
}

phrase spoken_dates(const DateRange& dates) {
  if (dates.end().empty())
    return spoken_date(dates.start());
  return phrase("history.date-range", "{start} to {end}",
                {{"start", spoken_date(dates.start())}, {"end", spoken_date(dates.end())}});
}

std::vector<phrase> field_changes(const history_fact& fact) {
  std::vector<phrase> out;
  if (fact.before && fact.after && fact.before->GetDescriptor() == fact.after->GetDescriptor())
    add_field_changes(fact, *fact.before, *fact.after, out);
  return out;
}

} // namespace touchline::server
