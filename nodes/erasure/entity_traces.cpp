#include "nodes/erasure/entity_traces.hpp"

#include "messages/runtime/person_matcher.hpp"
#include "nodes/erasure/text_scanner.hpp"

#include <google/protobuf/descriptor.h>

#include <algorithm>
#include <unordered_map>

namespace touchline::nodes {

namespace {

uint32_t number_field_of(const google::protobuf::Message& message) {
  const auto* field = message.GetDescriptor()->FindFieldByName("number");
  return field && !field->is_repeated()
             && field->cpp_type() == google::protobuf::FieldDescriptor::CPPTYPE_UINT32
           ? message.GetReflection()->GetUInt32(message, field)
           : 0;
}

class trace_collector {
public:
  void begin(const Cause& cause) {
    cause_ = &cause;
    error_.clear();
  }

  bool wants(const google::protobuf::Descriptor& type, std::string_view bytes) {
    const auto found
      = scan_texts(type, bytes, [](Personal kind, auto) { return may_be_personal(kind); });
    parts_ += found.needs_parsing ? 0 : found.parts;
    return found.needs_parsing;
  }

  void visit(const message_part& part) {
    const auto& type = *part.message().GetDescriptor();
    parts_ += is_numbered_part(type) ? 1U : 0U;
    trace_.Clear();
    part.edit([&](const classified_field& field, const std::string& text) {
      if (is_struck_class(field.personal))
        trace_.set_number(number_field_of(part.message()));
      else if (field.personal != PERSON_NAME && field.personal != PERSON_DETAIL)
        return false;
      auto& value = add_value(field.personal, text);
      value.set_field(field.field->name());
      value.set_is_repeated(field.field->is_repeated());
      return false;
    });
    if (trace_.values().empty() && part.id().empty())
      return;
    trace_.set_id(part.id());
    trace_.set_name(part.name());
    trace_.set_group(part.group());
    trace_.set_type(type.name());
    note(&part, 1);
  }

  /// A derived text after an error is another form of it, and not another occurrence.
  void visit(Personal kind, const std::string& text) {
    if (text.empty() || (kind != FREE_TEXT && error_.empty()))
      return;
    if (kind == FREE_TEXT)
      error_ = text;
    trace_.Clear();
    add_value(FREE_TEXT, error_);
    if (kind != FREE_TEXT)
      add_value(kind, text);
    note(nullptr, kind == FREE_TEXT ? 1 : 0);
  }

  EntityTraces take() { return std::move(out_); }

private:
  PersonTrace::Value& add_value(Personal kind, const std::string& text) {
    auto& value = *trace_.add_values();
    value.set_kind(kind);
    value.set_text(text);
    return value;
  }

  void note(const message_part* part, uint32_t occurrences) {
    trace_.SerializeToString(&key_);
    auto*& use = uses_[key_];
    const auto is_new = use == nullptr;
    if (is_new) {
      use = out_.add_uses();
      use->set_trace(key_);
    }
    if (trace_.values().empty())
      return;
    if (is_new || cause_->time_ms() < use->first_ms()) {
      use->set_first_ms(cause_->time_ms());
      use->set_part(parts_);
      use->set_number(part ? number_field_of(part->message()) : 0);
      use->set_message(cause_->message());
      use->set_account(cause_->by().account());
    }
    use->set_last_ms(std::max(use->last_ms(), cause_->time_ms()));
    use->set_count(use->count() + occurrences);
  }

  EntityTraces out_;
  std::unordered_map<std::string, TraceUse*> uses_;
  uint64_t parts_ = 0;
  /// Of the record that is being visited.
  const Cause* cause_ = nullptr;
  std::string error_;
  /// Reused, to save allocations.
  PersonTrace trace_;
  std::string key_;
};

} // namespace

storage::result<EntityTraces> read_entity_traces(
  const storage::store& from, const std::string& address, const entity_remains& remains,
  const std::function<void(const message_part&)>& also) {
  trace_collector traces;
  const auto visit_part = [&](const message_part& part) {
    traces.visit(part);
    also(part);
    return false;
  };
  const auto visit_text = [&traces](Personal kind, const std::string& text) {
    traces.visit(kind, text);
    return false;
  };
  const auto begin = [&traces](const std::string&, const Cause& cause) { traces.begin(cause); };
  return visit_entities(from, {{address, remains}}, begin,
                        {visit_part, visit_text, std::bind_front(&trace_collector::wants, &traces)})
    .map([&traces] { return traces.take(); });
}

} // namespace touchline::nodes
