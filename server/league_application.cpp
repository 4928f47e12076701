#include "server/league_application.hpp"

#include "actors/league/club_manager/club_manager.hpp"
#include "actors/league/decisions/decision_register.hpp"
#include "actors/league/decisions/decision_workflow.hpp"
#include "actors/league/entries/entry_register.hpp"
#include "actors/league/entries/entry_workflow.hpp"
#include "actors/league/fixture_manager/stored_fixture_manager.hpp"
#include "actors/league/ground_manager/ground_manager.hpp"
#include "actors/league/import_settings/import_settings.hpp"
#include "actors/league/league_accounts/league_accounts.hpp"
#include "actors/league/league_deletion/league_deletion.hpp"
#include "actors/league/league_hosting/league_hosting.hpp"
#include "actors/league/line_ups/line_ups.hpp"
#include "actors/league/live_scores/live_scores.hpp"
#include "actors/league/mail_manager/mail_manager.hpp"
#include "actors/league/match_desk/match_desk.hpp"
#include "actors/league/people/people.hpp"
#include "actors/league/push/push_queue.hpp"
#include "actors/league/pyramid/pyramid.hpp"
#include "actors/league/referee_manager/referee_manager.hpp"
#include "actors/league/retention/retention.hpp"
#include "actors/league/season_calendar/season_calendar.hpp"
#include "actors/league/sign_up/sign_up_register.hpp"
#include "actors/league/sign_up/sign_up_workflow.hpp"
#include "actors/league/site/site.hpp"
#include "actors/league/sponsor_manager/sponsor_manager.hpp"
#include "actors/league/stats_manager/stats_manager.hpp"
#include "actors/league/team_manager/team.hpp"
#include "actors/league/team_manager/team_manager.hpp"
#include "actors/league/transfer_manager/transfer_manager.hpp"
#include "actors/league/transfer_manager/transfer_workflow.hpp"
#include "actors/league/treasury/treasury.hpp"
#include "messages/league/league_messages.hpp"
#include "messages/league/privacy/league_policy.hpp"
#include "server/forecasts/forecast_desk.hpp"
#include "server/league_data/league_move_rules.hpp"
#include "server/people/duplicates.hpp"
#include "server/people/people_view.hpp"
#include "server/program/league_commands.hpp"
#include "server/program/league_effects.hpp"
#include "server/program/league_message_rules.hpp"
#include "server/program/league_routes.hpp"
#include "server/program/league_shell.hpp"
#include "server/quotas/usage_view.hpp"
#include "server/shared/structure/entry_views.hpp"
#include "server/shared/structure/league_view.hpp"
#include "server/shared/structure/rules_view.hpp"

namespace touchline {

application league_application() {
  application app{"touchline", league_messages()};
  app.version(TOUCHLINE_VERSION);
  app.revision(1, "0.1.0", 1).revision(2, "0.2.0", 2).revision(3, "0.3.0", 3);
  app.revision(4, "0.4.0", 4).revision(5, "0.5.0", 5);

  app.entity<actors::team_manager>();
  app.entity<actors::team>();
  app.entity<actors::stored_fixture_manager>();
  app.entity<actors::pyramid>();
  app.entity<actors::stats_manager>();
  app.entity<actors::sponsor_manager>();
  app.entity<actors::transfer_manager>();
  app.workflow<actors::run_transfer>("transfer");
  app.entity<actors::league_accounts>();
  app.entity<actors::match_desk>();
  app.entity<actors::line_ups>();
  app.entity<actors::live_scores>();
  app.entity<actors::mail_manager>();
  app.entity<actors::push_queue>();
  app.entity<actors::site>();
  app.entity<actors::club_manager>();
  app.entity<actors::treasury>();
  app.entity<actors::ground_manager>();
  app.entity<actors::season_calendar>();
  app.entity<actors::referee_manager>();
  app.entity<actors::people_register>();
  app.entity<actors::import_settings>();
  app.entity<actors::league_deletion>();
  app.entity<actors::retention>();
  app.entity<actors::league_hosting>();
  app.entity<actors::entry_register>();
  app.workflow<actors::run_entry>("entry", {.expire_after = std::chrono::seconds{0}});
  app.entity<actors::decision_register>();
  app.workflow<actors::run_team_decision>();
  app.entity<actors::sign_up_register>();
  app.workflow<actors::run_sign_up>("sign-up", {.expire_after = actors::finished_sign_up_lifetime});

  app.extend<access_policy>(std::make_shared<league_policy>());
  app.extend<nodes::message_rules>(std::make_shared<server::league_message_rules>());
  server::add_forecasts(app);
  server::add_league_view(app);
  server::add_entry_views(app);
  server::add_rules_view(app);
  people::add_players_view(app);
  server::add_people_view(app);
  server::add_usage_views(app);
  server::add_effects(app);
  add_routes(app);
  add_commands(app);
  add_shell_commands(app);
  add_move_rules(app);
  return app;
}

} // namespace touchline
