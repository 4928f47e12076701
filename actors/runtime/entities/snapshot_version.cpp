#include "actors/runtime/entities/snapshot_version.hpp"

#include <fmt/format.h>

#include <bit>
#include <cstring>
#include <span>

#include <link.h>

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

/// The first object that is listed is the program itself.
std::string own_build_id() {
  std::string out;
  ::dl_iterate_phdr(
    [](dl_phdr_info* object, std::size_t, void* result) {
      auto& id = *static_cast<std::string*>(result);
      for (const auto& segment : std::span{object->dlpi_phdr, object->dlpi_phnum})
        if (segment.p_type == PT_NOTE && id.empty())
          id = build_id_in({std::bit_cast<const unsigned char*>(object->dlpi_addr + segment.p_vaddr),
                            segment.p_memsz},
                           segment.p_align == 8 ? 8 : 4);
      return 1;
    },
    &out);
  return out;
}

std::string& installed_build() {
  static std::string build = '+' + own_build_id();
  return build;
}

} // namespace

void install_program_version(std::string_view version) {
  installed_build() = std::string{version} + '+' + own_build_id();
}

const std::string& program_build() {
  return installed_build();
}

std::string snapshot_version(const entity_kind& kind) {
  return kind.state_revision ? "revision " + std::to_string(*kind.state_revision) : program_build();
}

} // namespace touchline::actors
