#include "actors/runtime/entities/snapshot_version.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <atomic>
#include <bit>
#include <cstring>
#include <filesystem>
#include <span>

#include <link.h>
#include <xxhash.h>

namespace touchline::actors {

namespace {

constexpr std::size_t build_id_bytes = 6;

/// The start of the build id among ELF notes, in hexadecimal; empty if there is none.
std::string build_id_in(std::span<const unsigned char> notes, std::size_t alignment) {
  const auto padded = [alignment](std::size_t x) { return (x + alignment - 1) & ~(alignment - 1); };
  for (ElfW(Nhdr) note{}; notes.size() >= sizeof note;) {
    std::memcpy(&note, notes.data(), sizeof note);
    const auto begin = padded(sizeof note + note.n_namesz);
    const auto end = padded(begin + note.n_descsz);
    if (end > notes.size())
      break;
    if (note.n_type == NT_GNU_BUILD_ID && note.n_descsz >= build_id_bytes)
      return fmt::format("{:02x}", fmt::join(notes.subspan(begin, build_id_bytes), ""));
    notes = notes.subspan(end);
  }
  return {};
}

/// A self-contained archive has its copies of the system's libraries beside its C library.
bool is_bundled_library(const std::filesystem::path& path) {
  std::error_code ignored;
  return path.is_absolute()
         && std::filesystem::exists(
           std::filesystem::canonical(path, ignored).parent_path() / "libc.so.6", ignored);
}

/// Recognised by name, because they can be in the compiler's folder or in Touchline's own.
bool is_compiler_library(std::string_view path) {
  const auto name = path.substr(path.rfind('/') + 1);
  return name.starts_with("libstdc++.so") || name.starts_with("libgcc_s.so");
}

bool is_system_library(std::string_view path) {
  return path.starts_with("/lib") || path.starts_with("/usr/lib") || path.starts_with("linux-")
         || is_compiler_library(path) || is_bundled_library(path);
}

/// The time at which a file was written stands in for a missing build id.
std::string identity_of_object(const dl_phdr_info& object) {
  for (const auto& segment : std::span{object.dlpi_phdr, object.dlpi_phnum}) {
    if (segment.p_type != PT_NOTE)
      continue;
    const auto* notes = std::bit_cast<const unsigned char*>(object.dlpi_addr + segment.p_vaddr);
    if (auto id = build_id_in({notes, segment.p_memsz}, segment.p_align == 8 ? 8 : 4); !id.empty())
      return id;
  }
  std::error_code ignored;
  const std::string path = object.dlpi_name;
  const auto written
    = std::filesystem::last_write_time(path.empty() ? "/proc/self/exe" : path, ignored);
  return std::to_string(written.time_since_epoch().count());
}

/// Of the program and its own shared libraries, which may hold handlers too.
std::string own_build_id() {
  std::string all;
  ::dl_iterate_phdr(
    [](dl_phdr_info* object, std::size_t, void* out) {
      if (!is_system_library(object->dlpi_name))
        static_cast<std::string*>(out)->append(identity_of_object(*object));
      return 0;
    },
    &all);
  return fmt::format("{:016x}", XXH3_64bits(all.data(), all.size())).substr(0, 2 * build_id_bytes);
}

struct program_identity {
  std::string version;
  std::string build;
  std::atomic<bool> ignores_build = false;
};

program_identity& installed_identity() {
  static program_identity identity;
  return identity;
}

} // namespace

void install_program_version(std::string_view version) {
  installed_identity().version = version;
  installed_identity().build = std::string{version} + '+' + own_build_id();
}

void ignore_program_build() {
  installed_identity().ignores_build = true;
}

const std::string& program_build() {
  const auto& identity = installed_identity();
  return identity.ignores_build ? identity.version : identity.build;
}

std::string snapshot_version(const entity_kind& kind) {
  return kind.state_revision ? "revision " + std::to_string(*kind.state_revision) : program_build();
}

} // namespace touchline::actors
