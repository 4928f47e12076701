// Positions are never reused, so a loaded stream continues after the tombstone that its address may
// have. This moves the records of a file to their new positions, with everything that refers to
// them.
#pragma once

#include "nodes/tenants/tenant_check.hpp"

#include <cstdint>
#include <map>
#include <string>

namespace touchline::nodes {

/// The arguments of the constructor must outlive it.
class record_renumbering {
public:
  /// `tombstones` has the position of each tombstone that the file's tenants have on this server.
  record_renumbering(const tenant_file& file, const checked_entities& checked,
                     const std::map<std::string, uint64_t>& tombstones)
    : file_{file},
      checked_{checked},
      tombstones_{tombstones} {}

  /// The new position of a record of the file.
  uint64_t position(const std::string& address, uint64_t old) const;

  /// Also removes the record's links to entities outside the file, and marks it as loaded.
  void renumber(const std::string& address, Record& record) const;
  void renumber(DeadLetter& letter) const;

private:
  uint64_t sequence(const std::string& sender, uint64_t old) const;
  void renumber(const std::string& address, Cause& cause) const;
  std::string message_id(const std::string& old) const;
  std::string letter_id(const std::string& address, const std::string& old) const;
  std::string command_id(const std::string& address, const std::string& old) const;

  const tenant_file& file_;
  const checked_entities& checked_;
  const std::map<std::string, uint64_t>& tombstones_;
};

} // namespace touchline::nodes
