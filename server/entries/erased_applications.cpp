#include "server/entries/erased_applications.hpp"

#include "actors/league/entries/entry_approval.hpp"
#include "actors/league/entries/erased_applicant.hpp"
#include "messages/runtime/deletion.hpp"
#include "server/shared/structure/entry_views.hpp"
#include "touchline/entity_access.hpp"

#include <google/protobuf/empty.pb.h>

#include <algorithm>
#include <set>

namespace touchline::server {

namespace {

/// The view can lack an application that is being confirmed, so this asks the application itself.
bool is_erased_or_deleted(entity_client& client, const std::string& pyramid,
                          const std::string& application) {
  EntryGet question;
  question.set_pyramid(pyramid);
  question.set_application(application);
  const auto entry = client.ask(std::move(question));
  return entry ? actors::is_erased(*entry) : entry.error().code == NOT_FOUND;
}

/// Waiting ones come first, so that they are not offered each other's places.
std::vector<EntryPlace> places_without_applicant(view_reader& views, const std::string& pyramid) {
  auto places = read_entry_rows(views, held_place_view, pyramid);
  if (!places || places->empty())
    return {};
  const auto entries = read_entry_rows(views, application_view, {pyramid, "confirmed"});
  if (!entries)
    return {};
  std::set<std::string> present;
  for (const auto& x : *entries)
    present.insert(x.application());
  std::erase_if(*places, [&present](const auto& x) { return present.contains(x.application()); });
  std::ranges::stable_partition(*places, &EntryPlace::waiting);
  return std::move(*places);
}

} // namespace

void end_erased_applications(entity_client& client, view_reader& views,
                             const std::string& pyramid) {
  const auto send = [&client](auto message) { return client.ask(std::move(message)).has_value(); };
  for (const auto& place : places_without_applicant(views, pyramid)) {
    EntrySettle release;
    release.set_pyramid(pyramid);
    release.set_application(place.application());
    if (is_erased_or_deleted(client, pyramid, place.application()) && !send(std::move(release)))
      return;
  }
  for (const auto& x : read_entry_rows(views, application_view, {pyramid, "erased"})
                         .value_or(std::vector<EntryApplication>{})) {
    // Its approval can no longer be completed, so it must not prevent the form's removal.
    if (x.stage() == EntryApplication::UNFINISHED && !send(actors::settlement_of(x)))
      break;
    EntityDelete deletion;
    deletion.set_kind("entry");
    deletion.set_key(pyramid + '/' + x.application());
    if (!send(std::move(deletion)))
      break;
  }
}

tl::expected<std::vector<EntryForm>, refusal> read_forms_without_erased(view_reader& views,
                                                                        const std::string& pyramid,
                                                                        int64_t now_ms) {
  auto forms = read_entry_forms(views, pyramid, now_ms);
  if (!forms)
    return forms;
  for (auto& form : *forms) {
    if (form.taken() == 0)
      continue;
    const auto held = views.count(held_place_view, {.prefix = {pyramid, form.form()}});
    const auto present
      = views.count(application_view, {.prefix = {pyramid, "undecided", form.form()}});
    if (!held || !present)
      return tl::unexpected{held ? present.error() : held.error()};
    const auto erased = static_cast<uint32_t>(*held - std::min(*held, *present));
    // A freed place goes to the waiting list first.
    const auto from_waiting = std::min(erased, form.waiting());
    form.set_waiting(form.waiting() - from_waiting);
    form.set_taken(form.taken() - std::min(form.taken(), erased - from_waiting));
  }
  return forms;
}

} // namespace touchline::server
