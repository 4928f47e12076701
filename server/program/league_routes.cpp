#include "server/program/league_routes.hpp"

#include "messages/league/competitions/rollover_preview.hpp"
#include "messages/league/competitions/tables.hpp"
#include "messages/league/matches/fixtures.hpp"
#include "messages/league/privacy/privacy_options.pb.h"
#include "messages/runtime/permissions.hpp"
#include "messages/runtime/queries.hpp"
#include "nodes/front/api/field_texts.hpp"
#include "nodes/front/api/gateway_extension.hpp"
#include "server/accounts/account_routes.hpp"
#include "server/accounts/reading_links.hpp"
#include "server/decisions/decision_query.hpp"
#include "server/entries/entry_routes.hpp"
#include "server/history/queries/history_queries.hpp"
#include "server/imports/requests/import_routes.hpp"
#include "server/mail/mail_routes.hpp"
#include "server/money/money_queries.hpp"
#include "server/people/requests/people_routes.hpp"
#include "server/program/league_field_texts.hpp"
#include "server/program/league_hooks.hpp"
#include "server/push/push_routes.hpp"
#include "server/quotas/usage_queries.hpp"
#include "server/seasons/season_routes.hpp"
#include "server/shared/settings/league_settings.hpp"
#include "server/sign_up/sign_up_routes.hpp"
#include "server/site/site_routes.hpp"

#include <nlohmann/json.hpp>

#include <array>

namespace touchline::front {
/// Generated from web/ by cmake/embed_page.cmake.
std::span<const page_file> league_page_files();
} // namespace touchline::front

namespace touchline::server {

namespace {

class league_gateway_extension final : public front::gateway_extension {
public:
  std::shared_ptr<front::gateway_hooks> start(front::gateway& services) const override {
    return start_league_hooks(services);
  }

  std::span<const front::page_file> page() const override { return front::league_page_files(); }

  bool serves(const message_info& info, const front::front_configuration& config) const override {
    return config.sends_mail || info.descriptor->file()->name() != "messages/league/administration/mail.proto";
  }

  bool offers_sign_up(const front::front_configuration& config) const override {
    return server::league_settings_in(config.application).hosting.sign_up;
  }

  std::span<const front::event_parameter> event_parameters() const override {
    constexpr auto mention = front::event_parameter::selects::mention;
    static constexpr std::array all{
      front::event_parameter{"league", "Only events that mention this division", mention},
      front::event_parameter{"team", "Only events that mention this team", mention}};
    return all;
  }

  std::string_view text_of_name(std::string_view name) const override {
    const auto own = league_text_of_name(name);
    return own.empty() ? front::runtime_text_of_name(name) : own;
  }

  void describe_field(const google::protobuf::FieldDescriptor& field,
                      nlohmann::json& schema) const override {
    if (field.options().HasExtension(visibility))
      schema["x-visibility"] = Visibility_Name(field.options().GetExtension(visibility));
  }

  void complete_document(nlohmann::json& document) const override {
    document["info"]["title"] = "Touchline";
    document["info"]["description"]
      = "Run football leagues: fixtures, results, tables, teams and accounts. In paths and field "
        "names, `pyramid` is a league (such as `en`) and `league` is one of its divisions (such as "
        "`en.1`). Field names are the same as in the .proto files in messages/.";
    const front::route_table routes;
    // Generated clients use the released names of these two schemas.
    auto& schemas = document["components"]["schemas"];
    schemas["MadeLink"] = schemas["Link"];
    schemas["MadeLink"]["required"].push_back("key");
    schemas["RolloverRequest"] = std::move(schemas["RolloverPreview"]);
    schemas.erase("RolloverPreview");
    auto& preview = document["paths"][routes.find(number_of<RolloverPreview>)->path]["post"];
    preview["requestBody"]["content"]["application/json"]["schema"]["$ref"]
      = "#/components/schemas/RolloverRequest";
    for (const auto& x : routes.routes())
      if (is_query(*x.info) && is_open_to_viewers(*x.info) && x.method == "GET")
        document["paths"][x.path]["get"]["parameters"].push_back(
          {{"name", "key"},
           {"in", "query"},
           {"required", false},
           {"description", link_key_description},
           {"schema", {{"type", "string"}}}});
    // These reads answer with CSV if the Accept header prefers it.
    for (auto number : {number_of<LeagueTableGet>, number_of<FixtureListGet>}) {
      auto& content
        = document["paths"][routes.find(number)->path]["get"]["responses"]["200"]["content"];
      content["text/csv"] = {{"schema", {{"type", "string"}}}};
    }
  }
};

} // namespace

} // namespace touchline::server

namespace touchline {

void add_routes(application& app) {
  server::add_season_queries(app);
  server::add_schedule_queries(app);
  server::add_history_queries(app);
  server::add_person_queries(app);
  server::add_duplicate_queries(app);
  server::add_own_account_queries(app);
  server::add_contact_query(app);
  server::add_entry_queries(app);
  server::add_decision_query(app);
  server::add_push_query(app);
  server::add_search_query(app);
  server::add_usage_queries(app);
  server::add_money_queries(app);
  server::add_crawler_routes(app);
  server::add_join_routes(app);
  server::add_import_routes(app);
  server::add_link_routes(app);
  server::add_mail_link_routes(app);
  server::add_sign_up_routes(app);
  server::add_entry_routes(app);
  server::add_push_routes(app);
  app.extend<front::gateway_extension>(std::make_shared<server::league_gateway_extension>());
  server::add_edition_query(app);
}

} // namespace touchline
