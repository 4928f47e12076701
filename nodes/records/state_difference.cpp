#include "nodes/records/state_difference.hpp"

#include "touchline/options.pb.h"

#include <google/protobuf/text_format.h>
#include <google/protobuf/util/field_comparator.h>
#include <google/protobuf/util/message_differencer.h>

#include <algorithm>
#include <vector>

namespace touchline::nodes {

namespace {

using google::protobuf::util::MessageDifferencer;

class difference_reporter final : public MessageDifferencer::Reporter {
public:
  using message = google::protobuf::Message;
  using field_path = std::vector<MessageDifferencer::SpecificField>;

  void ReportAdded(const message& before, const message& after, const field_path& path) override {
    add(before, after, path);
  }

  void ReportDeleted(const message& before, const message& after, const field_path& path) override {
    add(before, after, path);
  }

  /// A message is reported as well as the fields in it.
  void ReportModified(const message& before, const message& after,
                      const field_path& path) override {
    if (!path.back().field || !path.back().field->message_type())
      add(before, after, path);
  }

  field_differences found;

private:
  void add(const message& before, const message& after, const field_path& path) {
    std::string name;
    auto is_secret = false;
    for (const auto& step : path) {
      name.append(name.empty() ? "" : ".")
        .append(step.field ? step.field->name()
                           : "removed field " + std::to_string(step.unknown_field_number));
      is_secret = is_secret || (step.field && step.field->options().GetExtension(secret));
    }
    const auto [place, is_new] = found.try_emplace(std::move(name));
    const auto* field = path.back().field;
    if (!is_new || !field || is_secret || field->is_repeated() || field->message_type()
        || field->cpp_type() == google::protobuf::FieldDescriptor::CPPTYPE_STRING)
      return;
    std::string old_value;
    std::string new_value;
    google::protobuf::TextFormat::PrintFieldValueToString(before, field, -1, &old_value);
    google::protobuf::TextFormat::PrintFieldValueToString(after, field, -1, &new_value);
    place->second = old_value + " -> " + new_value;
  }
};

} // namespace

field_differences differences_between(const google::protobuf::Message& before,
                                      const google::protobuf::Message& after) {
  difference_reporter reporter;
  google::protobuf::util::DefaultFieldComparator comparator;
  comparator.set_treat_nan_as_equal(true);
  MessageDifferencer differencer;
  differencer.set_field_comparator(&comparator);
  differencer.ReportDifferencesTo(&reporter);
  differencer.Compare(before, after);
  return std::move(reporter.found);
}

} // namespace touchline::nodes
