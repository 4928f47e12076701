// What the program can do, one function per command. Results go to standard output, everything else
// to standard error; the returned number is the exit status: 0 done, 1 refused or failed, 2 wrong
// usage.
#pragma once

#include "nodes/access/common_options.hpp"
#include "nodes/security/account_roles.hpp"

#include <map>
#include <string>
#include <vector>

namespace touchline::nodes {

/// Of the option `--accept-loss`.
inline constexpr const char* accept_loss_help
  = "Start even though acknowledged writes are missing from the data directory. On a cluster node, "
    "this also resolves a conflict in favour of the majority. Use it for one start only";

/// Sends one message of the catalogue, its fields given as name=value (JSON for parts that are no
/// plain text), and prints the answer as JSON. With a token it is sent as the token's account, else
/// as the local operator. Refuses messages with secrets in them: arguments are seen by others.
int send_message(const common_options& options, const std::string& name,
                 const std::vector<std::string>& fields, const std::string& id,
                 const std::string& token, bool is_linearizable);

/// Prints what an entity was told: its records as JSON lines.
int print_history(const common_options& options, const std::string& address);

/// Prints how many flows are completed, running and overdue, and those in `state`, the newest
/// first; the state "lost" is that of flows that lost a step. With an empty state those that are
/// not completed, and those that lost a step.
int print_flows(const common_options& options, const std::string& state, size_t limit,
                const std::string& after);

/// Prints one flow as a sequence, with times and nodes, and what it waits for.
int print_flow(const common_options& options, const std::string& id);

/// Prints the catalogue as a document in Markdown.
int print_catalogue();

/// Prints the messages that were set aside, a JSON line each.
int print_dead_letters(const common_options& options);

/// Prints one of them, with the message itself, less its secrets.
int show_dead_letter(const common_options& options, const std::string& id);

/// Sends the message again. Fails, and keeps it, when it fails again.
int retry_dead_letter(const common_options& options, const std::string& id);

/// Forgets the message for good.
int drop_dead_letter(const common_options& options, const std::string& id);

/// What a command about an account says; each command uses a part of it.
struct account_request {
  std::string account;
  std::string name;
  /// One of `account_roles`; empty for none.
  std::string role;
  /// Values for repeated string fields of account.create and account.update, by field name. An
  /// application binds its own options to them.
  std::map<std::string, std::vector<std::string>> lists;
  bool suspend = false;
  bool restore = false;
  /// A deletion has been confirmed.
  bool yes = false;
  /// Of the token to revoke; empty for all.
  std::string token_id;
  /// Minutes that a new token is good for; 0 for the default.
  int minutes = 0;
  /// Where to write a new token; empty for standard output.
  std::string token_file;
  /// Id of the command; one is drawn when it is empty.
  std::string id;
  /// Whose rights the command uses; empty for the local operator's.
  std::string token;
};

/// Creates an account and prints its invitation code.
int create_account(const common_options& options, const account_request& request);

/// Opens a new invitation and prints its code.
int invite_account(const common_options& options, const account_request& request);

/// Changes what an account may do; what the request does not name stays.
int update_account(const common_options& options, const account_request& request);

int show_account(const common_options& options, const account_request& request);
int unlock_account(const common_options& options, const account_request& request);

/// Removes a second sign-in factor that its holder has lost.
int reset_second_factor(const common_options& options, const account_request& request);

int delete_account(const common_options& options, const account_request& request);

int revoke_tokens(const common_options& options, const account_request& request);

/// Uses an invitation and sets the password that standard input gives.
int activate_account(const common_options& options, const std::string& code);

/// Prints a token for the password that standard input gives.
int log_in(const common_options& options, const account_request& request);

/// Replaces the password that standard input gives first by the one that it gives then.
int change_password(const common_options& options, const account_request& request);

} // namespace touchline::nodes
