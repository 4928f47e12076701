// A person's export as HTML and as text.
#include "server/mail/email_language.hpp"
#include "server/pages/html.hpp"
#include "server/people/export_labels.hpp"
#include "server/people/person_export.hpp"

#include <algorithm>

namespace touchline::people {

namespace {

using nlohmann::json;
using pages::element;
using pages::html;

constexpr std::string_view export_style
  = "body{font:16px/1.5 system-ui,sans-serif;max-width:60rem;margin:auto;padding:1rem}"
    "div{overflow-x:auto}table{border-collapse:collapse}li{overflow-wrap:anywhere}"
    "th,td{text-align:left;vertical-align:top;padding:.3rem 1rem .3rem 0;"
    "border-bottom:1px solid #ccc}";

/// A list of the export, with only the columns that have a value.
struct export_table {
  std::string title;
  std::vector<std::string> columns;
  std::vector<std::vector<std::string>> rows;
};

class export_words {
public:
  export_words(const json& exported, std::string_view tag)
    : exported_{exported},
      language_{mail::language_tagged(tag)} {}

  const mail::email_language& language() const { return language_; }

  /// Each has a label and a value.
  std::vector<std::pair<std::string, std::string>> facts() const {
    auto all = exported_["person"];
    all["details"] = exported_["details"];
    std::vector<std::pair<std::string, std::string>> out;
    for (const auto& label : fact_labels)
      if (auto text = value_text(label.key, all[label.key]); !text.empty())
        out.emplace_back(words_of(label), std::move(text));
    return out;
  }

  std::vector<export_table> tables() const {
    auto all = exported_["summary"];
    all["teams"] = exported_["person"]["teams"];
    std::vector<export_table> out;
    for (const auto& section : section_labels)
      if (!all[section.key].empty())
        out.push_back(table_of(section, all[section.key]));
    return out;
  }

private:
  std::string words_of(const export_label& label) const {
    return language_.text_of(label.words.to_phrase());
  }

  std::string value_text(std::string_view key, const json& value) const {
    if (value.is_array()) {
      std::string out;
      for (const auto& x : value)
        out.append(out.empty() ? "" : ", ").append(value_text(key, x));
      return out;
    }
    if (!value.is_string())
      return value.is_null() || (key == "minute" && value == 0) ? "" : value.dump();
    auto text = value.get<std::string>();
    if (key == "status" || key == "topic" || key == "roles")
      for (const auto& label : value_labels)
        if (text == label.key)
          return words_of(label);
    return text;
  }

  export_table table_of(const export_label& section, const json& rows) const {
    export_table out{words_of(section), {}, std::vector<std::vector<std::string>>(rows.size())};
    for (const auto& column : column_labels) {
      const auto cell
        = [&](const json& row) { return value_text(column.key, row.value(column.key, json{})); };
      if (std::all_of(rows.begin(), rows.end(), [&](auto& row) { return cell(row).empty(); }))
        continue;
      out.columns.push_back(words_of(column));
      for (size_t i = 0; i < rows.size(); ++i)
        out.rows[i].push_back(cell(rows[i]));
    }
    return out;
  }

  const json& exported_;
  const mail::email_language& language_;
};

html row_html(std::string_view cell, const std::vector<std::string>& texts) {
  html cells;
  for (const auto& text : texts)
    cells += element(cell, {}, {text});
  return element("tr", {}, {cells});
}

html table_html(const html& rows) {
  return element("div", {{"tabindex", "0"}}, {element("table", {}, {rows})});
}

html records_html(const json& records) {
  html items;
  for (const auto& x : records) {
    auto content = x.value("text", "");
    const auto fields = x.value("fields", json::object());
    for (const auto& field : fields.items())
      content.append(content.empty() ? "" : "; ")
        .append(field.key())
        .append(": ")
        .append(field.value().is_string() ? field.value().get<std::string>()
                                          : field.value().dump());
    items += element(
      "li", {},
      {x.value("first_date", ""), " ", element("b", {}, {x.value("type", "")}), " ", content});
  }
  return element("ul", {}, {items});
}

} // namespace

std::string export_html(const json& exported, std::string_view language) {
  const export_words words{exported, language};
  const auto say = [&words](const phrase& x) { return words.language().text_of(x); };
  const auto title = say(phrase("person.export-title", "Personal data: {name}",
                                {{"name", exported["person"].value("name", "")}}));
  auto body = element("h1", {}, {title});
  body += element(
    "p", {},
    {say(phrase(
      "person.export-intro",
      "Everything that the league {league} stored about this person on {date}. Other "
      "people's names and details have been replaced.",
      {{"league", exported.value("league", "")}, {"date", exported.value("exported", "")}}))});
  html facts;
  for (const auto& [label, value] : words.facts())
    facts += element("tr", {}, {element("th", {}, {label}), element("td", {}, {value})});
  body += table_html(facts);
  for (const auto& table : words.tables()) {
    auto rows = row_html("th", table.columns);
    for (const auto& row : table.rows)
      rows += row_html("td", row);
    body += element("h2", {}, {table.title});
    body += table_html(rows);
  }
  body += element("h2", {}, {say(phrase("person.export-records", "All stored records"))});
  body += records_html(exported["records"]);
  if (exported["omitted"] != 0)
    body += element(
      "p", {},
      {say(phrase("person.export-omitted", "Further occurrences that are not listed: {count}.",
                  {{"count", exported["omitted"].dump()}}))});
  return ("<!doctype html>\n<html lang=\"" + words.language().tag)
    .append(R"("><meta charset="utf-8"><meta name="viewport" content="width=device-width">)")
    .append(element("title", {}, {title}).markup())
    .append("<style>")
    .append(export_style)
    .append("</style>")
    .append(element("body", {}, {body}).markup())
    .append("</html>\n");
}

std::string export_text(const json& exported) {
  const export_words words{exported, {}};
  std::string out;
  for (const auto& [label, value] : words.facts())
    out.append(label).append(": ").append(value).append("\n");
  for (const auto& table : words.tables()) {
    out.append("\n").append(table.title).append("\n");
    for (const auto& row : table.rows) {
      const auto* separator = "  ";
      for (size_t i = 0; i < row.size(); ++i)
        if (!row[i].empty())
          out.append(std::exchange(separator, "; "))
            .append(table.columns[i])
            .append(": ")
            .append(row[i]);
      out += '\n';
    }
  }
  return out;
}

} // namespace touchline::people
