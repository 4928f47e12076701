#include "nodes/erasure/erased_accounts.hpp"

#include "actors/runtime/entities/erasure_ledger.hpp"
#include "messages/runtime/person_matcher.hpp"

#include <algorithm>
#include <set>
#include <utility>

namespace touchline::nodes {

namespace {

bool is_key_elsewhere(const tenant_entities& entities, const std::string& account) {
  const auto own = account_address(account);
  return std::ranges::any_of(entities, [&](const auto& entity) {
    const auto& address = entity.first;
    return address != own && (address + '/').find('/' + account + '/') != std::string::npos;
  });
}

/// Any of the person's ids may be an account that was deleted earlier.
std::set<std::string> user_names_of(const Erasure& erasure) {
  const auto& ids = erasure.subject().person_ids();
  std::set<std::string> out{ids.begin(), ids.end()};
  const auto prefix = account_address({});
  for (const auto& address : erasure.entities())
    if (address.starts_with(prefix))
      out.insert(address.substr(prefix.size()));
  return out;
}

EntityRedact tombstone_change(const std::string& account, uint64_t position) {
  EntityRedact request;
  request.set_address(account_address(account));
  request.set_tombstone_position(position);
  return request;
}

storage::result<void> plan_account(const storage::store& from, const std::string& account,
                                   const std::string& salt, renaming_plan& plan) {
  const auto pseudonym = pseudonym_of(account, salt);
  const auto own = from.read_tombstone(account_address(account));
  const auto moved = from.read_tombstone(account_address(pseudonym));
  const auto last = from.last_position(account_address(account));
  if (!own || !moved || !last)
    return tl::unexpected{!own ? own.error() : !moved ? moved.error() : last.error()};
  const auto& tombstone = *own;
  if (*last > 0 || (!tombstone && !moved->has_value()))
    return {};
  auto& rename = *plan.renames.add_renames();
  rename.set_account(account);
  rename.set_pseudonym(pseudonym);
  if (tombstone) {
    plan.first.push_back(tombstone_change(pseudonym, tombstone->position));
    plan.last.push_back(tombstone_change(account, 0));
  }
  return {};
}

} // namespace

storage::result<void> add_user_names(const storage::store& from, std::span<Erasure> erasures) {
  const auto entities = entities_of_tenant(from, erasures.front().tenant());
  if (!entities)
    return tl::unexpected{entities.error()};
  const auto prefix = account_address({});
  for (const auto& [address, remains] : *entities) {
    if (!address.starts_with(prefix))
      continue;
    const auto account = address.substr(prefix.size());
    for (auto& erasure : erasures) {
      auto& subject = *erasure.mutable_subject();
      if (has_person_id(subject, account) && std::ranges::count(subject.person_ids(), account) == 0)
        subject.add_person_ids(account);
      if (deletes_entity(erasure, address) && std::ranges::count(erasure.entities(), address) == 0)
        erasure.add_entities(address);
    }
  }
  return {};
}

storage::result<renaming_plan> plan_renaming(const storage::store& from,
                                             std::span<const Erasure> erasures) {
  const auto entities = entities_of_tenant(from, erasures.front().tenant());
  if (!entities)
    return tl::unexpected{entities.error()};
  renaming_plan plan;
  for (const auto& erasure : erasures)
    for (const auto& id : user_names_of(erasure))
      if (!is_pseudonym(id) && !is_key_elsewhere(*entities, id))
        if (auto done = plan_account(from, id, erasure.subject().id(), plan); !done)
          return tl::unexpected{std::move(done.error())};
  return plan;
}

storage::result<tenant_entities> entities_with_accounts(const storage::store& from,
                                                        const std::string& tenant) {
  auto own = entities_of_tenant(from, tenant);
  auto shared = entities_of_tenant(from, {});
  if (!own || !shared)
    return tl::unexpected{!own ? own.error() : shared.error()};
  own->merge(*shared);
  own->erase(std::string{actors::erasure_ledger_address});
  return own;
}

} // namespace touchline::nodes
