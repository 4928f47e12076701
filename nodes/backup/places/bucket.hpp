// A bucket of an S3-compatible object store.
#pragma once

#include "nodes/backup/places/bucket_connection.hpp"

#include <cstdint>
#include <filesystem>
#include <string>
#include <utility>
#include <vector>

namespace touchline::nodes {

/// The objects below a prefix. For one thread at a time.
class bucket {
public:
  struct object {
    /// Without the prefix.
    std::string name;
    std::uint64_t bytes = 0;
    /// Changes with the content.
    std::string etag;
  };

  bucket(bucket_settings settings, bucket_hooks hooks)
    : connection_{std::move(settings), std::move(hooks)} {}

  backup_result<std::vector<object>> list();

  /// The bytes of an object from `begin` up to, but not including, `end`.
  backup_result<std::string> read(const std::string& name, std::uint64_t begin, std::uint64_t end);

  /// Copies an object to a file that only its owner can read.
  backup_result<void> fetch(const std::string& name, const std::filesystem::path& to);

  /// Copies a file to a new object and reads it back. Fails with `other_writer` if an object of
  /// this name exists, provided that the store supports conditional writes.
  backup_result<void> store(const std::filesystem::path& from, const std::string& name);

  backup_result<void> remove(const std::string& name);

private:
  backup_result<std::string> read_body(bucket_request what);
  backup_result<bool> has_content_of(const std::string& name, std::FILE* file, std::uint64_t bytes);

  bucket_connection connection_;
};

} // namespace touchline::nodes
