// The words for stored records in a readable export. `export_html_test` fails for a stored message
// or field that can describe a person and is in none of these lists.
#pragma once

#include "server/people/exports/export_labels.hpp"

#include <cstdint>

namespace touchline::people {

/// The headings under which records are listed. Each key has message types, separated by spaces.
inline constexpr auto record_topics = std::to_array<export_label>({
  {"Player PlayerChange TeamState DepartedPerson Departure",
   field_name{"person.topic-squad", "Squad entries"}},
  {"NamedPlayer Registration PlayerApprove PlayerAge",
   field_name{"person.topic-registration", "Registration and age checks"}},
  {"LinedPlayer Appearances CupTiedPlayer", field_name{"person.topic-line-up", "Line-ups"}},
  {"LivePlayer", field_name{"person.topic-live", "Live scores"}},
  {"Goal TopScorer", field_name{"person.topic-goal", "Goals"}},
  {"Card EndedExemption PlayerSuspend Suspension",
   field_name{"person.topic-discipline", "Cards and suspensions"}},
  {"InfoPlayerTransferredIn InfoPlayerTransferredOut PlayerMove PrivacyHandOver TransferOut "
   "TransferProposal TransferPropose TransferRelease",
   field_name{"person.topic-transfer", "Transfers and offers"}},
  {"HiddenPerson PersonHide", field_name{"person.topic-hidden", "Name hidden from the public"}},
  {"DifferentPeople FirstMerge MergedPerson PersonDistinguish PersonMerge PersonSplit",
   field_name{"person.topic-merge", "Compared or merged with another record"}},
  {"Appointment Availability AvailabilitySet DeskMatch DisplacedNotes RefereeAnswer RefereeAppoint",
   field_name{"person.topic-refereeing", "Refereeing"}},
  {"LiveRecord LiveRemove MatchReport Reported ReportedScorers",
   field_name{"person.topic-report", "Match reports"}},
  {"Applicant", field_name{"person.topic-application", "Applications"}},
  {"Club ClubMove ClubUpdate InfoClubTeams OfficialChange OfficialReassign",
   field_name{"person.topic-club", "Work as a club official"}},
  {"AccountActivate AccountCreate AccountDelete AccountDetails AccountInvite "
   "AccountAddFactor AccountConfirm AccountForgetMail AccountRemoveFactor AccountResetFactor "
   "AccountLosePassword AccountRights AccountSetMail AccountSetPassword AccountUnlock "
   "AccountUpdate EmailIndexEvent EmailIndexLink InfoAccountDeleted OperatorAppointed "
   "PhoneShare SharedPhone AccountSignUp SignUp SignUpConfirm",
   field_name{"person.topic-account", "Account"}},
  {"Grant LateAnswer Origin TokenIssue TokenRevoke",
   field_name{"person.topic-sign-in", "Sign-ins"}},
  {"MailItem MailLetter MailManagerEvent MailSubscribe MailWrite Subscriber",
   field_name{"person.topic-email", "Emails to or about this person"}},
  {"PushFollow", field_name{"person.topic-alerts", "Match alerts"}},
  {"RetainedPerson Retention RetentionEvent RetentionExtend RetentionRelease",
   field_name{"person.topic-retention", "How long the data is kept"}},
  {"Erasure ErasureSubject LeagueDeletion Rename Subscription WebhookEvent WebhookPaused "
   "WorkflowInput",
   field_name{"person.topic-administration", "Running the league"}},
});

/// What an account has worked on. Each key has kinds of entity, separated by spaces.
inline constexpr auto action_areas = std::to_array<export_label>({
  {"calendar fixture-manager ground-manager line-ups live-scores match-desk referee-manager "
   "stats-manager",
   field_name{"person.area-matches", "Matches and results"}},
  {"club-manager decision decisions entries entry people sponsor-manager team team-manager "
   "transfer transfer-manager treasury",
   field_name{"person.area-teams", "Teams, players and money"}},
  {"audit email-index identity mail-manager",
   field_name{"person.area-accounts", "Accounts and emails"}},
});

/// How a field's value is shown. Empty values and zeros are left out.
enum class field_style : uint8_t {
  text,
  /// Left out if it is the person's present name.
  name,
  /// Left out if it is their present date of birth.
  birth,
  /// "2026-11-22".
  date,
  /// Milliseconds since 1970.
  time,
  /// Money, or a number of minor units.
  amount,
  /// One of `value_labels`.
  choice,
  /// A key or a number that the record's `names` explain.
  key,
  /// "http 203.0.113.7".
  origin,
  /// Only the label is shown.
  mark,
  /// Yes or no.
  answer,
};

struct record_field {
  /// "field", or "Type.field" where the name has several meanings.
  const char* key;
  field_style style;
  field_name words;
};

inline constexpr field_name ip_address_words{"person.field-origin-from", "IP address"};

/// In the order in which they are shown.
inline constexpr auto record_fields = std::to_array<record_field>({
  {"name", field_style::name, fact_name_words},
  {"date_of_birth", field_style::birth, fact_date_of_birth_words},
  {"topic", field_style::choice, column_topic_words},
  {"date", field_style::date, column_date_words},
  {"league", field_style::key, column_competition_words},
  {"season", field_style::text, column_season_words},
  {"number", field_style::key, field_name{"person.field-number", "Match"}},
  {"team", field_style::key, column_team_words},
  {"from_team", field_style::key, column_from_team_words},
  {"to_team", field_style::key, column_to_team_words},
  {"with", field_style::key, field_with_words},
  {"other_team", field_style::key, field_with_words},
  {"club_name", field_style::text, field_name{"person.field-club-name", "Club"}},
  {"position", field_style::choice, field_name{"person.field-position", "Position"}},
  {"shirt_number", field_style::text, field_name{"person.field-shirt-number", "Shirt number"}},
  {"new_shirt_number", field_style::text,
   field_name{"person.field-new-shirt-number", "New shirt number"}},
  {"wage_minor_units", field_style::amount,
   field_name{"person.field-wage-minor-units", "Weekly wage"}},
  {"fee", field_style::amount, field_name{"person.field-fee", "Fee"}},
  {"buys", field_style::mark, field_name{"person.field-buys", "Offer to buy"}},
  {"is_undo", field_style::mark, field_name{"person.field-is-undo", "Undoes an earlier transfer"}},
  {"PlayerMove.undone", field_style::mark, field_name{"person.field-undone", "Undone"}},
  {"state", field_style::choice, column_status_words},
  {"kind", field_style::choice, field_name{"person.field-kind", "Type"}},
  {"age", field_style::choice, field_age_words},
  {"finding", field_style::choice, field_age_words},
  {"dispensation", field_style::mark,
   field_name{"person.field-dispensation", "Exempt from the age limits"}},
  {"approved", field_style::answer, field_name{"person.field-approved", "Approved"}},
  {"accepts", field_style::answer, value_accepted_words},
  {"substitute", field_style::mark, value_substitute_words},
  {"captain", field_style::mark, field_name{"person.field-captain", "Captain"}},
  {"barred", field_style::text, field_name{"person.field-barred", "Ineligible"}},
  {"minute", field_style::text, column_minute_words},
  {"penalty", field_style::mark, value_penalty_words},
  {"own_goal", field_style::mark, value_own_goal_words},
  {"goals", field_style::text, section_goals_words},
  {"penalties", field_style::text, field_name{"person.field-penalties", "Penalties"}},
  {"matches", field_style::text, column_matches_words},
  {"Suspension.left", field_style::text, column_matches_left_words},
  {"this_competition_only", field_style::mark,
   field_name{"person.field-this-competition-only", "Only in this competition"}},
  {"seasons_without_team", field_style::text,
   field_name{"person.field-seasons-without-team", "Seasons without a team"}},
  {"FirstMerge.time_ms", field_style::time, column_date_words},
  {"was_disputed", field_style::mark,
   field_name{"person.field-was-disputed", "The score was disputed"}},
  {"accepted_by", field_style::mark, value_accepted_words},
  {"declined_by", field_style::mark, value_refused_words},
  {"add_officials", field_style::mark,
   field_name{"person.field-add-officials", "Added as an official"}},
  {"remove_officials", field_style::mark,
   field_name{"person.field-remove-officials", "Removed as an official"}},
  {"role", field_style::choice, field_name{"person.field-role", "Role"}},
  {"suspended", field_style::mark, value_suspended_words},
  {"active", field_style::mark, value_active_words},
  {"mail", field_style::text, column_email_words},
  {"contact", field_style::text, column_contact_words},
  {"phone", field_style::text, field_name{"person.field-phone", "Shared telephone number"}},
  {"language", field_style::choice, field_name{"person.field-language", "Language"}},
  {"Origin.from", field_style::origin, ip_address_words},
  {"issued_ms", field_style::time, field_name{"person.field-issued-ms", "Signed in"}},
  {"expires_ms", field_style::time, field_name{"person.field-expires-ms", "Valid until"}},
  {"unsubscribed", field_style::mark, value_unsubscribed_words},
  {"account_deleted", field_style::mark,
   field_name{"person.field-account-deleted", "Account deleted"}},
  {"left_ms", field_style::time, fact_left_words},
  {"erase_ms", field_style::time, field_name{"person.field-erase-ms", "To be erased on"}},
  {"kept_until_ms", field_style::time, field_name{"person.field-kept-until-ms", "Kept until"}},
  {"months", field_style::text, field_name{"person.field-months", "Months"}},
  {"url", field_style::text, field_name{"person.field-url", "Web address"}},
  {"title", field_style::text, field_name{"person.field-title", "Title"}},
  {"text", field_style::text, column_text_words},
  {"reason", field_style::text, column_reason_words},
});

/// Internal keys and bookkeeping, which say nothing about the person. Only the JSON export has
/// them.
inline constexpr std::string_view unshown_fields
  = "account account_released AccountDetails.league accounts acknowledged_ms appointed attempts "
    "command_hash counts_ms created_ms deleted_accounts departed digest due_ms erasing forget "
    "former_keys history_end id ids invitation letter lifetime_ms linked made_ms "
    "MailLetter.from MailLetter.to new_proof officials ordered_by ordered_ms other other_ids "
    "owner person person_ids phrase plain_json player players proof proposal pseudonym pyramid "
    "queue_ms referee removed replacement Reported.away request requested_by revision "
    "searches_accounts squad_min stage Subscription.position tenant time_zone without_duties "
    "to_account to_administrators to_clubs token transfer unlinked unlisted webhook "
    "PushFollow.follow sealed_link signed_in_ms "
    "account_record is_security_notice SignUpConfirm.league_name "
    "chat WebhookPaused.feed WebhookPaused.pause attempt only_if_unused "
    "DisplacedNotes.grace_ms DisplacedNotes.result_due_ms DisplacedNotes.ruling result_ruling "
    "ReportedScorers.overruled "
    "carried_from keep_carried restore_carried team_left "
    "WorkflowInput.command WorkflowInput.kind WorkflowInput.step WorkflowInput.time_ms "
    "too_late_for "
    "LiveRecord.merge LiveRecord.seen LiveRemove.entry";

} // namespace touchline::people
