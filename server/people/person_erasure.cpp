#include "server/people/person_erasure.hpp"

#include "actors/league/league_accounts/league_accounts.hpp"
#include "actors/runtime/partitions/storage_refusal.hpp"
#include "messages/league/privacy/removed_person.hpp"
#include "messages/runtime/person_matcher.hpp"
#include "messages/runtime/revision.hpp"
#include "nodes/access/league_access.hpp"
#include "nodes/access/node_request.hpp"
#include "nodes/cluster/membership/cluster_map.hpp"
#include "nodes/cluster/membership/map_revisions.hpp"
#include "nodes/erasure/erasure_job.hpp"
#include "nodes/erasure/person_survey.hpp"
#include "nodes/erasure/stored_erasures.hpp"
#include "nodes/records/stored_state.hpp"
#include "server/people/account_holders.hpp"
#include "server/people/applicants.hpp"
#include "server/people/applications.hpp"
#include "server/people/person_release.hpp"

#include <algorithm>

namespace touchline::people {

namespace {

/// The accounts of the read-only links that the person's own accounts have made.
tl::expected<std::vector<std::string>, refusal> link_accounts(const storage::store& from,
                                                              const person& who) {
  std::vector<std::string> out;
  for (const auto& key : who.keys) {
    if (key.kind != key_kind::account)
      continue;
    const auto found
      = nodes::addresses_with(from, account_address(key.id).append(actors::link_account_part));
    if (!found)
      return refuse(UNAVAILABLE, found.error());
    for (const auto& address : *found)
      if (is_link_account(address))
        out.push_back(address.substr(account_address({}).size()));
  }
  return out;
}

bool is_erasure_of(const Erasure& erasure, const std::vector<std::string>& tenants,
                   const std::string& name, const std::string& id) {
  const auto listed_id = id.find('/') == std::string::npos ? '#' + id : id;
  return std::ranges::count(tenants, erasure.tenant()) > 0
         && identifies(erasure.subject(), {listed_id, name, {}});
}

tl::expected<uint32_t, refusal> revision_for_erasure(nodes::league_access& access) {
  cluster::Request question;
  question.set_map(true);
  return nodes::ask_node(access, question).map([](const auto& reply) {
    return cluster::finished_revision(reply.map());
  });
}

/// Whether a queued erasure already removes all of the person's keys and these words. Some of the
/// directory's ids change while the records are rewritten, so one of those is enough.
bool covers_request(const Erasure& queued, const person& who,
                    const std::vector<std::string>& also) {
  const auto& subject = queued.subject();
  const auto is_covered
    = [&](const std::string& id) { return id.starts_with('#') || has_person_id(subject, id); };
  return std::ranges::any_of(who.ids, [&](auto& id) { return has_person_id(subject, '#' + id); })
         && std::ranges::all_of(query_for(queued.tenant(), who, {}).ids, is_covered)
         && std::ranges::all_of(also, [&](auto& x) { return mentions(subject, hashed_words{x}); });
}

/// One erasure for each tenant that does not have one under way. The person's own tenant comes
/// last, so that they can still be found after an interruption.
tl::expected<std::vector<Erasure>, refusal> erasures_to_order(nodes::league_access& access,
                                                              const people_directory& directory,
                                                              const person& who,
                                                              const erasure_request& request) {
  const auto links = link_accounts(access.store(), who);
  const auto queue = links.and_then([&](const auto&) { return nodes::pending_erasures(access); });
  if (!queue)
    return tl::unexpected{queue.error()};
  auto tenants = directory.tenants;
  for (const auto& queued : queue->pending())
    if (queued.stage() == ERASURE_ORDERED && covers_request(queued, who, request.also))
      std::erase(tenants, queued.tenant());
  std::ranges::stable_partition(
    tenants, [&who](const auto& x) { return who.keys.empty() || x != who.keys.front().tenant; });
  std::vector<Erasure> out;
  for (const auto& tenant : tenants) {
    auto query = query_for(tenant, who, request.also);
    query.shared_ids.insert(query.shared_ids.end(), links->begin(), links->end());
    const auto traces = directory.records.at(tenant).traces.about(query);
    auto& erasure = out.emplace_back(nodes::erasure_of(query, traces.sightings));
    spare_other_applicants(*erasure.mutable_subject(), traces, who);
    erasure.set_ordered_by(request.by.account);
    for (const auto& key : who.keys)
      if (key.kind == key_kind::account && key.tenant == tenant)
        erasure.add_entities(account_address(key.id));
    for (const auto& account : *links)
      if (account.starts_with(tenant + '/'))
        erasure.add_entities(account_address(account));
  }
  return out;
}

} // namespace

tl::expected<nodes::person_survey, refusal> survey(const storage::store& from,
                                                   const people_directory& directory,
                                                   const person& who,
                                                   const std::vector<std::string>& also,
                                                   std::string_view type) {
  nodes::person_survey out;
  for (const auto& [tenant, records] : directory.records) {
    const auto query = query_for(tenant, who, also);
    const auto traces = traces_of(directory, tenant, who, also);
    auto found = type.empty()
                   ? nodes::survey_person(from, query, traces.sightings)
                   : nodes::survey_person(from, query, traces.sightings, traces.entities(type));
    if (!found)
      return tl::unexpected{actors::to_refusal(found.error())};
    const auto others = spare_other_applicants(*found->erasure.mutable_subject(), traces, who);
    std::erase_if(found->findings,
                  [&others](const auto& x) { return x.is_by_name && others.contains(x.address); });
    out.names.merge(found->names);
    out.details.merge(found->details);
    std::ranges::move(found->findings, std::back_inserter(out.findings));
    out.omitted += found->omitted;
  }
  std::ranges::stable_sort(out.findings, {}, &nodes::person_finding::first_ms);
  return out;
}

tl::expected<bool, refusal> can_edit_texts(nodes::league_access& access) {
  return revision_for_erasure(access).map(declared_revisions).map(has_runtime_0_4);
}

tl::expected<mention_list, refusal> planned_mentions(const storage::store& from,
                                                     const people_directory& directory,
                                                     const person& who,
                                                     const erasure_request& request,
                                                     bool can_edit) {
  if (!can_edit && !request.choices.empty())
    return tl::unexpected{needs_finished_upgrade("choices for single texts")};
  auto list = find_mentions(from, directory, who, request.also);
  if (!can_edit)
    use_default_actions(list);
  if (auto refused = apply_choices(list, request.choices))
    return tl::unexpected{std::move(*refused)};
  return list;
}

/// Everything is checked first, so that nobody is released for an erasure that cannot be ordered.
tl::expected<ordered_erasure, refusal> erase_person(nodes::league_access& access,
                                                    const people_directory& directory,
                                                    const person& who,
                                                    const erasure_request& request) {
  if (auto refused = nodes::check_classified())
    return tl::unexpected{std::move(*refused)};
  const auto revision = revision_for_erasure(access);
  if (!revision)
    return tl::unexpected{revision.error()};
  if (!cluster::has_archive(*revision))
    return tl::unexpected{needs_finished_upgrade("erasure")};
  auto erasures = erasures_to_order(access, directory, who, request);
  if (!erasures || erasures->empty())
    return erasures.map([](const auto&) { return ordered_erasure{}; });
  const auto can_edit = can_edit_texts(access);
  const auto list = can_edit.and_then(
    [&](bool x) { return planned_mentions(access.store(), directory, who, request, x); });
  if (!list)
    return tl::unexpected{list.error()};
  for (auto& erasure : *erasures)
    if (auto refused
        = *can_edit ? add_edits(*erasure.mutable_subject(), erasure.tenant(), *list) : std::nullopt)
      return tl::unexpected{std::move(*refused)};
  auto applications = applications_of(access.store(), directory, who);
  if (!applications)
    return tl::unexpected{applications.error()};
  // Release 0.4.0 would erase the other applicants too.
  if (std::erase_if(*applications, [](const auto& x) { return x.is_kept(); }) > 0
      && declared_revisions(*revision).runtime <= touchline_0_4)
    return tl::unexpected{needs_finished_upgrade("erasure of an applicant's namesake")};
  for (auto& erasure : *erasures)
    for (const auto& x : *applications)
      if (x.tenant == erasure.tenant())
        erasure.add_entities(x.address);
  auto unreleased = release_places(access, *applications, request.by).and_then([&] {
    return release_person(access, directory, who, request.by);
  });
  if (!unreleased)
    return tl::unexpected{std::move(unreleased.error())};
  ordered_erasure out{{}, std::move(*unreleased)};
  for (const auto& erasure : *erasures) {
    if (auto done = nodes::order_erasure(access, erasure); !done)
      return tl::unexpected{std::move(done.error())};
    out.ids.push_back(erasure.subject().id());
  }
  return out;
}

tl::expected<std::vector<Erasure>, refusal> erasures_of(const storage::store& from,
                                                        const std::vector<std::string>& tenants,
                                                        const std::string& name,
                                                        const std::string& id) {
  auto all = nodes::read_erasures(from);
  if (!all)
    return tl::unexpected{actors::to_refusal(all.error())};
  std::erase_if(*all, [&](const Erasure& x) { return !is_erasure_of(x, tenants, name, id); });
  return std::move(*all);
}

/// The store can lag behind the queue, so it only says whether there ever was an erasure.
tl::expected<ErasureStage, refusal> erasure_stage(nodes::league_access& access,
                                                  const std::vector<std::string>& tenants,
                                                  const std::string& id) {
  const auto stored = erasures_of(access.store(), tenants, {}, id);
  const auto queue = stored.and_then([&](const auto&) { return nodes::pending_erasures(access); });
  if (!queue)
    return tl::unexpected{queue.error()};
  auto stage = ERASURE_COMPLETE;
  for (const auto& erasure : queue->pending())
    if (is_erasure_of(erasure, tenants, {}, id))
      stage = std::min(stage, erasure.stage());
  if (stage == ERASURE_COMPLETE && stored->empty())
    return refuse(NOT_FOUND,
                  phrase("people.no-erasure", "This person's erasure has not been ordered."));
  return stage;
}

} // namespace touchline::people
