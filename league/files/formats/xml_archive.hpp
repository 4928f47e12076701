#pragma once

// A ZIP archive of XML documents, which is what spreadsheet programs save.

#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include <pugixml.hpp>

struct zip;

namespace touchline::league {

class xml_archive {
public:
  /// Nothing if the bytes are no archive. They have to outlive it.
  static std::optional<xml_archive> open(std::string_view bytes);

  /// Nothing if there is no such part, if it is no XML, or if it unpacks to more than 256 MiB, or
  /// to more than 1 GiB together with the parts that were read before.
  std::optional<pugi::xml_document> part(const std::string& name);

private:
  explicit xml_archive(zip* opened);

  std::unique_ptr<zip, void (*)(zip*)> archive_;
  std::size_t unpacked_ = 0;
};

/// The name of an element without its namespace's prefix.
std::string_view plain_name(const pugi::xml_node& node);

/// The first child of that plain name.
pugi::xml_node child(const pugi::xml_node& parent, std::string_view name);

/// A text of a cell in the form that all other texts get, and on one line.
std::string as_cell(const std::string& text);

} // namespace touchline::league
