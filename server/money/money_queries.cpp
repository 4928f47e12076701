// The queries about a league's club accounts, and their spreadsheet.
#include "server/money/money_queries.hpp"

#include "actors/league/calendar.hpp"
#include "actors/league/local_date.hpp"
#include "actors/league/season_phrases.hpp"
#include "actors/league/team_manager/squad_rules.hpp"
#include "actors/league/treasury/money_checks.hpp"
#include "messages/league/field_names.hpp"
#include "messages/league/matches/match_desk.hpp"
#include "messages/league/money/bank_statements.hpp"
#include "messages/league/money/ledger_links.hpp"
#include "messages/league/money/money_reports.hpp"
#include "messages/league/money/treasury.hpp"
#include "messages/league/privacy/account_rights.hpp"
#include "messages/league/privacy/committee.hpp"
#include "messages/league/privacy/disclosure.hpp"
#include "messages/league/pyramid.hpp"
#include "server/money/bank_preview.hpp"
#include "server/money/closed_entries.hpp"
#include "server/money/money_workbook.hpp"
#include "server/money/recorded_lines.hpp"
#include "server/shared/formats/email_language.hpp"
#include "server/shared/gateway/league_query.hpp"
#include "touchline/route.hpp"

#include <algorithm>

namespace touchline::server {

namespace {

const Grant& caller_of(query_context& query) {
  return league_query{query}.who;
}

/// The reason that someone typed for a fine often names a player.
void withhold_fine_reasons(Treasury& records) {
  for (auto& entry : *records.mutable_entries())
    if (entry.kind() == MoneyEntry::FINE)
      entry.clear_title();
}

/// What a query needs of the accounts.
struct money_scope {
  /// Given if the reply is only about this team's club.
  std::string team = {};
  /// The first date whose entries it needs, which is empty for all. By default, the open years.
  std::optional<std::string> from = std::nullopt;
};

tl::expected<league_money, refusal> read_money(query_context& query, const std::string& pyramid,
                                               std::string currency,
                                               const money_scope& scope = {}) {
  if (auto wrong = currency.empty() ? std::nullopt : actors::check_currency(currency))
    return refuse(INVALID_ARGUMENT, *wrong);
  TreasuryGet get;
  get.set_pyramid(pyramid);
  auto records = query.ask(get);
  if (records && scope.from && !records->closed_years().empty()
      && *scope.from <= actors::closed_until(*records))
    records = read_all_years(league_query{query}.access, pyramid);
  if (!records)
    return tl::unexpected{records.error()};
  if (const auto& who = caller_of(query);
      !sees_all(who, pyramid) && !acts_for(who, pyramid, scope.team))
    withhold_fine_reasons(*records);
  TeamDirectoryGet teams;
  teams.set_pyramid(pyramid);
  auto directory = query.ask(teams).and_then([&](LeagueTeamList listed) {
    ClubDirectoryGet clubs;
    clubs.set_pyramid(pyramid);
    *clubs.mutable_directory() = std::move(listed);
    return query.ask(clubs);
  });
  if (!directory)
    return tl::unexpected{directory.error()};
  if (const auto used = actors::currencies_of(*records); currency.empty() && !used.empty())
    currency = used.front();
  auto today = actors::local_date(query.now_ms(), directory->time_zone());
  return league_money{std::move(*records), std::move(*directory), std::move(currency),
                      std::move(today)};
}

std::optional<phrase> check_period(const money_period& period) {
  for (const auto* date : {&period.from, &period.to})
    if (!date->empty() && !actors::parse_date(*date))
      return actors::not_a_date(*date);
  if (period.has_ended_before(period.from))
    return actors::dates_reversed(period.from, period.to);
  return std::nullopt;
}

query_result<BalanceList> get_balances(const BalanceList& asked, query_context& query) {
  return read_money(query, asked.pyramid(), asked.currency()).map(list_balances);
}

query_result<StatementGet> get_statement(const StatementGet& asked, query_context& query) {
  const std::string pyramid{pyramid_of(asked.league())};
  money_scope scope{.team = asked.team()};
  if (asked.all_years())
    scope.from.emplace();
  const auto money = read_money(query, pyramid, asked.currency(), scope);
  if (!money)
    return tl::unexpected{money.error()};
  auto statement = club_statement(*money, asked, keeps_accounts(caller_of(query), pyramid));
  if (!statement)
    return refuse(NOT_FOUND, actors::no_club_account(asked.team()));
  return std::move(*statement);
}

query_result<MoneySummaryGet> get_summary(const MoneySummaryGet& asked, query_context& query) {
  const money_period period{asked.from(), asked.to()};
  if (auto wrong = check_period(period))
    return refuse(INVALID_ARGUMENT, *wrong);
  return read_money(query, asked.pyramid(), asked.currency(), {.from = period.from})
    .map([&period](const auto& money) { return summarise_money(money, period); });
}

query_result<BankPreview> match_with_accounts(const BankPreview& asked, const league_money& money) {
  return preview_bank_statement(asked, money).map_error([](const phrase& why) {
    return refusal{INVALID_ARGUMENT, why};
  });
}

/// Whether a line may have been recorded in a closed year.
bool reaches_closed_year(const BankMatches& matches, const Treasury& records) {
  const auto last = actors::date_after_days(actors::closed_until(records), similar_payment_days);
  if (last.empty())
    return false;
  return std::ranges::any_of(matches.lines(), [&last](const auto& x) { return x.date() <= last; });
}

query_result<BankPreview> match_statement(const BankPreview& asked, query_context& query) {
  const auto money = read_money(query, asked.pyramid(), asked.currency());
  if (!money)
    return tl::unexpected{money.error()};
  if (money->currency.empty())
    return refuse(CONFLICT, phrase("money.currency-missing",
                                   "Choose the league's currency before you import a statement."));
  auto matches = match_with_accounts(asked, *money);
  if (!matches || !reaches_closed_year(*matches, money->records))
    return matches;
  return read_money(query, asked.pyramid(), money->currency, {.from = std::string{}})
    .and_then([&asked](const auto& all_years) { return match_with_accounts(asked, all_years); });
}

query_result<TariffGet> get_tariff(const TariffGet& asked, query_context& query) {
  if (auto wrong = check_key(field_names::season_key, asked.season()))
    return refuse(INVALID_ARGUMENT, *wrong);
  DeskGet get;
  get.set_league(asked.league());
  get.set_season(asked.season());
  return query.ask(get).map([](const Desk& desk) { return desk.rules(); });
}

route_result serve_money_workbook(const route_request& request, query_context& query) {
  const auto pyramid = request.parameter("pyramid");
  if (!keeps_accounts(caller_of(query), pyramid))
    return refuse(FORBIDDEN, phrase("money.treasurer-only",
                                    "Only the league's treasurer and administrators can download "
                                    "its accounts."));
  const money_period period{request.parameter("from"), request.parameter("to")};
  for (const auto& wrong : {check_key(field_names::league_key, pyramid), check_period(period)})
    if (wrong)
      return refuse(INVALID_ARGUMENT, *wrong);
  const auto& language = mail::language_tagged(request.parameter("language"));
  return read_money(query, pyramid, request.parameter("currency"), {.from = period.from})
    .map([&](const auto& money) {
      return route_response{.body = money_workbook(money, period, language.patterns),
                            .file_name = pyramid + "-accounts.xlsx",
                            .headers = {{"Cache-Control", "no-store"}}};
    });
}

} // namespace

void add_money_queries(application& app) {
  app.query<BalanceList>(get_balances, league_pool);
  app.query<StatementGet>(get_statement, league_pool);
  app.query<MoneySummaryGet>(get_summary, league_pool);
  app.query<BankPreview>(match_statement, league_pool);
  app.query<TariffGet>(get_tariff);
  app.route("GET /v1/pyramids/{pyramid}/money/accounts.xlsx", serve_money_workbook,
            {.name = "money.export",
             .allow = permission::signed_in,
             .content_type = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet",
             .description = "Download the entries of a league's club accounts as a spreadsheet",
             .parameters = {{"pyramid", "The league's key"},
                            {"from", "The first date, as YYYY-MM-DD"},
                            {"to", "The last date, as YYYY-MM-DD"},
                            {"currency", "An ISO 4217 code. By default, the league's currency"},
                            {"language", "The language of the texts, such as de"}},
             .pool = league_pool});
}

} // namespace touchline::server
