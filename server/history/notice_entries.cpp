#include "server/history/notice_entries.hpp"

#include "actors/league/site/site.hpp"
#include "messages/runtime/seen_revision.hpp"

namespace touchline::server {

namespace {

void offer_legal_undo(history_entry& entry, const history_fact& fact, const std::string& tenant,
                      const actors::SiteState& state) {
  const auto& before = history_as<LegalTexts>(fact.before);
  LegalUpdate command;
  command.set_pyramid(tenant);
  command.set_privacy_notice(before.privacy_notice());
  command.set_legal_notice(before.legal_notice());
  command.set_revision(content_revision(state.legal()));
  offer_undo(entry, command);
}

} // namespace

void note_notice_event(change_stream& stream, const actors::SiteState& before,
                       const actors::SiteEvent& event) {
  if (event.has_legal_changed()) {
    actors::SiteState after;
    *after.mutable_legal() = before.legal();
    actors::site::apply(after, event);
    stream.note(
      {HistoryEntry::LEGAL_TEXTS, history_copy(before.legal()), history_copy(after.legal())}, {});
  } else if (event.has_notice_saved() || event.has_notice_removed()) {
    const bool is_saved = event.has_notice_saved();
    const auto number = is_saved ? event.notice_saved().notice() : event.notice_removed();
    const auto* earlier = actors::find_notice(before, number);
    stream.note({HistoryEntry::NOTICE,
                 earlier ? history_copy(*earlier) : nullptr,
                 is_saved ? history_copy(event.notice_saved()) : nullptr,
                 {},
                 std::to_string(number)},
                {});
  }
}

bool is_about_notice(const history_fact& fact) {
  return fact.kind == HistoryEntry::NOTICE || fact.kind == HistoryEntry::LEGAL_TEXTS;
}

void offer_notice_undo(history_entry& entry, const history_fact& fact, const std::string& tenant,
                       const actors::SiteState& state) {
  if (fact.kind == HistoryEntry::LEGAL_TEXTS)
    return offer_legal_undo(entry, fact, tenant, state);
  const auto& notice = history_as<actors::StoredNotice>(fact.before ? fact.before : fact.after);
  const auto* present = actors::find_notice(state, notice.notice());
  const auto offer = [&](auto command) {
    command.set_pyramid(tenant);
    command.set_notice(notice.notice());
    command.set_revision(present ? content_revision(*present) : 0);
    offer_undo(entry, command);
  };
  if (!fact.before) {
    if (notice.emailed())
      confirm_undo_with(entry, phrase("history.confirm-emailed-notice",
                                      "The email to the clubs cannot be recalled. Remove the "
                                      "notice anyway?"));
    return offer(NoticeRemove{});
  }
  NoticeUpdate command;
  command.set_title(notice.title());
  command.set_text(notice.text());
  command.set_on_home_page(notice.on_home_page());
  if (!fact.after) {
    command.mutable_restore()->set_posted_ms(notice.posted_ms());
    command.mutable_restore()->set_emailed(notice.emailed());
  }
  offer(command);
}

phrase notice_sentence(const history_fact& fact) {
  if (fact.kind == HistoryEntry::LEGAL_TEXTS) {
    const auto& before = history_as<LegalTexts>(fact.before);
    const auto& after = history_as<LegalTexts>(fact.after);
    if (before.legal_notice() == after.legal_notice())
      return phrase("history.privacy-notice-changed", "The privacy notice was changed");
    if (before.privacy_notice() == after.privacy_notice())
      return phrase("history.legal-notice-changed", "The legal notice was changed");
    return phrase("history.legal-texts-changed",
                  "The privacy notice and the legal notice were changed");
  }
  const phrase_parameter title{
    "title", history_as<actors::StoredNotice>(fact.after ? fact.after : fact.before).title()};
  if (!fact.before)
    return phrase("history.notice-posted", "The notice \"{title}\" was posted", {title});
  if (!fact.after)
    return phrase("history.notice-removed", "The notice \"{title}\" was removed", {title});
  return phrase("history.notice-edited", "The notice \"{title}\" was edited", {title});
}

} // namespace touchline::server
