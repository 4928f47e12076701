#include "server/seasons/clash_warnings.hpp"

#include "messages/fixtures.hpp"
#include "server/seasons/clashes.hpp"
#include "server/seasons/league_season.hpp"

#include <algorithm>
#include <set>

namespace touchline::nodes {

namespace {

/// Puts a previewed match in the place of the stored one. Returns its number.
uint32_t put_previewed(LeagueSeason& season, const ChangedMatch& change) {
  auto& all = *division_in(season, change.league()).mutable_list()->mutable_fixtures();
  const auto number = change.after().number();
  if (const auto at = std::ranges::find(all, number, &Fixture::number); at != all.end()) {
    *at = change.after();
    return number;
  }
  const auto next = all.empty() ? 1 : all.rbegin()->number() + 1;
  (*all.Add() = change.after()).set_number(next);
  return next;
}

void add_to_answer(const message_info& info, const std::vector<Clash>& warnings,
                   std::string& reply) {
  const std::unique_ptr<google::protobuf::Message> added{
    google::protobuf::MessageFactory::generated_factory()
      ->GetPrototype(info.reply_descriptor)
      ->New()};
  const auto* field = info.reply_descriptor->FindFieldByName("warnings");
  for (const auto& warning : warnings)
    added->GetReflection()->AddMessage(added.get(), field)->CopyFrom(warning);
  // Protobuf reads two messages in a row as one.
  added->AppendToString(&reply);
}

} // namespace

std::vector<Clash> clashes_after(LeagueSeason season, const changed_matches& changed) {
  std::set<std::pair<std::string, uint32_t>> numbers;
  for (const auto& x : changed.matches)
    numbers.emplace(x.league(), changed.is_preview ? put_previewed(season, x) : x.after().number());
  if (changed.is_preview)
    for (const auto& x : season.divisions())
      add_named_grounds(season, x.list());
  auto out = changed.is_preview
               ? find_clashes(season)
               : std::vector<Clash>{season.clashes().begin(), season.clashes().end()};
  const auto is_changed = [&](const Clash::Match& x) {
    return changed.is_about_all || numbers.contains({x.league(), x.number()})
           || std::ranges::count(changed.divisions, x.league()) > 0;
  };
  std::erase_if(out, [&](const Clash& x) { return std::ranges::none_of(x.matches(), is_changed); });
  if (const auto all = out.size(); all > max_clash_warnings) {
    out.resize(max_clash_warnings);
    out.emplace_back().set_text("Not shown: " + std::to_string(all - max_clash_warnings)
                                + " more. The Fixtures page lists them all.");
  }
  return out;
}

Clash unchecked_warning() {
  Clash out;
  out.set_text("Double bookings could not be checked. Look for them on the Fixtures page.");
  return out;
}

std::vector<Clash> read_clash_warnings(league_access& access, const changed_matches& changed) {
  auto season = read_league_season(access, changed.pyramid, changed.season);
  return season ? clashes_after(std::move(*season), changed) : std::vector{unchecked_warning()};
}

bool clash_review::applies_to(const message_info& info) {
  return may_book_matches(info.number);
}

void clash_review::skip(const message_info& info, std::string& reply) {
  add_to_answer(info, {unchecked_warning()}, reply);
}

void clash_review::review(league_access& access, const message_info& info,
                          const google::protobuf::Message& command, std::string& reply) const {
  if (!applies_to(info))
    return;
  const auto changed = commanded_matches(access, info.number, command, reply);
  if (!changed)
    return;
  auto warnings = read_clash_warnings(access, *changed);
  // A club that asks for a date is not told about the referee's other matches.
  if (info.number == number_of<FixtureRequestCreate>)
    std::erase_if(warnings, [](const Clash& x) { return x.kind() == REFEREE_CLASH; });
  add_to_answer(info, warnings, reply);
}

} // namespace touchline::nodes
