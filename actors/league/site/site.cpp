#include "actors/league/site/site.hpp"

#include "actors/league/site/crest_image.hpp"
#include "actors/league/squad_checks.hpp"
#include "messages/league/field_names.hpp"
#include "messages/league/privacy/shown_people.hpp"
#include "messages/runtime/event_checks.hpp"
#include "messages/runtime/seen_revision.hpp"
#include "messages/runtime/text.hpp"

#include <algorithm>

namespace touchline::actors {

namespace {

using event = SiteEvent;
using state = SiteState;

/// "#0b3d27" of "#0B3D27", "0b3d27" and the like; "#aabbcc" of "#abc"; nothing for what is no
/// colour.
std::optional<std::string> plain_colour(std::string_view text) {
  constexpr size_t short_digits = 3;
  constexpr size_t digits = 6;
  if (text.empty())
    return std::string{};
  if (text.starts_with('#'))
    text.remove_prefix(1);
  std::string out{"#"};
  for (char x : text) {
    const bool is_capital = x >= 'A' && x <= 'F';
    if (!is_capital && !(x >= 'a' && x <= 'f') && !(x >= '0' && x <= '9'))
      return std::nullopt;
    out.append(text.size() == short_digits ? 2 : 1,
               is_capital ? static_cast<char>(x + ('a' - 'A')) : x);
  }
  return out.size() == digits + 1 ? std::optional{out} : std::nullopt;
}

std::optional<refusal> no_colour(const std::string& text) {
  return refusal{INVALID_ARGUMENT,
                 phrase("site.invalid-colour",
                        "\"{text}\" is not a valid colour. Use a hex code such as {example}.",
                        {{"text", excerpt(text)}, {"example", "#0b3d27"}})};
}

/// The message with its colours as they are kept; or why it is refused.
std::optional<refusal> put_right(SiteUpdate& message) {
  if (message.has_colour()) {
    auto plain = plain_colour(message.colour());
    if (!plain)
      return no_colour(message.colour());
    message.set_colour(*plain);
  }
  if (message.has_second_colour()) {
    auto plain = plain_colour(message.second_colour());
    if (!plain)
      return no_colour(message.second_colour());
    message.set_second_colour(*plain);
  }
  if (!message.crest().empty())
    if (auto wrong = check_crest(message.crest()))
      return refusal{INVALID_ARGUMENT, *wrong};
  if (!PeopleShown_IsValid(message.people()))
    return refusal{INVALID_ARGUMENT, "`people` must be FULL_NAMES, SHORT_NAMES or NO_NAMES."};
  return std::nullopt;
}

void change(const SiteUpdate& by, state& now) {
  auto& look = *now.mutable_look();
  if (by.has_colour())
    look.set_colour(by.colour());
  if (by.has_second_colour())
    look.set_second_colour(by.second_colour());
  if (by.has_crest()) {
    now.set_crest(by.crest());
    now.set_crests(now.crests() + 1);
    look.set_crest(by.crest().empty() ? 0 : now.crests());
  }
  if (by.has_shown_elsewhere())
    look.set_shown_elsewhere(by.shown_elsewhere());
  if (by.has_without_forecast())
    look.set_without_forecast(by.without_forecast());
  if (by.has_people())
    look.set_people(by.people());
  if (by.has_youth_names())
    look.set_youth_names(by.youth_names());
}

std::optional<phrase> check_person(const PersonHide& x) {
  constexpr field_name person_name{"site.person-name", "The person's name"};
  if (auto wrong = check_name(person_name, x.name()))
    return wrong;
  if (auto wrong = x.team().empty() ? std::nullopt : check_key(field_names::team_key, x.team()))
    return wrong;
  return x.player().empty() ? std::nullopt : check_key(field_names::player_key, x.player());
}

template <class Message>
std::optional<refusal> check_site_seen(const state& now, const Message& message) {
  static constexpr field_name subject{"site.subject", "The public site"};
  return check_seen_revision(
    message, [&] { return content_revision(now); }, subject);
}

Site site_of(const state& now) {
  auto out = now.look();
  out.set_has_privacy_notice(!now.legal().privacy_notice().empty());
  out.set_has_legal_notice(!now.legal().legal_notice().empty());
  return out;
}

void store_notice(const StoredNotice& notice, state& now) {
  auto& all = *now.mutable_notices();
  const auto known = std::ranges::find(all, notice.notice(), &StoredNotice::notice);
  (known == all.end() ? *all.Add() : *known) = notice;
  // A restored notice returns to its place.
  for (int i = all.size() - 1; i > 0 && all[i - 1].notice() > all[i].notice(); --i)
    all.SwapElements(i - 1, i);
  now.set_last_notice(std::max(now.last_notice(), notice.notice()));
}

PeopleRules rules_of(const state& now) {
  PeopleRules out;
  out.set_shown(now.look().people());
  out.set_youth_names(now.look().youth_names());
  *out.mutable_hidden() = now.hidden();
  *out.mutable_struck() = now.struck();
  return out;
}

} // namespace

decided<event> site::decide(const state& now, const SiteUpdate& message, const header& head) {
  if (auto stale = check_site_seen(now, message))
    return tl::unexpected{*stale};
  event fact;
  auto& changed = *fact.mutable_changed();
  changed = message;
  changed.clear_revision();
  // Without it, the event would read as an earlier release's choice for all competitions.
  if (changed.has_people() && !changed.has_youth_names() && head.allows(3))
    changed.set_youth_names(now.look().youth_names());
  if (auto wrong = put_right(changed))
    return tl::unexpected{*wrong};
  auto after = now;
  change(changed, after);
  return std::move(decision<event>{}.answer_with(site_of(after)).record(std::move(fact)));
}

decided<event> site::decide(const state& now, const SiteGet&, const header&) {
  return decision<event>{}.answer_with(site_of(now));
}

decided<event> site::decide(const state& now, const CrestGet& message, const header&) {
  if (now.crest().empty())
    return refuse(NOT_FOUND, phrase("site.no-crest", "The league {league, league} has no crest.",
                                    {{"league", excerpt(message.league())}}));
  Crest reply;
  reply.set_image(now.crest());
  return decision<event>{}.answer_with(reply);
}

decided<event> site::decide(const state& now, const PersonHide& message, const header& head) {
  if (auto stale = check_site_seen(now, message))
    return tl::unexpected{*stale};
  if (auto wrong = check_person(message))
    return refuse(INVALID_ARGUMENT, *wrong);
  if (needs_squad_check(head)) {
    HideCheck question;
    question.set_league(message.league());
    question.set_team(message.team());
    question.set_command(head.id);
    *question.mutable_waiting() = message;
    return std::move(decision<event>{}.send(std::move(question)).defer());
  }
  auto known = std::ranges::find_if(now.hidden(), [&message](const HiddenPerson& x) {
    return folded_name(x.name()) == folded_name(message.name()) && x.team() == message.team()
           && x.player() == message.player();
  });
  if (known != now.hidden().end())
    return decision<event>{}.answer_with(*known);
  if (now.hidden_size() >= max_hidden_people)
    return refuse(INVALID_ARGUMENT, phrase("site.too-many-hidden",
                                           "You can hide at most {limit} people individually. To "
                                           "hide more, set the public site to show no names.",
                                           {{"limit", max_hidden_people}}));
  event fact;
  auto& person = *fact.mutable_hidden();
  person.set_person(now.last_person() + 1);
  person.set_name(message.name());
  person.set_team(message.team());
  person.set_player(message.player());
  return std::move(decision<event>{}.answer_with(person).record(fact));
}

decided<event> site::decide(const state& now, const HideChecked& message, const header& head) {
  const auto& hide = message.waiting();
  if (message.allowed())
    return answered_later(message.command(), decide(now, hide, head));
  return std::move(decision<event>{}.refuse_later(
    message.command(), FORBIDDEN,
    phrase("site.not-own-player",
           "{player} is not in {team, team}'s squad. Ask their club or a league administrator to "
           "hide their name.",
           {{"player", hide.name()}, {"team", hide.team()}})));
}

decided<event> site::decide(const state& now, const PersonShow& message, const header&) {
  if (auto stale = check_site_seen(now, message))
    return tl::unexpected{*stale};
  auto known = std::ranges::find(now.hidden(), message.person(), &HiddenPerson::person);
  if (known == now.hidden().end())
    return refuse(NOT_FOUND, phrase("site.unknown-hidden-person",
                                    "Person {number} is not on the list of hidden people.",
                                    {{"number", message.person()}}));
  event fact;
  fact.set_shown(message.person());
  return std::move(decision<event>{}.answer_with(*known).record(std::move(fact)));
}

decided<event> site::decide(const state& now, const PeopleRulesGet&, const header&) {
  return decision<event>{}.answer_with(rules_of(now));
}

decided<event> site::decide(const state& now, const TextStrike& message, const header&) {
  const auto length = count_code_points(message.text());
  if (!length || *length < min_struck_code_points || *length > max_struck_code_points)
    return refuse(INVALID_ARGUMENT,
                  phrase("site.invalid-text",
                         "Enter all or part of the text exactly as it was published, using {min} "
                         "to {max} characters.",
                         {{"min", min_struck_code_points}, {"max", max_struck_code_points}}));
  const bool is_struck = std::ranges::find(now.struck(), message.text()) != now.struck().end();
  event fact;
  if (message.restore()) {
    if (!is_struck)
      return refuse(
        NOT_FOUND,
        phrase("site.text-not-removed",
               "This text cannot be restored, because it is not on the list of removed texts."));
    fact.set_restored(message.text());
  } else {
    if (is_struck)
      return decision<event>{}.answer_with(rules_of(now));
    if (now.struck_size() >= max_struck_texts)
      return refuse(
        CONFLICT,
        phrase(
          "site.too-many-removed",
          "At most {limit} texts can be removed from the public site. Restore one of them first.",
          {{"limit", max_struck_texts}}));
    fact.set_struck(message.text());
  }
  auto after = now;
  apply(after, fact);
  return std::move(decision<event>{}.answer_with(rules_of(after)).record(std::move(fact)));
}

void site::apply(state& now, const event& fact) {
  switch (fact.event_case()) {
    case event::kChanged:
      change(fact.changed(), now);
      break;
    case event::kHidden:
      now.set_last_person(fact.hidden().person());
      *now.add_hidden() = fact.hidden();
      break;
    case event::kShown: {
      auto& all = *now.mutable_hidden();
      all.erase(position_of_event(all, fact.shown(), &HiddenPerson::person));
      break;
    }
    case event::kStruck:
      now.add_struck(fact.struck());
      break;
    case event::kRestored: {
      auto& all = *now.mutable_struck();
      all.erase(std::remove(all.begin(), all.end(), fact.restored()), all.end());
      break;
    }
    case event::kNoticeSaved:
      store_notice(fact.notice_saved(), now);
      break;
    case event::kNoticeRemoved: {
      auto& all = *now.mutable_notices();
      all.erase(position_of_event(all, fact.notice_removed(), &StoredNotice::notice));
      break;
    }
    case event::kLegalChanged:
      if (fact.legal_changed().has_privacy_notice())
        now.mutable_legal()->set_privacy_notice(fact.legal_changed().privacy_notice());
      if (fact.legal_changed().has_legal_notice())
        now.mutable_legal()->set_legal_notice(fact.legal_changed().legal_notice());
      break;
    case event::EVENT_NOT_SET:
      break;
  }
}

} // namespace touchline::actors
