// Which people are shown to whom. A league says what everybody sees of those who play, and who of
// them is not to be seen at all; this is the one place that knows where messages have their names.
#pragma once

#include "messages/runtime/accounts.hpp"
#include "messages/runtime/catalogue.hpp"
#include "messages/site.hpp"

#include <map>
#include <set>
#include <string>
#include <string_view>

namespace google::protobuf {
class Descriptor;
class Message;
} // namespace google::protobuf

namespace touchline {

/// A name as it is compared: small letters, and one space between two words.
std::string folded_name(std::string_view name);

/// "Anna B." of "Anna Berg" and of "Berg, Anna".
std::string shortened_name(std::string_view name);

/// Whether messages of this type, or messages in them, have names of people.
bool may_name_people(const google::protobuf::Descriptor& type);

/// Takes out of a message the people whom an account does not see. Squads and lists of scorers are
/// without them; goals stay, and have no scorer. Administrators see everybody, and clubs their own.
/// `team` is whom the message is about when it names no team. Whether anything was taken out.
bool conceal_people(const Grant& who, std::string_view pyramid, const PeopleRules& rules,
                    google::protobuf::Message& message, const std::string& team = {});

/// The clubs that a player has been transferred between, and the names that they had at the time.
struct career {
  std::set<std::string> teams;
  std::set<std::string> names;
};

/// By the player's key.
using player_careers = std::map<std::string, career>;

/// Extends each hidden person to all clubs of their career. Goals have a name and a club but no
/// key, so the key alone does not find them. If the careers are unknown (null), the names are
/// hidden at every club.
void follow_transfers(PeopleRules& rules, const player_careers* careers);

} // namespace touchline
