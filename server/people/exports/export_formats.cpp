// A person's export as HTML and as text.
#include "server/people/exports/export_words.hpp"
#include "server/people/exports/person_export.hpp"
#include "server/shared/formats/html.hpp"

#include <map>
#include <span>
#include <utility>

namespace touchline::people {

namespace {

using nlohmann::json;
using pages::element;
using pages::html;

constexpr std::string_view export_style
  = "body{font:16px/1.5 system-ui,sans-serif;max-width:44rem;margin:auto;padding:1rem;"
    "overflow-wrap:anywhere}h1{font-size:1.6rem;line-height:1.2}h2{font-size:1.25rem}"
    "h3{font-size:1.05rem}h2,h3{margin:1.75rem 0 .25rem}ul{list-style:none;margin:0;padding:0}"
    "li{padding:.5rem 0;border-bottom:1px solid #ccc;break-inside:avoid}b{display:block}"
    "span{color:#555}bdi{white-space:pre-line}";

/// Reads the person and the summary of an export. A page spells dates out and has no ID.
class summary_writer {
public:
  summary_writer(const json& exported, const export_words& words, bool is_page)
    : exported_{exported},
      words_{words},
      is_page_{is_page} {
    for (const auto& record : exported.value("records", json::array()))
      if (record.contains("text") && record.contains("names"))
        named_texts_[record.value("text", "")] = record["names"].value("text", "");
  }

  std::vector<export_detail> facts() const {
    auto all = exported_["person"];
    all["details"] = json::array();
    for (const auto& detail : exported_["details"])
      if (!is_page_ || detail != all["date_of_birth"])
        all["details"].push_back(detail);
    if (is_page_)
      all.erase("id");
    return details_of(fact_labels, all);
  }

  std::vector<export_section> sections() const {
    auto all = exported_["summary"];
    all["teams"] = exported_["person"]["teams"];
    std::vector<export_section> out;
    for (const auto& section : section_labels) {
      if (all[section.key].empty())
        continue;
      auto& entries = out.emplace_back(export_section{words_.say(section.words), {}}).entries;
      for (const auto& row : all[section.key])
        entries.push_back(entry_of(row));
    }
    return out;
  }

private:
  export_entry entry_of(json row) const {
    export_entry out;
    if (is_page_) {
      for (const std::string key : {"place", "reason"})
        row[key] = words_.translated(row.value(key, ""), row.value(key + "_phrase", json{}));
      if (const auto named = named_texts_.find(row.value("text", "")); named != named_texts_.end())
        row["text"] = named->second;
      out.heading = words_.date(row.value("date", ""));
      if (row.contains("home"))
        out.heading.append(out.heading.empty() ? "" : ": ")
          .append(words_.match(row.value("home", ""), row.value("away", "")));
      for (const auto* key : {"date", "home", "away"})
        row.erase(key);
    }
    out.details = details_of(column_labels, row);
    return out;
  }

  std::vector<export_detail> details_of(std::span<const export_label> labels,
                                        const json& values) const {
    std::vector<export_detail> out;
    for (const auto& label : labels)
      if (auto text = value_text(label.key, values.value(label.key, json{})); !text.empty())
        out.emplace_back(words_.say(label.words), std::move(text));
    return out;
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
      return words_.choice(text);
    return is_page_ ? words_.date(text) : text;
  }

  const json& exported_;
  const export_words& words_;
  const bool is_page_;
  /// Texts that the server wrote with keys, and the same with names.
  std::map<std::string, std::string> named_texts_;
};

html detail_html(const export_detail& detail) {
  const auto& [label, value] = detail;
  if (label.empty() || value.empty())
    return element("bdi", {}, {label + value});
  auto out = element("span", {}, {label, ": "});
  return out += element("bdi", {}, {value});
}

/// A list reads on a phone, where a table of many columns would have to be scrolled sideways.
html section_html(std::string_view level, const export_section& section) {
  html items;
  for (const auto& entry : section.entries) {
    auto item = entry.heading.empty() ? html{} : element("b", {}, {entry.heading});
    const auto* separator = "";
    for (const auto& detail : entry.details)
      (item += std::exchange(separator, " · ")) += detail_html(detail);
    items += element("li", {}, {item});
  }
  auto out = element(level, {}, {section.title});
  return out += element("ul", {}, {items});
}

html records_html(const json& exported, const export_words& words) {
  html out;
  const auto sections = record_sections(exported, words);
  if (!sections.empty()) {
    out += element("h2", {}, {words.say(phrase("person.export-records", "History of entries"))});
    out += element("p", {},
                   {words.say(phrase("person.export-records-intro",
                                     "The league also keeps entries that were later changed or "
                                     "removed. Some of them repeat what is listed above."))});
  }
  for (const auto& section : sections)
    out += section_html("h3", section);
  if (exported["omitted"] != 0)
    out += element("p", {},
                   {words.say(phrase("person.export-omitted",
                                     "Further occurrences that are not listed: {count}.",
                                     {{"count", exported["omitted"].dump()}}))});
  return out;
}

phrase export_intro(const json& exported, const export_words& words) {
  const auto league = exported.value("league_name", "");
  return phrase(
    "person.export-intro",
    "This copy shows what {league} had stored about {name} on {date}. Other people's "
    "full names and details have been replaced.",
    {{"league", league.empty() ? phrase("person.export-league", "the league") : phrase{league}},
     {"name", exported["person"].value("name", "")},
     {"date", words.date(exported.value("exported", ""))}});
}

} // namespace

std::string export_html(const json& exported, std::string_view language) {
  const export_words words{language};
  const summary_writer summary{exported, words, true};
  const auto title = words.say(phrase("person.export-title", "Personal data: {name}",
                                      {{"name", exported["person"].value("name", "")}}));
  auto body = element("h1", {}, {title});
  body += element("p", {}, {words.say(export_intro(exported, words))});
  html facts;
  for (const auto& fact : summary.facts())
    facts += element("li", {}, {detail_html(fact)});
  body += element("ul", {}, {facts});
  for (const auto& section : summary.sections())
    body += section_html("h2", section);
  body += records_html(exported, words);
  return ("<!doctype html>\n<html lang=\"" + words.tag())
    .append(R"("><meta charset="utf-8"><meta name="viewport" content="width=device-width">)")
    .append(element("title", {}, {title}).markup())
    .append("<style>")
    .append(export_style)
    .append("</style>")
    .append(element("body", {}, {body}).markup())
    .append("</html>\n");
}

std::string export_text(const json& exported) {
  const export_words words{"en"};
  const summary_writer summary{exported, words, false};
  std::string out;
  for (const auto& [label, value] : summary.facts())
    out.append(label).append(": ").append(value).append("\n");
  for (const auto& section : summary.sections()) {
    out.append("\n").append(section.title).append("\n");
    for (const auto& entry : section.entries) {
      const auto* separator = "  ";
      for (const auto& [label, value] : entry.details)
        out.append(std::exchange(separator, "; ")).append(label).append(": ").append(value);
      out += '\n';
    }
  }
  return out;
}

} // namespace touchline::people
