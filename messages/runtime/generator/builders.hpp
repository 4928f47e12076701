// Writes the aggregates that touchline::make takes; see touchline/make.hpp.
#pragma once

#include <google/protobuf/descriptor.h>

#include <string>

namespace touchline::generator {

/// A specialisation of `fields_of` for each message type of the file.
std::string builders_of(const google::protobuf::FileDescriptor& file);

} // namespace touchline::generator
