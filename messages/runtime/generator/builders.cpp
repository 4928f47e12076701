#include "messages/runtime/generator/builders.hpp"

#include "messages/runtime/generator/descriptors.hpp"

#include <google/protobuf/descriptor.pb.h>

#include <algorithm>
#include <cctype>
#include <sstream>

namespace touchline::generator {

namespace {

using google::protobuf::FieldDescriptor;

/// The names to which protoc appends an underscore, each between spaces.
constexpr std::string_view cpp_keywords
  = " alignas alignof and and_eq asm auto bitand bitor bool break case catch char class compl const"
    " const_cast constexpr continue decltype default delete do double dynamic_cast else enum"
    " explicit export extern false float for friend goto if inline int long mutable namespace new"
    " noexcept not not_eq nullptr operator or or_eq private protected public register"
    " reinterpret_cast return short signed sizeof static static_assert static_cast struct switch"
    " template this thread_local throw true try typedef typeid typename union unsigned using"
    " virtual void volatile wchar_t while xor xor_eq "
#if GOOGLE_PROTOBUF_VERSION >= 4'022'000
    "assert char8_t char16_t char32_t co_await co_return co_yield concept consteval constinit"
    " requires "
#endif
  ;

/// The name of a field's getter.
std::string member_of(const FieldDescriptor& field) {
  std::string member{field.name()};
  std::ranges::transform(member, member.begin(),
                         [](char c) { return static_cast<char>(std::tolower(c)); });
  return cpp_keywords.contains(' ' + member + ' ') ? member + '_' : member;
}

/// The type of one value of a field.
std::string value_type_of(const FieldDescriptor& field) {
  switch (field.cpp_type()) {
    case FieldDescriptor::CPPTYPE_MESSAGE:
      return class_of(*field.message_type());
    case FieldDescriptor::CPPTYPE_ENUM:
      return class_of(*field.enum_type());
    case FieldDescriptor::CPPTYPE_STRING:
      return "::std::string_view";
    case FieldDescriptor::CPPTYPE_BOOL:
    case FieldDescriptor::CPPTYPE_FLOAT:
    case FieldDescriptor::CPPTYPE_DOUBLE:
      return std::string{field.cpp_type_name()};
    default:
      return "::std::" + std::string{field.cpp_type_name()} + "_t";
  }
}

std::string member_type_of(const FieldDescriptor& field) {
  if (field.is_map())
    return "::touchline::detail::map_field<" + value_type_of(*field.message_type()->map_key())
           + ", " + value_type_of(*field.message_type()->map_value()) + '>';
  if (field.is_repeated())
    return "::touchline::detail::repeated_field<" + value_type_of(field) + '>';
  return field.has_presence() ? "::std::optional<" + value_type_of(field) + '>'
                              : value_type_of(field);
}

/// The statement that puts a member into `Result`.
std::string assignment_of(const FieldDescriptor& field) {
  const auto member = member_of(field);
  if (field.is_repeated())
    return member + ".move_to(*Result.mutable_" + member + "());";
  const auto value = field.has_presence() ? '*' + member : member;
  const auto condition = field.has_presence() ? "if (" + member + ") " : "";
  if (field.message_type())
    return condition + "*Result.mutable_" + member + "() = ::std::move(" + value + ");";
  if (field.cpp_type() == FieldDescriptor::CPPTYPE_STRING)
    return (field.has_presence() ? condition : "if (!" + member + ".empty()) ") + "Result.set_"
           + member + "(::std::string{" + value + "});";
  return condition + "Result.set_" + member + '(' + value + ");";
}

} // namespace

// Members are in lower case, so they cannot clash with `Build` and `Result`.
std::string builders_of(const google::protobuf::FileDescriptor& file) {
  std::ostringstream out;
  for (const auto* type : types_of(file)) {
    if (type->options().map_entry())
      continue;
    out << "\ntemplate <>\nstruct touchline::detail::fields_of<" << class_of(*type) << "> {\n";
    for (int i = 0; i < type->field_count(); ++i)
      out << "  " << member_type_of(*type->field(i)) << ' ' << member_of(*type->field(i))
          << " = {};\n";
    out << "  " << class_of(*type) << " Build() && {\n    " << class_of(*type) << " Result;\n";
    for (int i = 0; i < type->field_count(); ++i)
      out << "    " << assignment_of(*type->field(i)) << '\n';
    out << "    return Result;\n  }\n};\n";
  }
  return out.str();
}

} // namespace touchline::generator
