#include "messages/league/privacy/league_policy.hpp"

#include "messages/league/administration/league_deletion.hpp"
#include "messages/league/clubs/sponsors.hpp"
#include "messages/league/clubs/transfers.hpp"
#include "messages/league/privacy/committee.hpp"
#include "messages/league/privacy/committee_messages.hpp"
#include "messages/league/privacy/link_accounts.hpp"
#include "messages/league/privacy/publication.hpp"
#include "messages/league/privacy/query_subject.hpp"
#include "messages/league/pyramid.hpp"
#include "messages/runtime/account_name.hpp"
#include "messages/runtime/permissions.hpp"
#include "messages/runtime/queries.hpp"
#include "messages/runtime/text.hpp"
#include "touchline/options.pb.h"

#include <google/protobuf/descriptor.h>
#include <google/protobuf/message.h>

#include <algorithm>
#include <array>
#include <set>
#include <vector>

namespace touchline {

namespace {

using google::protobuf::FieldDescriptor;
using google::protobuf::Message;

/// Collects the pyramids that a message, or a part of it, names.
void add_pyramids(const Message& body, std::vector<std::string>& out) {
  if (auto league = text_field(body, "league"); !league.empty())
    out.emplace_back(pyramid_of(league));
  if (auto pyramid = text_field(body, "pyramid"); !pyramid.empty())
    out.push_back(std::move(pyramid));
  if (auto account = text_field(body, "account"); !account.empty())
    out.emplace_back(tenant_of_account(account));
  const auto& reflection = *body.GetReflection();
  std::vector<const FieldDescriptor*> fields;
  reflection.ListFields(body, &fields);
  for (const auto* field : fields) {
    if (field->cpp_type() != FieldDescriptor::CPPTYPE_MESSAGE)
      continue;
    if (!field->is_repeated())
      add_pyramids(reflection.GetMessage(body, field), out);
    else
      for (int i = 0; i < reflection.FieldSize(body, field); ++i)
        add_pyramids(reflection.GetRepeatedMessage(body, field, i), out);
  }
}

/// Null for a message that is not a query.
const message_info* query_of(const Message& body) {
  const auto* info
    = catalogue_data::find(body.GetDescriptor()->options().GetExtension(catalogue).number());
  return info && is_query(*info) ? info : nullptr;
}

/// The league in a query's route; empty for any other message.
std::string pyramid_of_query(const Message& body) {
  const auto* info = query_of(body);
  return info ? subject_of(*info, body).pyramid : std::string{};
}

/// Whether a query is for the administrators of a league, and the account is not one of them.
bool needs_administrator(const Grant& who, const Message& body) {
  const auto pyramid = pyramid_of_query(body);
  return !pyramid.empty() && !sees_all(who, pyramid) && !is_service(who.account())
         && std::ranges::all_of(body.GetDescriptor()->options().GetExtension(catalogue).allow(),
                                [](const Permission& x) {
                                  return x.role() == OPERATOR || x.role() == LEAGUE_ADMINISTRATOR;
                                });
}

bool is_about_own_league(const Grant& who, const Message& body) {
  if (who.account().find('/') == std::string::npos)
    return !who.account().empty();
  // A query's other fields only select from that league's data.
  if (const auto pyramid = pyramid_of_query(body); !pyramid.empty())
    return belongs_to(who, pyramid);
  std::vector<std::string> named;
  add_pyramids(body, named);
  // Where a query's league is optional, the default is the account's own.
  if (const auto* info = named.empty() ? query_of(body) : nullptr)
    return query_address(*info, body).empty();
  return !named.empty()
         && std::ranges::all_of(named, [&who](auto& x) { return belongs_to(who, x); });
}

/// The pyramid of the message's field `league`; empty when it has none.
std::string pyramid_named_in(const Message& body) {
  return std::string{pyramid_of(text_field(body, "league"))};
}

/// Whether every team that the message names is one of the account's: a transfer moves players and
/// money of both.
bool is_about_own_teams(const Grant& who, const Message& body) {
  const auto pyramid = pyramid_named_in(body);
  for (const auto* field : {"from_team", "to_team"})
    if (auto other = text_field(body, field); !other.empty() && !acts_for(who, pyramid, other))
      return false;
  return !pyramid.empty() && acts_for(who, pyramid, text_field(body, "team"));
}

std::optional<phrase> check_teams(const std::string& account, Role role,
                                  const access_policy::key_list& teams) {
  const auto needed = role == TEAM_OWNER;
  // A link for parents names the team that it shows.
  const auto is_team_link
    = role == VIEWER && teams.size() == 1 && account.find(link_account_part) != std::string::npos;
  const auto allowed = needed || is_team_link
                       || (role == LEAGUE_ADMINISTRATOR && !tenant_of_account(account).empty());
  if (!allowed && !teams.empty())
    return phrase(
      "access.teams-for-other-role",
      "Only a club official's account, or an administrator's in a league, can have teams.");
  if (needed && teams.empty())
    return phrase("access.teams-missing", "A club official's account needs at least one team.");
  if (teams.size() > max_account_subjects)
    return phrase("access.too-many-teams", "An account can have at most {most} teams.",
                  {{"most", max_account_subjects}});
  std::set<std::string_view> seen;
  for (auto& key : teams) {
    if (auto wrong = check_team_id(key))
      return wrong;
    if (!seen.insert(key).second)
      return phrase("access.team-twice", "The team {team, team} is listed twice.", {{"team", key}});
  }
  return std::nullopt;
}

std::optional<phrase> check_sponsors(const access_policy::key_list& sponsors, bool needed) {
  static constexpr field_name sponsor_key{"access.sponsor-key", "The sponsor's key"};
  if (!needed && !sponsors.empty())
    return phrase("access.sponsors-for-other-role", "Only a sponsor's account can have sponsors.");
  if (needed && sponsors.empty())
    return phrase("access.sponsors-missing", "A sponsor's account needs at least one sponsor.");
  if (sponsors.size() > max_account_subjects)
    return phrase("access.too-many-sponsors", "An account can have at most {most} sponsors.",
                  {{"most", max_account_subjects}});
  std::set<std::string_view> seen;
  for (auto& key : sponsors) {
    if (auto wrong = check_key(sponsor_key, key))
      return wrong;
    if (!seen.insert(key).second)
      return phrase("access.sponsor-twice", "The sponsor {sponsor} is listed twice.",
                    {{"sponsor", key}});
  }
  return std::nullopt;
}

/// The kinds of all contexts whose state a viewer may read, whatever it is about.
std::set<std::string, std::less<>> open_kinds() {
  std::set<std::string> contexts;
  for (auto& info : catalogue_data::messages())
    if (info.mode == message_mode::read && !is_query(info) && is_open_to_viewers(info))
      contexts.insert(info.receivers.front().context);
  std::set<std::string, std::less<>> out;
  for (auto& info : catalogue_data::messages())
    for (auto& receiver : info.receivers)
      if (contexts.contains(receiver.context))
        out.insert(receiver.kind);
  // A workflow's journal is internal. The transfer manager has the events of transfers.
  out.erase("transfer");
  return out;
}

} // namespace

std::span<const role_info> league_policy::roles() const {
  static constexpr std::array<role_info, 5> all{
    {{LEAGUE_ADMINISTRATOR, "league-administrator", "a league administrator"},
     {TEAM_OWNER, "team-owner", "a club official"},
     {SPONSOR, "sponsor", "a sponsor"},
     {VIEWER, "viewer", "a viewer"},
     {OPERATOR, "operator", "an operator"}}};
  return all;
}

std::optional<std::string_view> league_policy::key_part(std::string_view function,
                                                        std::string_view value) const {
  return function == "pyramid" ? std::optional{pyramid_of(value)} : std::nullopt;
}

std::string league_policy::tenant_of(std::string_view address) const {
  const auto kind = kind_of(address);
  if (kind == "identity")
    return std::string{pyramid_of(tenant_of_account(address.substr(address.find('/') + 1)))};
  if (kind == "sign-up" || kind == "sign-up-register")
    return {};
  // A request to delete a league outlives the league, and is not moved or restored with it.
  // The same holds for its quotas and suspension.
  const auto* owner = catalogue_data::context_of_kind(kind);
  if (kind == "league-deletion" || kind == "league-hosting" || (owner && owner->is_built_in))
    return {};
  return pyramid_of_address(address);
}

phrase league_policy::deleted_tenant_text(const std::string& tenant) const {
  return phrase("league.deleted",
                "The league with the key \"{key}\" has been deleted. To start again, create a new "
                "league with another key.",
                {{"key", tenant}});
}

std::optional<phrase> league_policy::check_tenant(std::string_view tenant) const {
  static constexpr field_name account_league{"access.account-league",
                                             "The league's key in the user name"};
  if (auto wrong = check_key(account_league, tenant))
    return wrong;
  if (pyramid_of(tenant) != tenant)
    return phrase("access.account-of-division",
                  "An account belongs to a league, not to one of its divisions. Use {league} "
                  "instead of {division}.",
                  {{"league", pyramid_of(tenant)}, {"division", tenant}});
  return std::nullopt;
}

std::optional<phrase> league_policy::check_rights(const std::string& account, Role role,
                                                  const key_list& teams,
                                                  const key_list& sponsors) const {
  if ((role == TEAM_OWNER || role == SPONSOR) && tenant_of_account(account).empty())
    return phrase("access.account-needs-league",
                  "A club official's or sponsor's account must belong to a league. Write its name "
                  "as LEAGUE/NAME.");
  if (role == OPERATOR && !tenant_of_account(account).empty())
    return phrase("access.operator-in-league",
                  "A server administrator's account cannot belong to a league. Write its name "
                  "without a league, as NAME.");
  if (auto wrong = check_teams(account, role, teams))
    return wrong;
  return check_sponsors(sponsors, role == SPONSOR);
}

std::optional<phrase> league_policy::check_duties(const std::string& account, Role role,
                                                  const key_list& duties) const {
  if (duties.empty())
    return std::nullopt;
  if ((role != VIEWER && role != TEAM_OWNER) || tenant_of_account(account).empty())
    return phrase("access.duties-for-other-role",
                  "Only a viewer or a club official of a league can be given a committee role. "
                  "Administrators already have these rights.");
  if (duties.size() > max_account_duties)
    return phrase("access.too-many-duties",
                  "An account can have at most {most} committee roles and competitions.",
                  {{"most", max_account_duties}});
  for (const auto& duty : duties) {
    const bool is_known = duty == treasurer_duty
                          || (duty.starts_with(secretary_duty_prefix)
                              && !check_key("", duty.substr(secretary_duty_prefix.size())));
    if (!is_known || std::ranges::count(duties, duty) > 1)
      return "The duty \"" + excerpt(duty)
             + R"(" is unknown or listed twice. Use "treasurer", or "secretary:" and a competition's key.)";
  }
  return std::nullopt;
}

access_policy::about_words league_policy::words_for(int about) const {
  switch (about) {
    case OWN_LEAGUE:
      return {"own league", field_name{"access.own-league", "its own league"}};
    case OWN_TEAM:
      return {"own teams", field_name{"access.own-teams", "its own teams"}};
    case OWN_SPONSOR:
      return {"own sponsors", field_name{"access.own-sponsors", "its own sponsors"}};
    default:
      return access_policy::words_for(about);
  }
}

bool league_policy::is_about(const Grant& who, int about, const Message& body) const {
  switch (about) {
    case OWN_LEAGUE:
      return is_about_own_league(who, body);
    case OWN_TEAM:
      return is_about_own_teams(who, body);
    case OWN_SPONSOR:
      return !pyramid_named_in(body).empty()
             && acts_for_sponsor(who, pyramid_named_in(body), text_field(body, "sponsor"));
    default:
      return access_policy::is_about(who, about, body);
  }
}

bool league_policy::is_duty_of(const Grant& who, const message_info& info,
                               const Message& body) const {
  return is_committee_work(who, info, body) && !tenant_of_account(who.account()).empty()
         && is_about_own_league(who, body);
}

bool league_policy::acts_on_accounts(const message_info&) const {
  return true;
}

std::string_view league_policy::operators_accounts() const {
  return "operators or accounts that belong to no league";
}

/// What takes the word of somebody else as well, and how to ask for it.
std::optional<refusal> league_policy::check_consent(const Grant& who, const Message& body) const {
  if (needs_administrator(who, body))
    return refusal{FORBIDDEN, for_administrators_only()};
  if (auto withheld = check_treasurer_privacy(who, body))
    return withheld;
  const auto* sale = dynamic_cast<const TransferOut*>(&body);
  if (who.role() == TEAM_OWNER && sale && sale->to_team().empty() && sale->fee().minor_units() > 0)
    return refusal{FORBIDDEN,
                   phrase("access.sale-needs-approval",
                          "Selling a player to a club outside the league needs an administrator's "
                          "approval. Offer the transfer instead{hint, api}.",
                          {{"hint", " (transfer.propose)"}})};
  const auto* purchase = dynamic_cast<const TransferIn*>(&body);
  auto other = sale ? sale->to_team() : purchase ? purchase->from_team() : std::string{};
  if (who.role() == TEAM_OWNER && !other.empty() && !acts_for(who, pyramid_named_in(body), other))
    return refusal{
      FORBIDDEN,
      phrase("access.transfer-needs-agreement",
             "Both clubs must agree to a transfer. Offer it to {team, team} instead{hint, api}.",
             {{"hint", " (transfer.propose)"}, {"team", excerpt(other)}})};
  const auto* deletion = dynamic_cast<const PyramidDelete*>(&body);
  if (who.role() != OPERATOR && deletion && deletion->has_grace_days())
    return refusal{FORBIDDEN, phrase("access.grace-period-needs-operator",
                                     "Only a server administrator can choose the grace period. "
                                     "Send the request without \"grace_days\".")};
  const auto* deal = dynamic_cast<const SponsorUpdate*>(&body);
  if (who.role() == SPONSOR && deal
      && (deal->has_amount_per_season() || !deal->bonuses().empty() || deal->without_bonuses()
          || deal->has_start() || deal->has_end()))
    return refusal{FORBIDDEN, phrase("access.deal-needs-agreement",
                                     "Both sides must agree to change a sponsorship deal. Propose "
                                     "the new terms instead{hint, api}.",
                                     {{"hint", " (sponsor.propose)"}})};
  return std::nullopt;
}

bool league_policy::sees_all(const Grant& who, std::string_view tenant) const {
  return touchline::sees_all(who, tenant);
}

std::optional<refusal> league_policy::check_audience(const Grant& who, const message_info& info,
                                                     const Message& body) const {
  // Accounts have their own rules.
  if (info.mode != message_mode::read || info.receivers.front().context == "identity")
    return std::nullopt;
  auto pyramid = subject_of(info, body).pyramid;
  if (may_read(who, pyramid, {}, false))
    return std::nullopt;
  return refusal{FORBIDDEN,
                 phrase("access.other-league",
                        "Only accounts of the league {league, league} can read this directly. Use "
                        "the league's website or the HTTP API to see what it publishes.",
                        {{"league", excerpt(pyramid)}})};
}

answer_filter league_policy::filter_for(const message_info& info, const Message& body) const {
  if (!info.reply_descriptor)
    return {};
  return [&info, about = subject_of(info, body)](const Grant& who, std::string& reply) {
    filter_answer(who, info, about, {}, reply);
  };
}

bool league_policy::has_live_events(std::string_view kind) const {
  static const auto kinds = open_kinds();
  return kinds.contains(kind);
}

bool league_policy::may_follow(const Grant& who, std::string_view address) const {
  const auto pyramid = pyramid_of_address(address);
  return sees_all(who, pyramid) || (may_read(who, pyramid, {}, false) && !sees_no_players(who));
}

bool league_policy::filter_event(const Grant& who, std::string_view address, Message& event) const {
  return filter_message(who, pyramid_of_address(address), {}, event, team_of_address(address));
}

} // namespace touchline
