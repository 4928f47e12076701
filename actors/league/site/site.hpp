// The public pages of a pyramid: its colours and its crest, who else may show its table, and what
// everybody sees of people. Address: site/PYRAMID. Its events are not live events: they name whom
// nobody is to see.
#pragma once

#include "actors/league/site/site.pb.h"
#include "messages/league/administration/joining.hpp"
#include "messages/league/clubs/squad_checks.hpp"
#include "messages/league/site/notices.hpp"
#include "messages/league/site/site.hpp"
#include "touchline/entity.hpp"

namespace touchline::actors {

/// People of a pyramid who are hidden.
inline constexpr int max_hidden_people = 1'024;

/// Texts that a pyramid has struck, and the shortest and longest one in Unicode code points.
inline constexpr int max_struck_texts = 256;
inline constexpr size_t min_struck_code_points = 3;
inline constexpr size_t max_struck_code_points = 500;

/// Notices of a league, and of one page of them.
inline constexpr int max_league_notices = 200;
inline constexpr int notices_per_page = 20;

/// The longest text of a notice, and of a privacy notice or legal notice, in Unicode code points.
inline constexpr size_t max_notice_code_points = 4'000;
inline constexpr size_t max_legal_code_points = 20'000;

/// Null if there is no notice with this number.
const StoredNotice* find_notice(const SiteState& state, uint32_t number);

/// The context "site".
struct site {
  static constexpr std::string_view kind = "site";
  using state = SiteState;
  using event = SiteEvent;
  using messages
    = message_list<SiteUpdate, SiteGet, CrestGet, PersonHide, PersonShow, PeopleRulesGet,
                   TextStrike, PrivacyHandOver, PrivacyAdopt, NoticePost, NoticeUpdate,
                   NoticeRemove, NoticeList, NoticeListAll, LegalUpdate, LegalGet, HideChecked>;

  /// Changes what the message has. Refuses what is no colour, and pictures that are not small or of
  /// another kind.
  static decided<event> decide(const state&, const SiteUpdate&, const header&);

  static decided<event> decide(const state&, const SiteGet&, const header&);
  static decided<event> decide(const state&, const CrestGet&, const header&);

  /// Hides a person. One who is hidden already stays so under the same number.
  static decided<event> decide(const state&, const PersonHide&, const header&);

  /// Decides a club official's person.hide, which has waited for their team's reply.
  static decided<event> decide(const state&, const HideChecked&, const header&);

  static decided<event> decide(const state&, const PersonShow&, const header&);
  static decided<event> decide(const state&, const PeopleRulesGet&, const header&);

  /// Strikes a text, or publishes it again. Striking a text twice changes nothing.
  static decided<event> decide(const state&, const TextStrike&, const header&);

  /// Passes a carried team on with the rules that protect its people, under their new keys.
  static decided<event> decide(const state&, const PrivacyHandOver&, const header&);

  /// Adds those rules to this league's, even beyond its limits, and passes the team on.
  static decided<event> decide(const state&, const PrivacyAdopt&, const header&);

  /// Stores a notice, and has it emailed if the message says so.
  static decided<event> decide(const state&, const NoticePost&, const header&);

  static decided<event> decide(const state&, const NoticeUpdate&, const header&);
  static decided<event> decide(const state&, const NoticeRemove&, const header&);
  static decided<event> decide(const state&, const NoticeList&, const header&);
  static decided<event> decide(const state&, const NoticeListAll&, const header&);
  static decided<event> decide(const state&, const LegalUpdate&, const header&);
  static decided<event> decide(const state&, const LegalGet&, const header&);

  static void apply(state&, const event&);
};

} // namespace touchline::actors
