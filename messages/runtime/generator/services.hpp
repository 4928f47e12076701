// Turns the services of touchline/service.proto into ordinary (touchline.catalogue) options, so
// that neither the runtime nor protoc's output depends on that file.
#pragma once

#include <google/protobuf/descriptor.pb.h>

#include <expected>
#include <set>
#include <string>
#include <vector>

namespace touchline::generator {

struct declared_service {
  std::string file;
  std::string package;
  std::string name;
  std::string kind;
};

struct expanded_files {
  /// Without the services and without touchline/service.proto. A message's source location is that
  /// of its rpc, so that later errors point there.
  google::protobuf::FileDescriptorSet descriptors;
  std::vector<declared_service> services;
  /// The files that imported touchline/service.proto.
  std::set<std::string> short_form_files;
};

/// `original` has imports before their importers, as protoc writes it. The error is the first
/// mistake, as "FILE:LINE: error: what is wrong and what to do".
std::expected<expanded_files, std::string> expand_services(
  const google::protobuf::FileDescriptorSet& original);

} // namespace touchline::generator
