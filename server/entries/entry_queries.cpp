// The lists of applications and of clubs' answers.
#include "messages/league/clubs/clubs.hpp"
#include "messages/league/money/ledger_links.hpp"
#include "messages/league/privacy/account_rights.hpp"
#include "messages/league/privacy/disclosure.hpp"
#include "server/accounts/account_lookups.hpp"
#include "server/entries/entered_teams.hpp"
#include "server/entries/entry_routes.hpp"
#include "server/entries/erased_applications.hpp"
#include "server/shared/gateway/league_query.hpp"
#include "server/shared/structure/entry_views.hpp"

#include <algorithm>
#include <map>
#include <set>

namespace touchline::server {

namespace {

query_result<EntryList> list_applications(const EntryList& asked, const league_query& query) {
  auto& views = query.current.views();
  const auto forms = read_forms_without_erased(views, asked.pyramid(), query.current.now_ms());
  const auto entries = read_entry_rows(views, application_view, {asked.pyramid(), "confirmed"});
  if (!forms || !entries)
    return tl::unexpected{forms ? entries.error() : forms.error()};
  EntryOverview reply;
  reply.set_sends_email(query.services.base.config.sends_mail);
  reply.mutable_forms()->Add(forms->begin(), forms->end());
  const auto teams = read_entered_teams(query, asked.pyramid());
  if (!teams)
    return tl::unexpected{teams.error()};
  reply.mutable_teams()->Add(teams->begin(), teams->end());
  if (entries->empty())
    return reply;
  std::vector<std::string> addresses;
  for (const auto& x : *entries) {
    *reply.add_applications() = x;
    addresses.push_back(x.applicant().mail());
  }
  ClubList question;
  question.set_pyramid(asked.pyramid());
  const auto clubs = query.current.ask(question);
  if (!clubs)
    return tl::unexpected{clubs.error()};
  std::map<std::string, std::string> club_of;
  for (const auto& club : clubs->clubs())
    for (const auto& account : club.officials())
      club_of[account] = club.club();
  const auto accounts = find_accounts_by_email(views, asked.pyramid(), addresses);
  if (!accounts)
    return tl::unexpected{accounts.error()};
  auto found = accounts->begin();
  for (auto& entry : *reply.mutable_applications())
    for (const auto& account : *found++)
      if (const auto club = club_of.find(account); club != club_of.end())
        entry.add_clubs(club->second);
  return reply;
}

/// They need not confirm their entry a second time.
tl::expected<std::set<std::string>, refusal> teams_approved_for_next_season(
  view_reader& views, const std::string& pyramid, const std::vector<EntryForm>& forms,
  const std::string& season) {
  std::set<std::string> out;
  for (const auto& form : forms) {
    if (form.terms().kind() != EntryTerms::NEXT_SEASON || form.terms().season() != season)
      continue;
    const auto places = read_entry_rows(views, entered_team_view, {pyramid, form.form()});
    if (!places)
      return tl::unexpected{places.error()};
    for (const auto& x : *places)
      out.insert(x.team());
  }
  return out;
}

query_result<RenewalList> list_renewals(const RenewalList& asked, const league_query& query) {
  auto& views = query.current.views();
  const auto& pyramid = asked.pyramid();
  const auto forms = read_entry_forms(views, pyramid, query.current.now_ms());
  if (!forms)
    return tl::unexpected{forms.error()};
  Renewals reply;
  for (const auto& form : *forms)
    if (form.terms().kind() == EntryTerms::RENEWAL)
      *reply.mutable_form() = form;
  if (!reply.has_form())
    return reply;
  TeamDirectoryGet question;
  question.set_pyramid(pyramid);
  const auto directory = query.current.ask(question);
  const auto answers = read_entry_rows(views, renewal_view, {pyramid, reply.form().form()});
  if (!directory || !answers)
    return tl::unexpected{directory ? answers.error() : directory.error()};
  const auto newcomers
    = teams_approved_for_next_season(views, pyramid, *forms, reply.form().terms().season());
  if (!newcomers)
    return tl::unexpected{newcomers.error()};
  for (const auto& x : directory->teams()) {
    if (x.left() || x.guest() || newcomers->contains(x.team())
        || (!sees_all(query.who, pyramid) && !acts_for(query.who, pyramid, x.team())))
      continue;
    auto& team = *reply.add_teams();
    team.set_league(x.league());
    team.set_team(x.team());
    team.set_name(x.name());
    if (const auto at = std::ranges::lower_bound(*answers, x.team(), {}, &RenewalAnswer::team);
        at != answers->end() && at->team() == x.team())
      *team.mutable_answer() = *at;
  }
  return reply;
}

} // namespace

void add_entry_queries(application& app) {
  add_league_query<EntryList>(app, list_applications, league_pool);
  add_league_query<RenewalList>(app, list_renewals);
}

} // namespace touchline::server
