// Writes what the .proto files say of their fields, which their compiled classes have lost, so that
// the OpenAPI document can say it. Run by the build: DESCRIPTORS OUTPUT, where DESCRIPTORS is what
// protoc makes with --include_source_info.
#include <google/protobuf/descriptor.h>
#include <google/protobuf/descriptor.pb.h>

#include <algorithm>
#include <fstream>
#include <map>
#include <string>

namespace {

using google::protobuf::Descriptor;

/// The comment before a field, on one line.
std::string text_of(const google::protobuf::FieldDescriptor& field) {
  google::protobuf::SourceLocation where;
  if (!field.GetSourceLocation(&where))
    return {};
  std::ranges::replace(where.leading_comments, '\n', ' ');
  std::string out;
  for (char c : where.leading_comments)
    if (c != ' ' || (!out.empty() && out.back() != ' '))
      out += c;
  while (out.ends_with(' '))
    out.pop_back();
  return out;
}

void collect(const Descriptor& type, std::map<std::string, std::string>& out) {
  for (int i = 0; i < type.field_count(); ++i)
    if (auto text = text_of(*type.field(i)); !text.empty())
      out[type.field(i)->full_name()] = std::move(text);
  for (int i = 0; i < type.nested_type_count(); ++i)
    collect(*type.nested_type(i), out);
}

} // namespace

int main(int count, char** arguments) {
  constexpr int expected = 3;
  google::protobuf::FileDescriptorSet files;
  if (count != expected)
    return 1;
  std::ifstream in{arguments[1], std::ios::binary};
  if (!files.ParseFromIstream(&in))
    return 1;
  google::protobuf::DescriptorPool pool;
  std::map<std::string, std::string> texts;
  for (auto& x : files.file()) {
    const auto* file = pool.BuildFile(x);
    if (!file)
      return 1;
    if (file->package() == "touchline")
      for (int i = 0; i < file->message_type_count(); ++i)
        collect(*file->message_type(i), texts);
  }
  std::ofstream out{arguments[2]};
  out << "// Made from the .proto files of the catalogue by field_texts_generator.\n"
         "#include \"nodes/front/api/field_texts.hpp\"\n\nnamespace touchline::front {\n\n"
         "std::span<const written_text> written_texts() {\n"
         "  static constexpr written_text all[] = {\n";
  for (auto& [field, text] : texts)
    out << "    {\"" << field << "\", R\"#(" << text << ")#\"},\n";
  out << "  };\n  return all;\n}\n\n} // namespace touchline::front\n";
  return out ? 0 : 1;
}
