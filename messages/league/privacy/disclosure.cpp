#include "messages/league/privacy/disclosure.hpp"

#include "messages/league/privacy/committee.hpp"
#include "messages/league/privacy/query_subject.hpp"
#include "messages/league/pyramid.hpp"
#include "messages/runtime/account_name.hpp"
#include "messages/runtime/queries.hpp"

#include <google/protobuf/descriptor.h>
#include <google/protobuf/message.h>

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <vector>

namespace touchline {

namespace {

using google::protobuf::Descriptor;
using google::protobuf::FieldDescriptor;
using google::protobuf::Message;

Confidence confidence_of(const FieldDescriptor& field) {
  return field.options().GetExtension(confidential);
}

/// One look at a message for one account.
class view {
public:
  view(const Grant& who, std::string_view pyramid, const Disclosure& shown)
    : who_{who},
      pyramid_{pyramid},
      shown_{shown} {}

  /// `is_own`: what the message is a part of is about the account's own.
  bool conceal(Message& message, bool is_own) const {
    is_own = about_own(message).value_or(is_own);
    const auto& access = *message.GetReflection();
    bool emptied = false;
    std::vector<const FieldDescriptor*> fields;
    access.ListFields(message, &fields);
    for (const auto* field : fields) {
      auto is_part = field->cpp_type() == FieldDescriptor::CPPTYPE_MESSAGE;
      auto is_hidden = confidence_of(*field) != NOT_CONFIDENTIAL && !is_open(*field);
      if (is_part && field->is_repeated()) {
        emptied |= conceal_each(message, *field, is_own, is_hidden);
      } else if (is_part) {
        auto& part = *access.MutableMessage(&message, field);
        if (is_hidden && !about_own(part).value_or(is_own)) {
          access.ClearField(&message, field);
          emptied = true;
        } else {
          emptied |= conceal(part, is_own);
        }
      } else if (is_hidden && !is_own) {
        access.ClearField(&message, field);
        emptied = true;
      }
    }
    return emptied;
  }

private:
  bool is_open(const FieldDescriptor& field) const {
    if (sees_no_players(who_))
      return false;
    return std::ranges::find(shown_.opened(), static_cast<int>(confidence_of(field)))
           != shown_.opened().end();
  }

  std::optional<bool> about_own(const Message& message) const {
    return is_about_own(who_, pyramid_, message);
  }

  bool conceal_each(Message& message, const FieldDescriptor& field, bool is_own,
                    bool is_hidden) const {
    const auto& access = *message.GetReflection();
    bool emptied = false;
    for (int i = access.FieldSize(message, &field); i-- > 0;) {
      auto& part = *access.MutableRepeatedMessage(&message, &field, i);
      if (!is_hidden || about_own(part).value_or(is_own)) {
        emptied |= conceal(part, is_own);
        continue;
      }
      for (int next = i + 1; next < access.FieldSize(message, &field); ++next)
        access.SwapElements(&message, &field, next - 1, next);
      access.RemoveLast(&message, &field);
      emptied = true;
    }
    return emptied;
  }

  const Grant& who_;
  std::string_view pyramid_;
  const Disclosure& shown_;
};

bool any_confidential(const Descriptor& type, std::set<const Descriptor*>& seen) {
  if (!seen.insert(&type).second)
    return false;
  for (int i = 0; i < type.field_count(); ++i) {
    const auto& field = *type.field(i);
    if (confidence_of(field) != NOT_CONFIDENTIAL
        || (field.message_type() && any_confidential(*field.message_type(), seen)))
      return true;
  }
  return false;
}

} // namespace

bool is_insider(const Grant& who, std::string_view pyramid) {
  auto own = tenant_of_account(who.account());
  return !who.account().empty() && who.token() != link_token
         && (own.empty() || belongs_to(who, pyramid));
}

std::optional<bool> is_about_own(const Grant& who, std::string_view pyramid,
                                 const Message& message) {
  bool is_named = false;
  for (const auto* name : {"team", "from_team", "to_team", "with", "sponsor"}) {
    const auto* field = message.GetDescriptor()->FindFieldByName(name);
    if (!field || field->is_repeated() || field->type() != FieldDescriptor::TYPE_STRING)
      continue;
    auto key = message.GetReflection()->GetString(message, field);
    if (key.empty())
      continue;
    is_named = true;
    if (std::string_view{name} == "sponsor" ? acts_for_sponsor(who, pyramid, key)
                                            : acts_for(who, pyramid, key))
      return true;
  }
  return is_named ? std::optional{false} : std::nullopt;
}

bool may_read(const Grant& who, std::string_view pyramid, const Disclosure& shown, bool is_public) {
  if (pyramid.empty() || is_insider(who, pyramid) || belongs_to(who, pyramid)
      || shown.audience() == EVERYBODY)
    return true;
  return shown.audience() == ALL_ACCOUNTS ? is_public || !who.account().empty()
                                          : is_public && shown.audience() == BY_FRONT;
}

bool sees_all(const Grant& who, std::string_view pyramid) {
  if (who.role() == OPERATOR)
    return true;
  auto own = tenant_of_account(who.account());
  return who.role() == LEAGUE_ADMINISTRATOR && !who.account().empty()
         && (own.empty() || belongs_to(who, pyramid));
}

std::string pyramid_of_address(std::string_view address) {
  auto key = address.substr(std::min(address.find('/'), address.size() - 1) + 1);
  return std::string{pyramid_of(key.substr(0, key.find('/')))};
}

std::string team_of_address(std::string_view address) {
  return kind_of(address) == "team" ? std::string{address.substr(address.rfind('/') + 1)}
                                    : std::string{};
}

message_subject subject_of(const message_info& info, const Message& message) {
  message_subject out;
  if (auto addresses = catalogue_data::addresses_of(info, message); !addresses.empty())
    out.pyramid = pyramid_of_address(addresses.front());
  else if (is_query(info))
    out.pyramid = pyramid_of_address(query_address(info, message));
  const auto* field = message.GetDescriptor()->FindFieldByName("team");
  if (field && field->type() == FieldDescriptor::TYPE_STRING && !field->is_repeated())
    out.team = message.GetReflection()->GetString(message, field);
  return out;
}

bool may_be_confidential(const Descriptor& type) {
  // Every answer goes by here.
  static const auto replies = [] {
    std::map<const Descriptor*, bool> out;
    for (auto& info : catalogue_data::messages())
      if (info.reply_descriptor) {
        std::set<const Descriptor*> seen;
        out[info.reply_descriptor] = any_confidential(*info.reply_descriptor, seen);
      }
    return out;
  }();
  if (auto known = replies.find(&type); known != replies.end())
    return known->second;
  std::set<const Descriptor*> seen;
  return any_confidential(type, seen);
}

bool conceal(const Grant& who, std::string_view pyramid, const Disclosure& shown, Message& message,
             const std::string& team) {
  if (sees_all(who, pyramid))
    return false;
  return view{who, pyramid, shown}.conceal(message, acts_for(who, pyramid, team));
}

} // namespace touchline
