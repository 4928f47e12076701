// A real process that has preloaded the simulator's library. It runs only when it is resumed.
#pragma once

#include "nodes/simulation/guest/protocol.hpp"
#include "storage/file_descriptor.hpp"

#include <sys/types.h>

#include <filesystem>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace touchline::simulated {

/// A process that computes for this long in real time, without waiting once, is killed.
inline constexpr int max_turn_seconds = 600;

struct process_options {
  std::filesystem::path program;
  std::vector<std::string> arguments = {};
  /// From 1 to 254.
  uint32_t host = 1;
  /// It inherits no other variables, except those of the dynamic linker and the sanitizers.
  std::map<std::string, std::string> environment = {};
  /// All of its standard input.
  std::string input = {};
  /// Its working directory, if that is not the world's.
  std::filesystem::path folder = {};
  /// For `shift_clock`, if it does not have the clock of its host.
  std::optional<uint32_t> clock = {};
};

/// What a process has written to its standard output and its standard error.
struct process_output {
  std::string output;
  std::string errors;
};

class guest_process {
public:
  /// `library` is a file with `guest_library()`. Throws std::system_error if it cannot start.
  guest_process(const process_options& options, const std::filesystem::path& folder, int library);
  guest_process(const guest_process&) = delete;
  guest_process& operator=(const guest_process&) = delete;
  ~guest_process();

  /// Keeps the frame until `flush`.
  void post(const frame& head, std::string_view bytes = {}) { append_frame(posted_, head, bytes); }
  bool has_posted() const { return !posted_.empty(); }
  void flush();

  /// Waits for its next frame. Empty if it has ended, or has been killed for taking too long.
  std::optional<frame_reader::received> receive();

  void kill() const;

  /// Waits for its end, and returns its exit status, or 128 and the number of a signal.
  int reap();

  /// What it has written since the last call.
  process_output take_output();

private:
  struct output_file {
    storage::file_descriptor file;
    off_t taken = 0;

    std::string take();
  };

  pid_t pid_ = 0;
  storage::file_descriptor channel_;
  output_file output_;
  output_file errors_;
  std::string posted_;
  frame_reader input_;
};

/// A file in memory. Throws std::system_error.
storage::file_descriptor memory_file(std::string_view bytes);

} // namespace touchline::simulated
