#include "server/people/person_export.hpp"

#include "messages/league/privacy/removed_person.hpp"
#include "server/people/export_names.hpp"
#include "server/people/mention_json.hpp"
#include "server/people/person_erasure.hpp"
#include "server/people/person_summary.hpp"
#include "server/people/word_mask.hpp"
#include "text/words.hpp"

#include <algorithm>
#include <chrono>
#include <functional>
#include <map>

namespace touchline::people {

namespace {

using nlohmann::json;

constexpr std::string_view other_person_text = "[another person]";

/// A name or a detail that the person shares with somebody else is theirs too.
word_mask mask_of_others(const people_directory& directory, const nodes::person_survey& found) {
  word_mask mask;
  std::set<std::string> own;
  for (const auto& name : found.names) {
    mask.spare(name);
    own.insert(comparable_name(name));
    for (auto& word : folded_words(name))
      own.insert(std::move(word));
  }
  for (const auto& detail : found.details)
    own.insert(comparable_name(detail));
  const auto add = [&](const std::string& text) {
    if (!own.contains(comparable_name(text)))
      mask.add(text);
  };
  for (const auto& other : directory.people)
    std::ranges::for_each(all_names(other), add);
  for (const auto& [tenant, sightings] : directory.sightings)
    for (const auto& sighting : sightings)
      for (const auto& detail : sighting.details)
        if (detail.size() >= nodes::min_searched_detail_bytes)
          add(detail);
  return mask;
}

/// Dates and keys are left alone: a match can be on somebody's birthday.
void mask_texts(json& fields, const word_mask& others) {
  for (auto& value : fields)
    if (value.is_string() && value.get_ref<const std::string&>().find(' ') != std::string::npos)
      value = others.apply(value.get_ref<const std::string&>(), other_person_text);
}

json record_json(const char* kind, const nodes::person_finding& x, const std::string& time_zone) {
  return {{"kind", kind},          {"type", x.what},
          {"team", x.group},       {"address", x.address},
          {"message", x.message},  {"first_ms", x.first_ms},
          {"last_ms", x.last_ms},  {"first_date", day_text(x.first_ms, time_zone)},
          {"occurrences", x.count}};
}

/// Puts one person's export together.
class export_writer {
public:
  export_writer(const storage::store& from, const people_directory& directory, const person& who,
                nodes::person_survey found)
    : from_{from},
      directory_{directory},
      who_{who},
      found_{std::move(found)},
      list_{find_mentions(from, directory, who)},
      others_{mask_of_others(directory, found_)},
      places_{from, directory} {}

  tl::expected<json, refusal> copy(int64_t now_ms, const std::set<std::string>& included) {
    if (auto refused = check_mention_ids(list_, included))
      return tl::unexpected{std::move(*refused)};
    return write(now_ms, [&](const mention& x) { return x.is_linked || included.contains(x.id); });
  }

  tl::expected<json, refusal> description(int64_t now_ms) {
    const auto is_likely
      = [](const mention& x) { return x.is_linked || x.action != mention_action::keep; };
    return write(now_ms, is_likely).map([this](json out) {
      out.erase("records");
      auto& mentions = out["mentions"] = mentions_json(places_, list_);
      for (size_t i = 0; i < mentions.size(); ++i)
        mentions[i]["in_copy"] = text_in_copy(list_.mentions[i]);
      out["omitted_mentions"] = unlisted_mentions(list_);
      out["namesakes"] = namesakes_json(directory_, who_);
      return out;
    });
  }

private:
  tl::expected<json, refusal> write(int64_t now_ms,
                                    const std::function<bool(const mention&)>& is_included) {
    auto summary = summary_of(from_, directory_, who_);
    if (!summary)
      return summary;
    for (auto& list : *summary)
      for (auto& row : list)
        if (row.contains("reason"))
          row["reason"] = others_.apply(row["reason"].get<std::string>(), other_person_text);
    json out{{"league", directory_.tenants.front()},
             {"exported", day_text(now_ms, directory_.time_zone)},
             {"person", person_json(who_)},
             {"details", found_.details},
             {"summary", std::move(*summary)},
             {"records", json::array()},
             {"omitted", found_.omitted}};
    if (!directory_.time_zone.empty())
      out["time_zone"] = directory_.time_zone;
    add_records(out);
    std::multimap<int64_t, const mention*> texts;
    for (const auto& x : list_.mentions)
      if (is_included(x))
        texts.emplace(x.stored->source.time_ms, &x);
    out["summary"]["texts"] = json::array();
    for (const auto& [time_ms, text] : texts)
      add_text(out, *text);
    std::ranges::stable_sort(out["records"].get_ref<json::array_t&>(), {},
                             [](const json& x) { return x.value("first_ms", int64_t{0}); });
    return add_export_names(from_, directory_, out).map([&out] { return std::move(out); });
  }

  /// A record with only a name may be a namesake's, unless it is of one of the person's teams.
  void add_records(json& out) const {
    const auto has_namesakes = !namesakes_of(directory_, who_).empty();
    auto& emails = out["summary"]["emails"] = json::array();
    std::set<std::string> letters;
    for (const auto& x : found_.findings) {
      const auto is_action = x.kind == nodes::finding_kind::action;
      if (is_action
          || (x.kind == nodes::finding_kind::kept && has_key(who_, key_kind::account, x.value))) {
        out["records"].push_back(
          record_json(is_action ? "action" : "key", x, directory_.time_zone));
        out["records"].back()["text"] = x.value;
      }
      if (x.kind != nodes::finding_kind::record
          || (has_namesakes && x.is_by_name
              && std::ranges::count(who_.teams, x.group, &person_team::team) == 0))
        continue;
      auto fields = json::parse(x.value, nullptr, false);
      if (x.what == "MailLetter" && letters.insert(x.address + fields["letter"].dump()).second)
        emails.push_back({{"date", day_text(x.first_ms, directory_.time_zone)},
                          {"topic", fields.value("kind", "")}});
      mask_texts(fields, others_);
      out["records"].push_back(record_json("record", x, directory_.time_zone));
      out["records"].back()["fields"] = std::move(fields);
    }
  }

  void add_text(json& out, const mention& found) {
    const auto& stored = *found.stored;
    const auto& source = stored.source;
    // Another account's address would give its user name away.
    const auto is_in_account = source.place.address.starts_with(account_address({}));
    auto record = record_json(found.match == word_match::part_of_name ? "possible_text" : "text",
                              {.what = source.field,
                               .value = {},
                               .group = source.place.group,
                               .address = is_in_account ? std::string{} : source.place.address,
                               .message = source.message,
                               .first_ms = source.time_ms,
                               .last_ms = stored.last_ms,
                               .count = stored.count},
                              directory_.time_zone);
    auto row = place_json(places_.place_of(found.tenant, stored));
    row["text"] = text_in_copy(found);
    record.update(row);
    row["date"] = day_text(source.time_ms, directory_.time_zone);
    out["records"].push_back(std::move(record));
    out["summary"]["texts"].push_back(std::move(row));
  }

  /// Masking would leave nothing of another person's name or contact.
  std::string text_in_copy(const mention& found) const {
    const auto& stored = *found.stored;
    return is_struck_class(stored.kind) ? others_.apply(stored.text, other_person_text)
                                        : stored.text;
  }

  const storage::store& from_;
  const people_directory& directory_;
  const person& who_;
  nodes::person_survey found_;
  mention_list list_;
  word_mask others_;
  place_reader places_;
};

} // namespace

tl::expected<json, refusal> export_person(const storage::store& from,
                                          const people_directory& directory, const person& who,
                                          int64_t now_ms, const std::set<std::string>& included) {
  return survey(from, directory, who).and_then([&](nodes::person_survey found) {
    return export_writer{from, directory, who, std::move(found)}.copy(now_ms, included);
  });
}

tl::expected<json, refusal> describe_person(const storage::store& from,
                                            const people_directory& directory, const person& who,
                                            int64_t now_ms) {
  return survey(from, directory, who).and_then([&](nodes::person_survey found) {
    return export_writer{from, directory, who, std::move(found)}.description(now_ms);
  });
}

} // namespace touchline::people
