// The words of a readable export, in the order in which it shows them.
#pragma once

#include "messages/runtime/text.hpp"

#include <array>

namespace touchline::people {

struct export_label {
  /// A name or a value in the JSON export.
  const char* key;
  field_name words;
};

inline constexpr auto fact_labels = std::to_array<export_label>({
  {"id", field_name{"person.fact-id", "ID"}},
  {"name", field_name{"person.fact-name", "Name"}},
  {"earlier_names", field_name{"person.fact-earlier-names", "Other spellings"}},
  {"date_of_birth", field_name{"person.fact-date-of-birth", "Date of birth"}},
  {"roles", field_name{"person.fact-roles", "Roles"}},
  {"left", field_name{"person.fact-left", "Left the league"}},
  {"details", field_name{"person.fact-details", "Details, including earlier ones"}},
});

inline constexpr auto section_labels = std::to_array<export_label>({
  {"teams", field_name{"person.section-teams", "Teams"}},
  {"transfers", field_name{"person.section-transfers", "Transfers"}},
  {"registrations", field_name{"person.section-registrations", "Registrations"}},
  {"line_ups", field_name{"person.section-line-ups", "Line-ups"}},
  {"goals", field_name{"person.section-goals", "Goals"}},
  {"cards", field_name{"person.section-cards", "Cards"}},
  {"suspensions", field_name{"person.section-suspensions", "Suspensions"}},
  {"appointments", field_name{"person.section-appointments", "Referee appointments"}},
  {"unavailable", field_name{"person.section-unavailable", "Unavailable dates"}},
  {"accounts", field_name{"person.section-accounts", "Accounts"}},
  {"emails", field_name{"person.section-emails", "Emails"}},
  {"privacy", field_name{"person.section-privacy", "Privacy choices"}},
  {"texts", field_name{"person.section-texts", "Texts that mention this person"}},
});

inline constexpr auto column_labels = std::to_array<export_label>({
  {"date", field_name{"person.column-date", "Date"}},
  {"last_date", field_name{"person.column-last-date", "Until"}},
  {"competition", field_name{"person.column-competition", "Competition"}},
  {"season", field_name{"person.column-season", "Season"}},
  {"home", field_name{"person.column-home", "Home team"}},
  {"away", field_name{"person.column-away", "Away team"}},
  {"team", field_name{"person.column-team", "Team"}},
  {"from_team", field_name{"person.column-from-team", "From"}},
  {"to_team", field_name{"person.column-to-team", "To"}},
  {"joined", field_name{"person.column-joined", "Joined"}},
  {"left", field_name{"person.column-left", "Left"}},
  {"account", field_name{"person.column-account", "User name"}},
  {"status", field_name{"person.column-status", "Status"}},
  {"minute", field_name{"person.column-minute", "Minute"}},
  {"matches", field_name{"person.column-matches", "Matches"}},
  {"matches_left", field_name{"person.column-matches-left", "Matches left"}},
  {"email", field_name{"person.column-email", "Email address"}},
  {"contact", field_name{"person.column-contact", "Contact details"}},
  {"topic", field_name{"person.column-topic", "Topic"}},
  {"reason", field_name{"person.column-reason", "Reason"}},
  {"text", field_name{"person.column-text", "Text"}},
});

inline constexpr auto value_labels = std::to_array<export_label>({
  {"player", field_name{"person.value-player", "Player"}},
  {"referee", field_name{"person.value-referee", "Referee"}},
  {"official", field_name{"person.value-official", "Club official"}},
  {"administrator", field_name{"person.value-administrator", "Administrator"}},
  {"sponsor", field_name{"person.value-sponsor", "Sponsor"}},
  {"viewer", field_name{"person.value-viewer", "Viewer"}},
  {"STARTED", field_name{"person.value-started", "Started"}},
  {"SUBSTITUTE", field_name{"person.value-substitute", "Substitute"}},
  {"YELLOW", field_name{"person.value-yellow", "Yellow card"}},
  {"SECOND_YELLOW", field_name{"person.value-second-yellow", "Second yellow card"}},
  {"RED", field_name{"person.value-red", "Red card"}},
  {"APPOINTED", field_name{"person.value-appointed", "Appointed"}},
  {"ACCEPTED", field_name{"person.value-accepted", "Accepted"}},
  {"REFUSED", field_name{"person.value-refused", "Declined"}},
  {"PENDING", field_name{"person.value-pending", "Pending"}},
  {"REGISTERED", field_name{"person.value-registered", "Registered"}},
  {"REJECTED", field_name{"person.value-rejected", "Rejected"}},
  {"OWN_GOAL", field_name{"person.value-own-goal", "Own goal"}},
  {"PENALTY", field_name{"person.value-penalty", "Penalty"}},
  {"HIDDEN", field_name{"person.value-hidden", "Hidden from the public"}},
  {"UNSUBSCRIBED", field_name{"person.value-unsubscribed", "Unsubscribed"}},
  {"ACTIVE", field_name{"person.value-active", "Active"}},
  {"SUSPENDED", field_name{"person.value-suspended", "Suspended"}},
  {"FORMER", field_name{"person.value-former", "No longer theirs"}},
  {"COMPLETED", field_name{"person.value-completed", "Completed"}},
  {"CANCELLED", field_name{"person.value-cancelled", "Cancelled"}},
  {"INVITATIONS", field_name{"person.value-invitations", "Invitation"}},
  {"LOST_PASSWORDS", field_name{"person.value-lost-passwords", "Password reset"}},
  {"MOVED_MATCHES", field_name{"person.value-moved-matches", "Rearranged matches"}},
  {"MISSING_RESULTS", field_name{"person.value-missing-results", "Missing results"}},
  {"WEEKLY_SHEET", field_name{"person.value-weekly-sheet", "Weekly summary"}},
  {"APPOINTMENTS", field_name{"person.value-appointments", "Referee appointments"}},
  {"CHANGE_REQUESTS", field_name{"person.value-change-requests", "Requests to rearrange"}},
  {"UNCONFIRMED_REPORTS", field_name{"person.value-unconfirmed-reports", "Scores to confirm"}},
  {"DISPUTED_REPORTS", field_name{"person.value-disputed-reports", "Disputed scores"}},
  {"OFFERS", field_name{"person.value-offers", "Transfer offers"}},
  {"SUSPENSIONS", field_name{"person.value-suspensions", "Suspensions"}},
  {"ADMIN_TASKS", field_name{"person.value-admin-tasks", "Administrators' tasks"}},
  {"NOTICES", field_name{"person.value-notices", "Notices"}},
});

} // namespace touchline::people
