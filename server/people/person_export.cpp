#include "server/people/person_export.hpp"

#include "messages/league/privacy/removed_person.hpp"
#include "server/people/export_names.hpp"
#include "server/people/person_erasure.hpp"
#include "server/people/person_summary.hpp"
#include "server/people/word_mask.hpp"
#include "text/words.hpp"

#include <date/date.h>

#include <algorithm>
#include <chrono>

namespace touchline::people {

namespace {

using nlohmann::json;

constexpr std::string_view other_person_text = "[another person]";

/// "2026-11-22" in UTC; empty for 0.
std::string day_text(int64_t ms) {
  const date::sys_time<std::chrono::milliseconds> time{std::chrono::milliseconds{ms}};
  return ms == 0 ? std::string{} : date::format("%F", time);
}

/// A name or a detail that the person shares with somebody else is theirs too.
word_mask mask_of_others(const people_directory& directory, const nodes::person_survey& found) {
  std::set<std::string> own;
  for (const auto& name : found.names) {
    own.insert(comparable_name(name));
    for (auto& word : folded_words(name))
      own.insert(std::move(word));
  }
  for (const auto& detail : found.details)
    own.insert(comparable_name(detail));
  word_mask mask;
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

bool has_part_of_a_name(const std::string& text, const std::set<std::string>& names) {
  const auto words = folded_words(text);
  return std::ranges::any_of(names, [&words](const std::string& name) {
    return std::ranges::find_first_of(words, folded_words(name)) != words.end();
  });
}

const char* kind_word(nodes::finding_kind kind) {
  switch (kind) {
    case nodes::finding_kind::record:
      return "record";
    case nodes::finding_kind::text:
      return "text";
    case nodes::finding_kind::possible_text:
      return "possible_text";
    case nodes::finding_kind::kept:
      return "key";
    default:
      return "action";
  }
}

void add_findings(json& out, const nodes::person_survey& found, const word_mask& others) {
  auto& records = out["records"] = json::array();
  auto& texts = out["summary"]["texts"] = json::array();
  auto& emails = out["summary"]["emails"] = json::array();
  std::set<std::string> letters;
  for (const auto& x : found.findings) {
    json record{{"kind", kind_word(x.kind)}, {"type", x.what},
                {"team", x.group},           {"address", x.address},
                {"message", x.message},      {"first_ms", x.first_ms},
                {"last_ms", x.last_ms},      {"first_date", day_text(x.first_ms)},
                {"occurrences", x.count}};
    if (x.kind == nodes::finding_kind::record) {
      auto fields = json::parse(x.value, nullptr, false);
      if (x.what == "MailLetter" && letters.insert(x.address + fields["letter"].dump()).second)
        emails.push_back({{"date", day_text(x.first_ms)}, {"topic", fields.value("kind", "")}});
      mask_texts(fields, others);
      record["fields"] = std::move(fields);
    } else {
      const auto text = others.apply(x.value, other_person_text);
      // The part of the name was within a relative's name.
      if (x.kind == nodes::finding_kind::possible_text && !has_part_of_a_name(text, found.names))
        continue;
      if (x.kind == nodes::finding_kind::text)
        texts.push_back({{"date", day_text(x.first_ms)}, {"text", text}});
      record["text"] = text;
    }
    records.push_back(std::move(record));
  }
  out["omitted"] = found.omitted;
}

} // namespace

json person_json(const person& who) {
  auto teams = json::array();
  for (const auto& team : who.teams)
    teams.push_back(
      {{"team", team.name}, {"joined", day_text(team.from_ms)}, {"left", day_text(team.until_ms)}});
  return {{"id", who.id},
          {"ids", who.ids},
          {"name", who.name},
          {"earlier_names", who.earlier_names},
          {"date_of_birth", who.date_of_birth},
          {"roles", who.roles},
          {"teams", std::move(teams)},
          {"left", day_text(who.left_ms)}};
}

tl::expected<json, refusal> export_person(const storage::store& from,
                                          const people_directory& directory, const person& who,
                                          int64_t now_ms) {
  const auto found = survey(from, directory, who);
  if (!found)
    return tl::unexpected{found.error()};
  auto summary = summary_of(from, directory, who);
  if (!summary)
    return summary;
  const auto others = mask_of_others(directory, *found);
  for (auto& list : *summary)
    for (auto& row : list)
      if (row.contains("reason"))
        row["reason"] = others.apply(row["reason"].get<std::string>(), other_person_text);
  json out{{"league", directory.tenants.front()},
           {"exported", day_text(now_ms)},
           {"person", person_json(who)},
           {"details", found->details},
           {"summary", std::move(*summary)}};
  add_findings(out, *found, others);
  return add_export_names(from, directory, out).map([&out] { return std::move(out); });
}

} // namespace touchline::people
