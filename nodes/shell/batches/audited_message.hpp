// Sends one of the runtime's own commands from the shell.
#pragma once

#include "nodes/shell/command.hpp"
#include "nodes/shell/session.hpp"
#include "touchline/signing.hpp"

#include <memory>
#include <string>
#include <utility>

namespace touchline::shell {

inline std::string new_command_id() {
  constexpr size_t id_bytes = 16;
  return random_hex(id_bytes);
}

/// Sends a command and notes it in the audit log. Returns the reply's bytes.
template <class Message>
tl::expected<std::string, std::string> send_audited(session& with, std::string what,
                                                    const invocation& how, Message message) {
  if (!how.argument(0).empty())
    what += ' ' + how.argument(0);
  const auto reply
    = with.send_audited(what, new_command_id(), std::make_shared<const Message>(std::move(message)),
                        *catalogue_data::find(number_of<Message>));
  if (!reply.ok())
    return tl::unexpected{with.explain(refusal{reply.code, reply.text})};
  return reply.body;
}

/// Sends a command of a batch, which is audited as a whole.
template <class Message>
void post_command(session& with, Message message, actors::answer_callback done) {
  with.post(new_command_id(), std::make_shared<const Message>(std::move(message)),
            *catalogue_data::find(number_of<Message>), std::move(done));
}

} // namespace touchline::shell
