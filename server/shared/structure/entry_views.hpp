// The views of entry forms, their applications and clubs' answers. Each is grouped by league.
#pragma once

#include "messages/league/entries/entry_applications.hpp"
#include "messages/league/entries/entry_forms.hpp"
#include "server/shared/structure/league_view.hpp"
#include "touchline/view.hpp"

#include <string>
#include <vector>

namespace touchline::server {

/// By number.
inline constexpr view<EntryForm> entry_form_view{"entry-forms", league_group};
/// The places of approved teams, by form.
inline constexpr view<EntryPlace> entered_team_view{"entered-teams", league_group};
/// Cancelled entries, by form.
inline constexpr view<EntryPlace> cancelled_entry_view{"cancelled-entries", league_group};
/// The places of undecided applications, by form.
inline constexpr view<EntryPlace> held_place_view{"held-places", league_group};
/// By form.
inline constexpr view<RenewalAnswer> renewal_view{"renewals", league_group};
/// By "confirmed" and the time, or by "erased". Empty rows for counting are by "unconfirmed",
/// and by "undecided" and the form.
inline constexpr view<EntryApplication> application_view{"applications", league_group};

void add_entry_views(application& app);

/// All rows whose key begins with `prefix`.
template <class Row>
tl::expected<std::vector<Row>, refusal> read_entry_rows(view_reader& views, const view<Row>& of,
                                                        const view_key& prefix) {
  std::vector<Row> out;
  const auto done = views.each(of, {.prefix = prefix, .limit = max_page_rows}, [&out](Row& x) {
    out.push_back(std::move(x));
    return true;
  });
  if (!done)
    return tl::unexpected{done.error()};
  return out;
}

/// A league's forms, with `open` set for this time.
tl::expected<std::vector<EntryForm>, refusal> read_entry_forms(view_reader& views,
                                                               const std::string& pyramid,
                                                               int64_t now_ms);

/// Whether anyone may see a form that `read_entry_forms` returned.
inline bool is_public_form(const EntryForm& form) {
  return form.open() && form.terms().kind() != EntryTerms::RENEWAL;
}

} // namespace touchline::server
