#include "nodes/erasure/erasure_steps.hpp"

#include "actors/runtime/entities/erasure_ledger.hpp"
#include "actors/runtime/entities/redaction_editor.hpp"
#include "actors/runtime/partitions/storage_refusal.hpp"
#include "nodes/erasure/erased_accounts.hpp"
#include "nodes/erasure/erasure_search.hpp"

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
  rewrite_phase(const erasure_site& site, erasure_search found)
    : site_{site},
      request_{std::move(found.request)},
      redactor_{std::make_shared<const person_redactor>(request_)},
      clean_positions_{std::move(found.clean_positions)},
      scanned_positions_{std::move(found.scanned_positions)},
      matches_{std::move(found.matches)} {
    for (const auto& x : request_.renames())
      matches_.insert(x.account());
  }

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
    const auto entities = site_.catch_up().and_then(list);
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
    const auto is_found
      = editor.edit_tombstone(remains.tombstone).has_value()
        || std::ranges::any_of(remains.dead_letters, [&editor](const auto& bytes) {
             return editor.edit_dead_letter(bytes).has_value();
           });
    const auto last = store.last_position(address);
    if (!last)
      return tl::unexpected{last.error()};
    if (is_found || *last == clean_positions_[address])
      return is_found;
    if (auto in_records = is_in_records(address, editor); !in_records || *in_records)
      return in_records;
    clean_positions_[address] = *last;
    // A snapshot of clean records is outdated only after an interrupted rewrite. Rebuilding it once
    // is enough, whatever it then contains.
    if (!checked_snapshots_.insert(address).second)
      return false;
    return store.read_snapshot(address).map([&](const auto& stored) {
      return stored && (!is_renaming() || has_match(stored->bytes))
             && editor.is_in_snapshot(stored->bytes);
    });
  }

  storage::result<bool> is_in_records(const std::string& address,
                                      actors::redaction_editor& editor) {
    const auto scanned = is_renaming() ? UINT64_MAX : scanned_positions_[address];
    auto is_found = false;
    Record record;
    const auto visit = [&](uint64_t at, std::string_view bytes) {
      // The editor needs a deferred command's record to read its answer.
      if (at > scanned || has_match(bytes)
          || (record.ParseFromArray(bytes.data(), static_cast<int>(bytes.size()))
              && record.deferred()))
        is_found = editor.edit_record(at, bytes).has_value();
      return !is_found;
    };
    return read_whole_stream(site_.store, address, visit).map([&is_found] { return is_found; });
  }

  /// A request that only renames accounts changes nothing that lacks their user names.
  bool is_renaming() const { return request_.subjects().empty(); }

  bool has_match(std::string_view bytes) const {
    return std::ranges::any_of(
      matches_, [bytes](const auto& x) { return bytes.find(x) != std::string_view::npos; });
  }

  const erasure_site& site_;
  EntityRedact request_;
  std::shared_ptr<const person_redactor> redactor_;
  /// The last position of each stream that had none of the people.
  std::map<std::string, uint64_t> clean_positions_;
  /// See `erasure_search`.
  std::map<std::string, uint64_t> scanned_positions_;
  std::set<std::string> matches_;
  std::set<std::string> checked_snapshots_;
};

/// Details are known only from the messages that identify their owner. Those are changed last, so
/// that a later attempt can find the details again after a crash.
tl::expected<void, refusal> remove_people(const erasure_site& site,
                                          std::span<const Erasure> erasures) {
  const auto& tenant = erasures.front().tenant();
  auto found = search_tenant(site.store, erasures, site.stop);
  if (!found)
    return tl::unexpected{actors::to_refusal(found.error())};
  const auto run = [&](bool keeps_identified) {
    found->request.set_keeps_identified(keeps_identified);
    return rewrite_phase{site, *found}.run([&] { return entities_of_tenant(site.store, tenant); });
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
  const auto plan = site.catch_up().and_then([&] { return plan_renaming(site.store, erasures); });
  if (!plan)
    return tl::unexpected{actors::to_refusal(plan.error())};
  if (plan->renames.renames().empty())
    return {};
  auto in_ledger = plan->renames;
  in_ledger.set_address(std::string{actors::erasure_ledger_address});
  const auto list = [&] { return entities_with_accounts(site.store, erasures.front().tenant()); };
  return redact_each(site, plan->first)
    .and_then([&] {
      return rewrite_phase{site, {plan->renames, {}, {}, {}}}.run(list);
    })
    .and_then([&] { return redact_each(site, plan->last); })
    .and_then([&] { return site.redact(in_ledger); });
}

} // namespace

/// Entities are deleted after the rewrite, because they hold the names and details to look for.
tl::expected<void, refusal> run_erasure_steps(const erasure_site& site,
                                              std::vector<Erasure> erasures) {
  if (auto added = site.catch_up().and_then([&] { return add_user_names(site.store, erasures); });
      !added)
    return tl::unexpected{actors::to_refusal(added.error())};
  std::vector<std::string> entities;
  for (const auto& erasure : erasures)
    entities.insert(entities.end(), erasure.entities().begin(), erasure.entities().end());
  return remove_people(site, erasures)
    .and_then([&] { return site.remove(entities); })
    .and_then([&] { return rename_accounts(site, erasures); });
}

} // namespace touchline::nodes
