#include "server/shared/structure/entry_views.hpp"

#include "actors/league/entries/entry_places.hpp"
#include "actors/league/entries/entry_rules.hpp"
#include "actors/league/entries/entry_workflow.hpp"
#include "actors/league/entries/erased_applicant.hpp"

namespace touchline::server {

namespace {

rows<EntryForm> entry_form_rows(const std::string&, const actors::EntryRegisterState& state) {
  rows<EntryForm> out;
  for (const auto& x : state.forms())
    out.push_back({x.form(), actors::counted_form(state, x)});
  return out;
}

rows<EntryPlace> entered_team_rows(const std::string&, const actors::EntryRegisterState& state) {
  rows<EntryPlace> out;
  for (const auto& x : state.places())
    if (!x.team().empty() && !x.cancelled())
      out.push_back({{x.form(), x.team()}, x});
  return out;
}

rows<EntryPlace> cancelled_entry_rows(const std::string&, const actors::EntryRegisterState& state) {
  rows<EntryPlace> out;
  for (const auto& x : state.places())
    if (x.cancelled())
      out.push_back({{x.form(), x.team()}, x});
  return out;
}

rows<EntryPlace> held_place_rows(const std::string&, const actors::EntryRegisterState& state) {
  rows<EntryPlace> out;
  for (const auto& x : state.places())
    if (x.team().empty())
      out.push_back({{x.form(), x.application()}, x});
  return out;
}

rows<RenewalAnswer> renewal_rows(const std::string&, const actors::EntryRegisterState& state) {
  rows<RenewalAnswer> out;
  for (const auto& x : state.answers())
    out.push_back({{x.form(), x.team()}, x});
  return out;
}

rows<EntryApplication> application_rows(const std::string&, const EntryApplication& entry) {
  rows<EntryApplication> out;
  if (actors::is_erased(entry))
    out.push_back({"erased", entry});
  else if (entry.stage() == EntryApplication::UNCONFIRMED)
    out.push_back({"unconfirmed", {}});
  else if (entry.stage() != EntryApplication::EXPIRED)
    out.push_back({{"confirmed", entry.confirmed_ms()}, entry});
  if (actors::is_undecided(entry) && !actors::is_erased(entry))
    out.push_back({{"undecided", entry.form()}, {}});
  return out;
}

} // namespace

void add_entry_views(application& app) {
  app.view(entry_form_view, "entries", entry_form_rows);
  app.view(entered_team_view, "entries", entered_team_rows);
  app.view(cancelled_entry_view, "entries", cancelled_entry_rows);
  app.view(held_place_view, "entries", held_place_rows);
  app.view(renewal_view, "entries", renewal_rows);
  app.view(application_view, "entry", application_rows);
}

tl::expected<std::vector<EntryForm>, refusal> read_entry_forms(view_reader& views,
                                                               const std::string& pyramid,
                                                               int64_t now_ms) {
  auto forms = read_entry_rows(views, entry_form_view, pyramid);
  if (forms)
    for (auto& x : *forms)
      x.set_open(actors::is_form_open(x, now_ms));
  return forms;
}

} // namespace touchline::server
