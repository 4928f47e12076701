// The commands that the shell has only in a sandbox.
#pragma once

#include "nodes/command_line/sandbox/cluster_thread.hpp"
#include "nodes/shell/session.hpp"

namespace touchline::sandbox {

class sandbox_shell final : public shell::attached_simulation {
public:
  sandbox_shell(cluster_thread& its_cluster, std::string its_page, sign_in its_operator);

  const shell::command_table& commands() const override { return commands_; }
  int64_t now_ms() const override { return cluster.now_ms(); }

  /// Where the page is, and how to sign in.
  std::string access_text() const;

  cluster_thread& cluster;
  const std::string page;
  const sign_in administrator;

private:
  shell::command_table commands_;
};

/// An absolute path. Throws std::system_error unless the program can be simulated.
std::filesystem::path checked_program(const std::filesystem::path& file);

} // namespace touchline::sandbox
