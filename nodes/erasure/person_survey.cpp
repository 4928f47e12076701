#include "nodes/erasure/person_survey.hpp"

#include "messages/runtime/catalogue.hpp"
#include "messages/runtime/message_json.hpp"
#include "messages/runtime/person_matcher.hpp"
#include "nodes/erasure/parallel_scan.hpp"
#include "nodes/erasure/text_scanner.hpp"
#include "text/words.hpp"
#include "touchline/signing.hpp"

#include <algorithm>
#include <tuple>
#include <utility>

namespace touchline::nodes {

namespace {

constexpr size_t erasure_id_bytes = 16;

/// A survey remembers up to this many texts that have nothing to do with the person.
constexpr size_t unrelated_text_slots = 65'536;

/// Nested messages and lists are left out, because they may describe other people. So is the text
/// of a message that has only the person's id, because they are its author or its recipient.
std::string plain_fields(const message_part& part) {
  auto out = nlohmann::json::object();
  const auto all = to_json(part.message());
  for (const auto& field : all.items())
    if (!field.value().is_structured() || field.value().contains("minor_units"))
      out[field.key()] = field.value();
  part.edit([&](const classified_field& field, const std::string&) {
    if (part.name().empty() && is_struck_class(field.personal))
      out.erase(field.field->name());
    return false;
  });
  return out.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace);
}

class finding_collector {
public:
  finding_collector(ErasureSubject subject, const std::set<std::string>& names)
    : subject_{std::move(subject)} {
    for (const auto& name : names)
      for (const auto& word : folded_words(name))
        if (word.size() >= min_name_part_bytes)
          name_parts_.push_back(hashed_words{word}.fingerprint(subject_.id()));
  }

  storage::result<void> read(const storage::store& from, const tenant_entities& entities) {
    const auto visit_part = [this](const message_part& part) {
      visit(part);
      return false;
    };
    const auto visit_error = [this](Personal kind, const std::string& text) {
      if (kind == FREE_TEXT)
        visit_text("error", text, {});
      return false;
    };
    return visit_entities(
      from, entities, std::bind_front(&finding_collector::begin, this),
      {visit_part, visit_error, std::bind_front(&finding_collector::wants, this)});
  }

  /// Returns whether there were any.
  bool discard_findings() {
    omitted_ = 0;
    return !std::exchange(found_, {}).empty();
  }

  void finish(person_survey& out) {
    out.omitted = omitted_;
    for (auto& [key, finding] : found_)
      out.findings.push_back(std::move(finding));
    std::ranges::stable_sort(out.findings, {}, &person_finding::first_ms);
  }

private:
  void begin(const std::string& address, const Cause& cause) {
    const auto* info = catalogue_data::find(cause.message());
    here_.address = address;
    here_.message = info ? info->name : std::string{};
    here_.first_ms = here_.last_ms = cause.time_ms();
    if (cause.from().empty() && is_own_id(cause.by().account()))
      add(finding_kind::action, cause.by().from(), here_.message, {});
  }

  /// In an account's own records, a name or a detail needs no id beside it.
  bool wants(const google::protobuf::Descriptor& type, std::string_view bytes) {
    return here_.address.starts_with(accounts_)
           || scan_texts(type, bytes, [this](Personal kind, auto text) {
                return is_related(kind, text);
              }).needs_parsing;
  }

  void visit(const message_part& part) {
    const std::string type{part.message().GetDescriptor()->name()};
    const auto is_own = identifies(subject_, part.person());
    if (is_own)
      add(finding_kind::record, type, plain_fields(part), part.group(), part.id().empty());
    part.edit([&](const classified_field& field, const std::string& value) {
      const auto what = [&] { return std::string{type}.append(".").append(field.field->name()); };
      if (is_own && field.personal == PERSON_DETAIL)
        return false;
      if (field.personal == FREE_TEXT || field.personal == DOCUMENT_TEXT)
        visit_text(what(), value, part.group());
      else if (field.personal == PERSON_ID && value != part.id() && is_own_id(value))
        add(finding_kind::record, type, nlohmann::json{{field.field->name(), value}}.dump(),
            part.group());
      else if (is_kept(field.personal, part, is_own) && has_name(hashed_words{value}))
        add(finding_kind::kept, what(), value, part.group(), false, field.personal);
      return false;
    });
  }

  void visit_text(const std::string& what, const std::string& text, const std::string& group) {
    const hashed_words words{text};
    const auto has_part = [&](const Fingerprint& x) { return words.contains(x, subject_.id()); };
    if (mentions(subject_, words))
      add(finding_kind::text, what, text, group);
    else if (std::ranges::any_of(name_parts_, has_part))
      add(finding_kind::possible_text, what, text, group);
  }

  /// Whether a value can lead to a finding.
  bool is_related(Personal kind, std::string_view text) {
    if (is_struck_class(kind))
      return true;
    const auto hash = std::hash<std::string_view>{}(text);
    auto& slot = unrelated_[hash % unrelated_text_slots];
    if (slot != hash && !has_person_id(subject_, text) && !mentions(subject_, hashed_words{text}))
      slot = hash;
    return slot != hash;
  }

  /// A namesake's name is not a trace of this person.
  bool is_kept(Personal kind, const message_part& part, bool is_own) const {
    if (kind != PERSON_NAME && kind != PERSON_DETAIL)
      return kind == NOT_PERSONAL || kind == PERSON_ID || kind == PERSON_GROUP;
    return !is_own && !identifies(subject_, {{}, part.name(), {}});
  }

  bool is_own_id(const std::string& id) const {
    return std::ranges::find(subject_.person_ids(), id) != subject_.person_ids().end();
  }

  bool has_name(const hashed_words& words) const {
    return std::ranges::any_of(subject_.names(),
                               [&](const auto& x) { return words.contains(x, subject_.id()); });
  }

  /// The same text is copied into several types of message, and is listed once.
  void add(finding_kind kind, const std::string& what, const std::string& value,
           const std::string& group, bool is_by_name = false, Personal personal = UNCLASSIFIED) {
    const auto is_typed = kind == finding_kind::record || kind == finding_kind::action;
    auto key = std::tuple{kind, is_typed ? what + ' ' + group : std::string{}, value};
    if (found_.size() >= max_person_findings && !found_.contains(key)) {
      ++omitted_;
      return;
    }
    auto& finding = found_[std::move(key)];
    const auto count = finding.count + 1;
    const auto last_ms = std::max(finding.last_ms, here_.last_ms);
    if (count == 1 || here_.first_ms < finding.first_ms)
      finding = {kind, what, value, group, here_.address, here_.message, here_.first_ms};
    finding.is_by_name = is_by_name;
    finding.personal = personal;
    finding.count = count;
    finding.last_ms = last_ms;
  }

  ErasureSubject subject_;
  uint64_t omitted_ = 0;
  std::vector<Fingerprint> name_parts_;
  const std::string accounts_ = account_address({});
  std::vector<size_t> unrelated_ = std::vector<size_t>(unrelated_text_slots);
  /// The record that is being visited.
  person_finding here_;
  std::map<std::tuple<finding_kind, std::string, std::string>, person_finding> found_;
};

/// Findings depend on the order of the entities, so threads only narrow down which ones to read.
storage::result<tenant_entities> entities_with_findings(const storage::store& from,
                                                        const person_query& query,
                                                        std::span<const person_sighting> people) {
  auto subject = erasure_of(query, people).subject();
  complete_subject(subject, people);
  std::vector collectors(max_scan_threads, finding_collector{subject, names_of(query, people)});
  std::mutex mutex;
  tenant_entities out;
  const auto scan = [&](const tenant_entities::value_type& entity, size_t thread) {
    auto done = collectors[thread].read(from, {entity});
    if (const std::lock_guard guard{mutex}; collectors[thread].discard_findings())
      out.insert(entity);
    return done;
  };
  return entities_of_tenant(from, query.tenant)
    .and_then([&scan](const tenant_entities& all) { return scan_in_parallel(all, scan); })
    .map([&out] { return std::move(out); });
}

} // namespace

Erasure erasure_of(const person_query& query, std::span<const person_sighting> people) {
  Erasure erasure;
  erasure.set_tenant(query.tenant);
  *erasure.mutable_subject() = make_subject(random_hex(erasure_id_bytes), query, people);
  return erasure;
}

storage::result<person_survey> survey_person(const storage::store& from, const person_query& query,
                                             std::span<const person_sighting> people) {
  return entities_with_findings(from, query, people).and_then([&](const tenant_entities& entities) {
    return survey_person(from, query, people, entities);
  });
}

storage::result<person_survey> survey_person(const storage::store& from, const person_query& query,
                                             std::span<const person_sighting> people,
                                             const tenant_entities& entities) {
  person_survey out;
  out.erasure = erasure_of(query, people);
  out.names = names_of(query, people);
  auto subject = out.erasure.subject();
  complete_subject(subject, people);
  for (const auto& x : people)
    if (!x.details.empty() && identifies(subject, {x.id, x.name, x.group}))
      out.details.insert(x.details.begin(), x.details.end());
  finding_collector findings{std::move(subject), out.names};
  return findings.read(from, entities).map([&] {
    findings.finish(out);
    return std::move(out);
  });
}

} // namespace touchline::nodes
