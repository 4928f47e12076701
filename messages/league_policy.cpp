#include "messages/league_policy.hpp"

#include "messages/publication.hpp"
#include "messages/pyramid.hpp"
#include "messages/runtime/account_name.hpp"
#include "messages/runtime/text.hpp"
#include "messages/sponsors.hpp"
#include "messages/transfers.hpp"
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

bool is_about_own_league(const Grant& who, const Message& body) {
  if (who.account().find('/') == std::string::npos)
    return !who.account().empty();
  std::vector<std::string> named;
  add_pyramids(body, named);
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

std::optional<std::string> check_subjects(const std::string& what,
                                          const access_policy::key_list& subjects, bool needed) {
  if (!needed && !subjects.empty())
    return "Only the account of a " + what + " names any " + what + "s.";
  if (needed && subjects.empty())
    return "The account of a " + what + " names at least one " + what + ".";
  if (subjects.size() > max_account_subjects)
    return "An account names at most " + std::to_string(max_account_subjects) + " " + what + "s.";
  std::set<std::string_view> seen;
  for (auto& key : subjects) {
    if (auto wrong = what == "team" ? check_team_id(key) : check_key("The key of a " + what, key))
      return wrong;
    if (!seen.insert(key).second)
      return std::string{"The account names the "}.append(what + ' ').append(key + " twice.");
  }
  return std::nullopt;
}

/// The kinds of all contexts whose state a viewer may read, whatever it is about.
std::set<std::string, std::less<>> open_kinds() {
  std::set<std::string> contexts;
  for (auto& info : catalogue_data::messages())
    if (info.mode == message_mode::read
        && std::ranges::any_of(info.allowed, [](const message_permission& x) {
             return x.role == VIEWER && x.about == ANYONE;
           }))
      contexts.insert(info.receivers.front().context);
  std::set<std::string, std::less<>> out;
  for (auto& info : catalogue_data::messages())
    for (auto& receiver : info.receivers)
      if (contexts.contains(receiver.context))
        out.insert(receiver.kind);
  return out;
}

} // namespace

std::span<const role_info> league_policy::roles() const {
  static constexpr std::array<role_info, 5> all{
    {{LEAGUE_ADMINISTRATOR, "league-administrator", "a league administrator"},
     {TEAM_OWNER, "team-owner", "a team owner"},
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
  return pyramid_of_address(address);
}

std::optional<std::string> league_policy::check_tenant(std::string_view tenant) const {
  if (auto wrong = check_key("The pyramid in an account's name", tenant))
    return wrong;
  if (pyramid_of(tenant) != tenant)
    return "An account belongs to a pyramid, not to one of its leagues: "
           + std::string{pyramid_of(tenant)} + " instead of " + std::string{tenant} + ".";
  return std::nullopt;
}

std::optional<std::string> league_policy::check_rights(const std::string& account, Role role,
                                                       const key_list& teams,
                                                       const key_list& sponsors) const {
  if ((role == TEAM_OWNER || role == SPONSOR) && tenant_of_account(account).empty())
    return "The account of a team owner or a sponsor belongs to a pyramid: PYRAMID/NAME.";
  if (role == OPERATOR && !tenant_of_account(account).empty())
    return "The account of an operator belongs to no pyramid: NAME.";
  if (auto wrong = check_subjects("team", teams, role == TEAM_OWNER))
    return wrong;
  return check_subjects("sponsor", sponsors, role == SPONSOR);
}

access_policy::about_words league_policy::words_for(int about) const {
  switch (about) {
    case OWN_LEAGUE:
      return {"own pyramid", "leagues and accounts of its own pyramid"};
    case OWN_TEAM:
      return {"own teams", "its own teams"};
    case OWN_SPONSOR:
      return {"own sponsors", "its own sponsors"};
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

bool league_policy::acts_on_accounts(const message_info&) const {
  return true;
}

std::string_view league_policy::operators_accounts() const {
  return "operators and accounts of no pyramid";
}

/// What takes the word of somebody else as well, and how to ask for it.
std::optional<refusal> league_policy::check_consent(const Grant& who, const Message& body) const {
  const auto* sale = dynamic_cast<const TransferOut*>(&body);
  if (who.role() == TEAM_OWNER && sale && sale->to_team().empty() && sale->fee().minor_units() > 0)
    return refusal{FORBIDDEN,
                   "A sale out of the league takes the word of the league: offer it with "
                   "transfer.propose, and an administrator agrees."};
  const auto* purchase = dynamic_cast<const TransferIn*>(&body);
  auto other = sale ? sale->to_team() : purchase ? purchase->from_team() : std::string{};
  if (who.role() == TEAM_OWNER && !other.empty() && !acts_for(who, pyramid_named_in(body), other))
    return refusal{FORBIDDEN, "A transfer between two clubs takes the word of both: offer it to "
                                + excerpt(other) + " with transfer.propose."};
  const auto* deal = dynamic_cast<const SponsorUpdate*>(&body);
  if (who.role() == SPONSOR && deal
      && (deal->has_amount_per_season() || !deal->bonuses().empty() || deal->without_bonuses()
          || deal->has_start() || deal->has_end()))
    return refusal{FORBIDDEN,
                   "The terms of a deal change with the word of the other side: offer them "
                   "with sponsor.propose."};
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
                 "The pyramid " + excerpt(pyramid)
                   + " is shown to its own accounts; what it shows to others is read at a "
                     "front."};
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
  return sees_all(who, pyramid) || may_read(who, pyramid, {}, false);
}

bool league_policy::filter_event(const Grant& who, std::string_view address, Message& event) const {
  return filter_message(who, pyramid_of_address(address), {}, event, team_of_address(address));
}

} // namespace touchline
