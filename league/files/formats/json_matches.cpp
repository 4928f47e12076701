#include "league/files/formats/json_matches.hpp"

#include "league/files/file_text.hpp"
#include "league/files/season_label.hpp"
#include "league/files/tables/column_guess.hpp"
#include "league/files/tables/heading_words.hpp"
#include "league/files/tables/match_table.hpp"
#include "league/files/tables/section_heading.hpp"
#include "league/names/listed_words.hpp"

#include <algorithm>
#include <optional>
#include <set>
#include <span>
#include <utility>

namespace touchline::league {

namespace {

class json_search {
public:
  explicit json_search(const located_json& document) : document_{document}, fields_{document} {}

  json_matches find() {
    visit(document_, {});
    // A match that stands alone beside a list, such as the next one, is in the list too.
    if (has_list_)
      std::erase_if(found_.matches, [this](const auto& x) { return single_.contains(x.value); });
    if (found_.matches.empty() && !list_sizes_.empty()) {
      chosen_list_
        = std::ranges::max_element(list_sizes_, {}, [](auto& x) { return x.second; })->first;
      visit(document_, {});
    }
    read_title();
    return std::move(found_);
  }

private:
  // A field or item that holds matches.
  struct part {
    std::string label;
    std::size_t begin = 0;
    std::size_t end = 0;
  };

  bool is_match(const located_json& value) {
    const auto cells = fields_.cells_of(value);
    const auto has = [&](column what, auto is_valid) {
      return std::ranges::any_of(
        cells, [&](const auto& x) { return is_valid(x.second) && fields_.means(x.first, {what}); });
    };
    const auto is_team = [](const std::string& x) {
      return x.find_first_not_of("0123456789.-") != std::string::npos && x != "true"
             && x != "false";
    };
    return (has(column::home, is_team) && has(column::away, is_team))
           || has(column::pairing,
                  [](const std::string& x) { return split_pairing(x).has_value(); });
  }

  static bool names_both_sides(const located_json& object) {
    std::string keys;
    for (const auto& field : object.fields)
      if (field.name.size() <= max_json_key_bytes)
        keys.append(field.name).append(" ");
    return name_home_and_away(keys, keys);
  }

  void add_match(const located_json& value) {
    if (found_.matches.size() <= max_table_rows)
      found_.matches.push_back({&value, fields_.cells_of(value)});
  }

  // Returns whether the value is a match itself. `key` is the field that holds it.
  bool visit(const located_json& value, std::string_view key) {
    if (value.type == located_json::kind::object && is_match(value)) {
      single_.insert(&value);
      add_match(value);
      return true;
    }
    if (!value.items.empty() && value.items[0].fields.size() > 1) {
      auto& [has_sides, size] = list_sizes_[key];
      has_sides = has_sides || names_both_sides(value.items[0]);
      size += value.items.size();
    }
    if ((chosen_list_ == key && value.type == located_json::kind::array)
        || std::ranges::any_of(value.items, [this](const auto& x) { return is_match(x); })) {
      has_list_ = true;
      for (const auto& item : value.items)
        add_match(item);
      return false;
    }
    std::vector<part> parts;
    const auto visit_part = [&](const located_json& inner, std::string_view inner_key) {
      const auto begin = found_.matches.size();
      if (visit(inner, inner_key) || begin == found_.matches.size())
        return;
      const auto name = json_text(inner, {"name", "title", "number"});
      parts.push_back({repeated_cell(name.empty() ? std::string{inner_key} : name), begin,
                       found_.matches.size()});
      for (const auto& [heading, text] : fields_.cells_of(inner))
        pass_down(parts.back(), heading, text);
    };
    for (const auto& item : value.items)
      visit_part(item, {});
    for (const auto& field : value.fields)
      visit_part(field.value, field.name);
    label_parts(parts, key, value.type == located_json::kind::array);
    return false;
  }

  // Gives a cell to the matches that do not have one with the same meaning.
  void pass_down(const part& to, const std::string& heading, const std::string& text) {
    for (const auto what : {column::round, column::date, column::season, column::league,
                            column::group, column::stage, column::category}) {
      if (text.empty() || !fields_.means(heading, {what}))
        continue;
      for (auto& match : std::span{found_.matches}.subspan(to.begin, to.end - to.begin))
        if (std::ranges::none_of(match.cells,
                                 [&](auto& x) { return fields_.means(x.first, {what}); }))
          match.cells.try_emplace(heading, repeated_cell(text));
      return;
    }
  }

  // "round" for the names in `rounds`. Empty if the key does not say what it holds.
  std::string singular_of(std::string_view key) {
    for (std::size_t cut = 1; cut <= 2 && cut < key.size() && key.size() <= max_json_key_bytes;
         ++cut)
      if (std::string word{key.substr(0, key.size() - cut)};
          !fields_.means(std::string{key}, {column::round, column::league, column::season})
          && fields_.means(word, {column::round, column::season, column::league, column::group,
                                  column::stage, column::category}))
        return word;
    return {};
  }

  std::string heading_for(const std::string& label) {
    const auto said = read_section_heading(label, 0);
    const auto words = pieces_of(label, " _-");
    if (!said.round.empty())
      return "round";
    if (parse_season_label(label))
      return "season";
    if (said.day || !said.competition.empty())
      return said.day ? "date" : "competition";
    if (words.size() == 2 && fields_.means(std::string{words[0]}, {column::group}))
      return "group";
    return is_listed(" playoff playoffs play-offs knockout finals ", label) ? "stage" : "";
  }

  void label_parts(const std::vector<part>& parts, std::string_view key, bool is_array) {
    if (parts.empty())
      return;
    const auto kind = singular_of(key);
    // Items with one match each are wrappers, and are named after their match.
    const auto are_wrappers = is_array && parts.back().end - parts.front().begin == parts.size();
    if (kind.empty() && (parts.size() == 1 || are_wrappers))
      return;
    for (const auto& x : parts) {
      if (const auto heading = kind.empty() ? heading_for(x.label) : kind; !heading.empty()) {
        pass_down(x, heading, x.label);
      } else if (!x.label.empty()
                 && !is_listed(" matches games fixtures results upcoming played past next rounds ",
                               x.label)) {
        for (auto i = x.begin; i < x.end; ++i)
          found_.matches[i].cells.try_emplace("list", x.label);
        found_.note = phrase("file.json-lists-joined",
                             "The file has several lists of matches, such as {name}, and they are "
                             "read as one. If they are separate competitions, choose 'list' as the "
                             "league column.",
                             {{"name", in_quotes(x.label)}});
      }
    }
  }

  void read_title() {
    if (single_.contains(&document_))
      return;
    auto title = json_text(document_, {"name", "title"});
    std::string season;
    for (const auto& [heading, text] : fields_.cells_of(document_))
      if (fields_.means(heading, {column::season}) && parse_season_label(text))
        season = text;
      else if (title.empty() && fields_.means(heading, {column::league}))
        title = text;
    found_.title = trimmed(title);
    if (title.empty())
      pass_down({{}, 0, found_.matches.size()}, "season", season);
    else if (!season.empty() && !split_league_name(found_.title).second)
      found_.title += ' ' + season;
  }

  const located_json& document_;
  json_flattener fields_;
  json_matches found_;
  std::set<const located_json*> single_;
  bool has_list_ = false;
  // Whether the lists with each key mention home and away, and how many objects they hold. Matches
  // come before their events, which are more numerous.
  std::map<std::string_view, std::pair<bool, std::size_t>> list_sizes_;
  std::optional<std::string_view> chosen_list_;
};

} // namespace

json_matches find_json_matches(const located_json& document) {
  return json_search{document}.find();
}

} // namespace touchline::league
