// Reads the terms that apply to a league. Leagues that are joined share a suspension, because a
// rollover would otherwise carry a suspended league's teams into one that is not.
#pragma once

#include "actors/league/pyramid/league_description.hpp"
#include "messages/league/administration/hosting.hpp"
#include "messages/runtime/header.hpp"

#include <algorithm>

namespace touchline::actors {

/// The league's hosting record, with the suspension of any league that it is joined with.
/// `answer ask(Message)` sends a read and waits.
template <class Ask>
tl::expected<LeagueHosting, refusal> read_hosting_terms(const std::string& pyramid, Ask ask) {
  std::optional<refusal> failure;
  const auto read = [&]<class Message>(Message question, const std::string& key) {
    reply_of<Message> out;
    if (failure)
      return out;
    question.set_pyramid(key);
    const answer reply = ask(std::move(question));
    if (reply.ok())
      out.ParseFromString(reply.body);
    // No record exists under an invalid key, or before an upgrade is finished.
    else if (reply.code != NOT_FOUND && reply.code != INVALID_ARGUMENT && reply.code != UNSUPPORTED)
      failure = refusal{reply.code, reply.text};
    return out;
  };
  auto terms = read(HostingGet{}, pyramid);
  if (terms.has_suspension())
    return terms;
  auto host = read(PyramidDescribe{}, pyramid);
  if (!host.joined_to().empty())
    host = read(PyramidDescribe{}, host.joined_to());
  auto keys = member_pyramids(host);
  keys.push_back(host.pyramid());
  if (std::erase(keys, pyramid) > 0)
    for (const auto& key : keys)
      if (const auto other = read(HostingGet{}, key);
          other.has_suspension()
          && (key == host.pyramid() || read(PyramidDescribe{}, key).joined_to() == host.pyramid()))
        *terms.mutable_suspension() = other.suspension();
  if (failure)
    return tl::unexpected{*failure};
  return terms;
}

} // namespace touchline::actors
