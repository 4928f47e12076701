// What a process tells the service manager that runs it (sd_notify(3)). Nobody is told anything
// where there is none.
#pragma once

#include <cstdint>
#include <string>

namespace touchline::nodes {

/// Whether a service manager waits to hear that this process is ready.
bool runs_as_service();

/// Datagrams to the socket that NOTIFY_SOCKET names. Not thread safe.
class service_notice {
public:
  /// Reads the environment: before anything begins a thread.
  service_notice();
  service_notice(const service_notice&) = delete;
  service_notice& operator=(const service_notice&) = delete;
  ~service_notice();

  /// To be called again and again: says once that the service is ready, and from then on, in time
  /// for the watchdog, that it is well.
  void look(bool is_ready, bool is_well);

  /// The service begins to end.
  void stopping() const { say("STOPPING=1"); }

private:
  void say(const std::string& state) const;

  int socket_ = -1;
  /// Between two signs of life; 0 when nobody waits for them.
  int64_t interval_ms_ = 0;
  int64_t said_ms_ = 0;
  bool said_ready_ = false;
};

} // namespace touchline::nodes
