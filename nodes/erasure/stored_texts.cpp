#include "nodes/erasure/stored_texts.hpp"

#include "messages/runtime/catalogue.hpp"

#include <algorithm>
#include <map>
#include <tuple>
#include <utility>

namespace touchline::nodes {

namespace {

text_source source_of_value(const indexed_trace& trace, const PersonTrace::Value& value) {
  const auto& first = trace.first();
  const auto& type = trace.what.type();
  const auto* info = catalogue_data::find(first.message);
  return {{*first.address, trace.what.group(), first.number},
          type,
          type.empty() ? "error" : type + '.' + value.field(),
          info ? info->name : std::string{},
          *first.account,
          first.first_ms};
}

/// Takes traces in the order of their first occurrences.
class text_collector {
public:
  void add(const indexed_trace& trace) {
    const auto& x = trace.what;
    std::vector<stored_text*> free_texts;
    for (const auto& value : x.values()) {
      if (value.kind() == DERIVED_TEXT)
        continue;
      auto& text = add(trace, value);
      const auto is_free = is_struck_class(value.kind());
      if (is_free)
        free_texts.push_back(&text);
      // An id without a name is a free text's author or recipient.
      if (!is_free || (!x.name().empty() && !value.is_repeated()))
        text.about.insert({x.id(), x.name(), x.group(), {}});
    }
    for (const auto& value : x.values()) {
      if (value.kind() != DERIVED_TEXT)
        continue;
      for (auto* text : free_texts)
        text->forms.insert(value.text());
      if (free_texts.empty())
        add(trace, value);
    }
  }

  std::vector<stored_text> take() {
    std::vector<stored_text> out;
    out.reserve(found_.size());
    for (auto& [key, text] : found_)
      out.push_back(std::move(text));
    return out;
  }

private:
  stored_text& add(const indexed_trace& trace, const PersonTrace::Value& value) {
    const auto is_free = is_struck_class(value.kind());
    const auto holder = is_free ? std::string_view{} : trace.what.id();
    const auto [at, is_new] = found_.try_emplace(
      {value.kind() == DOCUMENT_TEXT ? FREE_TEXT : value.kind(), holder, value.text()});
    auto& text = at->second;
    auto source = source_of_value(trace, value);
    if (is_new) {
      text.holder = holder;
      text.text = value.text();
      text.words = hashed_words{value.text()};
      text.places.insert(source.place);
    }
    if (is_new || value.kind() == DOCUMENT_TEXT)
      text.kind = value.kind();
    // A flow copies a text into several messages. The one with a number says most about its place.
    const auto order = [](const text_source& x) {
      return std::tuple{x.time_ms, x.type.empty(), x.place.number == 0};
    };
    if (is_new || (is_free && order(source) < order(text.source)))
      text.source = std::move(source);
    for (const auto& use : trace.uses) {
      text.last_ms = std::max(text.last_ms, use.last_ms);
      text.count += use.count;
      if (is_free)
        text.places.insert({*use.address, trace.what.group(), use.number});
    }
    return text;
  }

  std::map<std::tuple<Personal, std::string_view, std::string_view>, stored_text> found_;
};

} // namespace

std::vector<stored_text> texts_of(std::span<const indexed_trace* const> traces) {
  std::vector<std::pair<const trace_use*, const indexed_trace*>> sorted;
  for (const auto* trace : traces)
    sorted.emplace_back(&trace->first(), trace);
  std::ranges::sort(sorted, {}, [](const auto& x) { return x.first->order(); });
  text_collector texts;
  for (const auto& [first, trace] : sorted)
    texts.add(*trace);
  return texts.take();
}

} // namespace touchline::nodes
