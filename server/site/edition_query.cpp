// A league's edition changes whenever something may have been withdrawn from what it shows. It is a
// hash of random ids from stored records, not a counter. All gateways therefore agree on it, it
// does not repeat after a restore, and it reveals no name or number.
#include "actors/runtime/entities/erasure_ledger.hpp"
#include "messages/league/clubs/people.hpp"
#include "messages/league/pyramid.hpp"
#include "messages/league/site/edition.hpp"
#include "messages/league/site/notices.hpp"
#include "nodes/erasure/stored_erasures.hpp"
#include "nodes/records/whole_stream.hpp"
#include "server/shared/gateway/league_query.hpp"
#include "server/shared/structure/rules_view.hpp"
#include "server/site/site_routes.hpp"
#include "touchline/http_problem.hpp"

#include <sodium.h>

#include <array>

namespace touchline::server {

namespace {

std::string edition_hash(const std::string& text) {
  std::array<unsigned char, crypto_generichash_BYTES_MIN> hash{};
  crypto_generichash(hash.data(), hash.size(), reinterpret_cast<const unsigned char*>(text.data()),
                     text.size(), nullptr, 0);
  std::array<char, 2 * crypto_generichash_BYTES_MIN + 1> digits{};
  return sodium_bin2hex(digits.data(), digits.size(), hash.data(), hash.size());
}

/// Every change of a site counts except a new notice, so that a new kind of rule is covered too. A
/// merge extends a hidden name to the person's other records.
bool may_withdraw(std::string_view kind, const Record& record) {
  const auto message = record.cause().message();
  return !record.event().empty()
         && (kind == "people" ? message == number_of<PersonMerge>
                              : message != number_of<NoticePost>);
}

/// Identifies an entity's last withdrawal, in a way that survives an erasure, a restore and a
/// download. For a team manager it is the first record, which acts as a salt, so that a visitor
/// cannot confirm a guess at the rules.
tl::expected<std::string, http_problem> read_edition_mark(front::lookup_source& from,
                                                          const std::string& address) {
  const bool is_salt = kind_of(address) == "team-manager";
  std::string out;
  const auto visit = [&](auto, std::string_view bytes) {
    if (Record x; x.ParseFromArray(bytes.data(), static_cast<int>(bytes.size()))
                  && (is_salt || may_withdraw(kind_of(address), x)))
      out = x.cause().correlation() + ' ' + std::to_string(x.handled_ms());
    return !is_salt;
  };
  if (from.prepare_stream(address))
    if (const auto read = nodes::read_whole_stream(from.store(), address, 1, visit);
        read || read.error().code == storage::error_code::damaged)
      return out;
  return tl::unexpected{problem_of(UNAVAILABLE, records_unavailable())};
}

/// By tenant, a hash of the erasures that have been applied to its records.
using erasure_hashes = std::map<std::string, std::string>;

/// An erasure counts only once the records are clean: until then a device would save the name
/// again.
tl::expected<erasure_hashes, http_problem> hash_erasures(front::lookup_source& from,
                                                         const std::string& ledger) {
  if (!from.prepare_stream(ledger))
    return tl::unexpected{problem_of(UNAVAILABLE, records_unavailable())};
  const auto all = nodes::read_erasures(from.store());
  if (!all && all.error().code != storage::error_code::damaged)
    return tl::unexpected{problem_of(UNAVAILABLE, records_unavailable())};
  // A restore may list the same erasures in another order.
  std::set<std::pair<std::string, std::string>> applied;
  for (const auto& x : all.value_or(std::vector<Erasure>{}))
    if (x.stage() != ERASURE_ORDERED)
      applied.emplace(x.tenant(), x.subject().id());
  erasure_hashes out;
  for (const auto& [tenant, id] : applied)
    out[tenant] = edition_hash(out[tenant] + id);
  return out;
}

constexpr front::lookup<std::string> edition_mark_lookup{"edition", read_edition_mark};
constexpr front::lookup<erasure_hashes> erasures_lookup{"erasures", hash_erasures};

query_result<EditionGet> get_edition(const EditionGet& asked, const league_query& query) {
  const std::string pyramid{pyramid_of(asked.pyramid())};
  // This catches up with the logs, so the cache then knows of every acknowledged change.
  auto league = read_league_rules(query.current.views(), pyramid);
  if (!league)
    return tl::unexpected{league.error()};
  const auto find = [&query](const auto& what, std::string_view address) {
    return query.services.rules.wait_for(what, std::string{address}, front::consistency::leader);
  };
  const auto people = find(edition_mark_lookup, "people/" + pyramid);
  const auto site = find(edition_mark_lookup, "site/" + pyramid);
  const auto salt = find(edition_mark_lookup, "team-manager/" + pyramid);
  const auto erasures = find(erasures_lookup, actors::erasure_ledger_address);
  if (!people || !site || !salt || !erasures)
    return refuse(UNAVAILABLE, records_unavailable());
  // They change with every new team, which withdraws nothing.
  league->mutable_youth()->clear_adult_teams();
  // The revision tells rules that were relaxed and tightened again from the original ones.
  auto all = **people + '\n' + **site + '\n' + **salt + std::to_string(league->rules().revision())
             + league->rules().disclosure().SerializeAsString()
             + league->youth().SerializeAsString() + '\n';
  // An operator's account belongs to no tenant, but its name appears in leagues' histories.
  for (const auto& tenant : {pyramid, std::string{}})
    if (const auto erased = (*erasures)->find(tenant); erased != (*erasures)->end())
      all += erased->second;
  Edition out;
  out.set_edition(edition_hash(all));
  return out;
}

} // namespace

void add_edition_query(application& app) {
  add_league_query<EditionGet>(app, get_edition);
}

} // namespace touchline::server
