#include "server/history/league_record_rules.hpp"

#include "messages/league/matches/fixtures.hpp"
#include "messages/league/pyramid.hpp"
#include "messages/runtime/catalogue.hpp"
#include "nodes/backup/restore/tenant_option.hpp"
#include "nodes/records/store_check.hpp"
#include "nodes/records/stored_flows.hpp"
#include "server/history/audit.hpp"
#include "server/history/league_input_rules.hpp"

namespace touchline {

namespace {

class league_store_check final : public nodes::store_check {
public:
  tl::expected<std::vector<std::string>, std::string> problems(
    const storage::store& from) const override {
    const auto audit = nodes::audit_store(from);
    if (!audit)
      return tl::unexpected{audit.error()};
    std::vector<std::string> out;
    for (const auto& pyramid : *audit)
      for (const auto& problem : pyramid.problems)
        out.push_back(pyramid.pyramid + ": " + problem);
    return out;
  }
};

/// The first step of "Season completed" follows every result, so the default would count too many.
class league_flow_parts final : public nodes::flow_parts {
public:
  std::optional<std::string> begun_by(uint32_t message, bool is_from_entity) const override {
    static const auto season_completed = catalogue_data::find("info.seasoncompleted")->number;
    if (message == season_completed)
      return "Season completed";
    return message == number_of<FixtureListGenerate> ? flow_parts::begun_by(message, is_from_entity)
                                                     : std::nullopt;
  }
};

} // namespace

void add_record_rules(application& app) {
  app.extend<nodes::store_check>(std::make_shared<league_store_check>());
  app.extend<nodes::flow_parts>(std::make_shared<league_flow_parts>());
  app.extend<nodes::input_rules>(std::make_shared<nodes::league_input_rules>());
  app.extend<nodes::tenant_option>(std::make_shared<nodes::tenant_option>(
    nodes::tenant_option{"league", "Restore only this league, with all its divisions",
                         [](std::string_view league) { return std::string{pyramid_of(league)}; }}));
}

} // namespace touchline
