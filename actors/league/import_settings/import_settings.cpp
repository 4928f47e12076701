#include "actors/league/import_settings/import_settings.hpp"

#include "messages/league/field_names.hpp"

#include <google/protobuf/util/message_differencer.h>

namespace touchline::actors {

namespace {

std::optional<phrase> check_statements(const InterpretationSave& message) {
  if (message.statements_size() > max_saved_statements)
    return phrase("interpretation.too-many-saved",
                  "At most {limit} choices can be remembered for a competition.",
                  {{"limit", max_saved_statements}});
  for (const auto& statement : message.statements()) {
    if (statement.parameter().empty())
      return phrase("interpretation.saved-without-parameter",
                    "Each remembered choice needs a parameter, such as \"column\".");
    for (const auto* text : {&statement.parameter(), &statement.subject(), &statement.value()})
      if (count_code_points(*text).value_or(text->size()) > max_statement_code_points)
        return phrase("interpretation.saved-too-long",
                      "\"{text}\" is too long to remember. Use at most {limit} characters.",
                      {{"text", excerpt(*text)}, {"limit", max_statement_code_points}});
  }
  return std::nullopt;
}

} // namespace

decided<ImportSettingsEvent> import_settings::decide(const state& present,
                                                     const InterpretationSave& message,
                                                     const header&) {
  if (auto wrong = check_key(field_names::division_key, message.league()))
    return refuse(INVALID_ARGUMENT, *wrong);
  if (auto wrong = check_statements(message))
    return refuse(INVALID_ARGUMENT, *wrong);
  event change;
  *change.mutable_saved()->mutable_statements() = message.statements();
  decision<event> out;
  out.answer_with(change.saved());
  if (!google::protobuf::util::MessageDifferencer::Equals(change.saved(), present.saved()))
    out.record(std::move(change));
  return out;
}

decided<ImportSettingsEvent> import_settings::decide(const state& present, const InterpretationGet&,
                                                     const header&) {
  return decision<event>{}.answer_with(present.saved());
}

void import_settings::apply(state& present, const event& change) {
  if (change.has_saved())
    *present.mutable_saved() = change.saved();
}

} // namespace touchline::actors
