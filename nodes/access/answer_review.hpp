// What an application adds to the answer of a command, from what other entities know.
#pragma once

#include "messages/runtime/catalogue.hpp"
#include "nodes/access/league_access.hpp"

#include <string>

namespace touchline::nodes {

/// An extension, which `send` uses in the shell and on the command line. By default answers stay as
/// they are.
class answer_review {
public:
  virtual ~answer_review() = default;

  /// May change `reply`, the Protobuf bytes of a successful answer to `command`. May block.
  virtual void review(league_access&, const message_info&,
                      const google::protobuf::Message& /*command*/, std::string& /*reply*/) const {}
};

} // namespace touchline::nodes
