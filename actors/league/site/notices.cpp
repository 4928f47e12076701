// Notices from the secretary, the privacy notice and the legal notice.
#include "actors/league/site/site.hpp"
#include "messages/league/administration/mail.hpp"
#include "messages/league/privacy/visibility.hpp"
#include "messages/runtime/person_matcher.hpp"
#include "messages/runtime/seen_revision.hpp"
#include "messages/runtime/text.hpp"

#include <algorithm>

namespace touchline::actors {

namespace {

/// Like `check_name`, for a text with line breaks. It may be empty.
std::optional<phrase> check_paragraphs(const field_name& what, std::string_view text,
                                       size_t limit) {
  const phrase_parameter field{"field", what.to_phrase()};
  const auto length = count_code_points(text);
  const auto is_forbidden = [](char c) {
    return (static_cast<unsigned char>(c) < ' ' && c != '\n' && c != '\t') || c == '\x7f';
  };
  if (!length || std::ranges::any_of(text, is_forbidden))
    return phrase("site.text-unprintable",
                  "{field} contains characters that cannot be shown. Use only plain text.",
                  {field});
  if (*length > limit)
    return phrase("site.text-too-long",
                  "{field} has {length} characters, but the limit is {limit}. Shorten it.",
                  {field, {"length", *length}, {"limit", limit}});
  return std::nullopt;
}

/// Without carriage returns, and without white space at either end.
std::string tidy_paragraphs(std::string text) {
  constexpr const char* blank = " \t\n";
  std::erase(text, '\r');
  text.erase(text.find_last_not_of(blank) + 1);
  text.erase(0, text.find_first_not_of(blank));
  return text;
}

std::optional<phrase> check_notice(const StoredNotice& notice) {
  static constexpr field_name title{"site.notice-title", "The notice's title"};
  static constexpr field_name text{"site.notice-text", "The notice's text"};
  if (auto wrong = check_name(title, notice.title()))
    return wrong;
  return check_paragraphs(text, notice.text(), max_notice_code_points);
}

template <class Message>
std::optional<refusal> check_notice_seen(const StoredNotice* notice, const Message& message) {
  static constexpr field_name subject{"site.notice-subject", "The notice"};
  return check_seen_revision(
    message, [notice] { return notice ? content_revision(*notice) : 0; }, subject);
}

tl::unexpected<refusal> refuse_unknown_notice() {
  return refuse(NOT_FOUND, phrase("site.unknown-notice",
                                  "This notice does not exist. It may have been removed."));
}

tl::unexpected<refusal> refuse_another_notice() {
  return refuse(CONFLICT,
                phrase("site.too-many-notices",
                       "A league can have at most {limit} notices. Remove an old one first.",
                       {{"limit", max_league_notices}}));
}

Notice notice_reply(const StoredNotice& stored) {
  Notice out;
  out.set_notice(stored.notice());
  out.set_title(stored.title());
  out.set_text(stored.text());
  out.set_on_home_page(stored.on_home_page());
  out.set_emailed(stored.emailed());
  out.set_posted_ms(stored.posted_ms());
  out.set_revision(content_revision(stored));
  return out;
}

decision<SiteEvent> save_notice(const StoredNotice& notice) {
  SiteEvent saved;
  *saved.mutable_notice_saved() = notice;
  decision<SiteEvent> result;
  result.answer_with(notice_reply(notice)).record(std::move(saved));
  return result;
}

/// Whether only the marks of removed text are left of a notice, or nothing at all.
bool is_emptied(const StoredNotice& notice, const PeopleRules& rules) {
  auto rest = without_struck(notice.title(), rules) + without_struck(notice.text(), rules);
  for (auto at = rest.find(struck_text); at != std::string::npos; at = rest.find(struck_text, at))
    rest.erase(at, struck_text.size());
  return tidy_paragraphs(std::move(rest)).empty();
}

Notices page_of_notices(const SiteState& now, uint32_t before, bool is_for_clubs) {
  Notices out;
  // Administrators read the clubs' list, and must still find a notice whose text they have struck.
  PeopleRules rules;
  if (!is_for_clubs)
    *rules.mutable_struck() = now.struck();
  for (auto x = now.notices().rbegin(); x != now.notices().rend(); ++x) {
    if ((before != 0 && x->notice() >= before) || !(is_for_clubs || x->on_home_page())
        || is_emptied(*x, rules))
      continue;
    if (out.notices_size() == notices_per_page) {
      out.set_next(out.notices().rbegin()->notice());
      break;
    }
    *out.add_notices() = notice_reply(*x);
  }
  return out;
}

LegalTexts legal_reply(LegalTexts texts) {
  texts.set_revision(content_revision(texts));
  return texts;
}

} // namespace

const StoredNotice* find_notice(const SiteState& state, uint32_t number) {
  const auto at = std::ranges::find(state.notices(), number, &StoredNotice::notice);
  return at == state.notices().end() ? nullptr : &*at;
}

decided<SiteEvent> site::decide(const state& now, const NoticePost& message, const header& head) {
  if (!message.on_home_page() && !message.email())
    return refuse(INVALID_ARGUMENT,
                  phrase("site.notice-without-readers",
                         "Choose to show the notice on the home page, email it to all clubs, or "
                         "both."));
  StoredNotice notice;
  notice.set_notice(now.last_notice() + 1);
  notice.set_title(tidy_paragraphs(message.title()));
  notice.set_text(tidy_paragraphs(message.text()));
  notice.set_on_home_page(message.on_home_page());
  notice.set_emailed(message.email());
  notice.set_posted_ms(head.time_ms);
  if (auto wrong = check_notice(notice))
    return refuse(INVALID_ARGUMENT, *wrong);
  if (now.notices_size() >= max_league_notices)
    return refuse_another_notice();
  auto result = save_notice(notice);
  if (message.email()) {
    MailNotice email;
    email.set_pyramid(message.pyramid());
    email.set_notice(notice.notice());
    email.set_title(notice.title());
    email.set_text(notice.text());
    result.send(std::move(email));
  }
  return result;
}

decided<SiteEvent> site::decide(const state& now, const NoticeUpdate& message, const header&) {
  const auto* stored = find_notice(now, message.notice());
  const bool was_posted = message.notice() > 0 && message.notice() <= now.last_notice();
  if (!stored && !(was_posted && message.has_restore()))
    return refuse_unknown_notice();
  if (auto stale = check_notice_seen(stored, message))
    return tl::unexpected{*stale};
  if (!stored && now.notices_size() >= max_league_notices)
    return refuse_another_notice();
  auto notice = stored ? *stored : StoredNotice{};
  if (!stored) {
    notice.set_notice(message.notice());
    notice.set_posted_ms(message.restore().posted_ms());
    notice.set_emailed(message.restore().emailed());
  }
  if (message.has_title())
    notice.set_title(tidy_paragraphs(message.title()));
  if (message.has_text())
    notice.set_text(tidy_paragraphs(message.text()));
  if (message.has_on_home_page())
    notice.set_on_home_page(message.on_home_page());
  if (auto wrong = check_notice(notice))
    return refuse(INVALID_ARGUMENT, *wrong);
  return save_notice(notice);
}

decided<SiteEvent> site::decide(const state& now, const NoticeRemove& message, const header&) {
  const auto* stored = find_notice(now, message.notice());
  if (!stored)
    return refuse_unknown_notice();
  if (auto stale = check_notice_seen(stored, message))
    return tl::unexpected{*stale};
  event removed;
  removed.set_notice_removed(message.notice());
  return std::move(decision<event>{}.answer_with(notice_reply(*stored)).record(std::move(removed)));
}

decided<SiteEvent> site::decide(const state& now, const NoticeList& message, const header&) {
  return decision<event>{}.answer_with(page_of_notices(now, message.before(), false));
}

decided<SiteEvent> site::decide(const state& now, const NoticeListAll& message, const header&) {
  return decision<event>{}.answer_with(page_of_notices(now, message.before(), true));
}

decided<SiteEvent> site::decide(const state& now, const LegalUpdate& message, const header&) {
  static constexpr field_name subject{"site.legal-subject", "The privacy notice or legal notice"};
  static constexpr field_name privacy{"site.privacy-notice", "The privacy notice"};
  static constexpr field_name legal{"site.legal-notice", "The legal notice"};
  if (auto stale = check_seen_revision(
        message, [&now] { return content_revision(now.legal()); }, subject))
    return tl::unexpected{*stale};
  event changed;
  auto& texts = *changed.mutable_legal_changed();
  if (message.has_privacy_notice())
    texts.set_privacy_notice(tidy_paragraphs(message.privacy_notice()));
  if (message.has_legal_notice())
    texts.set_legal_notice(tidy_paragraphs(message.legal_notice()));
  for (const auto& wrong :
       {check_paragraphs(privacy, texts.privacy_notice(), max_legal_code_points),
        check_paragraphs(legal, texts.legal_notice(), max_legal_code_points)})
    if (wrong)
      return refuse(INVALID_ARGUMENT, *wrong);
  state after;
  *after.mutable_legal() = now.legal();
  apply(after, changed);
  return std::move(
    decision<event>{}.answer_with(legal_reply(after.legal())).record(std::move(changed)));
}

decided<SiteEvent> site::decide(const state& now, const LegalGet&, const header&) {
  return decision<event>{}.answer_with(legal_reply(now.legal()));
}

} // namespace touchline::actors
