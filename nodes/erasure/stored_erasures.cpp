#include "nodes/erasure/stored_erasures.hpp"

#include "actors/runtime/erasure_ledger.hpp"
#include "actors/runtime/redaction_editor.hpp"
#include "nodes/erasure/subject.hpp"

#include <map>
#include <set>
#include <utility>

namespace touchline::nodes {

namespace {

/// Returns whether anything changed.
storage::result<bool> rewrite_in_store(storage::store& from, const std::string& address,
                                       const std::shared_ptr<const person_redactor>& redactor) {
  storage::archive_request request;
  request.rewrite = {address, [&address, &redactor] {
                       return std::make_unique<actors::redaction_editor>(address, redactor);
                     }};
  for (auto is_changed = false;;) {
    const auto step = from.plan_archiving(request);
    if (!step)
      return tl::unexpected{step.error()};
    if (step->batch.empty())
      return is_changed;
    if (auto written = from.commit({&step->batch, 1}); !written)
      return tl::unexpected{std::move(written.error())};
    is_changed = true;
    if (step->at_end)
      return true;
  }
}

storage::result<void> erase_in_tenant(storage::store& from, const std::string& tenant,
                                      std::vector<ErasureSubject> subjects,
                                      std::set<std::string>& changed) {
  const auto people = read_sightings(from, tenant);
  const auto entities = entities_of_tenant(from, tenant);
  if (!people || !entities)
    return tl::unexpected{!people ? people.error() : entities.error()};
  for (auto& subject : subjects)
    complete_subject(subject, *people);
  for (const auto keeps_identified : {true, false}) {
    const auto redactor = std::make_shared<const person_redactor>(subjects, keeps_identified);
    for (const auto& [address, remains] : *entities) {
      const auto is_changed = rewrite_in_store(from, address, redactor);
      if (!is_changed)
        return tl::unexpected{is_changed.error()};
      if (*is_changed)
        changed.insert(address);
    }
  }
  return {};
}

} // namespace

storage::result<std::vector<Erasure>> read_erasures(const storage::store& from) {
  std::vector<Erasure> out;
  std::map<std::string, size_t> places;
  const auto apply = [&](const ErasureEvent& event) {
    const auto& id = event.has_ordered() ? event.ordered().subject().id() : event.advanced().id();
    if (event.has_ordered() && places.try_emplace(id, out.size()).second)
      out.emplace_back();
    if (const auto at = places.find(id); at != places.end() && event.has_ordered())
      out[at->second] = event.ordered();
    else if (at != places.end())
      out[at->second].set_stage(event.advanced().stage());
  };
  const auto visit = [&apply](uint64_t, std::string_view bytes) {
    Record record;
    record.ParseFromArray(bytes.data(), static_cast<int>(bytes.size()));
    for (const auto& stored : record.event())
      if (ErasureEvent event; event.ParseFromString(stored))
        apply(event);
    return true;
  };
  return read_whole_stream(from, std::string{actors::erasure_ledger_address}, visit).map([&out] {
    return std::move(out);
  });
}

storage::result<uint64_t> erase_in_store(storage::store& from, std::span<const Erasure> erasures) {
  std::map<std::string, std::vector<ErasureSubject>> by_tenant;
  for (const auto& erasure : erasures)
    by_tenant[erasure.tenant()].push_back(erasure.subject());
  std::set<std::string> changed;
  for (auto& [tenant, subjects] : by_tenant)
    if (auto done = erase_in_tenant(from, tenant, std::move(subjects), changed); !done)
      return tl::unexpected{std::move(done.error())};
  return changed.size();
}

} // namespace touchline::nodes
