#include "nodes/erasure/tenant_rewrite.hpp"

#include "actors/runtime/redaction_editor.hpp"
#include "actors/runtime/storage_refusal.hpp"
#include "actors/runtime/tenant_loader.hpp"
#include "nodes/erasure/subject.hpp"
#include "nodes/security/password.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

namespace touchline::nodes {

namespace {

constexpr int64_t rewrite_settle_ms = 5'000;
constexpr size_t rewrite_id_bytes = 16;

/// One value of `EntityRedact::keeps_identified`, applied to all entities of a tenant.
class rewrite_phase {
public:
  rewrite_phase(league_access& access, actors::client& client,
                const std::vector<ErasureSubject>& subjects, bool keeps_identified)
    : access_{access},
      client_{client},
      redactor_{std::make_shared<const person_redactor>(subjects, keeps_identified)} {
    request_.mutable_subjects()->Add(subjects.begin(), subjects.end());
    request_.set_keeps_identified(keeps_identified);
  }

  tl::expected<void, refusal> run(const std::string& tenant, const std::function<bool()>& stop) {
    for (int round = 0; round < max_rewrite_rounds; ++round) {
      const auto is_clean = run_round(tenant, stop);
      if (!is_clean || *is_clean)
        return is_clean.map([](bool) {});
    }
    return refuse(UNAVAILABLE, "The person is still being written to the records. Stop any program "
                               "that sends their name; the erasure then continues.");
  }

private:
  /// True if it found nothing.
  tl::expected<bool, refusal> run_round(const std::string& tenant,
                                        const std::function<bool()>& stop) {
    // Makes committed records readable. Another tenant's flows may be stuck, so it may time out.
    access_.settle(rewrite_settle_ms);
    const auto entities = entities_of_tenant(access_.store(), tenant);
    if (!entities)
      return tl::unexpected{actors::to_refusal(entities.error())};
    auto is_clean = true;
    for (const auto& [address, remains] : *entities) {
      if (stop && stop())
        return refuse(UNAVAILABLE, "The erasure was interrupted. A running server continues it.");
      const auto is_found = has_people(address, remains);
      if (!is_found)
        return tl::unexpected{actors::to_refusal(is_found.error())};
      if (auto done = *is_found ? redact(address) : tl::expected<void, refusal>{}; !done)
        return tl::unexpected{std::move(done.error())};
      is_clean = is_clean && !*is_found;
    }
    return is_clean;
  }

  storage::result<bool> has_people(const std::string& address, const entity_remains& remains) {
    const auto& store = access_.store();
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

  tl::expected<void, refusal> redact(const std::string& address) {
    const auto& routes = access_.routes();
    request_.set_address(address);
    request_.set_loader(actors::loader_key(routes.index_of(address), routes.partitions()));
    const auto reply = client_.ask(random_hex(rewrite_id_bytes), request_);
    if (!reply.ok())
      return refuse(reply.code, reply.text);
    return {};
  }

  league_access& access_;
  actors::client& client_;
  std::shared_ptr<const person_redactor> redactor_;
  EntityRedact request_;
  /// The last position of each stream that had none of the people.
  std::map<std::string, uint64_t> clean_positions_;
  std::set<std::string> checked_snapshots_;
};

} // namespace

/// Details are known only from the messages that identify their owner. Those are changed last, so
/// that a later attempt can find the details again after a crash.
tl::expected<void, refusal> rewrite_tenant(league_access& access, actors::client& client,
                                           const std::string& tenant,
                                           std::vector<ErasureSubject> subjects,
                                           const std::function<bool()>& stop) {
  access.settle(rewrite_settle_ms);
  const auto people = read_sightings(access.store(), tenant);
  if (!people)
    return tl::unexpected{actors::to_refusal(people.error())};
  for (auto& subject : subjects)
    complete_subject(subject, *people);
  return rewrite_phase{access, client, subjects, true}.run(tenant, stop).and_then([&] {
    return rewrite_phase{access, client, subjects, false}.run(tenant, stop);
  });
}

} // namespace touchline::nodes
