// Emails about a request to rearrange. Its reasons are for the two clubs and the league, which are
// the only recipients.
#include "messages/league/matches/match_rules.hpp"
#include "server/mail/item_sections.hpp"
#include "server/shared/email/match_text.hpp"

#include <algorithm>

namespace touchline::mail {

namespace {

const FixtureRequest* find_request(const current_match& match, const MailItem& item) {
  const auto& all = match.list.requests();
  const auto at = std::ranges::find(all, item.request(), &FixtureRequest::request);
  return at == all.end() ? nullptr : &*at;
}

phrase requested_text(const Fixture& match, const FixtureRequest& request) {
  if (request.postponed())
    return phrase("email.request-postpone", "postpone the match");
  Fixture wanted;
  wanted.set_date(request.date().empty() ? match.date() : request.date());
  wanted.set_time(request.time().empty() ? match.time() : request.time());
  return slot_text(wanted, request.ground());
}

std::vector<phrase> request_lines(league_news& news, const current_match& match,
                                  const FixtureRequest& request) {
  const auto venue = news.venue(match.list.league(), match.fixture);
  return {phrase("email.request-wanted", "Requested: {slot}",
                 {{"slot", requested_text(match.fixture, request)}}),
          phrase("email.request-present", "Currently: {slot}",
                 {{"slot", slot_text(match.fixture, venue)}})};
}

/// `reply` is null until the opponents have replied.
phrase reply_text(const current_match& match, const FixtureRequest& request, const Consent* reply) {
  const auto& fixture = match.fixture;
  const phrase_parameter team{
    "team", match.name_of(request.team() == fixture.home() ? fixture.away() : fixture.home())};
  if (!reply)
    return phrase("email.request-no-reply", "{team} have not replied yet.", {team});
  return phrase("email.request-reply",
                "{agrees, select, true {{team} agree} other {{team} object}}{has_reason, select, "
                "true {: {reason}} other {.}}",
                {team,
                 {"agrees", reply->agrees()},
                 {"has_reason", !reply->reason().empty()},
                 {"reason", reply->reason()}});
}

} // namespace

optional_section open_request_section(league_news& news, const MailItem& item) {
  const auto match = find_match(news, item);
  const auto* request = match ? find_request(*match, item) : nullptr;
  if (!match || !request || request->state() != OPEN || !is_open(match->fixture))
    return std::nullopt;
  const auto at = std::ranges::find(match->desk.consents(), item.request(), &Consent::request);
  const auto* reply = at == match->desk.consents().end() ? nullptr : &*at;
  const phrase_parameter name{"match", match->name};
  email_section out;
  out.lines = request_lines(news, *match, *request);
  if (item.to_team() == request->team()) {
    out.title = phrase("email.request-replied-title", "Reply to your request: {match}", {name});
    out.paragraphs = {reply_text(*match, *request, reply)};
    out.closing = phrase("email.request-pending",
                         "The match stays as it is until the league has approved the request.");
    out.link = view_match(match_path(item));
    return out;
  }
  if (reply && !item.to_administrators())
    return std::nullopt;
  add_reason(request->reason(), out.lines);
  out.paragraphs = {phrase("email.request", "{team} have asked to rearrange this match.",
                           {{"team", match->name_of(request->team())}})};
  if (item.to_administrators()) {
    out.title = phrase("email.request-decide-title", "Request to decide: {match}", {name});
    out.closing = reply_text(*match, *request, reply);
    out.link = {phrase("email.decide-request", "Approve or decline"), match_path(item)};
  } else {
    out.title = phrase("email.request-title", "Request to rearrange: {match}", {name});
    out.closing = phrase("email.request-ask", "Tell the league whether you agree.");
    out.link = {phrase("email.answer-request", "Agree or object"), match_path(item)};
  }
  return out;
}

optional_section answered_request_section(league_news& news, const MailItem& item) {
  const auto match = find_match(news, item);
  const auto* request = match ? find_request(*match, item) : nullptr;
  if (!match || !request || !is_open(match->fixture))
    return std::nullopt;
  const phrase_parameter approved{"approved", request->state() == GRANTED};
  email_section out{
    phrase("email.request-answered-title",
           "{approved, select, true {Request approved} other {Request declined}}: {match}",
           {approved, {"match", match->name}}),
    {phrase("email.request-answered",
            "{approved, select, true {The league has approved the request from {team} to rearrange "
            "this match.} other {The league has declined the request from {team} to rearrange this "
            "match, so it stays as it was.}}",
            {approved, {"team", match->name_of(request->team())}})},
    slot_lines(news, item.league(), match->fixture),
    {},
    view_match(match_path(item))};
  if (!request->answer().empty())
    out.closing = phrase("email.request-answer", "The league's reply: {answer}",
                         {{"answer", request->answer()}});
  return out;
}

} // namespace touchline::mail
