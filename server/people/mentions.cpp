#include "server/people/mentions.hpp"

#include "messages/league/privacy/removed_person.hpp"
#include "messages/runtime/text.hpp"
#include "nodes/erasure/stored_texts.hpp"
#include "nodes/erasure/subject.hpp"
#include "server/people/account_holders.hpp"
#include "server/people/applications.hpp"
#include "server/people/mention_places.hpp"
#include "server/people/person_query.hpp"
#include "text/words.hpp"

#include <spdlog/fmt/fmt.h>

#include <algorithm>
#include <tuple>

namespace touchline::people {

namespace {

bool is_account_id(const std::string& id) {
  return id.find('/') != std::string::npos;
}

bool has_name_word(const person& who, const std::string& word) {
  return std::ranges::any_of(
    all_names(who), [&word](const auto& x) { return std::ranges::count(folded_words(x), word); });
}

bool has_key_id(const person& who, const std::string& tenant, const std::string& id) {
  return std::ranges::any_of(who.keys, [&](const person_key& x) {
    return x.id == id && (x.kind != key_kind::player || x.tenant == tenant);
  });
}

bool was_in_any(const person& who, const std::string& tenant, const std::set<std::string>& teams) {
  return std::ranges::any_of(
    who.teams, [&](const auto& x) { return x.tenant == tenant && teams.contains(x.team); });
}

/// Finds the mentions in one tenant.
class mention_reader {
public:
  mention_reader(place_reader& places, const people_directory& directory, const person& who,
                 const std::string& tenant, const nodes::person_traces& traces,
                 std::map<std::string, application_text> applied)
    : places_{places},
      directory_{directory},
      who_{who},
      tenant_{tenant},
      subject_{traces.subject},
      sightings_{traces.sightings},
      applied_{std::move(applied)},
      namesakes_{namesakes_of(directory, who)} {}

  void read(const std::vector<nodes::stored_text>& texts, const std::vector<std::string>& also,
            std::vector<mention>& out) {
    add_own_words(also);
    add_other_people();
    std::vector<mention> unkeyed;
    for (const auto& text : texts)
      if (auto found = is_candidate(text) ? judge(text) : std::nullopt)
        (is_struck_class(text.kind) || !text.holder.empty() ? out : unkeyed)
          .push_back(std::move(*found));
    for (auto& found : unkeyed) {
      const auto keyed = std::ranges::find_if(out, [&found](const mention& x) {
        return x.tenant == found.tenant && x.stored->kind == found.stored->kind
               && x.stored->text == found.stored->text;
      });
      if (keyed == out.end())
        out.push_back(std::move(found));
      else
        keyed->unkeyed = found.stored;
    }
  }

private:
  void add_own_words(const std::vector<std::string>& also) {
    for (const auto& name : all_names(who_)) {
      finder_.add(name, word_match::name);
      for (const auto& form : nodes::short_forms(name))
        finder_.add(form, mentions(subject_, hashed_words{form}) ? word_match::short_name
                                                                 : word_match::part_of_name);
      for (const auto& word : folded_words(name)) {
        if (word.size() < nodes::min_name_part_bytes)
          continue;
        finder_.add(word, word_match::part_of_name);
        parts_.push_back(hashed_words{word}.fingerprint(subject_.id()));
      }
    }
    for (const auto& words : also)
      finder_.add(words, word_match::further_words);
    for (const auto& x : sightings_)
      for (const auto& detail : x.details)
        if (detail.size() >= nodes::min_searched_detail_bytes
            && identifies(subject_, {x.id, x.name, x.group})) {
          finder_.add(detail, word_match::detail);
          sharers_.try_emplace(comparable_name(detail));
        }
    for (const auto& x : sightings_)
      for (const auto& detail : x.details)
        if (const auto at = sharers_.find(own_spelling(detail)); at != sharers_.end())
          if (const auto* other = has_key_id(who_, tenant_, x.id) ? nullptr : holder_of(x.id))
            at->second.push_back(other);
  }

  /// The `comparable_name` of a detail. For one of the person's telephone numbers, that of the
  /// contact in which they gave it.
  std::string own_spelling(const std::string& detail) const {
    if (finder_.has_number(detail))
      if (const auto found = finder_.find(detail); found.size() == 1) {
        const auto [begin, end] = found.front().bytes;
        if (comparable_name(detail.substr(begin, end - begin)) == comparable_name(detail))
          return found.front().words;
      }
    return comparable_name(detail);
  }

  const application_text* in_application(const nodes::stored_text& text) const {
    const auto at = is_struck_class(text.kind) ? applied_.find(text.text) : applied_.end();
    return at == applied_.end() ? nullptr : &at->second;
  }

  /// A text that others have too, such as "We are full", is treated like any other.
  bool ends_with_application(const nodes::stored_text& text) const {
    const auto* own = in_application(text);
    return own && !own->is_shared && !own->is_kept;
  }

  /// An account that is called "Al, father of Jo Lee" does not have a name of its own.
  void add_other_people() {
    std::set<std::string> similar;
    for (const auto& x : sightings_)
      similar.insert(x.name);
    for (const auto* bearer : bearers_of(directory_, similar)) {
      const auto& other = *bearer;
      if (std::ranges::count(who_.ids, other.id) > 0)
        continue;
      for (const auto& name : all_names(other)) {
        const hashed_words words{name};
        if (!has_part(words) || (has_full_name(subject_, words) && !other.roles.contains("player")))
          continue;
        finder_.add(name, word_match::other_person);
        others_.try_emplace(comparable_name(name), &other);
      }
    }
  }

  const person* holder_of(const std::string& id) const {
    const auto at = std::ranges::find_if(directory_.people,
                                         [&](const auto& x) { return has_key_id(x, tenant_, id); });
    return at == directory_.people.end() ? nullptr : &*at;
  }

  bool has_part(const hashed_words& words) const {
    return std::ranges::any_of(parts_, [&](auto& x) { return words.contains(x, subject_.id()); });
  }

  bool is_about_person(const nodes::stored_text& text) const {
    return std::ranges::any_of(text.about, [this](const auto& x) {
      return identifies(subject_, {x.id, x.name, x.group});
    });
  }

  /// Somebody else's name or detail is a mention, unless it is simply the same as the person's.
  /// A link is nobody's namesake, so its name counts even then.
  bool is_candidate(const nodes::stored_text& text) const {
    if (!mentions(subject_, text.words) && !has_part(text.words) && !finder_.has_number(text.text)
        && !ends_with_application(text))
      return false;
    if (is_struck_class(text.kind))
      return true;
    if (is_about_person(text) || is_removed_name(text.text)
        || (text.kind == PERSON_DETAIL && sharers_.contains(own_spelling(text.text))))
      return false;
    if (is_link_account(text.holder))
      return !has_key(who_, key_kind::account, maker_of_link(text.holder))
             && (text.kind == PERSON_NAME || has_full_name(subject_, text.words));
    if (text.kind == PERSON_NAME && is_whole_name(text.words))
      return false;
    return is_account_id(text.holder) || has_full_name(subject_, text.words);
  }

  bool is_whole_name(const hashed_words& words) const {
    return std::ranges::any_of(subject_.names(),
                               [&](const auto& x) { return words.equals(x, subject_.id()); });
  }

  std::optional<mention> judge(const nodes::stored_text& text) {
    const auto is_account_name = text.kind == PERSON_NAME && is_account_id(text.holder);
    const auto found = finder_.find(text.text, text.kind == PERSON_NAME ? text.text : "");
    mention out;
    for (const auto& x : found) {
      if (x.match == word_match::other_person)
        continue;
      out.match = std::min(out.match, x.match);
      out.cuts.push_back(x.bytes);
    }
    // Even a text that is about others is listed if the runtime would strike it.
    if (out.cuts.empty() && !default_redaction(subject_, text.value(), text.words)
        && !ends_with_application(text))
      return std::nullopt;
    if (found.empty() && !has_part(text.words))
      out.match = word_match::similar_number;
    const auto& source = text.source;
    out.id = hashed_id("t", fmt::format("{}\n{}\n{}\n{}\n{}", source.place.address, source.time_ms,
                                        static_cast<int>(text.kind), text.holder, text.text));
    out.tenant = tenant_;
    out.stored = &text;
    const auto* applied = in_application(text);
    out.is_linked = applied ? applied->is_certain : is_about_person(text);
    if (ends_with_application(text)) {
      out.match = word_match::application;
      out.cuts.clear();
      out.action = mention_action::remove;
      return out;
    }
    out.other = out.is_linked ? nullptr : other_person_in(text, found, out.match);
    if (out.other || is_doubtful(out.match) || (applied && applied->is_kept)
        || (is_account_name && out.match == word_match::further_words))
      out.action = mention_action::keep;
    else
      out.action
        = is_struck_class(text.kind) ? mention_action::remove : mention_action::remove_name;
    return out;
  }

  const person* other_person_in(const nodes::stored_text& text,
                                const std::vector<found_words>& found, word_match match) {
    const auto is_other = [](const found_words& x) { return x.match == word_match::other_person; };
    if (!found.empty() && std::ranges::all_of(found, is_other))
      return others_.at(found.front().words);
    if (const auto at = others_.find(comparable_name(text.text));
        text.kind == PERSON_NAME && match == word_match::name && !is_whole_name(text.words)
        && at != others_.end())
      return at->second;
    if (match == word_match::detail)
      return named_sharer(text, found);
    const auto has_own_detail = std::ranges::any_of(found, [this](const found_words& x) {
      return x.match == word_match::detail && sharers_.at(x.words).empty();
    });
    return has_own_detail ? nullptr : likely_namesake(text);
  }

  /// Somebody who has all of the details in the text too, if it names them and not the person.
  const person* named_sharer(const nodes::stored_text& text,
                             const std::vector<found_words>& found) const {
    const auto words = folded_words(text.text);
    const auto fits = [&](const person* other) {
      const auto is_named = std::ranges::any_of(words, [&](const std::string& word) {
        return has_name_word(*other, word) && !has_name_word(who_, word);
      });
      return is_named && std::ranges::all_of(found, [&](const found_words& x) {
               if (x.match == word_match::detail)
                 return std::ranges::count(sharers_.at(x.words), other) > 0;
               return x.match == word_match::other_person || has_name_word(*other, x.words);
             });
    };
    for (const auto& [detail, others] : sharers_)
      if (const auto at = std::ranges::find_if(others, fits); at != others.end())
        return *at;
    return nullptr;
  }

  /// A namesake whose record has the text, or whose date of birth or team alone fits it.
  const person* likely_namesake(const nodes::stored_text& text) {
    if (namesakes_.empty())
      return nullptr;
    const auto teams = places_.teams_of(text);
    for (const auto* other : namesakes_) {
      const auto is_theirs = std::ranges::any_of(
        text.about, [&](const auto& x) { return has_key_id(*other, tenant_, x.id); });
      const auto has_birthday
        = other->date_of_birth != who_.date_of_birth
          && text.words.contains(hashed_words{other->date_of_birth}.fingerprint({}), {});
      if (is_theirs || has_birthday
          || (was_in_any(*other, tenant_, teams) && !was_in_any(who_, tenant_, teams)))
        return other;
    }
    return nullptr;
  }

  place_reader& places_;
  const people_directory& directory_;
  const person& who_;
  const std::string& tenant_;
  const ErasureSubject& subject_;
  const std::vector<nodes::person_sighting>& sightings_;
  /// The texts of the applications that have the person's name.
  std::map<std::string, application_text> applied_;
  std::vector<const person*> namesakes_;
  name_finder finder_;
  /// The single words of the person's names.
  std::vector<Fingerprint> parts_;
  /// Both are by `comparable_name`: the people with a similar name, and who else has each detail.
  std::map<std::string, const person*> others_;
  std::map<std::string, std::vector<const person*>> sharers_;
};

} // namespace

std::vector<const person*> namesakes_of(const people_directory& directory, const person& who) {
  auto out = bearers_of(directory, all_names(who));
  std::erase_if(out, [&who](const person* x) { return std::ranges::count(who.ids, x->id) > 0; });
  return out;
}

mention_list find_mentions(const storage::store& from, const people_directory& directory,
                           const person& who, const std::vector<std::string>& also) {
  mention_list out;
  place_reader places{from, directory};
  // A copy, a preview and an erasure each report an application that cannot be read.
  const auto applications
    = applications_of(from, directory, who).value_or(std::vector<stored_application>{});
  for (const auto& tenant : directory.tenants) {
    auto traces = traces_of(directory, tenant, who, also);
    traces.subject.set_searches_accounts(true);
    out.subjects[tenant] = traces.subject;
    auto applied = application_texts(directory, tenant, applications, traces);
    out.texts.push_back(
      std::make_shared<std::vector<nodes::stored_text>>(nodes::texts_of(traces.traces)));
    mention_reader{places, directory, who, tenant, traces, std::move(applied)}.read(
      *out.texts.back(), also, out.mentions);
  }
  std::ranges::sort(out.mentions, {}, [](const mention& x) {
    return std::tuple{x.action == mention_action::keep, is_doubtful(x.match),
                      x.stored->source.time_ms, std::string_view{x.id}};
  });
  return out;
}

/// Part of an email address is of no use, and a document loses whole lines.
std::vector<text_cut> cuts_for(const mention& found, mention_action action) {
  const auto& [kind, holder, text] = found.stored->value();
  if (action == mention_action::keep)
    return {};
  const auto is_address = !is_struck_class(kind) && text.find('@') != std::string_view::npos
                          && text.find(' ') == std::string_view::npos;
  if (found.cuts.empty() || is_address || kind == DERIVED_TEXT
      || (action == mention_action::remove && kind != DOCUMENT_TEXT))
    return {{0, text.size()}};
  std::vector<text_cut> out;
  for (auto [begin, end] : found.cuts) {
    if (action == mention_action::remove) {
      begin = text.rfind('\n', begin) + 1;
      end = std::min(text.find('\n', end), text.size());
    }
    // "Jo Anne Lee" can be several matches, and becomes one mark.
    if (!out.empty() && text.find_first_not_of(" -", out.back().second) >= begin)
      out.back().second = end;
    else
      out.emplace_back(begin, end);
  }
  return out;
}

std::string text_after(const mention_list& list, const mention& found, mention_action action) {
  return without_cuts(list.subjects.at(found.tenant), found.stored->value(),
                      cuts_for(found, action));
}

std::optional<refusal> check_mention_ids(const mention_list& list,
                                         const std::set<std::string>& ids) {
  auto unknown = ids;
  for (const auto& x : list.mentions)
    unknown.erase(x.id);
  if (unknown.empty())
    return std::nullopt;
  return refusal{CONFLICT, phrase("people.unknown-text",
                                  "The text {id} is not among the texts that mention this person. "
                                  "Load the list again, and repeat your choices.",
                                  {{"id", excerpt(*unknown.begin())}})};
}

} // namespace touchline::people
