#include "server/imports/remembered_choices.hpp"

#include "actors/league/import_settings/import_settings.hpp"
#include "league/files/file_text.hpp"
#include "messages/league/administration/interpretations.hpp"

#include <algorithm>

#include <xxhash.h>

namespace touchline::server {

namespace {

using league::topic;

// Saved beside the choices, as if they were parameters.
constexpr const char* saved_layout = "layout";
constexpr const char* saved_count = "saves";

/// Whether the choice is likely to hold for the next file, which may be of another season or a cup.
bool is_worth_remembering(const league::decision& x) {
  const auto is_given = x.why == league::basis::stated || x.why == league::basis::remembered;
  if (std::max(league::code_points(x.subject), league::code_points(x.value))
      > actors::max_statement_code_points)
    return false;
  switch (x.about) {
    case topic::dates:
      // A file that shows its order settles that of a shorter one. ISO dates show nothing.
      return is_given || x.value != "year";
    case topic::competition:
    case topic::kind:
    case topic::into:
      return is_given && !x.subject.empty();
    case topic::row:
    case topic::cell:
    case topic::within:
    case topic::profile:
    case topic::start:
    case topic::season:
    case topic::meetings:
    case topic::accept:
      return false;
    default:
      return is_given;
  }
}

std::vector<league::statement> next_statements(const league::interpretation& how,
                                               const remembered_choices& before) {
  std::vector<league::statement> out;
  for (const auto& x : how.decisions())
    if (is_worth_remembering(x))
      out.push_back({x.about, x.subject, x.value, true});
  std::ranges::copy(how.grid().corrections, std::back_inserter(out));
  const auto is_same_layout = before.layout == layout_of(how);
  for (const auto& old : before.statements) {
    const auto replaces = [&old](const league::statement& x) {
      return x.about == old.about
             && (x.subject == old.subject
                 || (x.about == topic::column && x.value == old.value && x.value != "ignore"));
    };
    if ((is_same_layout || !is_positional(old)) && std::ranges::none_of(out, replaces))
      out.push_back(old);
  }
  std::ranges::stable_partition(
    out, [](auto& x) { return x.about != topic::row && x.about != topic::cell; });
  out.resize(std::min<size_t>(out.size(), actors::max_saved_statements - 2));
  return out;
}

} // namespace

std::string layout_of(const league::interpretation& how) {
  std::string text;
  for (const auto& x : how.decisions())
    if (x.about == topic::column)
      text.append(x.heading).append("\n");
  return std::to_string(XXH3_64bits(text.data(), text.size()));
}

bool is_positional(const league::statement& x) {
  return x.about == topic::headings
         || (x.about == topic::column
             && (x.subject.starts_with('#') || x.subject.find("!#") != std::string::npos));
}

tl::expected<remembered_choices, refusal> recall_choices(season_client& client,
                                                         const std::string& league) {
  InterpretationGet question;
  question.set_league(league);
  const auto saved = client.read<SavedInterpretation>(std::move(question));
  remembered_choices out;
  if (!saved && saved.error().code != UNSUPPORTED && saved.error().code != NOT_FOUND)
    return tl::unexpected{saved.error()};
  if (!saved)
    return out;
  for (const auto& x : saved->statements())
    if (const auto about = league::topic_called(x.parameter()))
      out.statements.push_back({*about, x.subject(), x.value(), true});
    else if (x.parameter() == saved_layout)
      out.layout = x.value();
    else if (x.parameter() == saved_count)
      out.saves = league::whole_number(x.value()).value_or(0);
  return out;
}

tl::expected<void, refusal> remember_choices(season_client& client, const std::string& league,
                                             const league::interpretation& how, bool forget) {
  const auto before = recall_choices(client, league);
  if (!before)
    return tl::unexpected{before.error()};
  const auto statements = next_statements(how, forget ? remembered_choices{} : *before);
  const auto layout = layout_of(how);
  if (statements == before->statements
      && (layout == before->layout || std::ranges::none_of(statements, is_positional)))
    return {};
  InterpretationSave message;
  message.set_league(league);
  const auto add
    = [&message](std::string_view parameter, const std::string& subject, const std::string& value) {
        auto& added = *message.add_statements();
        added.set_parameter(std::string{parameter});
        added.set_subject(subject);
        added.set_value(value);
      };
  for (const auto& x : statements)
    add(to_string(x.about), x.subject, x.value);
  add(saved_layout, {}, layout);
  add(saved_count, {}, std::to_string(before->saves + 1));
  client.post("interpretation", std::move(message), [&client](const answer& reply) {
    if (!reply.ok() && reply.code != UNSUPPORTED)
      client.fail({reply.code, reply.text});
  });
  return client.finish();
}

} // namespace touchline::server
