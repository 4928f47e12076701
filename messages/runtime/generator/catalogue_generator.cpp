// Writes the headers by which C++ knows the catalogue, from its compiled form: one for each of its
// files, messages/teams.hpp and its like, and catalogue_types.hpp with the list of all messages.
// Run by the build.
#include "touchline/options.pb.h"

#include <filesystem>
#include <fstream>
#include <iostream>
#include <iterator>
#include <map>
#include <sstream>
#include <string>

namespace {

using google::protobuf::Descriptor;
using google::protobuf::FileDescriptor;

/// The catalogue's messages by number.
using numbered_messages = std::map<uint32_t, const Descriptor*>;

uint32_t number_of(const Descriptor& type) {
  return type.options().GetExtension(touchline::catalogue).number();
}

bool is_message(const Descriptor& type) {
  return type.options().HasExtension(touchline::catalogue);
}

/// Empty, with a sentence on standard error, when two messages share a number.
numbered_messages all_messages(const FileDescriptor& root) {
  numbered_messages result;
  for (int f = 0; f < root.dependency_count(); ++f)
    for (int i = 0; i < root.dependency(f)->message_type_count(); ++i) {
      const auto* type = root.dependency(f)->message_type(i);
      if (!is_message(*type))
        continue;
      if (auto [at, added] = result.emplace(number_of(*type), type); !added) {
        std::cerr << type->file()->name() << ": " << type->name() << " and " << at->second->name()
                  << " have the same number " << at->first << "\n";
        return {};
      }
    }
  return result;
}

/// "messages/teams" of "messages/teams.proto".
std::string stem_of(const FileDescriptor& file) {
  return file.name().substr(0, file.name().rfind('.'));
}

std::string header_of(const FileDescriptor& file) {
  std::ostringstream out;
  out << "// Made from " << file.name() << " by message_headers_generator.\n#pragma once\n\n"
      << "#include \"messages/runtime/message_type.hpp\"\n#include \"" << stem_of(file) << ".pb.h\"\n\n";
  for (int i = 0; i < file.message_type_count(); ++i)
    if (const auto* type = file.message_type(i); is_message(*type))
      out << "TOUCHLINE_MESSAGE(" << type->name() << ", " << number_of(*type) << ")\n";
  return out.str();
}

std::string list_of(const FileDescriptor& root, const numbered_messages& messages) {
  std::ostringstream out;
  out << "// Made from the catalogue by message_headers_generator.\n#pragma once\n\n";
  for (int i = 0; i < root.public_dependency_count(); ++i)
    out << "#include \"" << stem_of(*root.public_dependency(i)) << ".hpp\"\n";
  out << "\nnamespace touchline {\n\n/// Every message of the catalogue, in the order of their "
         "numbers.\nusing catalogue_messages = message_list<";
  for (auto& [number, type] : messages)
    out << (number == 1 ? "\n  " : ",\n  ") << type->name();
  out << ">;\n\n} // namespace touchline\n";
  return out.str();
}

/// Leaves a file alone that says the same already: whatever includes it is not compiled again.
bool write(const std::filesystem::path& file, const std::string& text) {
  std::ifstream in{file, std::ios::binary};
  if (in && std::string{std::istreambuf_iterator<char>{in}, {}} == text)
    return true;
  std::ofstream out{file, std::ios::binary};
  out << text << std::flush;
  if (!out)
    std::cerr << "cannot write " << file.string() << "\n";
  return static_cast<bool>(out);
}

} // namespace

int main(int argc, char** argv) {
  if (argc != 2) {
    std::cerr << "usage: message_headers_generator FOLDER\n";
    return 2;
  }
  const std::filesystem::path folder{argv[1]};
  const auto* root = google::protobuf::DescriptorPool::generated_pool()->FindFileByName(
    "messages/catalogue.proto");
  auto messages = all_messages(*root);
  auto done
    = !messages.empty() && write(folder / "messages/catalogue_types.hpp", list_of(*root, messages));
  for (int i = 0; done && i < root->public_dependency_count(); ++i) {
    const auto& file = *root->public_dependency(i);
    done = write(folder / (stem_of(file) + ".hpp"), header_of(file));
  }
  return done ? 0 : 1;
}
