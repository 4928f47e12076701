// What the parts of the generator need to know about .proto files.
#pragma once

#include <google/protobuf/descriptor.h>

#include <sstream>
#include <string>
#include <string_view>
#include <vector>

namespace touchline::generator {

using file_list = std::vector<const google::protobuf::FileDescriptor*>;

/// Every message type of a file, nested ones included.
inline std::vector<const google::protobuf::Descriptor*> types_of(
  const google::protobuf::FileDescriptor& file) {
  std::vector<const google::protobuf::Descriptor*> types;
  types.reserve(static_cast<size_t>(file.message_type_count()));
  for (int i = 0; i < file.message_type_count(); ++i)
    types.push_back(file.message_type(i));
  for (size_t next = 0; next < types.size(); ++next)
    for (int i = 0; i < types[next]->nested_type_count(); ++i)
      types.push_back(types[next]->nested_type(i));
  return types;
}

/// "::bank::Outer::Inner" of "bank.Outer.Inner".
inline std::string cpp_name_of(std::string_view full_name) {
  std::string result = "::";
  for (const char c : full_name)
    result += c == '.' ? "::" : std::string{c};
  return result;
}

/// The class of a message type or an enum.
template <class Type>
std::string class_of(const Type& type) {
  return cpp_name_of(type.full_name());
}

/// The comment before a declaration, on one line.
template <class Declaration>
std::string comment_on(const Declaration& declaration) {
  google::protobuf::SourceLocation where;
  declaration.GetSourceLocation(&where);
  std::istringstream words{where.leading_comments};
  std::string line;
  for (std::string word; words >> word;)
    line.append(line.empty() ? "" : " ").append(word);
  return line;
}

} // namespace touchline::generator
