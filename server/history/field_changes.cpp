#include "server/history/field_changes.hpp"

#include "actors/calendar.hpp"
#include "messages/amount_text.hpp"

#include <google/protobuf/text_format.h>
#include <google/protobuf/util/message_differencer.h>

#include <algorithm>
#include <array>
#include <cctype>
#include <optional>

namespace touchline::nodes {

namespace {

using proto_field = google::protobuf::FieldDescriptor;
using proto_message = google::protobuf::Message;

/// "Short name" of "short_name", and "Full names" of "FULL_NAMES".
std::string words_of_identifier(std::string name) {
  for (auto& c : name)
    c = c == '_' ? ' ' : static_cast<char>(std::tolower(static_cast<unsigned char>(c)));
  name.front() = static_cast<char>(std::toupper(static_cast<unsigned char>(name.front())));
  return name;
}

std::string label_of_field(const proto_field& field) {
  static const std::map<std::string, std::string> labels{
    {"stadium", "Ground"},
    {"wage_minor_units", "Weekly wage"},
    {"mail", "Email address"},
    {"closed", "Closed dates"},
    {"days", "Match days"},
    {"rules", "Scheduling rules"},
    {"squad_min", "Smallest squad"},
    {"squad_max", "Largest squad"},
    {"windows", "Transfer windows"},
    {"audience", "Who can see the league"},
    {"opened", "Published details"},
    {"people", "Players' names"},
    {"shown_elsewhere", "Shown on other sites"},
    {"without_forecast", "Forecast hidden"},
    {"up", "Teams promoted"},
    {"down", "Teams relegated into it"},
    {"relegated", "Teams relegated"},
    {"promoted", "Teams promoted"},
    {"one_report_hours", "Hours until one report is enough"},
    {"refuse_barred", "Refuse ineligible players"}};
  const auto known = labels.find(field.name());
  return known == labels.end() ? words_of_identifier(field.name()) : known->second;
}

/// `index` is -1 for a field that is not repeated. Nothing for a value without a short text.
std::optional<std::string> item_text(const history_fact& fact, const proto_message& value,
                                     const proto_field& field, int index) {
  const auto& access = *value.GetReflection();
  if (field.cpp_type() == proto_field::CPPTYPE_MESSAGE) {
    const auto& part = index < 0 ? access.GetMessage(value, &field)
                                 : access.GetRepeatedMessage(value, &field, index);
    if (const auto* money = dynamic_cast<const Money*>(&part))
      return money->minor_units() == 0 ? "" : amount_text(*money);
    if (const auto* dates = dynamic_cast<const DateRange*>(&part))
      return spoken_date(dates->start())
             + (dates->end().empty() ? "" : " to " + spoken_date(dates->end()));
    return std::nullopt;
  }
  if (field.cpp_type() == proto_field::CPPTYPE_STRING) {
    const auto text = index < 0 ? access.GetString(value, &field)
                                : access.GetRepeatedString(value, &field, index);
    return field.name() == "teams" ? fact.name_of(text) : text;
  }
  if (field.name() == "crest" || field.name().ends_with("minor_units"))
    return std::nullopt;
  std::string text;
  google::protobuf::TextFormat::PrintFieldValueToString(value, &field, index, &text);
  if (field.cpp_type() == proto_field::CPPTYPE_BOOL)
    return text == "true" ? "yes" : "no";
  if (text == "BY_FRONT")
    return "The server's default";
  return field.enum_type() ? words_of_identifier(text) : text;
}

std::optional<std::string> field_text(const history_fact& fact, const proto_message& value,
                                      const proto_field& field) {
  auto out = field.is_repeated() ? std::string{} : item_text(fact, value, field, -1);
  for (int i = 0; field.is_repeated() && i < value.GetReflection()->FieldSize(value, &field); ++i) {
    const auto item = item_text(fact, value, field, i);
    if (!item)
      return std::nullopt;
    out->append(i > 0 ? ", " : "").append(*item);
  }
  return out && out->empty() ? "none" : out;
}

void add_field_changes(const history_fact& fact, const proto_message& before,
                       const proto_message& after, std::vector<std::string>& out) {
  const auto& type = *before.GetDescriptor();
  for (int i = 0; i < type.field_count(); ++i) {
    const auto& field = *type.field(i);
    const auto& access = *before.GetReflection();
    google::protobuf::util::MessageDifferencer differencer;
    differencer.set_message_field_comparison(differencer.EQUIVALENT);
    if (field.name() == "revision" || field.name() == "league" || field.name() == "divisions"
        || differencer.CompareWithFields(before, after, {&field}, {&field}))
      continue;
    const auto was = field_text(fact, before, field);
    const auto is = field_text(fact, after, field);
    auto line = label_of_field(field);
    if (was && is)
      out.push_back(line.append(": ").append(*was).append(" → ").append(*is));
    else if (field.message_type() && !field.is_repeated())
      add_field_changes(fact, access.GetMessage(before, &field), access.GetMessage(after, &field),
                        out);
    else
      out.push_back(line.append(" changed"));
  }
}

} // namespace

std::string spoken_date(const std::string& date) {
  static constexpr std::array months{"January",   "February", "March",    "April",
                                     "May",       "June",     "July",     "August",
                                     "September", "October",  "November", "December"};
  const auto parsed = actors::parse_date(date);
  if (!parsed)
    return date;
  return std::to_string(unsigned{parsed->day()}) + ' ' + months.at(unsigned{parsed->month()} - 1);
}

std::vector<std::string> field_changes(const history_fact& fact) {
  std::vector<std::string> out;
  if (fact.before && fact.after && fact.before->GetDescriptor() == fact.after->GetDescriptor())
    add_field_changes(fact, *fact.before, *fact.after, out);
  return out;
}

} // namespace touchline::nodes
