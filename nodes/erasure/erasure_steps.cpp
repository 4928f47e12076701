#include "nodes/erasure/erasure_steps.hpp"

#include "actors/runtime/entities/erasure_ledger.hpp"
#include "actors/runtime/entities/redaction_editor.hpp"
#include "actors/runtime/partitions/storage_refusal.hpp"
#include "nodes/erasure/erased_accounts.hpp"
#include "nodes/erasure/subject.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

namespace touchline::nodes {

namespace {

using entity_list = std::function<storage::result<tenant_entities>()>;

/// One request, applied to all entities that it would change until there are none.
class rewrite_phase {
public:
  rewrite_phase(const erasure_site& site, EntityRedact request)
    : site_{site},
      request_{std::move(request)},
      redactor_{std::make_shared<const person_redactor>(request_)} {}

  tl::expected<void, refusal> run(const entity_list& list) {
    for (int round = 0; round < max_rewrite_rounds; ++round) {
      const auto is_clean = run_round(list);
      if (!is_clean || *is_clean)
        return is_clean.map([](bool) {});
    }
    return refuse(UNAVAILABLE, "The person is still being written to the records. Stop any program "
                               "that sends their name; the erasure then continues.");
  }

private:
  /// True if it found nothing.
  tl::expected<bool, refusal> run_round(const entity_list& list) {
    site_.catch_up();
    const auto entities = list();
    if (!entities)
      return tl::unexpected{actors::to_refusal(entities.error())};
    auto is_clean = true;
    for (const auto& [address, remains] : *entities) {
      if (site_.stop && site_.stop())
        return refuse(UNAVAILABLE, "The erasure was interrupted. A running server continues it.");
      const auto is_found = has_people(address, remains);
      if (!is_found)
        return tl::unexpected{actors::to_refusal(is_found.error())};
      if (!*is_found)
        continue;
      is_clean = false;
      request_.set_address(address);
      if (auto done = site_.redact(request_); !done)
        return tl::unexpected{std::move(done.error())};
    }
    return is_clean;
  }

  storage::result<bool> has_people(const std::string& address, const entity_remains& remains) {
    const auto& store = site_.store;
    actors::redaction_editor editor{address, redactor_};
    auto is_found = editor.edit_tombstone(remains.tombstone).has_value()
                    || std::ranges::any_of(remains.dead_letters, [&editor](const auto& bytes) {
                         return editor.edit_dead_letter(bytes).has_value();
                       });
    const auto last = store.last_position(address);
    if (!last)
      return tl::unexpected{last.error()};
    if (is_found || *last == clean_positions_[address])
      return is_found;
    const auto read = read_whole_stream(store, address, [&](uint64_t at, std::string_view bytes) {
      is_found = editor.edit_record(at, bytes).has_value();
      return !is_found;
    });
    if (!read || is_found)
      return read.map([] { return true; });
    clean_positions_[address] = *last;
    // A snapshot of clean records is outdated only after an interrupted rewrite. Rebuilding it once
    // is enough, whatever it then contains.
    if (!checked_snapshots_.insert(address).second)
      return false;
    return store.read_snapshot(address).map(
      [&editor](const auto& stored) { return stored && editor.is_in_snapshot(stored->bytes); });
  }

  const erasure_site& site_;
  EntityRedact request_;
  std::shared_ptr<const person_redactor> redactor_;
  /// The last position of each stream that had none of the people.
  std::map<std::string, uint64_t> clean_positions_;
  std::set<std::string> checked_snapshots_;
};

/// Details are known only from the messages that identify their owner. Those are changed last, so
/// that a later attempt can find the details again after a crash.
tl::expected<void, refusal> remove_people(const erasure_site& site,
                                          std::span<const Erasure> erasures) {
  const auto& tenant = erasures.front().tenant();
  const auto people = read_sightings(site.store, tenant);
  if (!people)
    return tl::unexpected{actors::to_refusal(people.error())};
  EntityRedact request;
  for (const auto& erasure : erasures)
    complete_subject(*request.add_subjects() = erasure.subject(), *people);
  const auto run = [&](bool keeps_identified) {
    request.set_keeps_identified(keeps_identified);
    return rewrite_phase{site, request}.run([&] { return entities_of_tenant(site.store, tenant); });
  };
  return run(true).and_then([&run] { return run(false); });
}

tl::expected<void, refusal> redact_each(const erasure_site& site,
                                        const std::vector<EntityRedact>& requests) {
  for (const auto& request : requests)
    if (auto done = site.redact(request); !done)
      return done;
  return {};
}

tl::expected<void, refusal> rename_accounts(const erasure_site& site,
                                            std::span<const Erasure> erasures) {
  const auto plan = plan_renaming(site.store, erasures);
  if (!plan)
    return tl::unexpected{actors::to_refusal(plan.error())};
  if (plan->renames.renames().empty())
    return {};
  auto in_ledger = plan->renames;
  in_ledger.set_address(std::string{actors::erasure_ledger_address});
  const auto list = [&] { return entities_with_accounts(site.store, erasures.front().tenant()); };
  return redact_each(site, plan->first)
    .and_then([&] {
      return rewrite_phase{site, plan->renames}.run(list);
    })
    .and_then([&] { return redact_each(site, plan->last); })
    .and_then([&] { return site.redact(in_ledger); });
}

} // namespace

/// Entities are deleted after the rewrite, because they hold the names and details to look for.
tl::expected<void, refusal> run_erasure_steps(const erasure_site& site,
                                              std::vector<Erasure> erasures) {
  site.catch_up();
  if (auto added = add_user_names(site.store, erasures); !added)
    return tl::unexpected{actors::to_refusal(added.error())};
  std::vector<std::string> entities;
  for (const auto& erasure : erasures)
    entities.insert(entities.end(), erasure.entities().begin(), erasure.entities().end());
  return remove_people(site, erasures)
    .and_then([&] { return site.remove(entities); })
    .and_then([&] { return rename_accounts(site, erasures); });
}

} // namespace touchline::nodes
