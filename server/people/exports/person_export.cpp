#include "server/people/exports/person_export.hpp"

#include "server/people/exports/export_names.hpp"
#include "server/people/person_erasure.hpp"
#include "server/people/person_summary.hpp"
#include "server/people/word_mask.hpp"
#include "text/words.hpp"

#include <algorithm>
#include <functional>
#include <map>

namespace touchline::people {

namespace {

using nlohmann::json;

constexpr std::string_view other_person_text = "[another person]";

/// The only type of record that a summary needs.
constexpr std::string_view email_type = "MailLetter";

/// A name or a detail that the person shares with somebody else is theirs too.
std::string without_others(const people_directory& directory, const nodes::person_survey& found,
                           const std::string& text) {
  word_mask mask;
  std::set<std::string> own;
  for (const auto& name : found.names) {
    mask.spare(name);
    own.insert(comparable_name(name));
    for (auto& word : folded_words(name))
      own.insert(std::move(word));
  }
  for (const auto& detail : found.details) {
    own.insert(comparable_name(detail));
    if (!numbers_of_contact(detail).empty())
      mask.spare(detail);
  }
  const auto add = [&](const std::string& words) {
    if (!own.contains(comparable_name(words)))
      mask.add(words);
  };
  for (const auto& [tenant, records] : directory.records)
    for (const auto& sighting : records.traces.sightings_in(text)) {
      for (const auto* other : bearers_of(directory, {sighting.name}))
        std::ranges::for_each(all_names(*other), add);
      for (const auto& detail : sighting.details)
        if (detail.size() >= nodes::min_searched_detail_bytes)
          add(detail);
    }
  return mask.apply(text, other_person_text);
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
      places_{from, directory} {}

  tl::expected<json, refusal> copy(int64_t now_ms, const std::set<std::string>& included) {
    if (auto refused = check_mention_ids(list_, included))
      return tl::unexpected{std::move(*refused)};
    const auto is_included
      = [&](const mention& x) { return x.is_linked || included.contains(x.id); };
    return write<PersonExport>(now_ms, is_included).map([this](const PersonExport& head) {
      std::ranges::stable_sort(records_.get_ref<json::array_t&>(), {},
                               [](const json& x) { return x.value("first_ms", int64_t{0}); });
      add_export_names(places_, records_);
      auto out = fields_json(head);
      out["summary"] = std::move(summary_);
      out["records"] = std::move(records_);
      return out;
    });
  }

  tl::expected<PersonDetails, refusal> description(int64_t now_ms) {
    const auto is_likely
      = [](const mention& x) { return x.is_linked || x.action != mention_action::keep; };
    return write<PersonDetails>(now_ms, is_likely).map([this](PersonDetails out) {
      out.set_summary(summary_.dump(-1, ' ', false, json::error_handler_t::replace));
      out.set_omitted_mentions(list_mentions(places_, list_, *out.mutable_mentions()));
      for (auto found = list_.mentions.begin(); auto& listed : *out.mutable_mentions())
        listed.set_in_copy(text_in_copy(*found++));
      for (const auto* other : namesakes_of(directory_, who_)) {
        const auto& listed = *out.add_namesakes() = listed_person(directory_, *other);
        if (std::ranges::count(who_.duplicates, other->id) > 0)
          *out.add_duplicates() = listed;
      }
      return out;
    });
  }

private:
  /// Fills `summary_` and `records_`, and returns the other fields that both replies have.
  template <class Reply>
  tl::expected<Reply, refusal> write(int64_t now_ms,
                                     const std::function<bool(const mention&)>& is_included) {
    auto summary = summary_of(from_, places_, who_);
    if (!summary)
      return tl::unexpected{std::move(summary.error())};
    summary_ = std::move(*summary);
    for (auto& list : summary_)
      for (auto& row : list)
        for (const auto* key : {"message", "reason"})
          if (row.contains(key))
            row[key] = without_others(directory_, found_, row.value(key, ""));
    add_records();
    std::multimap<int64_t, const mention*> texts;
    for (const auto& x : list_.mentions)
      if (is_included(x))
        texts.emplace(x.stored->source.time_ms, &x);
    summary_["texts"] = json::array();
    for (const auto& [time_ms, text] : texts)
      add_text(*text);
    Reply out;
    out.set_league(directory_.tenants.front());
    out.set_league_name(league_name(from_, places_));
    out.set_exported(day_text(now_ms, directory_.time_zone));
    if (!directory_.time_zone.empty())
      out.set_time_zone(directory_.time_zone);
    *out.mutable_person() = listed_person(directory_, who_);
    add_texts(out.mutable_details(), found_.details);
    out.set_omitted(static_cast<uint32_t>(found_.omitted));
    return out;
  }

  /// Dates and keys are left alone: a match can be on somebody's birthday.
  void mask_texts(json& fields) const {
    for (auto& value : fields)
      if (value.is_string() && value.get_ref<const std::string&>().find(' ') != std::string::npos)
        value = without_others(directory_, found_, value.get_ref<const std::string&>());
  }

  /// A record with only a name may be a namesake's, unless it is of one of the person's teams.
  void add_records() {
    const auto has_namesakes = !namesakes_of(directory_, who_).empty();
    auto& emails = summary_["emails"] = json::array();
    std::set<std::string> letters;
    for (const auto& x : found_.findings) {
      const auto is_action = x.kind == nodes::finding_kind::action;
      if (is_action
          || (x.kind == nodes::finding_kind::kept && has_key(who_, key_kind::account, x.value))) {
        records_.push_back(record_json(is_action ? "action" : "key", x, directory_.time_zone));
        records_.back()["text"] = x.value;
      }
      if (x.kind != nodes::finding_kind::record
          || (has_namesakes && x.is_by_name
              && std::ranges::count(who_.teams, x.group, &person_team::team) == 0))
        continue;
      auto fields = json::parse(x.value, nullptr, false);
      if (x.what == email_type && letters.insert(x.address + fields["letter"].dump()).second)
        emails.push_back({{"date", day_text(x.first_ms, directory_.time_zone)},
                          {"topic", fields.value("kind", "")}});
      mask_texts(fields);
      records_.push_back(record_json("record", x, directory_.time_zone));
      records_.back()["fields"] = std::move(fields);
    }
  }

  void add_text(const mention& found) {
    const auto& stored = *found.stored;
    const auto& source = stored.source;
    // Another account's address would give its user name away.
    const auto is_in_account = source.place.address.starts_with(account_address({}));
    auto record = record_json(is_doubtful(found.match) ? "possible_text" : "text",
                              {.what = source.field,
                               .value = {},
                               .group = source.place.group,
                               .address = is_in_account ? std::string{} : source.place.address,
                               .message = source.message,
                               .first_ms = source.time_ms,
                               .last_ms = stored.last_ms,
                               .count = stored.count},
                              directory_.time_zone);
    const auto place = places_.place_of(found.tenant, stored);
    json row{
      {"place", place.text()}, {"place_phrase", place.json()}, {"text", text_in_copy(found)}};
    record.update(row);
    row["date"] = day_text(source.time_ms, directory_.time_zone);
    records_.push_back(std::move(record));
    summary_["texts"].push_back(std::move(row));
  }

  /// Masking would leave nothing of another person's name or contact.
  std::string text_in_copy(const mention& found) const {
    const auto& stored = *found.stored;
    return is_struck_class(stored.kind) ? without_others(directory_, found_, stored.text)
                                        : stored.text;
  }

  const storage::store& from_;
  const people_directory& directory_;
  const person& who_;
  nodes::person_survey found_;
  mention_list list_;
  json summary_;
  json records_ = json::array();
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

tl::expected<PersonDetails, refusal> describe_person(const storage::store& from,
                                                     const people_directory& directory,
                                                     const person& who, int64_t now_ms) {
  return survey(from, directory, who, {}, email_type).and_then([&](nodes::person_survey found) {
    return export_writer{from, directory, who, std::move(found)}.description(now_ms);
  });
}

json details_json(const PersonDetails& details) {
  auto out = fields_json(details);
  out["summary"] = json::parse(details.summary());
  return out;
}

} // namespace touchline::people
