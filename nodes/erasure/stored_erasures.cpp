#include "nodes/erasure/stored_erasures.hpp"

#include "actors/runtime/entities/erasure_ledger.hpp"
#include "actors/runtime/entities/redaction_editor.hpp"
#include "actors/runtime/partitions/storage_refusal.hpp"
#include "nodes/erasure/erasure_steps.hpp"
#include "nodes/erasure/stored_tenant.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

namespace touchline::nodes {

namespace {

/// Adds the address to `changed` if anything changed.
storage::result<void> rewrite_in_store(storage::store& from, const EntityRedact& redaction,
                                       std::set<std::string>& changed) {
  storage::archive_request request;
  request.rewrite = actors::rewrite_of(redaction);
  for (auto at_end = false; !at_end;) {
    const auto step = from.plan_archiving(request);
    if (!step || step->batch.empty())
      return step.map([](const auto&) {});
    if (auto written = from.commit({&step->batch, 1}); !written)
      return written;
    changed.insert(redaction.address());
    at_end = step->at_end;
  }
  return {};
}

/// The erasures by tenant and oldest first, in groups that can share their passes. One that keeps a
/// text ends its group, because it would strike what a later erasure leaves of that text.
std::vector<std::vector<Erasure>> groups_in_order(std::span<const Erasure> erasures) {
  std::multimap<std::pair<std::string, int64_t>, const Erasure*> sorted;
  for (const auto& erasure : erasures)
    sorted.emplace(std::pair{erasure.tenant(), erasure.ordered_ms()}, &erasure);
  const auto keeps_text = [](const Erasure& x) {
    return std::ranges::count(x.subject().edits(), 0, &TextEdit::cuts_size) > 0;
  };
  std::vector<std::vector<Erasure>> out;
  for (const auto& [key, erasure] : sorted) {
    if (out.empty() || out.back().back().tenant() != key.first || keeps_text(out.back().back()))
      out.emplace_back();
    out.back().push_back(*erasure);
  }
  return out;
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
  std::set<std::string> changed;
  std::optional<storage::storage_error> failure;
  const auto redact = [&](const EntityRedact& request) {
    return rewrite_in_store(from, request, changed).map_error([&failure](const auto& error) {
      failure = error;
      return actors::to_refusal(error);
    });
  };
  const erasure_site site{from,
                          [] { return storage::result<void>{}; },
                          redact,
                          [](const auto&) { return tl::expected<void, refusal>{}; },
                          {}};
  for (auto& group : groups_in_order(erasures))
    if (auto done = run_erasure_steps(site, std::move(group)); !done)
      return tl::unexpected{
        failure.value_or(storage::storage_error{.text = done.error().text.text()})};
  return changed.size();
}

} // namespace touchline::nodes
