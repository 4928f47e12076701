#include "messages/runtime/account_deletion.hpp"
#include "messages/runtime/accounts.hpp"
#include "messages/runtime/message_json.hpp"
#include "messages/runtime/second_factor.hpp"
#include "nodes/access/league_session.hpp"
#include "nodes/command_line/commands.hpp"
#include "nodes/security/password_input.hpp"
#include "text/program_name.hpp"
#include "touchline/signing.hpp"

#include <algorithm>
#include <cerrno>
#include <cstdlib>
#include <fstream>
#include <iostream>
#include <iterator>
#include <system_error>

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

namespace touchline::nodes {

namespace {

std::string id_of(const account_request& request) {
  return request.id.empty() ? random_hex(16) : request.id;
}

/// Runs a command of a session; `then` returns the exit status.
template <class Then>
int with_session(const common_options& options, const std::string& token, Then then) {
  auto session = league_session::start(options, token);
  return session ? then(**session) : fail(session.error().text);
}

/// Standard output is a result: when it cannot be written, the command failed.
int print(const std::string& text) {
  std::cout << text << std::endl;
  return std::cout ? 0 : fail("Cannot write to standard output.");
}

/// Sends a command about an account and prints the account as it is then.
template <class Message>
int send_and_show(league_session& session, const std::string& id, const Message& message) {
  auto reply = session.ask(id, message);
  if (!reply.ok())
    return fail(reply.text);
  AccountDetails details;
  details.ParseFromString(reply.body);
  return print(to_json(details).dump(2));
}

/// Sends a command that invites, and prints the code: alone, so that a program can read it.
template <class Message>
int send_and_print_code(league_session& session, const std::string& id, const Message& message) {
  auto reply = session.ask(id, message);
  if (!reply.ok())
    return fail(reply.text);
  AccountDetails details;
  details.ParseFromString(reply.body);
  auto code = session.signer().invitation(details);
  if (!code)
    return fail(code.error().text);
  std::cerr << "Invitation code for " << details.account() << " (use it once, with `"
            << program_name() << " account activate`):\n";
  return print(*code);
}

void set_lists(const account_request& from, google::protobuf::Message& to) {
  for (auto& [name, values] : from.lists)
    for (auto& value : values)
      to.GetReflection()->AddString(&to, to.GetDescriptor()->FindFieldByName(name), value);
}

/// Writes a token where only its owner can read it.
int write_token(const std::string& file, const std::string& token) {
  auto failed = [&file] {
    return fail("Cannot write " + file + ": " + std::system_category().message(errno) + ".");
  };
  auto out = ::open(file.c_str(), O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, S_IRUSR | S_IWUSR);
  if (out < 0)
    return failed();
  auto line = token + '\n';
  auto done = ::fchmod(out, S_IRUSR | S_IWUSR) == 0
              && ::write(out, line.data(), line.size()) == static_cast<ssize_t>(line.size());
  auto status = done ? 0 : failed();
  ::close(out);
  return status;
}

} // namespace

int create_account(const common_options& options, const account_request& request) {
  AccountCreate message;
  message.set_account(request.account);
  message.set_name(request.name.empty() ? request.account : request.name);
  message.set_role(role_named(request.role));
  set_lists(request, message);
  return with_session(options, request.token, [&](league_session& session) {
    return send_and_print_code(session, id_of(request), message);
  });
}

int invite_account(const common_options& options, const account_request& request) {
  AccountInvite message;
  message.set_account(request.account);
  return with_session(options, request.token, [&](league_session& session) {
    return send_and_print_code(session, id_of(request), message);
  });
}

int update_account(const common_options& options, const account_request& request) {
  AccountUpdate message;
  message.set_account(request.account);
  message.set_name(request.name);
  message.set_role(role_named(request.role));
  set_lists(request, message);
  if (request.suspend || request.restore)
    message.set_suspended(request.suspend);
  return with_session(options, request.token, [&](league_session& session) {
    return send_and_show(session, id_of(request), message);
  });
}

int unlock_account(const common_options& options, const account_request& request) {
  AccountUnlock message;
  message.set_account(request.account);
  return with_session(options, request.token, [&](league_session& session) {
    return send_and_show(session, id_of(request), message);
  });
}

int reset_second_factor(const common_options& options, const account_request& request) {
  AccountResetFactor message;
  message.set_account(request.account);
  return with_session(options, request.token, [&](league_session& session) {
    return send_and_show(session, id_of(request), message);
  });
}

int show_account(const common_options& options, const account_request& request) {
  AccountGet message;
  message.set_account(request.account);
  return with_session(options, request.token, [&](league_session& session) {
    return send_and_show(session, "read", message);
  });
}

int delete_account(const common_options& options, const account_request& request) {
  if (!request.yes)
    return fail("Nothing was changed. Deleting " + request.account
                + " cannot be undone, and its name cannot be used again. Add --yes to delete it.");
  AccountDelete message;
  message.set_account(request.account);
  return with_session(options, request.token, [&](league_session& session) {
    const auto reply = session.ask(id_of(request), message);
    if (!reply.ok())
      return fail(reply.text);
    return print("Deleted the account " + request.account
                 + ". Other records that name its holder remain until the person is erased.");
  });
}

int revoke_tokens(const common_options& options, const account_request& request) {
  TokenRevoke message;
  message.set_account(request.account);
  message.set_token(request.token_id);
  return with_session(options, request.token, [&](league_session& session) {
    auto reply = session.ask(id_of(request), message);
    return reply.ok() ? 0 : fail(reply.text);
  });
}

int activate_account(const common_options& options, const std::string& code) {
  auto password = read_new_password("New password: ");
  if (!password)
    return fail(password.error());
  return with_session(options, {}, [&](league_session& session) {
    auto account = session.door().activate(code, *password);
    if (!account)
      return fail(account.error().text);
    std::cerr << "Activated the account " << *account << ".\n";
    return 0;
  });
}

int log_in(const common_options& options, const account_request& request) {
  auto password = read_password("Password for " + request.account + ": ");
  if (!password)
    return fail(password.error());
  return with_session(options, {}, [&](league_session& session) {
    auto token = try_password(*password, [&](const std::string& text) {
      return session.door().log_in(request.account, text, int64_t{request.minutes} * 60'000,
                                   read_sign_in_code);
    });
    if (!token)
      return fail(token.error().text);
    return request.token_file.empty() ? print(*token) : write_token(request.token_file, *token);
  });
}

int change_password(const common_options& options, const account_request& request) {
  auto password = read_password("Password for " + request.account + ": ");
  if (!password)
    return fail(password.error());
  auto new_password = read_new_password("New password: ");
  if (!new_password)
    return fail(new_password.error());
  return with_session(options, {}, [&](league_session& session) {
    auto done = try_password(*password, [&](const std::string& text) {
      return session.door().set_password(request.account, text, *new_password);
    });
    return done ? 0 : fail(done.error().text);
  });
}

} // namespace touchline::nodes
