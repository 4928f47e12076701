#include "server/people/applications.hpp"

#include "actors/league/entries/entry_approval.hpp"
#include "actors/league/entries/entry_workflow.hpp"
#include "messages/runtime/person_matcher.hpp"
#include "server/people/applicants.hpp"
#include "server/people/person_query.hpp"
#include "touchline/entity_access.hpp"

#include <google/protobuf/empty.pb.h>

#include <algorithm>

namespace touchline::people {

namespace {

bool has_applications(const tenant_records& records) {
  const std::string prefix = "entry/";
  const auto first = records.entities.lower_bound(prefix);
  return first != records.entities.end() && first->first.starts_with(prefix);
}

/// The title of an application is its form's.
bool is_applicants_text(const nodes::PersonTrace::Value& value) {
  return value.kind() == FREE_TEXT && (value.field() == "text" || value.field() == "reason");
}

bool is_part_of_application(const nodes::PersonTrace& trace) {
  return trace.type() == "Applicant" || trace.type() == "EntryApplication"
         || trace.type() == "EntryReject";
}

} // namespace

EntryApplication application_in(const WorkflowState& state) {
  EntryApplication out;
  return out.ParseFromString(state.status().body()) ? out : EntryApplication{};
}

tl::expected<std::vector<stored_application>, refusal> applications_of(
  stored_entities from, const people_directory& directory, const person& who) {
  std::vector<stored_application> out;
  for (const auto& tenant : directory.tenants) {
    if (!has_applications(directory.records.at(tenant)))
      continue;
    const auto traces = traces_of(directory, tenant, who);
    std::map<std::string, int64_t> sent_ms;
    for (const auto* trace : traces.traces)
      if (is_applicant_with_name(traces.subject, trace->what))
        for (const auto& use : trace->uses)
          sent_ms.try_emplace(*use.address, use.first_ms);
    for (const auto& [address, time_ms] : sent_ms) {
      if (from.last_position(address) == 0U)
        continue;
      const auto details = from.state<WorkflowState>(address).map(application_in);
      if (!details)
        return refuse(UNAVAILABLE, details.error().text);
      out.push_back({tenant, address, *details, time_ms, has_sent(who, address)});
    }
  }
  std::ranges::stable_sort(out, {}, &stored_application::sent_ms);
  return out;
}

std::map<std::string, application_text> application_texts(
  const people_directory& directory, const std::string& tenant,
  const std::vector<stored_application>& applications, nodes::person_traces& traces) {
  std::map<std::string, application_text> out;
  if (applications.empty())
    return out;
  const auto application_at = [&applications](const nodes::trace_use& use) {
    const auto at = std::ranges::find(applications, *use.address, &stored_application::address);
    return at == applications.end() ? nullptr : &*at;
  };
  const auto& all = directory.records.at(tenant).traces.all();
  for (const auto& [bytes, trace] : all) {
    if (!is_part_of_application(trace.what))
      continue;
    for (const auto& use : trace.uses)
      for (const auto& value : trace.what.values())
        if (const auto* own = application_at(use); own && is_applicants_text(value)) {
          out[value.text()].is_certain |= own->is_certain;
          out[value.text()].is_kept |= own->is_kept();
        }
  }
  for (const auto& [bytes, trace] : all)
    for (const auto& value : trace.what.values()) {
      const auto at = is_struck_class(value.kind()) ? out.find(value.text()) : out.end();
      if (at == out.end())
        continue;
      at->second.is_shared |= !std::ranges::all_of(trace.uses, application_at);
      if (std::ranges::count(traces.traces, &trace) == 0)
        traces.traces.push_back(&trace);
    }
  return out;
}

tl::expected<void, refusal> release_places(entity_access& access,
                                           std::vector<stored_application> applications,
                                           const origin& by) {
  // Otherwise the person's waiting team would be offered the place of their other team.
  std::ranges::stable_partition(
    applications, [](const auto& x) { return x.details.stage() == EntryApplication::WAITING; });
  const auto client = access.client({by});
  for (const auto& x : applications) {
    if (!actors::is_undecided(x.details))
      continue;
    const auto done = client->ask(actors::settlement_of(x.details));
    // Release 0.4.0 refuses it. A gateway then frees the place later; see erased_applications.hpp.
    if (!done && done.error().code != UNSUPPORTED)
      return tl::unexpected{done.error()};
  }
  return {};
}

} // namespace touchline::people
