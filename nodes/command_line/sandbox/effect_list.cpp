#include "nodes/command_line/sandbox/effect_list.hpp"

#include "nodes/command_line/sandbox/email_text.hpp"
#include "text/text_table.hpp"

#include <algorithm>

namespace touchline::sandbox {

void effect_list::add_email(int64_t time_ms, std::string_view bytes) {
  const auto email = read_email(bytes);
  const auto cut = [](const std::string& x) { return reports::cut_text(x, max_email_characters); };
  add({0, time_ms, "email", cut(email.to), cut(email.subject), cut(email.text)});
}

void effect_list::add_attempt(int64_t time_ms, const std::string& kind, const std::string& to) {
  const auto shown = reports::single_line(to);
  const auto at = std::ranges::find_if(
    all_, [&](const listed_effect& x) { return x.kind == kind && x.to == shown; });
  if (at == all_.end())
    return add({0, time_ms, kind, shown});
  at->time_ms = time_ms;
  ++at->count;
}

void effect_list::add(listed_effect x) {
  x.number = all_.empty() ? 1 : all_.back().number + 1;
  all_.push_back(std::move(x));
  if (all_.size() > max_listed_effects)
    all_.pop_front();
}

} // namespace touchline::sandbox
