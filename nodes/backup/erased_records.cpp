#include "nodes/backup/erased_records.hpp"

#include "actors/runtime/redaction_editor.hpp"
#include "messages/runtime/access_policy.hpp"
#include "nodes/backup/merged_backups.hpp"
#include "nodes/erasure/subject.hpp"
#include "storage/record_facts.hpp"

#include <algorithm>
#include <optional>
#include <span>
#include <utility>

namespace touchline::nodes {

namespace {

using erasure_span = std::span<const dated_erasure* const>;

/// Both lists have the latest erasure first, so those that apply to a record are a prefix.
struct tenant_erasures {
  std::vector<const dated_erasure*> all;
  /// Those that the copy's clean part was made before.
  std::vector<const dated_erasure*> missed;
};

/// A dead letter or a tombstone may always be from an older copy.
constexpr std::uint64_t any_position = 0;

std::string address_of_letter(const BackupLetter& x) {
  return x.id().substr(0, x.id().rfind('@'));
}

class erased_records final : public league_records {
public:
  erased_records(erasure_list erasures, clean_part clean)
    : erasures_{std::move(erasures)},
      deleted_{std::move(clean.deleted)} {
    std::vector<const dated_erasure*> sorted;
    for (const auto& [id, x] : erasures_)
      sorted.push_back(&x);
    std::ranges::stable_sort(sorted, std::greater{}, &dated_erasure::rewritten_ms);
    for (const auto* x : sorted) {
      for (auto* to : {&by_tenant_[x->erasure.tenant()], &of_audit_log_}) {
        to->all.push_back(x);
        if (!clean.erased.contains(erasure_hash(x->erasure.subject().id())))
          to->missed.push_back(x);
      }
    }
  }

  /// An erasure does not store dates of birth and contacts, so they are looked up in the copy.
  tl::expected<void, std::string> learn_details(league_records& from,
                                                const std::function<bool()>& stop) {
    for (std::string address;;) {
      const auto found = from.next_entity(address);
      if (!found)
        return tl::unexpected{found.error()};
      if (!*found)
        break;
      if (auto done = learn_from_entity(from, address, stop); !done)
        return done;
    }
    for (BackupLetter x;;) {
      const auto found = from.next_letter(x);
      if (!found)
        return tl::unexpected{found.error()};
      if (!*found)
        break;
      select(address_of_letter(x));
      if (DeadLetter letter; present_ && letter.ParseFromString(x.letter())) {
        sighted_ms_ = letter.cause().time_ms();
        sighting_parts().visit(letter);
      }
    }
    complete_subjects();
    return {};
  }

  void read_from(std::unique_ptr<league_records> from) { from_ = std::move(from); }

  tl::expected<bool, std::string> next_entity(std::string& address) override {
    auto found = from_->next_entity(address);
    select(address);
    return found;
  }

  tl::expected<bool, std::string> next_records(BackupEntity& out) override {
    auto found = from_->next_records(out);
    if (!found || !*found || !present_)
      return found;
    auto position = out.first();
    for (auto& bytes : *out.mutable_record()) {
      if (auto* editor = editor_for(position, storage::facts_of(bytes).handled_ms))
        replace(bytes, editor->edit_record(position, bytes));
      ++position;
    }
    if (auto* editor = out.has_deleted_ms() ? editor_for(any_position, out.deleted_ms()) : nullptr)
      replace(*out.mutable_tombstone(), editor->edit_tombstone(out.tombstone()));
    return true;
  }

  tl::expected<bool, std::string> next_letter(BackupLetter& out) override {
    auto found = from_->next_letter(out);
    if (!found || !*found)
      return found;
    select(address_of_letter(out));
    if (DeadLetter letter; present_ && letter.ParseFromString(out.letter()))
      if (auto* editor = editor_for(any_position, letter.cause().time_ms()))
        replace(*out.mutable_letter(), editor->edit_dead_letter(out.letter()));
    return true;
  }

private:
  static void replace(std::string& bytes, std::optional<std::string> edited) {
    if (edited)
      bytes = std::move(*edited);
  }

  void select(const std::string& address) {
    address_ = address;
    const auto at = by_tenant_.find(policy().tenant_of(address));
    present_ = at == by_tenant_.end() ? nullptr : &at->second;
    if (address == operators_audit_address)
      present_ = &of_audit_log_;
    const auto deleted = deleted_.find(address);
    deleted_position_ = deleted == deleted_.end() ? any_position : deleted->second;
    editor_.reset();
  }

  erasure_span erasures_for(std::uint64_t position, std::int64_t time_ms) const {
    const auto& list = position <= deleted_position_ ? present_->all : present_->missed;
    return {list.begin(), std::ranges::partition_point(
                            list, [time_ms](const auto* x) { return time_ms <= x->rewritten_ms; })};
  }

  /// Null if no erasure applies.
  actors::redaction_editor* editor_for(std::uint64_t position, std::int64_t time_ms) {
    const auto erasures = erasures_for(position, time_ms);
    if (erasures.empty())
      return nullptr;
    if (erasures.data() != redacted_.data() || erasures.size() != redacted_.size()) {
      std::vector<ErasureSubject> subjects;
      for (const auto* x : erasures)
        subjects.push_back(x->erasure.subject());
      redactor_ = std::make_shared<const person_redactor>(std::move(subjects), false);
      redacted_ = erasures;
      editor_.reset();
    }
    if (!editor_)
      editor_ = std::make_unique<actors::redaction_editor>(address_, redactor_);
    return editor_.get();
  }

  actors::record_parts sighting_parts() {
    const auto note = [this](const message_part& part) {
      if (part.id().empty() && part.name().empty())
        return false;
      const auto at = sightings_[present_].try_emplace(sighting_of(part), sighted_ms_).first;
      at->second = std::min(at->second, sighted_ms_);
      return false;
    };
    return {address_, {note, [](Personal, std::string&) { return false; }}};
  }

  tl::expected<void, std::string> learn_from_entity(league_records& from,
                                                    const std::string& address,
                                                    const std::function<bool()>& stop) {
    select(address);
    if (!present_)
      return {};
    auto parts = sighting_parts();
    Record record;
    for (BackupEntity part; !stop();) {
      const auto more = from.next_records(part);
      if (!more || !*more)
        return more.map([](bool) {});
      auto position = part.first();
      for (const auto& bytes : part.record()) {
        sighted_ms_ = storage::facts_of(bytes).handled_ms;
        if (!erasures_for(position++, sighted_ms_).empty() && record.ParseFromString(bytes))
          parts.visit(record);
      }
    }
    return tl::unexpected{std::string{"The search for erased people was stopped."}};
  }

  void complete_subjects() {
    for (auto& [id, x] : erasures_) {
      std::vector<person_sighting> people;
      for (const auto* source : {&by_tenant_.at(x.erasure.tenant()), &of_audit_log_})
        for (const auto& [person, first_ms] : sightings_[source])
          if (first_ms <= x.rewritten_ms)
            people.push_back(person);
      complete_subject(*x.erasure.mutable_subject(), people);
    }
    sightings_.clear();
  }

  erasure_list erasures_;
  std::map<std::string, std::uint64_t> deleted_;
  std::map<std::string, tenant_erasures> by_tenant_;
  /// The operators' audit log can mention the people of every tenant.
  tenant_erasures of_audit_log_;
  std::unique_ptr<league_records> from_;

  /// The entity that is being read. `present_` is null if its tenant has no erasures.
  std::string address_;
  const tenant_erasures* present_ = nullptr;
  std::uint64_t deleted_position_ = any_position;
  std::unique_ptr<actors::redaction_editor> editor_;

  erasure_span redacted_;
  std::shared_ptr<const person_redactor> redactor_;

  /// When each sighting was first written.
  std::map<const tenant_erasures*, std::map<person_sighting, std::int64_t>> sightings_;
  std::int64_t sighted_ms_ = 0;
};

tl::expected<void, std::string> find_tombstones(league_records& index, clean_part& out) {
  for (std::string address;;) {
    auto more = index.next_entity(address);
    if (!more || !*more)
      return more.map([](bool) {});
    for (BackupEntity part; more && *more;) {
      more = index.next_records(part);
      if (more && *more && part.has_deleted_ms())
        out.deleted[address] = part.first();
    }
    if (!more)
      return tl::unexpected{more.error()};
  }
}

} // namespace

opened_records open_erased(const records_opener& open, const erasure_list& erasures,
                           clean_part clean, const std::function<bool()>& stop) {
  if (erasures.empty())
    return open();
  auto out = std::make_unique<erased_records>(erasures, std::move(clean));
  auto from
    = open().and_then([&](const auto& x) { return out->learn_details(*x, stop); }).and_then(open);
  if (!from)
    return from;
  out->read_from(std::move(*from));
  return std::unique_ptr<league_records>{std::move(out)};
}

opened_records open_erased_backups(const std::vector<stored_backup>& backups,
                                   const optional_key& key, std::size_t letters_of,
                                   const erasure_list& erasures,
                                   const std::function<bool()>& stop) {
  const auto open = [&]() -> opened_records {
    return merged_backups::open(backups, backup_section::records, key, letters_of);
  };
  const auto& erased = backups.back().head.erased();
  clean_part clean{{erased.begin(), erased.end()}};
  if (!clean.erased.empty())
    if (const auto found
        = merged_backups::open(backups, backup_section::index, key).and_then([&](const auto& x) {
            return find_tombstones(*x, clean);
          });
        !found)
      return tl::unexpected{found.error()};
  // These erasures came after all records of the backups, whatever the nodes' clocks said.
  auto applied = erasures;
  for (auto& [id, x] : applied)
    if (!clean.erased.contains(erasure_hash(id)))
      x.rewritten_ms = not_rewritten_ms;
  return open_erased(open, applied, std::move(clean), stop);
}

} // namespace touchline::nodes
