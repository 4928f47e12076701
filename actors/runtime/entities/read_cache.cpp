#include "actors/runtime/entities/read_cache.hpp"

#include <algorithm>
#include <utility>

namespace touchline::actors {

const std::string* read_cache::find(const read_key& key) const {
  const auto found = std::ranges::find(answers_, key, &cached_answer::key);
  return found == answers_.end() ? nullptr : &found->answer;
}

void read_cache::put(read_key key, const std::string& answer) {
  std::erase_if(answers_, [&key](const cached_answer& x) { return x.key.number == key.number; });
  if (key.message.size() + answer.size() <= max_cached_answer_bytes)
    answers_.push_back({std::move(key), answer});
}

} // namespace touchline::actors
