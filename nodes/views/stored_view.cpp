#include "nodes/views/stored_view.hpp"

#include "actors/runtime/entities/entity.hpp"
#include "actors/runtime/entities/snapshot_version.hpp"
#include "nodes/application/installed_application.hpp"
#include "nodes/application/key_encoding.hpp"
#include "nodes/views/row_encoding.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace touchline::nodes {

stale_mark stale_mark::parse(std::string_view bytes) {
  stored_field_reader fields{bytes};
  return {fields.number(), fields.number(), fields.number() != 0,
          static_cast<int64_t>(fields.number())};
}

std::string stale_mark::bytes() const {
  return stored_fields(epoch, position, is_deleted, static_cast<uint64_t>(due_ms));
}

stored_view::stored_view(std::string name, const detail::view_source* declared)
  : name_{std::move(name)},
    declared_{declared ? declared->of : view<void>{}},
    is_on_demand_{declared && declared->rows_of_records} {
  auto code = declared_.revision ? std::to_string(*declared_.revision) : actors::program_build();
  for (const auto& source : installed_application().views)
    if (source->of.name == name_)
      code += fmt::format(" {} {} {}", source->kind, source->row->GetTypeName(),
                          actors::installed_kinds().find(source->kind)->state_revision.value_or(0));
  version_ = std::hash<std::string>{}(code + (declared_.group_of ? " grouped" : ""));
}

std::string_view stored_view::group_of(std::string_view address) const {
  return view_group_of(declared_, address);
}

std::string stored_view::encoded_group(std::string_view address) const {
  return declared_.group_of ? view_key(group_of(address)).bytes() : std::string{};
}

key_range stored_view::entities(const std::string& address_prefix) const {
  return key_range::with_prefix(prefix('e') + address_prefix);
}

key_range stored_view::scoped(char letter, const view_scope& scope) const {
  return key_range::with_prefix(prefix(letter) + (scope ? view_key(*scope).bytes() : ""));
}

std::string stored_view::mark_key(const std::string& address) const {
  return prefix('m') + encoded_group(address) + '\0' + address;
}

std::string stored_view::address_in(std::string_view key) const {
  key.remove_prefix(name_.size() + 2);
  key.remove_prefix(encoded_key_size(key) + 1);
  return std::string{key.substr(0, key.find('\0'))};
}

void stored_view::visit_slots(row_table& table, key_range range, const view_slots& slots,
                              const std::function<bool(const key_range&)>& visit) const {
  if (!declared_.group_of || slots.all()) {
    visit(range);
    return;
  }
  const auto head = prefix('r').size();
  for (;;) {
    std::optional<key_range> of_group;
    table.scan(range, [&](std::string_view key, std::string_view) {
      const auto group = first_text_of_key(key.substr(head)).value_or("");
      const auto end
        = key_range::with_prefix(std::string{key.substr(0, head)} + view_key(group).bytes());
      // A version without groups may have left the key, so the range must not end before it.
      of_group = {std::string{key}, std::min(std::max(end.to, std::string{key} + '\0'), range.to)};
      if (!slots[slot_of_group(declared_, group)])
        of_group->from = of_group->to;
      return false;
    });
    if (!of_group || (of_group->from < of_group->to && !visit(*of_group)))
      return;
    range.from = of_group->to;
  }
}

uint64_t stored_view::position_in(std::string_view entry) const {
  stored_field_reader fields{entry};
  return fields.number() == version_ ? fields.number() : 0;
}

bool stored_view::has_events(row_table& table, const std::string& address) const {
  const auto entry = table.find(prefix('e') + address).value_or("");
  stored_field_reader fields{entry};
  return fields.number() == version_ && fields.number() > 0 && fields.number() != 0;
}

std::vector<stream_end> stored_view::list(row_table& table, const std::string& address_prefix,
                                          const std::string& after) const {
  auto range = entities(address_prefix);
  range.start_after(prefix('e') + after);
  std::vector<stream_end> out;
  table.scan(range, [&](std::string_view key, std::string_view entry) {
    out.push_back({entity_in(key), position_in(entry)});
    return out.size() < stream_end_page;
  });
  return out;
}

std::set<std::string> stored_view::stored_kinds(row_table& table) const {
  std::set<std::string> out;
  for (auto range = entities();; range.from = entities(*out.rbegin()).to) {
    const auto before = out.size();
    table.scan(range, [&](std::string_view key, std::string_view) {
      out.emplace(key.substr(0, key.find('/') + 1).substr(name_.size() + 2));
      return false;
    });
    if (out.size() == before)
      return out;
  }
}

void stored_view::replace(row_table& table, const std::string& address, uint64_t position,
                          std::optional<derived_rows> derived) const {
  const auto key_in
    = [&](char letter, std::string_view group, std::string_view key = {}, uint64_t repeat = 0) {
        auto out = prefix(letter).append(group).append(key).append(1, '\0').append(address);
        return repeat == 0 ? out : out + '\0' + view_key(repeat).bytes();
      };
  // The old keys name their own group, because the application may have changed `group_of`.
  const auto old_list = table.find(prefix('k') + address);
  stored_field_reader fields{old_list ? *old_list : std::string_view{}};
  const auto old_group = fields.text();
  if (fields.number() != 0)
    table.set(key_in('u', old_group), std::nullopt);
  std::map<std::string, uint64_t> old_hashes;
  while (!fields.rest.empty()) {
    const auto key = fields.text();
    const auto repeat = fields.number();
    old_hashes.emplace_hint(old_hashes.end(), key_in('r', old_group, key, repeat), fields.number());
  }

  std::optional<std::string> list;
  if (derived && (!derived->all.empty() || !derived->problem.empty())) {
    const auto group = encoded_group(address);
    list = stored_fields(group, !derived->problem.empty());
    if (!derived->problem.empty())
      table.set(key_in('u', group), derived->problem);
    auto& all = derived->all;
    std::ranges::stable_sort(all, {}, &detail::encoded_row::key);
    for (std::size_t i = 0, repeat = 0; i < all.size(); ++i) {
      repeat = i > 0 && all[i].key == all[i - 1].key ? repeat + 1 : 0;
      const uint64_t hash = std::hash<std::string>{}(all[i].value);
      add_stored_fields(*list, all[i].key, repeat, hash);
      auto key = key_in('r', group, all[i].key, repeat);
      if (const auto old = old_hashes.extract(key); old.empty() || old.mapped() != hash)
        table.change(std::move(key), {std::move(all[i].value), !old.empty()});
    }
  }
  for (const auto& [key, hash] : old_hashes)
    table.change(key, {std::nullopt, true});
  if (list != old_list)
    table.change(prefix('k') + address, {std::move(list), old_list.has_value()});
  table.set(prefix('e') + address,
            derived ? std::optional{stored_fields(version_, derived->problem.empty() ? position : 0,
                                                  derived->has_events)}
                    : std::nullopt);
}

} // namespace touchline::nodes
