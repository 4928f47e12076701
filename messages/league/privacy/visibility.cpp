#include "messages/league/privacy/visibility.hpp"

#include "messages/league/matches/fixtures.hpp"
#include "messages/league/privacy/committee.hpp"
#include "messages/league/privacy/disclosure.hpp"

#include <google/protobuf/descriptor.h>
#include <google/protobuf/message.h>

#include <algorithm>
#include <array>
#include <unordered_map>
#include <vector>

namespace touchline {

namespace {

using google::protobuf::Descriptor;
using google::protobuf::FieldDescriptor;
using google::protobuf::Message;

/// Throughout the catalogue, fields with these names hold validated keys and dates.
constexpr std::array<std::string_view, 16> key_and_date_fields{
  "league", "season",  "pyramid",  "team",     "home", "away", "from_team", "to_team",
  "with",   "sponsor", "transfer", "proposal", "date", "time", "start",     "end"};

/// Published text that describes a place. Any other can mention a player.
constexpr std::array<std::string_view, 5> place_fields{"address", "ground", "grounds", "name",
                                                       "stadium"};

/// A text field that not everybody may always read.
struct guarded_field {
  const FieldDescriptor* field = nullptr;
  Visibility kind = PRIVATE_TEXT;
};

/// Where a type has such fields. Computed once, so that a long fixture list is checked quickly.
struct text_layout {
  std::vector<guarded_field> texts;
  /// Message fields that have some at any depth.
  std::vector<const FieldDescriptor*> parts;
  /// At any depth: a private field, a match, published text.
  bool has_private = false;
  bool has_matches = false;
  bool has_published = false;
};

std::vector<guarded_field> guarded_fields_of(const Descriptor& type) {
  std::vector<guarded_field> out;
  for (int i = 0; i < type.field_count(); ++i) {
    const auto* field = type.field(i);
    // A league can open confidential fields; disclosure.cpp decides about those.
    if ((field->cpp_type() != FieldDescriptor::CPPTYPE_STRING && !field->is_map())
        || field->options().GetExtension(confidential) != NOT_CONFIDENTIAL)
      continue;
    const auto kind = visibility_of(*field);
    if (kind != PUBLIC_VALUE)
      out.push_back({field, kind});
  }
  return out;
}

void note_contents(const Descriptor& type, std::set<const Descriptor*>& seen, text_layout& out) {
  if (!seen.insert(&type).second)
    return;
  out.has_matches |= &type == Fixture::descriptor();
  for (const auto& text : guarded_fields_of(type))
    (text.kind == PUBLIC_TEXT ? out.has_published : out.has_private) = true;
  for (int i = 0; i < type.field_count(); ++i)
    if (const auto* field = type.field(i); field->message_type() && !field->is_map())
      note_contents(*field->message_type(), seen, out);
}

text_layout contents_of(const Descriptor& type) {
  text_layout out;
  std::set<const Descriptor*> seen;
  note_contents(type, seen, out);
  return out;
}

const text_layout& layout_of(const Descriptor& type) {
  // One entry for each compiled message type at most.
  thread_local std::unordered_map<const Descriptor*, text_layout> known;
  if (auto at = known.find(&type); at != known.end())
    return at->second;
  auto out = contents_of(type);
  out.texts = guarded_fields_of(type);
  for (int i = 0; i < type.field_count(); ++i) {
    const auto* field = type.field(i);
    if (!field->message_type() || field->is_map())
      continue;
    if (auto part = contents_of(*field->message_type()); part.has_private || part.has_published)
      out.parts.push_back(field);
  }
  return known.emplace(&type, std::move(out)).first->second;
}

bool is_set(const Message& message, const FieldDescriptor& field) {
  const auto& access = *message.GetReflection();
  return field.is_repeated() ? access.FieldSize(message, &field) > 0
                             : access.HasField(message, &field);
}

/// Filters one message for one account.
class text_filter {
public:
  text_filter(const Grant& who, std::string_view pyramid, const text_rules& rules,
              const Message& whole)
    : who_{who},
      pyramid_{pyramid},
      rules_{rules},
      list_{dynamic_cast<const FixtureList*>(&whole)} {}

  /// `is_own`: the enclosing message is about one of the account's clubs.
  bool conceal(Message& message, bool is_own) const {
    const auto& layout = layout_of(*message.GetDescriptor());
    const auto& access = *message.GetReflection();
    bool changed = false;
    for (const auto& text : layout.texts) {
      if (!is_set(message, *text.field))
        continue;
      if (!may_see(message, text, is_own)) {
        access.ClearField(&message, text.field);
        changed = true;
      } else if (text.kind == PUBLIC_TEXT && !text.field->is_map()) {
        changed |= text.field->name() == "phrase" ? strike_phrase(message, *text.field, changed)
                                                  : strike(message, *text.field);
      }
    }
    for (const auto* field : layout.parts) {
      if (!is_set(message, *field))
        continue;
      const bool is_part_own = is_about_own(who_, pyramid_, message).value_or(is_own);
      if (!field->is_repeated())
        changed |= conceal(*access.MutableMessage(&message, field), is_part_own);
      else
        for (int i = 0; i < access.FieldSize(message, field); ++i)
          changed |= conceal(*access.MutableRepeatedMessage(&message, field, i), is_part_own);
    }
    return changed;
  }

private:
  bool may_see(const Message& message, const guarded_field& text, bool is_own) const {
    if (sees_no_players(who_) && std::ranges::count(place_fields, text.field->name()) == 0)
      return false;
    if (text.kind == PUBLIC_TEXT)
      return rules_.site && !is_copied_from_others(message, *text.field);
    return is_about_own(who_, pyramid_, message).value_or(is_own)
           || (text.kind == CLUBS_OF_MATCH && is_about_own_match(message));
  }

  bool plays_in(const Fixture& match) const {
    return acts_for(who_, pyramid_, match.home()) || acts_for(who_, pyramid_, match.away());
  }

  /// A request names only the club that asks. The fixture list around it has the opponent.
  bool is_about_own_match(const Message& message) const {
    const auto* request = dynamic_cast<const FixtureRequest*>(&message);
    return request && list_ && std::ranges::any_of(list_->fixtures(), [&](const Fixture& match) {
             return match.number() == request->number() && plays_in(match);
           });
  }

  bool is_copied_from_others(const Message& message, const FieldDescriptor& field) const {
    const auto* match = dynamic_cast<const Fixture*>(&message);
    return match && field.number() == Fixture::kReasonFieldNumber && !plays_in(*match)
           && (!rules_.copied || rules_.copied->contains({match->number(), match->reason()}));
  }

  /// A phrase is JSON, in which struck text may be escaped or may match the syntax. It is dropped
  /// instead, and readers get the plain text before it.
  bool strike_phrase(Message& message, const FieldDescriptor& field, bool is_text_struck) const {
    if (!is_text_struck && !strike(message, field))
      return false;
    message.GetReflection()->ClearField(&message, &field);
    return true;
  }

  bool strike(Message& message, const FieldDescriptor& field) const {
    const auto& access = *message.GetReflection();
    bool changed = false;
    const int count = field.is_repeated() ? access.FieldSize(message, &field) : 1;
    for (int i = 0; i < count && !rules_.site->struck().empty(); ++i) {
      const auto text = field.is_repeated() ? access.GetRepeatedString(message, &field, i)
                                            : access.GetString(message, &field);
      auto rest = without_struck(text, *rules_.site);
      changed |= rest != text;
      if (field.is_repeated())
        access.SetRepeatedString(&message, &field, i, std::move(rest));
      else
        access.SetString(&message, &field, std::move(rest));
    }
    return changed;
  }

  const Grant& who_;
  std::string_view pyramid_;
  const text_rules& rules_;
  const FixtureList* list_;
};

} // namespace

Visibility visibility_of(const FieldDescriptor& field) {
  if (field.options().HasExtension(visibility))
    return field.options().GetExtension(visibility);
  return std::ranges::find(key_and_date_fields, field.name()) != key_and_date_fields.end()
           ? PUBLIC_VALUE
           : PRIVATE_TEXT;
}

bool may_hold_matches(const Descriptor& type) {
  return layout_of(type).has_matches;
}

bool may_conceal_text(const Descriptor& type, const text_rules& rules) {
  const auto& layout = layout_of(type);
  return layout.has_private || (layout.has_matches && (!rules.copied || !rules.copied->empty()))
         || (layout.has_published && (!rules.site || !rules.site->struck().empty()));
}

bool conceal_text(const Grant& who, std::string_view pyramid, const text_rules& rules,
                  Message& message, const std::string& team) {
  return !sees_all(who, pyramid)
         && text_filter{who, pyramid, rules, message}.conceal(message,
                                                              acts_for(who, pyramid, team));
}

std::string without_struck(const std::string& text, const PeopleRules& site) {
  // All texts are searched for in the original, so that overlapping ones are removed completely.
  std::vector<bool> is_struck(text.size());
  for (const auto& struck : site.struck())
    for (auto at = text.find(struck); at < text.size(); at = text.find(struck, at + 1))
      std::fill_n(is_struck.begin() + static_cast<ptrdiff_t>(at), struck.size(), true);
  if (std::find(is_struck.begin(), is_struck.end(), false) == is_struck.end())
    return {};
  std::string out;
  for (size_t i = 0; i < text.size(); ++i)
    if (!is_struck[i])
      out += text[i];
    else if (i == 0 || !is_struck[i - 1])
      out += "[\u2026]";
  return out;
}

} // namespace touchline
