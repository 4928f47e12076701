#include "storage/journal/journaled_fields.hpp"

namespace touchline::storage {

void journaled_fields::put(std::string_view key, std::string_view value, std::uint64_t record) {
  const std::lock_guard guard{mutex_};
  fields_.insert_or_assign(std::string{key}, newest{std::string{value}, record, false});
}

std::optional<std::string> journaled_fields::find(std::string_view key) const {
  const std::lock_guard guard{mutex_};
  const auto found = fields_.find(key);
  return found != fields_.end() ? std::optional{found->second.value} : std::nullopt;
}

std::vector<journaled_fields::field> journaled_fields::unwritten() const {
  const std::lock_guard guard{mutex_};
  std::vector<field> out;
  for (const auto& [key, x] : fields_)
    if (!x.is_written)
      out.push_back({key, x.value});
  return out;
}

void journaled_fields::written(std::uint64_t released) {
  const std::lock_guard guard{mutex_};
  std::erase_if(fields_, [released](const auto& x) { return x.second.record <= released; });
  for (auto& [key, x] : fields_)
    x.is_written = true;
}

} // namespace touchline::storage
