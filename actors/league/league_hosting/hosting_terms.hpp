// Reads the terms that apply to a league. Leagues that are joined share a suspension, because a
// rollover would otherwise carry a suspended league's teams into one that is not.
#pragma once

#include "actors/league/pyramid/league_description.hpp"
#include "messages/league/administration/hosting.hpp"
#include "messages/runtime/header.hpp"

#include <algorithm>

namespace touchline::actors {

/// The league's hosting record, with the suspension of any league that it is joined with.
/// `ask(message)` sends a read, and returns its reply or refusal.
template <class Ask>
tl::expected<LeagueHosting, refusal> read_hosting_terms(const std::string& pyramid, Ask ask) {
  std::optional<refusal> failure;
  const auto read = [&]<class Message>(Message question, const std::string& key) {
    if (failure)
      return reply_of<Message>{};
    question.set_pyramid(key);
    auto reply = ask(std::move(question));
    if (reply)
      return std::move(*reply);
    // No record exists under an invalid key, or before an upgrade is finished.
    if (const auto code = reply.error().code;
        code != NOT_FOUND && code != INVALID_ARGUMENT && code != UNSUPPORTED)
      failure = std::move(reply.error());
    return reply_of<Message>{};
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
