#include "server/program/league_message_rules.hpp"

#include "messages/league/matches/fixtures.hpp"
#include "messages/runtime/catalogue.hpp"
#include "server/shared/formats/kick_off.hpp"
#include "server/shared/reads/privacy_facts.hpp"

#include <nlohmann/json.hpp>

namespace touchline::server {

namespace {

/// A score needs the goals of both teams, unless it is an award.
std::optional<std::string> check_score(const nlohmann::json& score) {
  if (!score.is_object())
    return std::nullopt;
  auto says = [&score](const char* name) {
    auto at = score.find(name);
    return at != score.end() && !at->is_null();
  };
  if (says("home") ? says("away") : !says("away") && says("award"))
    return std::nullopt;
  return "A score needs the goals of both teams, in home and away. For a walkover, give award and "
         "omit both.";
}

} // namespace

std::span<const nodes::required_fields> league_message_rules::required() const {
  // Programs written for 0.1.0 omit the `numbers` when they are 0.
  static const std::vector<nodes::required_fields> all{
    {"touchline.Deduction", {}, {"points"}},
    {"touchline.FixtureRequestAnswer", {"granted"}},
    {"touchline.Money", {"currency"}, {"minor_units"}},
    {"touchline.Points", {"win", "draw"}},
    {"touchline.PositionBonus", {"from", "to", "minor_units"}},
    {"touchline.Score", {}, {"home", "away"}, check_score},
    {"touchline.SeasonClose", {"how"}},
    {"touchline.TableAdjust", {"points"}}};
  return all;
}

const google::protobuf::FieldDescriptor* league_message_rules::mask_of(
  const google::protobuf::Descriptor& type) const {
  return type.FindFieldByName("mask");
}

std::optional<nodes::field_mistake> league_message_rules::check(
  const google::protobuf::Message& message) const {
  if (auto wrong = check_time_zones(message))
    return nodes::field_mistake{"time_zone", std::move(*wrong)};
  return std::nullopt;
}

/// The first step of "Season completed" follows every result, so the default would count too many.
std::optional<std::string> league_message_rules::flow_begun_by(uint32_t message,
                                                               bool is_from_entity) const {
  static const auto season_completed = catalogue_data::find("info.seasoncompleted")->number;
  if (message == season_completed)
    return "Season completed";
  return message == number_of<FixtureListGenerate>
           ? nodes::message_rules::flow_begun_by(message, is_from_entity)
           : std::nullopt;
}

bool league_message_rules::may_change_lookups(std::string_view kind, const Record& record) const {
  return may_change_privacy(kind, record);
}

} // namespace touchline::server
