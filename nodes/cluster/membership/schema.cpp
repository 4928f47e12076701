#include "nodes/cluster/membership/schema.hpp"

#include "actors/runtime/entities/entity.hpp"
#include "messages/runtime/catalogue.hpp"
#include "messages/runtime/revision.hpp"
#include "nodes/telemetry/program_version.hpp"
#include "storage/archive/compression.hpp"
#include "storage/limits.hpp"
#include "touchline/options.pb.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <set>
#include <unordered_map>
#include <utility>

namespace touchline::cluster {

namespace {

/// The types from which all others are reached are not Protobuf's, and start with this character.
constexpr char root_type_mark = '#';
constexpr std::string_view messages_root = "#messages";

/// A refusal names this many changes; `upgrade check` lists them all.
constexpr std::size_t max_named_changes = 5;

class schema_builder {
public:
  explicit schema_builder(revision_pair in_use) : in_use_{in_use} {}

  void add_root_field(const std::string& root, uint32_t number, const std::string& name,
                      const google::protobuf::Descriptor& type) {
    add_field(root, static_cast<int>(number), name, "message").set_inner(type.full_name());
    for (pending_.push_back(&type); !pending_.empty();) {
      const auto* next = pending_.back();
      pending_.pop_back();
      if (types_.try_emplace(std::string{next->full_name()}).second)
        add_fields(*next);
    }
  }

  Schema take() {
    Schema out;
    for (auto& [name, type] : types_) {
      type.set_name(name);
      std::ranges::sort(type.mutable_field()->pointer_begin(), type.mutable_field()->pointer_end(),
                        {}, [](const SchemaField* x) {
                          return std::pair{x->number(), x->name()};
                        });
      *out.add_type() = std::move(type);
    }
    return out;
  }

private:
  SchemaField& add_field(std::string_view owner, int number, std::string_view name,
                         const std::string& type) {
    auto& out = *types_[std::string{owner}].add_field();
    out.set_number(number);
    out.set_name(std::string{name});
    out.set_type(type);
    return out;
  }

  void add_fields(const google::protobuf::Descriptor& type) {
    for (int i = 0; i < type.field_count(); ++i) {
      const auto& field = *type.field(i);
      if (!in_use_.includes(added_in(field)))
        continue;
      auto& out
        = add_field(type.full_name(), field.number(), field.name(),
                    std::string{field.is_repeated() ? "repeated " : ""}.append(field.type_name()));
      if (const auto* inner = field.message_type()) {
        out.set_inner(inner->full_name());
        pending_.push_back(inner);
      } else if (const auto* values = field.enum_type()) {
        out.set_inner(values->full_name());
        add_values(*values);
      }
    }
  }

  void add_values(const google::protobuf::EnumDescriptor& type) {
    if (!types_.try_emplace(std::string{type.full_name()}).second)
      return;
    for (int i = 0; i < type.value_count(); ++i)
      // An alias has the number of an earlier value.
      if (const auto& value = *type.value(i);
          in_use_.includes(added_in(value)) && type.FindValueByNumber(value.number()) == &value)
        add_field(type.full_name(), value.number(), value.name(), {});
  }

  revision_pair in_use_;
  std::map<std::string, SchemaType> types_;
  std::vector<const google::protobuf::Descriptor*> pending_;
};

using types_by_name = std::unordered_map<std::string_view, const SchemaType*>;

types_by_name index_types(const Schema& schema) {
  types_by_name out;
  for (const auto& type : schema.type())
    out.emplace(type.name(), &type);
  return out;
}

template <class Matches>
const SchemaField* find_schema_field(const SchemaType& type, const Matches& matches) {
  const auto found = std::ranges::find_if(type.field(), matches);
  return found == type.field().end() ? nullptr : &*found;
}

const SchemaField* field_numbered(const SchemaType& type, int number) {
  return find_schema_field(type, [number](const auto& x) { return x.number() == number; });
}

std::string subject_of(const SchemaType& type, const SchemaField& field) {
  return type.name() == messages_root ? "the message " + field.name()
                                      : type.name() + '.' + field.name();
}

bool is_ignorable(const SchemaType& type, const SchemaField& field) {
  const auto* pool = google::protobuf::DescriptorPool::generated_pool();
  const auto* found = pool->FindFieldByName(type.name() + '.' + field.name());
  return found != nullptr && found->options().GetExtension(ignorable);
}

/// Follows the fields from the roots, because a type may be renamed without harm.
class schema_comparison {
public:
  schema_comparison(const Schema& stored, const Schema& own)
    : stored_{index_types(stored)},
      own_{index_types(own)} {
    for (const auto& type : stored.type())
      if (type.name().starts_with(root_type_mark))
        add_pair(type.name(), type.name());
  }

  schema_changes run() {
    while (!pending_.empty()) {
      const auto [before, now] = pending_.back();
      pending_.pop_back();
      for (const auto& field : before->field())
        compare_field(*before, field, *now);
    }
    return {{breaking_.begin(), breaking_.end()}, {notable_.begin(), notable_.end()}};
  }

private:
  void add_pair(const std::string& stored_name, const std::string& own_name) {
    const auto before = stored_.find(stored_name);
    const auto now = own_.find(own_name);
    if (before != stored_.end() && now != own_.end()
        && seen_.emplace(before->second, now->second).second)
      pending_.emplace_back(before->second, now->second);
  }

  void compare_field(const SchemaType& before, const SchemaField& field, const SchemaType& now) {
    const auto* same_number = field_numbered(now, field.number());
    const auto is_unchanged = same_number && same_number->name() == field.name();
    if (is_unchanged && same_number->type() == field.type())
      return add_pair(field.inner(), same_number->inner());
    if (before.name().starts_with(root_type_mark) && before.name() != messages_root)
      return;
    const auto subject = subject_of(before, field);
    const auto* same_name
      = find_schema_field(now, [&field](const auto& x) { return x.name() == field.name(); });
    // A name may pass to a new field if the old one stays under another name.
    const auto has_moved = same_name && !is_unchanged && !field.is_removed()
                           && (!same_number || field_numbered(before, same_name->number()));
    if (has_moved) {
      breaking_.insert(fmt::format("{} has changed its number from {} to {}", subject,
                                   field.number(), same_name->number()));
    } else if (!same_number) {
      if (!field.is_removed())
        notable_.insert(subject + " has been removed");
    } else if (field.is_removed() && !is_unchanged) {
      breaking_.insert(fmt::format("{} uses the number {}, which belonged to {}",
                                   same_number->name(), field.number(), subject));
    } else if (same_number->type() != field.type()) {
      breaking_.insert(fmt::format("{} has changed its type from {} to {}", subject, field.type(),
                                   same_number->type()));
    } else {
      notable_.insert(fmt::format("{} has been renamed to {}", subject, same_number->name()));
      add_pair(field.inner(), same_number->inner());
    }
  }

  using type_pair = std::pair<const SchemaType*, const SchemaType*>;

  types_by_name stored_;
  types_by_name own_;
  std::set<type_pair> seen_;
  std::vector<type_pair> pending_;
  std::set<std::string> breaking_;
  std::set<std::string> notable_;
};

const Schema& whole_own_schema() {
  static const auto own = schema_at(current_revisions());
  return own;
}

/// The usual case, which every start of a program meets.
bool is_own_schema(std::string_view stored) {
  static const auto own = whole_own_schema().SerializeAsString();
  return storage::decompress(stored, storage::max_value_bytes) == own;
}

Schema unpack_schema(std::string_view stored) {
  Schema out;
  if (!out.ParseFromString(storage::decompress(stored, storage::max_value_bytes).value_or("")))
    out.Clear();
  return out;
}

} // namespace

Schema schema_at(revision_pair in_use) {
  schema_builder out{in_use};
  for (const auto& kind : actors::installed_kinds().all()) {
    const auto example = kind.create();
    const auto root = root_type_mark + ("entity " + kind.name);
    out.add_root_field(root, 1, "state", *example->state_message().GetDescriptor());
    if (const auto event = example->event_message({}))
      out.add_root_field(root, 2, "event", *event->GetDescriptor());
  }
  for (const auto& info : catalogue_data::messages()) {
    if (!in_use.includes(added_in(*info.descriptor)))
      continue;
    out.add_root_field(std::string{messages_root}, info.number, info.name, *info.descriptor);
    if (info.reply_descriptor)
      out.add_root_field("#replies", info.number, {}, *info.reply_descriptor);
  }
  return out.take();
}

uint32_t runtime_revision_of_schema(std::string_view stored) {
  const auto schema = unpack_schema(stored);
  const auto messages = std::ranges::find(schema.type(), messages_root, &SchemaType::name);
  auto newest = first_revision;
  if (messages != schema.type().end())
    for (const auto& message : messages->field())
      if (const auto* info = catalogue_data::find(static_cast<uint32_t>(message.number())))
        newest = std::max(newest, added_in(*info->descriptor).runtime);
  return newest;
}

refused_parts parts_refused_at(revision_pair in_use, std::string_view stored) {
  const auto usable = schema_at(in_use);
  const auto before = unpack_schema(stored);
  const auto all_types = index_types(whole_own_schema());
  const auto earlier_types = index_types(before);
  refused_parts out;
  // A type that is not usable at all is reached only through a part that is listed.
  for (const auto& type : usable.type()) {
    if (type.name().starts_with(root_type_mark) && type.name() != messages_root)
      continue;
    const auto earlier = earlier_types.find(type.name());
    for (const auto& field : all_types.at(type.name())->field()) {
      if (field_numbered(type, field.number()) != nullptr || is_ignorable(type, field))
        continue;
      const auto* was = earlier == earlier_types.end()
                          ? nullptr
                          : field_numbered(*earlier->second, field.number());
      (was != nullptr && !was->is_removed() ? out.existing : out.added)
        .push_back(subject_of(type, field));
    }
  }
  return out;
}

schema_changes compare_schemas(const Schema& stored, const Schema& own) {
  return schema_comparison{stored, own}.run();
}

Schema merge_schemas(const Schema& stored, Schema own) {
  const auto earlier = index_types(stored);
  for (auto& type : *own.mutable_type()) {
    const auto before = earlier.find(type.name());
    if (before == earlier.end())
      continue;
    for (const auto& field : before->second->field())
      if (!field_numbered(type, field.number())) {
        auto& removed = *type.add_field() = field;
        removed.set_is_removed(true);
        removed.clear_inner();
      }
  }
  return own;
}

schema_changes compare_with_stored_schema(std::string_view stored) {
  return stored.empty() || is_own_schema(stored)
           ? schema_changes{}
           : compare_schemas(unpack_schema(stored), whole_own_schema());
}

std::string breaking_changes_text(const schema_changes& changes, std::string_view holder) {
  const auto named = std::min(changes.breaking.size(), max_named_changes);
  const auto more = changes.breaking.size() - named;
  return fmt::format("This program would misread the data of {}: {}{}. Undo these changes in the "
                     ".proto files, and add new fields instead.",
                     holder, fmt::join(std::span{changes.breaking}.first(named), "; "),
                     more > 0 ? fmt::format("; and {} more, which `upgrade check` lists", more)
                              : "");
}

bool update_schema(ClusterMap& map, revision_pair in_use) {
  if (!std::ranges::all_of(map.node(),
                           [](const Node& x) { return x.version() == nodes::program_version(); }))
    return false;
  const auto has_everything = in_use.includes(current_revisions());
  if (has_everything && is_own_schema(map.schema()))
    return false;
  const auto stored = unpack_schema(map.schema());
  const auto merged = merge_schemas(stored, has_everything ? whole_own_schema() : schema_at(in_use))
                        .SerializeAsString();
  if (merged == stored.SerializeAsString())
    return false;
  map.set_schema(storage::compress(merged));
  return true;
}

} // namespace touchline::cluster
