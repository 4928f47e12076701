// The stored records of a person's export, in words. Nothing is printed under its internal name.
#include "actors/league/local_date.hpp"
#include "league/files/formats/currency.hpp"
#include "messages/league/values.hpp"
#include "server/people/exports/export_words.hpp"
#include "server/people/exports/record_labels.hpp"

#include <algorithm>
#include <charconv>
#include <chrono>
#include <map>
#include <set>

namespace touchline::people {

namespace {

using nlohmann::json;

/// Empty for a value that says nothing. 64-bit numbers are strings in JSON.
std::string plain_value(const json& value) {
  const auto text = value.is_string() ? value.get<std::string>() : value.dump();
  return value.is_null() || value == false || text == "0" || text == "WITHIN_LIMITS"
             || text.ends_with("_UNSPECIFIED")
           ? std::string{}
           : text;
}

int64_t whole_number(const json& value) {
  const auto text = plain_value(value);
  int64_t out = 0;
  std::from_chars(text.data(), text.data() + text.size(), out);
  return out;
}

phrase stored_amount(const json& value) {
  Money amount;
  amount.set_minor_units(whole_number(value.is_object() ? value.at("minor_units") : value));
  amount.set_currency(value.is_object() ? value.value("currency", "") : "");
  return amount.minor_units() == 0 ? phrase{} : league::currency_phrase(amount);
}

/// Empty for a command that did not come over HTTP.
std::string ip_address_in(const std::string& origin) {
  constexpr std::string_view prefix = "http ";
  return origin.starts_with(prefix) ? origin.substr(prefix.size()) : std::string{};
}

/// Commands and their events repeat each other, often with fewer fields.
void drop_repetitions(std::vector<export_entry>& entries) {
  std::map<std::string, std::vector<export_entry*>> by_day;
  for (auto& entry : entries)
    by_day[entry.heading].push_back(&entry);
  std::vector<export_entry> kept;
  for (auto& entry : entries) {
    const auto is_repeated_by = [&entry](const export_entry* other) {
      return (other->details.size() > entry.details.size() || other < &entry)
             && std::ranges::all_of(entry.details, [other](const export_detail& x) {
                  return std::ranges::find(other->details, x) != other->details.end();
                });
    };
    if (std::ranges::none_of(by_day[entry.heading], is_repeated_by))
      kept.push_back(entry);
  }
  entries = std::move(kept);
}

class record_writer {
public:
  record_writer(const json& exported, const export_words& words)
    : words_{words},
      person_{exported.at("person")},
      time_zone_{exported.value("time_zone", "")} {
    for (const auto& topic : record_topics)
      sections_.push_back({words.say(topic.words), {}});
    for (const auto& row : exported.at("summary").value("texts", json::array()))
      shown_texts_.insert(row.value("text", ""));
  }

  void add(const json& record) {
    const auto kind = record.value("kind", "");
    const auto text = record.value("text", "");
    export_entry entry{saved_on(record.value("first_date", "")), {}};
    if (kind == "action")
      return count_action(record);
    if (kind == "record") {
      entry.details = details_of(record);
      return entries_of(topic_of(record.value("type", ""))).push_back(std::move(entry));
    }
    if (!shown_texts_.insert(text).second)
      return;
    entry.details = {{{}, text}};
    entries_of(words_.say(kind == "key"
                            ? phrase("person.topic-kept", "Other places where the name appears")
                            : phrase("person.topic-texts", "Further texts")))
      .push_back(std::move(entry));
  }

  std::vector<export_section> finish() {
    for (const auto& [details, seen] : actions_) {
      auto& entry
        = entries_of(words_.say(phrase("person.topic-actions", "Changes made with the account")))
            .emplace_back(export_entry{saved_on(seen.first_date), details});
      entry.details.emplace_back(words_.say(phrase("person.field-changes", "Number of changes")),
                                 std::to_string(seen.count));
    }
    std::erase_if(sections_, [](const auto& x) { return x.entries.empty(); });
    for (auto& section : sections_)
      drop_repetitions(section.entries);
    return std::move(sections_);
  }

private:
  struct action_count {
    std::string first_date;
    uint64_t count = 0;
  };

  std::vector<export_entry>& entries_of(const std::string& title) {
    const auto found = std::ranges::find(sections_, title, &export_section::title);
    return (found != sections_.end() ? *found : sections_.emplace_back(export_section{title, {}}))
      .entries;
  }

  std::string saved_on(const std::string& day) const {
    return words_.say(
      phrase("person.export-saved", "First saved on {date}", {{"date", words_.date(day)}}));
  }

  std::string topic_of(const std::string& type) const {
    for (const auto& topic : record_topics)
      if (is_listed(topic.key, type))
        return words_.say(topic.words);
    return words_.say(phrase("person.topic-other", "Other entries"));
  }

  void count_action(const json& record) {
    const auto address = record.value("address", "");
    const auto* area = std::ranges::find_if(action_areas, [&address](const export_label& x) {
      return is_listed(x.key, address.substr(0, address.find('/')));
    });
    std::vector<export_detail> details{
      {{},
       area == action_areas.end() ? words_.say(phrase("person.area-league", "League settings"))
                                  : words_.say(area->words)}};
    if (auto from = ip_address_in(record.value("type", "")); !from.empty())
      details.emplace_back(words_.say(ip_address_words), std::move(from));
    actions_.try_emplace(std::move(details), action_count{record.value("first_date", "")})
      .first->second.count
      += record.value("occurrences", uint64_t{1});
  }

  std::vector<export_detail> details_of(const json& record) const {
    const auto prefix = record.value("type", "") + '.';
    const auto names = record.value("names", json::object());
    json fields = json::object();
    for (const auto& field : record.at("fields").items())
      if (!is_listed(unshown_fields, field.key())
          && !is_listed(unshown_fields, prefix + field.key()))
        fields[field.key()] = field.value();
    // A message within another may leave the team to the outer one.
    if (names.contains("team") && plain_value(fields.value("team", json{})).empty())
      fields["team"] = names["team"];
    for (const auto* key : {"reason", "barred"})
      if (fields.contains(key))
        fields[key] = words_.translated(plain_value(fields[key]), names.value("phrase", json{}));
    std::vector<export_detail> out;
    for (const auto& field : record_fields) {
      const std::string_view listed = field.key;
      const std::string key{listed.substr(listed.starts_with(prefix) ? prefix.size() : 0)};
      if (!fields.contains(key))
        continue;
      const auto value = value_of(field.style, fields[key], names.value(key, json{}));
      if (!value.empty())
        out.emplace_back(words_.say(field.words), field.style == field_style::mark ? "" : value);
      fields.erase(key);
    }
    for (const auto& unknown : fields)
      if (const auto value = plain_value(unknown); !value.empty())
        out.emplace_back(words_.say(phrase("person.field-other", "Other detail")),
                         words_.choice(value));
    return out;
  }

  /// Empty if there is nothing to show. `name` is what a key stands for.
  std::string value_of(field_style style, const json& value, const json& name) const {
    if (style == field_style::answer)
      return words_.say(value == true ? phrase("person.export-yes", "Yes")
                                      : phrase("person.export-no", "No"));
    auto text = plain_value(value);
    if (text.empty())
      return text;
    switch (style) {
      case field_style::name:
        return text == person_.value("name", "") ? std::string{} : text;
      case field_style::birth:
        return text == person_.value("date_of_birth", "") ? std::string{} : words_.date(text);
      case field_style::date:
        return words_.date(text);
      case field_style::time:
        return words_.date(actors::local_date(whole_number(value), time_zone_));
      case field_style::amount:
        return words_.say(stored_amount(value));
      case field_style::choice:
        return words_.choice(text);
      case field_style::key:
        return name.is_object() ? words_.match(name.value("home", ""), name.value("away", ""))
                                : plain_value(name);
      case field_style::origin:
        return ip_address_in(text);
      default:
        return text;
    }
  }

  const export_words& words_;
  const json& person_;
  std::string time_zone_;
  std::vector<export_section> sections_;
  std::set<std::string> shown_texts_;
  std::map<std::vector<export_detail>, action_count> actions_;
};

} // namespace

std::vector<export_section> record_sections(const json& exported, const export_words& words) {
  record_writer writer{exported, words};
  for (const auto& record : exported.at("records"))
    writer.add(record);
  return writer.finish();
}

} // namespace touchline::people
