#include "server/people/mention_places.hpp"

#include "messages/runtime/text.hpp"
#include "server/people/account_holders.hpp"
#include "server/people/people_view.hpp"
#include "touchline/entity_access.hpp"

#include <algorithm>
#include <array>

namespace touchline::people {

namespace {

struct place_kind {
  /// The types of message, each between spaces.
  std::string_view types;
  field_name words;
};

constexpr auto place_kinds = std::to_array<place_kind>({
  {" MatchSheet MatchReport NoteAcknowledge ", field_name{"place.note", "Referee's note"}},
  {" Suspension PlayerSuspend ", field_name{"place.suspension", "Reason for a suspension"}},
  {" Registration PlayerApprove EarlierRejection ",
   field_name{"place.registration", "Decision on a registration"}},
  {" Appointment RefereeAnswer ", field_name{"place.appointment", "Answer to an appointment"}},
  {" FixtureRequest FixtureRequestCreate FixtureRequestAnswer FixtureConsent Consent ",
   field_name{"place.request", "Request to rearrange"}},
  {" Fixture FixtureUpdate ResultCreate ResultCorrect StoredChange ",
   field_name{"place.match", "Reason for a change to a match"}},
  {" LedgerEntry TeamFine MoneyEntry ChargeCreate PaymentRecord MoneyReverse ChargeReduce "
   "MoneyUndo ",
   field_name{"place.fine", "Fine or payment"}},
  {" MoneySettings Letterhead ",
   field_name{"place.payment-details", "The league's payment details"}},
  {" Applicant ", field_name{"place.application", "Message in an application"}},
  {" Adjustment TableAdjust ", field_name{"place.adjustment", "Points adjustment"}},
  {" DecisionPlan TeamDecisionRun DecisionOutcome ",
   field_name{"place.team-decision", "Decision about a team or club"}},
  {" ClosedDays DateRange ", field_name{"place.closed", "Reason for unavailable dates"}},
  {" StoredNotice Notice NoticePost NoticeUpdate MailNotice MailItem ",
   field_name{"place.notice", "Notice"}},
  {" LegalTexts LegalUpdate ", field_name{"place.legal", "Privacy notice or legal notice"}},
  {" SiteEvent PeopleRules ", field_name{"place.struck", "Text hidden from the public"}},
  {" Ground GroundCreate ", field_name{"place.ground", "Address of a ground"}},
  {" ImportRecord SeasonImport ImportStatement ", field_name{"place.import", "Imported file"}},
  {" TransferDetails TransferConfirm TransferManagerEvent ",
   field_name{"place.transfer", "Note on a transfer"}},
  {" MailManagerEvent MailLetter MailReport MailPause ",
   field_name{"place.email", "Email delivery report"}},
  {" IdentityEvent AccountDetails ", field_name{"place.message", "Message to an account"}},
  {" LeagueSettings ", field_name{"place.sender", "Sender of the league's emails"}},
});

phrase kind_of_place(const nodes::stored_text& text) {
  if (text.kind == PERSON_DETAIL)
    return phrase("place.contact", "Contact details of an account");
  if (text.kind == PERSON_NAME && is_link_account(text.holder))
    return phrase("place.link", "Name of a link");
  if (text.kind == PERSON_NAME)
    return text.holder.find('/') == std::string::npos
             ? phrase("place.player", "Name of a player or referee")
             : phrase("place.account", "Name of an account");
  if (text.source.field == "EntryApplication.reason" || text.source.type == "EntryReject")
    return phrase("place.rejection", "Reason for rejecting an application");
  if (text.source.type.empty())
    return phrase("place.error", "Error message");
  for (const auto& x : place_kinds)
    if (x.types.find(' ' + text.source.type + ' ') != std::string_view::npos)
      return x.words.to_phrase();
  return phrase("place.other", "Reason or note");
}

std::string team_of_place(const nodes::text_place& place) {
  return place.group.empty() && place.address.starts_with("team/")
           ? place.address.substr(place.address.rfind('/') + 1)
           : place.group;
}

} // namespace

place_reader::place_reader(const storage::store& from, const people_directory& directory)
  : from_{from},
    directory_{directory} {}

std::set<std::string> place_reader::teams_of(const nodes::stored_text& text) {
  std::set<std::string> out;
  for (const auto& place : text.places) {
    out.insert(team_of_place(place));
    if (const auto* match = match_of(place))
      out.insert({match->home(), match->away()});
  }
  if (text.holder.find('/') != std::string::npos)
    for (const auto& account : {text.holder, maker_of_link(text.holder)})
      out.insert(rights_of(account).teams().begin(), rights_of(account).teams().end());
  return out;
}

phrase place_reader::place_of(const std::string& tenant, const nodes::stored_text& text) {
  auto kind = kind_of_place(text);
  auto subject = subject_of(tenant, text.source.place);
  if (subject.empty())
    return kind;
  return phrase("place.in", "{kind}: {subject}",
                {{"kind", std::move(kind)}, {"subject", std::move(subject)}});
}

std::string place_reader::name_of_account(const std::string& account) {
  return rights_of(account).name();
}

const actors::AccountRights& place_reader::rights_of(const std::string& account) {
  const auto [at, is_new] = accounts_.try_emplace(account);
  if (is_new && !account.empty())
    at->second = stored_entities{from_}
                   .state<actors::IdentityState>(account_address(account))
                   .value_or(actors::IdentityState{})
                   .rights();
  return at->second;
}

/// A season that has been deleted has no name and no matches.
const actors::FixtureManagerState* place_reader::season_of(const nodes::text_place& place) {
  if (!place.address.starts_with("match-desk/") && !place.address.starts_with("fixture-manager/"))
    return nullptr;
  const auto address = "fixture-manager" + place.address.substr(place.address.find('/'));
  const auto [at, is_new] = seasons_.try_emplace(address);
  if (is_new && !server::read_outline(from_, directory_.views.get(), address, at->second))
    at->second.Clear();
  return &at->second;
}

const Fixture* place_reader::match_of(const nodes::text_place& place) {
  const auto* season = place.number == 0 ? nullptr : season_of(place);
  if (!season)
    return nullptr;
  const auto at = std::ranges::find(season->fixtures(), place.number, &Fixture::number);
  return at == season->fixtures().end() ? nullptr : &*at;
}

phrase place_reader::subject_of(const std::string& tenant, const nodes::text_place& place) {
  const auto name_of = [&](const std::string& team) { return directory_.team_name(tenant, team); };
  if (const auto* match = match_of(place))
    return phrase("place.versus", "{home} v {away}",
                  {{"home", name_of(match->home())}, {"away", name_of(match->away())}});
  if (const auto team = team_of_place(place); !team.empty())
    return name_of(team);
  const auto* season = season_of(place);
  return season ? season->league_name() : std::string{};
}

} // namespace touchline::people
