#include "nodes/simulation/world/program_words.hpp"

#include "storage/file_descriptor.hpp"

#include <elf.h>
#include <fcntl.h>

#include <cerrno>
#include <cstring>
#include <system_error>

namespace touchline::simulated {

namespace {

bool has_dynamic_linker(const std::filesystem::path& program) {
  const storage::file_descriptor file{::open(program.c_str(), O_RDONLY | O_CLOEXEC | O_NONBLOCK)};
  const auto read_at = [&file](auto& out, uint64_t offset) {
    return ::pread(file.get(), &out, sizeof out, static_cast<off_t>(offset))
           == static_cast<ssize_t>(sizeof out);
  };
  Elf64_Ehdr head{};
  if (!read_at(head, 0) || std::memcmp(head.e_ident, ELFMAG, SELFMAG) != 0
      || head.e_ident[EI_CLASS] != ELFCLASS64)
    return false;
  for (uint64_t i = 0; i < head.e_phnum; ++i)
    if (Elf64_Phdr x{}; read_at(x, head.e_phoff + (i * head.e_phentsize)) && x.p_type == PT_INTERP)
      return true;
  return false;
}

} // namespace

std::vector<std::string> program_words(const std::filesystem::path& program) {
  if (::access(program.c_str(), X_OK) != 0)
    throw std::system_error{errno, std::generic_category(), "Cannot run " + program.string()};
  if (has_dynamic_linker(program))
    return {std::filesystem::absolute(program).string()};
  // The release archive's launcher drops LD_PRELOAD, so this does the rest of its work
  // (packaging/archive/launcher.c).
  const auto real = std::filesystem::canonical(program);
  const auto libraries = real.parent_path().parent_path() / "lib" / "touchline";
  const auto loader = libraries / "loader" / "touchline";
  if (real.filename() != "touchline" || !std::filesystem::exists(loader))
    throw std::system_error{ENOEXEC, std::generic_category(),
                            "Cannot simulate " + program.string()
                              + ", because it is not a dynamically linked program"};
  return {loader.string(),
          "--inhibit-cache",
          "--library-path",
          "$ORIGIN",
          "--preload",
          "librelocate.so",
          (libraries / "touchline").string()};
}

} // namespace touchline::simulated
