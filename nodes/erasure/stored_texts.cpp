#include "nodes/erasure/stored_texts.hpp"

#include "messages/runtime/catalogue.hpp"

#include <google/protobuf/descriptor.h>

#include <algorithm>
#include <utility>

namespace touchline::nodes {

namespace {

uint32_t number_field_of(const google::protobuf::Message& message) {
  const auto* field = message.GetDescriptor()->FindFieldByName("number");
  return field && !field->is_repeated()
             && field->cpp_type() == google::protobuf::FieldDescriptor::CPPTYPE_UINT32
           ? message.GetReflection()->GetUInt32(message, field)
           : 0;
}

} // namespace

void text_collector::begin(const std::string& address, const Cause& cause) {
  const auto* info = catalogue_data::find(cause.message());
  here_.place.address = address;
  here_.field = "error";
  here_.message = info ? info->name : std::string{};
  here_.account = cause.by().account();
  here_.time_ms = cause.time_ms();
  error_ = nullptr;
}

void text_collector::visit(const message_part& part) {
  const auto source = [&](const classified_field& field) {
    auto out = here_;
    out.place.group = part.group();
    out.place.number = number_field_of(part.message());
    out.type = part.message().GetDescriptor()->name();
    out.field = out.type + '.' + field.field->name();
    return out;
  };
  std::vector<stored_text*> texts;
  std::vector<std::pair<classified_field, std::string>> forms;
  part.edit([&](const classified_field& field, const std::string& value) {
    if (field.personal == PERSON_NAME || field.personal == PERSON_DETAIL) {
      // A name is repeated in every line-up, so only its first source is worked out.
      const auto known = found_.find({field.personal, part.id(), value});
      auto& text = known != found_.end() && known->second.source.time_ms <= here_.time_ms
                     ? known->second
                     : add({field.personal, part.id(), value}, source(field));
      text.about.insert({part.id(), part.name(), part.group(), {}});
      note_occurrence(text);
    } else if (field.personal == DERIVED_TEXT) {
      forms.emplace_back(field, value);
    } else if (is_struck_class(field.personal)) {
      texts.push_back(&note_occurrence(add({field.personal, {}, value}, source(field))));
      // An id without a name is the text's author or recipient.
      if (!part.name().empty() && !field.field->is_repeated())
        texts.back()->about.insert({part.id(), part.name(), part.group(), {}});
    }
    return false;
  });
  for (const auto& [field, form] : forms) {
    for (auto* text : texts)
      text->forms.insert(form);
    if (texts.empty())
      note_occurrence(add({DERIVED_TEXT, {}, form}, source(field)));
  }
}

void text_collector::visit(Personal kind, const std::string& text) {
  if (text.empty())
    return;
  if (kind == FREE_TEXT)
    error_ = &note_occurrence(add({kind, {}, text}, here_));
  else if (error_)
    error_->forms.insert(text);
}

std::vector<stored_text> text_collector::take() {
  std::vector<stored_text> out;
  for (auto& [key, text] : std::exchange(found_, {}))
    out.push_back(std::move(text));
  error_ = nullptr;
  return out;
}

stored_text& text_collector::note_occurrence(stored_text& text) const {
  text.last_ms = std::max(text.last_ms, here_.time_ms);
  ++text.count;
  return text;
}

/// A flow copies a text into several messages. The one with a number says most about its place.
stored_text& text_collector::add(const held_text& value, const text_source& source) {
  const auto kind = value.kind == DOCUMENT_TEXT ? FREE_TEXT : value.kind;
  const auto [at, is_new]
    = found_.try_emplace({kind, std::string{value.holder}, std::string{value.text}});
  auto& text = at->second;
  if (is_new) {
    text.holder = value.holder;
    text.text = value.text;
    text.words = hashed_words{value.text};
  }
  if (is_new || value.kind == DOCUMENT_TEXT)
    text.kind = value.kind;
  const auto order = [](const text_source& x) {
    return std::tuple{x.time_ms, x.type.empty(), x.place.number == 0};
  };
  if (is_new || order(source) < order(text.source))
    text.source = source;
  text.places.insert(source.place);
  return text;
}

} // namespace touchline::nodes
