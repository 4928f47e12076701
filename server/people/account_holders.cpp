#include "server/people/account_holders.hpp"

#include "actors/league/league_accounts/league_accounts.hpp"
#include "messages/league/privacy/removed_person.hpp"
#include "messages/runtime/account_name.hpp"
#include "text/words.hpp"

#include <spdlog/fmt/fmt.h>

#include <algorithm>
#include <utility>

#include <xxhash.h>

namespace touchline::people {

namespace {

/// The longest time between the two commands that hand an account over.
constexpr int64_t max_handover_ms = 600'000;

/// The names of one holder.
using holder_names = std::vector<std::string>;

bool share_a_word(const std::string& a, const std::string& b) {
  const auto words = folded_words(a);
  return std::ranges::find_first_of(words, folded_words(b)) != words.end();
}

std::vector<holder_names> group_by_holder(const std::vector<std::string>& names,
                                          const account_trace& trace) {
  std::vector<holder_names> out;
  for (const auto& name : names) {
    const auto holder = std::find_if(out.rbegin(), out.rend(), [&name](const holder_names& known) {
      return std::ranges::any_of(known, [&name](const auto& x) { return share_a_word(name, x); });
    });
    const auto is_new = holder == out.rend() || trace.names.at(name).is_after_handover;
    (is_new ? out.emplace_back() : *holder).push_back(name);
  }
  return out;
}

const char* role_word(Role role) {
  switch (role) {
    case LEAGUE_ADMINISTRATOR:
      return "administrator";
    case TEAM_OWNER:
      return "official";
    case SPONSOR:
      return "sponsor";
    default:
      return "viewer";
  }
}

/// `names` are in the order in which the account was given them.
person holder_of(const person_key& key, const holder_names& names, const account_trace& trace,
                 const std::map<tenant_key, std::string>& team_names) {
  person out;
  out.keys = {key};
  const actors::AccountRights* rights = nullptr;
  for (const auto& name : names) {
    const auto& use = trace.names.at(name);
    out.left_ms = std::max(out.left_ms, use.last_ms);
    if (use.has_refereed)
      out.roles.insert("referee");
    if (out.name.empty() || (use.given_ms != 0 && out.name != trace.present_name))
      out.name = name;
    if (use.given_ms != 0 && out.name == name)
      rights = &use.rights;
  }
  out.earlier_names = {names.begin(), names.end()};
  out.earlier_names.erase(out.name);
  if (!rights)
    return out;
  if (out.name == trace.present_name)
    out.left_ms = trace.closed_ms;
  if (rights->role() != VIEWER || out.roles.empty())
    out.roles.insert(role_word(rights->role()));
  for (const auto& team : rights->teams())
    if (const auto known = team_names.find({key.tenant, team}); known != team_names.end())
      out.teams.push_back({key.tenant, team, known->second, 0, 0});
  return out;
}

} // namespace

bool is_link_account(const std::string& account) {
  const auto at = account.rfind(actors::link_account_part);
  return at != std::string::npos
         && account.find_first_not_of("0123456789", at + actors::link_account_part.size())
              == std::string::npos;
}

std::string maker_of_link(const std::string& link) {
  return link.substr(0, link.rfind(actors::link_account_part));
}

void add_account_history(const server::EntityPeople& entity, account_trace& out) {
  auto had_password = false;
  for (const auto& state : entity.account()) {
    const auto time_ms = state.time_ms();
    const auto& rights = state.rights();
    const auto has_lost_password
      = std::exchange(had_password, state.has_password()) && !state.has_password();
    if (const auto before = out.names.find(out.present_name); before != out.names.end())
      before->second.last_ms = std::max(before->second.last_ms, time_ms);
    out.present_name = rights.name();
    if (!rights.suspended() && !state.team_left())
      out.closed_ms = 0;
    else if (out.closed_ms == 0)
      out.closed_ms = time_ms;
    if (rights.name().empty() || is_removed_name(rights.name()))
      continue;
    auto& use = out.names[rights.name()];
    use.given_ms = use.given_ms == 0 ? time_ms : use.given_ms;
    use.rights = rights;
    if (has_lost_password && time_ms - use.given_ms <= max_handover_ms)
      use.is_after_handover = true;
  }
}

std::vector<person> holders_of(const std::string& account, const account_trace& trace,
                               const std::vector<std::string>& tenants,
                               const std::set<std::string>& teams_ever_named,
                               const std::map<tenant_key, std::string>& team_names) {
  if (is_link_account(account))
    return {};
  person_key key{key_kind::account, std::string{tenant_of_account(account)}, account};
  auto is_shared = std::ranges::count(tenants, key.tenant) == 0
                   || team_names.contains({key.tenant, account.substr(account.find('/') + 1)});
  std::vector<std::string> names;
  for (const auto& [name, use] : trace.names) {
    if (teams_ever_named.contains(comparable_name(name)))
      is_shared = true;
    else
      names.push_back(name);
  }
  const auto given_ms = [&trace](const std::string& name) { return trace.names.at(name).given_ms; };
  std::ranges::stable_sort(names, {}, given_ms);
  auto holders = group_by_holder(names, trace);
  const auto has_held = [&](const holder_names& x) { return given_ms(x.back()) != 0; };
  is_shared = is_shared || is_removed_name(trace.present_name)
              || std::ranges::count_if(holders, has_held) > 1;
  if (is_shared)
    key.kind = key_kind::shared_account;
  else if (!names.empty())
    holders = {names};
  std::vector<person> out;
  for (const auto& holder : holders) {
    auto& added = out.emplace_back(holder_of(key, holder, trace, team_names));
    // Unlike a holder's position, this never passes to the next holder after an erasure.
    const auto first_ms = [&trace](const std::string& x) { return trace.names.at(x).first_ms; };
    const auto since_ms = first_ms(std::ranges::min(holder, {}, first_ms));
    added.id = hashed_id("account", fmt::format("{}@{}", account, since_ms));
    added.ids = {added.id};
  }
  return out;
}

std::string hashed_id(std::string_view prefix, std::string_view what) {
  constexpr int dropped_bits = 16;
  return fmt::format("{}-{:012x}", prefix, XXH3_64bits(what.data(), what.size()) >> dropped_bits);
}

} // namespace touchline::people
