#include "league/files/formats/xml_archive.hpp"

#include "text/text_encoding.hpp"

#include <algorithm>

#include <zip.h>

namespace touchline::league {

xml_archive::xml_archive(zip* opened) : archive_{opened, &zip_discard} {
  // nop
}

std::optional<xml_archive> xml_archive::open(std::string_view bytes) {
  zip_error_t failed;
  zip_error_init(&failed);
  auto* source = zip_source_buffer_create(bytes.data(), bytes.size(), 0, &failed);
  auto* opened = source != nullptr ? zip_open_from_source(source, ZIP_RDONLY, &failed) : nullptr;
  if (source != nullptr && opened == nullptr)
    zip_source_free(source);
  zip_error_fini(&failed);
  return opened == nullptr ? std::nullopt : std::optional{xml_archive{opened}};
}

std::optional<pugi::xml_document> xml_archive::part(const std::string& name) {
  constexpr std::size_t largest = std::size_t{256} << 20U;
  zip_stat_t about;
  if (zip_stat(archive_.get(), name.c_str(), 0, &about) != 0 || (about.valid & ZIP_STAT_SIZE) == 0
      || about.size > largest || unpacked_ + about.size > 4 * largest)
    return std::nullopt;
  unpacked_ += about.size;
  const std::unique_ptr<zip_file_t, decltype(&zip_fclose)> file{
    zip_fopen(archive_.get(), name.c_str(), 0), &zip_fclose};
  std::string text(about.size, '\0');
  if (!file
      || zip_fread(file.get(), text.data(), about.size) != static_cast<zip_int64_t>(about.size))
    return std::nullopt;
  std::optional<pugi::xml_document> document{std::in_place};
  if (!document->load_buffer(text.data(), text.size(), pugi::parse_default | pugi::parse_ws_pcdata))
    return std::nullopt;
  return document;
}

std::string_view plain_name(const pugi::xml_node& node) {
  const std::string_view name = node.name();
  const auto colon = name.find(':');
  return colon == std::string_view::npos ? name : name.substr(colon + 1);
}

pugi::xml_node child(const pugi::xml_node& parent, std::string_view name) {
  return parent.find_child([name](const auto& node) { return plain_name(node) == name; });
}

std::string as_cell(const std::string& text) {
  const auto plain = read_text(text);
  auto out = plain ? plain->text : text;
  std::ranges::replace_if(
    out, [](char c) { return c == '\n' || c == '\t'; }, ' ');
  return out;
}

} // namespace touchline::league
