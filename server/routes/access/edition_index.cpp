#include "server/routes/access/edition_index.hpp"

#include "actors/league/team_manager/youth_teams.hpp"
#include "actors/runtime/entities/erasure_ledger.hpp"
#include "messages/league/clubs/people.hpp"
#include "messages/league/privacy/disclosure.hpp"
#include "messages/league/site/notices.hpp"
#include "messages/runtime/record.pb.h"
#include "nodes/erasure/stored_erasures.hpp"
#include "nodes/erasure/stored_tenant.hpp"

#include <sodium.h>

#include <array>
#include <set>

namespace touchline::front {

namespace {

/// The model's key for the list of erasures. No league can have it.
constexpr const char* erasures_key = "/";

std::string edition_hash(const std::string& text) {
  std::array<unsigned char, crypto_generichash_BYTES_MIN> hash{};
  crypto_generichash(hash.data(), hash.size(), reinterpret_cast<const unsigned char*>(text.data()),
                     text.size(), nullptr, 0);
  std::array<char, 2 * crypto_generichash_BYTES_MIN + 1> digits{};
  return sodium_bin2hex(digits.data(), digits.size(), hash.data(), hash.size());
}

/// Differs between any two records, and survives an erasure, a restore and a download.
std::string record_identity(const Record& record) {
  return record.cause().correlation() + ' ' + std::to_string(record.handled_ms());
}

/// Every change of a site counts except a new notice, so that a new kind of rule is covered too. A
/// merge extends a hidden name to the person's other records.
bool may_withdraw(std::string_view kind, const Record& record) {
  const auto message = record.cause().message();
  return !record.event().empty()
         && (kind == "people" ? message == number_of<PersonMerge>
                              : message != number_of<NoticePost>);
}

} // namespace

edition_index::edition_index(model_keeper& keeper)
  : read_model{keeper, {"erasures", "people", "site", "team-manager"}} {}

bool edition_index::find(const std::string& pyramid, std::string& out) {
  if (!std::exchange(follows_erasures_, true))
    mark_unread(std::string{actors::erasure_ledger_address});
  if (!leagues_.find(pyramid)) {
    leagues_.put(pyramid, {});
    for (const auto* prefix : {"people/", "site/", "team-manager/"})
      mark_unread(prefix + pyramid);
  }
  if (!refresh(erasures_key) || !refresh(pyramid))
    return false;
  std::string all;
  for (const auto& [address, part] : *leagues_.find(pyramid))
    all.append(part).append("\n");
  // An operator's account belongs to no tenant, but its name appears in leagues' histories.
  for (const auto& tenant : {pyramid, std::string{}})
    if (const auto erased = erasures_.find(tenant); erased != erasures_.end())
      all += erased->second;
  out = edition_hash(all);
  return true;
}

std::string edition_index::key_of(const std::string& address) const {
  return address == actors::erasure_ledger_address ? erasures_key : pyramid_of_address(address);
}

bool edition_index::is_affected_by(std::string_view kind, const Record& record) const {
  return may_withdraw(kind, record);
}

void edition_index::clear() {
  leagues_.erase_if([](const auto&) { return true; });
  erasures_.clear();
  follows_erasures_ = false;
}

bool edition_index::update(const std::string& address) {
  if (address == actors::erasure_ledger_address)
    return !follows_erasures_ || update_erasures();
  auto* parts = leagues_.find(key_of(address));
  if (!parts)
    return true;
  std::string part;
  if (!(address.starts_with("team-manager/") ? read_rules(address, part)
                                             : read_last_withdrawal(address, part)))
    return false;
  (*parts)[address] = std::move(part);
  return true;
}

/// An erasure counts only once the records are clean: until then a device would save the name
/// again.
bool edition_index::update_erasures() {
  const auto all = nodes::read_erasures(store());
  if (!all)
    return tolerates(all.error());
  // A restore may list the same erasures in another order.
  std::set<std::pair<std::string, std::string>> applied;
  for (const auto& x : *all)
    if (x.stage() != ERASURE_ORDERED)
      applied.emplace(x.tenant(), x.subject().id());
  erasures_.clear();
  for (const auto& [tenant, id] : applied) {
    auto& hash = erasures_[tenant];
    hash = edition_hash(hash.append(id));
  }
  return true;
}

/// The first record acts as a salt, so that a visitor cannot confirm a guess at the rules.
bool edition_index::read_rules(const std::string& address, std::string& out) {
  actors::TeamManagerState state;
  if (!load(address, state))
    return false;
  const auto read = nodes::read_whole_stream(store(), address, [&](auto, std::string_view bytes) {
    if (Record first; first.ParseFromArray(bytes.data(), static_cast<int>(bytes.size())))
      out = record_identity(first);
    return false;
  });
  auto youth = actors::youth_competitions(state);
  // They change with every new team, which withdraws nothing.
  youth.clear_adult_teams();
  // The revision tells rules that were relaxed and tightened again from the original ones.
  out.append(std::to_string(state.rules().revision()))
    .append(state.rules().disclosure().SerializeAsString())
    .append(youth.SerializeAsString());
  return read || tolerates(read.error());
}

bool edition_index::read_last_withdrawal(const std::string& address, std::string& out) {
  const auto kind = std::string_view{address}.substr(0, address.find('/'));
  Record record;
  const auto read = nodes::read_whole_stream(store(), address, [&](auto, std::string_view bytes) {
    if (record.ParseFromArray(bytes.data(), static_cast<int>(bytes.size()))
        && may_withdraw(kind, record))
      out = record_identity(record);
    return true;
  });
  return read || tolerates(read.error());
}

} // namespace touchline::front
