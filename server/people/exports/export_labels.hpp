// The words of a readable export, in the order in which it shows them.
#pragma once

#include "messages/runtime/text.hpp"

#include <array>
#include <string>
#include <string_view>

namespace touchline::people {

struct export_label {
  /// A name or a value in the JSON export.
  const char* key;
  field_name words;
};

/// Whether a list that is separated by spaces has this word.
inline bool is_listed(std::string_view list, const std::string& word) {
  return (' ' + std::string{list} + ' ').find(' ' + word + ' ') != std::string::npos;
}

// Words that more than one list uses.
inline constexpr field_name fact_name_words{"person.fact-name", "Name"};
inline constexpr field_name fact_date_of_birth_words{"person.fact-date-of-birth", "Date of birth"};
inline constexpr field_name column_date_words{"person.column-date", "Date"};
inline constexpr field_name column_competition_words{"person.column-competition", "Competition"};
inline constexpr field_name column_season_words{"person.column-season", "Season"};
inline constexpr field_name column_team_words{"person.column-team", "Team"};
inline constexpr field_name column_from_team_words{"person.column-from-team", "From"};
inline constexpr field_name column_to_team_words{"person.column-to-team", "To"};
inline constexpr field_name field_with_words{"person.field-with", "Other team"};
inline constexpr field_name column_status_words{"person.column-status", "Status"};
inline constexpr field_name field_age_words{"person.field-age", "Age check"};
inline constexpr field_name value_accepted_words{"person.value-accepted", "Accepted"};
inline constexpr field_name value_substitute_words{"person.value-substitute", "Substitute"};
inline constexpr field_name column_minute_words{"person.column-minute", "Minute"};
inline constexpr field_name value_penalty_words{"person.value-penalty", "Penalty"};
inline constexpr field_name value_own_goal_words{"person.value-own-goal", "Own goal"};
inline constexpr field_name section_goals_words{"person.section-goals", "Goals"};
inline constexpr field_name column_matches_words{"person.column-matches", "Matches"};
inline constexpr field_name column_matches_left_words{"person.column-matches-left", "Matches left"};
inline constexpr field_name value_refused_words{"person.value-refused", "Declined"};
inline constexpr field_name value_suspended_words{"person.value-suspended", "Suspended"};
inline constexpr field_name value_active_words{"person.value-active", "Active"};
inline constexpr field_name column_email_words{"person.column-email", "Email address"};
inline constexpr field_name column_contact_words{"person.column-contact", "Contact details"};
inline constexpr field_name value_unsubscribed_words{"person.value-unsubscribed", "Unsubscribed"};
inline constexpr field_name fact_left_words{"person.fact-left", "Left the league"};
inline constexpr field_name column_topic_words{"person.column-topic", "Topic"};
inline constexpr field_name column_text_words{"person.column-text", "Text"};
inline constexpr field_name column_reason_words{"person.column-reason", "Reason"};

inline constexpr auto fact_labels = std::to_array<export_label>({
  {"id", field_name{"person.fact-id", "ID"}},
  {"name", fact_name_words},
  {"earlier_names", field_name{"person.fact-earlier-names", "Other spellings"}},
  {"date_of_birth", fact_date_of_birth_words},
  {"roles", field_name{"person.fact-roles", "Roles"}},
  {"left", fact_left_words},
  {"details", field_name{"person.fact-details", "Details, including earlier ones"}},
});

inline constexpr auto section_labels = std::to_array<export_label>({
  {"teams", field_name{"person.section-teams", "Teams"}},
  {"transfers", field_name{"person.section-transfers", "Transfers"}},
  {"registrations", field_name{"person.section-registrations", "Registrations"}},
  {"line_ups", field_name{"person.section-line-ups", "Line-ups"}},
  {"goals", section_goals_words},
  {"cards", field_name{"person.section-cards", "Cards"}},
  {"suspensions", field_name{"person.section-suspensions", "Suspensions"}},
  {"appointments", field_name{"person.section-appointments", "Referee appointments"}},
  {"unavailable", field_name{"person.section-unavailable", "Unavailable dates"}},
  {"applications", field_name{"person.section-applications", "Applications"}},
  {"accounts", field_name{"person.section-accounts", "Accounts"}},
  {"emails", field_name{"person.section-emails", "Emails"}},
  {"privacy", field_name{"person.section-privacy", "Privacy choices"}},
  {"texts", field_name{"person.section-texts", "Texts that mention this person"}},
});

inline constexpr auto column_labels = std::to_array<export_label>({
  {"date", column_date_words},
  {"last_date", field_name{"person.column-last-date", "Until"}},
  {"competition", column_competition_words},
  {"season", column_season_words},
  {"home", field_name{"person.column-home", "Home team"}},
  {"away", field_name{"person.column-away", "Away team"}},
  {"form", field_name{"person.column-form", "Entry form"}},
  {"team", column_team_words},
  {"club", field_name{"person.column-club", "Club"}},
  {"ground", field_name{"person.column-ground", "Home ground"}},
  {"from_team", column_from_team_words},
  {"to_team", column_to_team_words},
  {"joined", field_name{"person.column-joined", "Joined"}},
  {"left", field_name{"person.column-left", "Left"}},
  {"account", field_name{"person.column-account", "User name"}},
  {"status", column_status_words},
  {"minute", column_minute_words},
  {"matches", column_matches_words},
  {"matches_left", column_matches_left_words},
  {"email", column_email_words},
  {"contact", column_contact_words},
  {"topic", column_topic_words},
  {"message", field_name{"person.column-message", "Message"}},
  {"reason", column_reason_words},
  {"text", column_text_words},
  {"place", field_name{"person.column-place", "Where"}},
});

/// A key can have several values, separated by spaces.
inline constexpr auto value_labels = std::to_array<export_label>({
  {"player", field_name{"person.value-player", "Player"}},
  {"referee", field_name{"person.value-referee", "Referee"}},
  {"official", field_name{"person.value-official", "Club official"}},
  {"administrator", field_name{"person.value-administrator", "Administrator"}},
  {"sponsor", field_name{"person.value-sponsor", "Sponsor"}},
  {"viewer", field_name{"person.value-viewer", "Viewer"}},
  {"applicant", field_name{"person.value-applicant", "Applicant"}},
  {"mentioned", field_name{"person.value-mentioned", "Named only in texts"}},
  {"UNCONFIRMED", field_name{"person.value-unconfirmed", "Email address not confirmed"}},
  {"WAITING", field_name{"person.value-waiting", "On the waiting list"}},
  {"APPROVED UNFINISHED", field_name{"person.value-approved", "Approved"}},
  {"WITHDRAWN", field_name{"person.value-withdrawn", "Withdrawn"}},
  {"EXPIRED", field_name{"person.value-expired", "Expired"}},
  {"STARTED", field_name{"person.value-started", "Starting line-up"}},
  {"SUBSTITUTE", value_substitute_words},
  {"YELLOW", field_name{"person.value-yellow", "Yellow card"}},
  {"SECOND_YELLOW", field_name{"person.value-second-yellow", "Second yellow card"}},
  {"RED", field_name{"person.value-red", "Red card"}},
  {"APPOINTED", field_name{"person.value-appointed", "Appointed"}},
  {"ACCEPTED", value_accepted_words},
  {"REFUSED", value_refused_words},
  {"PENDING", field_name{"person.value-pending", "Pending"}},
  {"REGISTERED", field_name{"person.value-registered", "Registered"}},
  {"REJECTED", field_name{"person.value-rejected", "Rejected"}},
  {"OWN_GOAL", value_own_goal_words},
  {"PENALTY", value_penalty_words},
  {"HIDDEN", field_name{"person.value-hidden", "Hidden from the public"}},
  {"UNSUBSCRIBED", value_unsubscribed_words},
  {"ACTIVE", value_active_words},
  {"SUSPENDED", value_suspended_words},
  {"FORMER", field_name{"person.value-former", "No longer theirs"}},
  {"ADD_TEAM", field_name{"person.value-team-added", "Can act for another team"}},
  {"REMOVE_TEAM", field_name{"person.value-team-removed", "No longer acts for a team"}},
  {"END_ACCESS", field_name{"person.value-access-ended", "Access ended"}},
  {"RESTORE_ACCESS", field_name{"person.value-access-restored", "Access restored"}},
  {"NO_CHANGE", field_name{"person.value-no-change", "No change"}},
  {"COMPLETED", field_name{"person.value-completed", "Completed"}},
  {"CANCELLED", field_name{"person.value-cancelled", "Cancelled"}},
  {"INVITATIONS", field_name{"person.value-invitations", "Invitation"}},
  {"LOST_PASSWORDS",
   field_name{"person.value-lost-passwords", "Password reset or security notice"}},
  {"MOVED_MATCHES", field_name{"person.value-moved-matches", "Rearranged matches"}},
  {"MISSING_RESULTS RESULT_REMINDER",
   field_name{"person.value-missing-results", "Missing results"}},
  {"WEEKLY_SHEET", field_name{"person.value-weekly-sheet", "Weekly summary"}},
  {"APPOINTMENTS APPOINTMENT_CHANGED APPOINTMENT_DECLINED",
   field_name{"person.value-appointments", "Referee appointments"}},
  {"CHANGE_REQUESTS REQUEST_ANSWERED REQUEST_OPEN",
   field_name{"person.value-change-requests", "Requests to rearrange"}},
  {"UNCONFIRMED_REPORTS SCORE_REMINDER SCORE_UNCONFIRMED",
   field_name{"person.value-unconfirmed-reports", "Scores to confirm"}},
  {"DISPUTED_REPORTS SCORE_DECIDED SCORE_DISPUTED",
   field_name{"person.value-disputed-reports", "Disputed scores"}},
  {"OFFERS TRANSFER_OFFER", field_name{"person.value-offers", "Transfer offers"}},
  {"SUSPENSIONS SUSPENDED_SIGNING SUSPENSION",
   field_name{"person.value-suspensions", "Suspensions"}},
  {"ADMIN_TASKS ERASURES_DUE REFEREE_NOTE REGISTRATIONS_PENDING WEBHOOK_PAUSED",
   field_name{"person.value-admin-tasks", "Administrators' tasks"}},
  {"NOTICES NOTICE", field_name{"person.value-notices", "Notices"}},
  {"PAYMENT_REMINDERS PAYMENT_DUE", field_name{"person.value-payments", "Payment reminders"}},
  {"GK", field_name{"person.choice-gk", "Goalkeeper"}},
  {"DF", field_name{"person.choice-df", "Defender"}},
  {"MF", field_name{"person.choice-mf", "Midfielder"}},
  {"FW", field_name{"person.choice-fw", "Forward"}},
  {"WANTED", field_name{"person.choice-wanted", "Requested"}},
  {"TOO_OLD", field_name{"person.choice-too-old", "Too old"}},
  {"TOO_YOUNG", field_name{"person.choice-too-young", "Too young"}},
  {"NO_DATE_OF_BIRTH", field_name{"person.choice-no-date-of-birth", "No date of birth"}},
  {"LEAGUE_ADMINISTRATOR",
   field_name{"person.choice-league-administrator", "League administrator"}},
  {"TEAM_OWNER", field_name{"person.choice-team-owner", "Team official"}},
  {"SPONSOR", field_name{"person.choice-sponsor", "Sponsor"}},
  {"VIEWER", field_name{"person.choice-viewer", "Referee or viewer"}},
  {"OPERATOR", field_name{"person.choice-operator", "Server administrator"}},
  {"MEMBER", field_name{"person.choice-member", "Member"}},
  {"en", field_name{"person.choice-en", "English"}},
  {"de", field_name{"person.choice-de", "German"}},
});

} // namespace touchline::people
