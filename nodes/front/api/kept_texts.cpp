#include "nodes/front/api/kept_texts.hpp"

#include <utility>

namespace touchline::front {

std::shared_ptr<const packed_text> kept_texts::find(const std::string& key,
                                                    const std::string& answer) {
  std::lock_guard guard{mutex_};
  auto* x = texts_.find(key);
  return x && x->answer == answer ? x->text : nullptr;
}

std::shared_ptr<const packed_text> kept_texts::put(const std::string& key, std::string answer,
                                                   std::shared_ptr<const packed_text> text) {
  if (answer.size() > max_text_bytes || text->text().size() > max_text_bytes)
    return text;
  std::lock_guard guard{mutex_};
  texts_.put(key, {std::move(answer), text});
  return text;
}

} // namespace touchline::front
