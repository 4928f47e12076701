#include "nodes/reports/dead_letter_reports.hpp"

#include "nodes/records/record_json.hpp"

#include <algorithm>

namespace touchline::reports {

using nlohmann::json;

namespace {

constexpr size_t dead_letters_per_read = 64;

tl::expected<DeadLetter, refusal> parse_dead_letter(const std::string& id,
                                                    const std::string& bytes) {
  DeadLetter letter;
  if (!letter.ParseFromString(bytes))
    return refuse(DAMAGED, "The dead letter " + id + " is unreadable.");
  return letter;
}

void add_dead_letter(const DeadLetter& letter, report& out) {
  auto data = nodes::dead_letter_json(letter);
  const auto& sender = letter.cause().from();
  out.table->rows.push_back({letter.id(), cell_text(data["message"]),
                             sender.empty() ? "outside" : sender, letter.cause().correlation(),
                             std::to_string(letter.attempts()), letter.error()});
  out.data["dead_letters"].push_back(std::move(data));
}

} // namespace

tl::expected<DeadLetter, refusal> find_dead_letter(const record_source& from,
                                                   const std::string& id) {
  const auto bytes = from.store.read_dead_letter(id);
  if (!bytes)
    return read_failure(bytes.error());
  if (!*bytes)
    return refuse(NOT_FOUND, "There is no dead letter \"" + id + "\". List them with "
                               + from.command("dead-letters") + '.');
  return parse_dead_letter(id, **bytes);
}

report_result dead_letters_report(const record_source& from, std::string after, size_t limit) {
  report out{{{"dead_letters", json::array()}, {"next", nullptr}},
             text_table{{{"ID"},
                         {"Message"},
                         {"From", false, 10},
                         {"Flow", false, 8},
                         {"Attempts", true},
                         {"Error", false, 16}},
                        {}}};
  const auto& listed = out.table->rows;
  for (auto has_more = true; has_more;) {
    // One more than the limit shows whether there is another page.
    const auto wanted = std::min(dead_letters_per_read, limit - listed.size() + 1);
    const auto stored = from.store.dead_letters(after, wanted);
    if (!stored)
      return read_failure(stored.error());
    has_more = stored->size() == wanted;
    for (const auto& x : *stored) {
      if (listed.size() == limit) {
        out.data["next"] = after;
        out.after = next_page_text("dead letters", after);
        return out;
      }
      const auto letter = parse_dead_letter(x.id, x.bytes);
      if (!letter)
        return tl::unexpected{letter.error()};
      add_dead_letter(*letter, out);
      after = x.id;
    }
  }
  out.after = listed.empty() ? "There are no dead letters.\n"
                             : "Use " + from.command("dead-letters show ID") + " for details, or "
                                 + from.command("dead-letters retry ID") + " to resend one.\n";
  return out;
}

report_result dead_letter_report(const record_source& from, const std::string& id) {
  return find_dead_letter(from, id).map([](const DeadLetter& letter) {
    report out{nodes::dead_letter_details(letter)};
    out.before = out.data.dump(2) + '\n';
    return out;
  });
}

} // namespace touchline::reports
