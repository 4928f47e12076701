#include "server/shared/gateway/listed_league.hpp"

#include "actors/league/pyramid/league_description.hpp"
#include "messages/league/privacy/published_results.hpp"
#include "messages/league/pyramid.hpp"
#include "server/shared/structure/league_structure.hpp"

#include <nlohmann/json.hpp>

#include <algorithm>

namespace touchline::server {

namespace {

void apply_suspensions(const league_structure& from, listed_league& to) {
  for (const auto& [key, tenant] : from.tenants) {
    to.is_suspended |= tenant.is_suspended;
    if (key != to.pyramid && std::ranges::count(to.related, key) == 0)
      to.related.push_back(key);
  }
  if (to.is_suspended)
    to.audience = OWN_ACCOUNTS;
}

void add_listed_divisions(const league_structure& from, listed_league& to) {
  const auto& settings = from.league.settings();
  const bool has_moved = from.league.pyramid() != to.pyramid;
  const auto add = [&](const std::string& key, const Division& as) {
    const auto* stored = from.find(key);
    if (!stored || (has_moved && pyramid_of(key) != to.pyramid))
      return;
    auto entry = nlohmann::json::object();
    entry["league"] = key;
    entry["seasons"] = stored->seasons;
    entry["name"] = as.name();
    entry["cup"] = as.cup();
    entry["tier"] = as.tier();
    entry["age_group"] = as.age_group();
    entry["former_keys"]
      = key == as.league() ? nlohmann::json(as.former_keys()) : nlohmann::json::array();
    entry["pyramid"] = to.pyramid;
    entry["pyramid_name"] = has_moved ? as.name() : settings.name();
    if (!settings.time_zone().empty())
      entry["time_zone"] = settings.time_zone();
    const auto& shown = from.tenants.find(pyramid_of(key))->second.disclosure;
    if (const auto players = players_of(shown, key); !players.empty())
      entry["players"] = players;
    const auto choice = choice_for(shown, key);
    if (choice != NOT_CHOSEN)
      entry["published"] = Published_Name(choice);
    to.divisions.push_back({key, as.name(), searchable_words(as.name()), stored->seasons.back(),
                            entry.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace),
                            choice, has_moved});
    to.divisions.back().json.shrink_to_fit();
  };
  for (const auto& division : from.league.divisions()) {
    add(division.league(), division);
    for (const auto& former : division.former_keys())
      add(former, division);
  }
  for (const auto& cup : from.league.cups())
    add(cup.league(), cup);
}

tl::expected<void, refusal> add_listed_teams(view_reader& views, listed_league& to) {
  std::map<std::string, uint32_t> divisions;
  for (uint32_t i = 0; i < to.divisions.size(); ++i)
    divisions.emplace(to.divisions[i].key, i);
  std::map<std::string, std::string> club_words;
  const auto add_club = [&club_words](const LeagueRow& row) {
    club_words[row.club().team()] = row.club().words();
    return true;
  };
  const auto append = [&to](std::string_view text) {
    return static_cast<uint32_t>(to.team_text.append(text).size());
  };
  const auto add_team = [&](const LeagueRow& row) {
    const auto& x = row.team();
    if (const auto division = divisions.find(x.league()); division != divisions.end())
      to.teams.push_back({append({}), append(x.words()),
                          append(club_words[team_id(to.shown_as(), x.league(), x.team())]),
                          append(x.team()), division->second});
    return true;
  };
  return views.each(league_view, {.prefix = {to.shown_as(), "club"}}, add_club).and_then([&] {
    return views.each(league_view, {.prefix = {to.pyramid, "team"}}, add_team);
  });
}

/// Has the rows of one league in `league_view`, and passes other reads on.
class buffered_league final : public view_reader {
public:
  explicit buffered_league(view_reader& views) : views_{views} {}

  bool is_incomplete() const override { return views_.is_incomplete(); }

  tl::expected<view_page<detail::encoded_row>, refusal> read_rows(
    std::string_view name, const view_range& range) override {
    const auto& prefix = range.prefix.bytes();
    if (name != league_view.name || !prefix.starts_with(view_key(pyramid).bytes())
        || !range.starts_with.empty() || !range.from.empty() || !range.to.empty()
        || !range.after.empty() || range.limit != 0)
      return views_.read_rows(name, range);
    view_page<detail::encoded_row> out;
    std::ranges::copy_if(all, std::back_inserter(out.rows),
                         [&prefix](const auto& x) { return x.key.starts_with(prefix); });
    return out;
  }

  tl::expected<uint64_t, refusal> count_rows(std::string_view name,
                                             const view_range& range) override {
    return views_.count_rows(name, range);
  }

  std::string pyramid;
  detail::encoded_rows all;

private:
  view_reader& views_;
};

} // namespace

tl::expected<void, refusal> visit_league_rows(
  view_reader& views, const std::string& first,
  const std::function<bool(const std::string& pyramid, view_reader&)>& visit) {
  buffered_league current{views};
  view_range range{.from = first, .limit = max_page_rows};
  do {
    auto page = views.read_rows(league_view.name, range);
    if (!page)
      return tl::unexpected{std::move(page.error())};
    for (auto& row : page->rows) {
      const auto group
        = league_group(std::string_view{row.entity}.substr(row.entity.find('/') + 1));
      if (group != current.pyramid) {
        if (!current.all.empty() && !visit(current.pyramid, current))
          return {};
        current.pyramid = group;
        current.all.clear();
      }
      current.all.push_back(std::move(row));
    }
    range.after = std::move(page->next);
  } while (!range.after.empty());
  if (!current.all.empty())
    visit(current.pyramid, current);
  return {};
}

tl::expected<listed_league, refusal> read_listed_league(view_reader& views,
                                                        const event_check& has_had_events,
                                                        const std::string& pyramid) {
  const auto structure = read_structure(views, pyramid);
  if (!structure)
    return tl::unexpected{structure.error()};
  const auto& own = structure->own();
  listed_league out;
  out.pyramid = pyramid;
  out.exists = own.has_rules || own.described.revision() > 0 || own.described.has_settings()
               || !own.competitions.empty();
  // A league that is being deleted or loaded can lack its rules, and may be private.
  const auto has_lost_rules
    = out.exists && !own.has_rules ? has_had_events("team-manager/" + pyramid) : false;
  if (!has_lost_rules)
    return tl::unexpected{has_lost_rules.error()};
  if (out.exists && !*has_lost_rules && Audience_IsValid(own.disclosure.audience()))
    out.audience = own.disclosure.audience();
  out.related = actors::member_pyramids(own.described);
  if (!own.described.joined_to().empty())
    out.related.push_back(own.described.joined_to());
  out.joined_to = structure->league.joined_to();
  if (!out.joined_to.empty()) {
    const auto joined = read_structure(views, out.joined_to);
    if (!joined)
      return tl::unexpected{joined.error()};
    add_listed_divisions(*joined, out);
    apply_suspensions(*joined, out);
  }
  out.name
    = out.divisions.empty() ? structure->league.settings().name() : out.divisions.front().name;
  out.words = searchable_words(out.name);
  add_listed_divisions(*structure, out);
  apply_suspensions(*structure, out);
  return add_listed_teams(views, out).map([&out] {
    out.teams.shrink_to_fit();
    out.team_text.shrink_to_fit();
    return std::move(out);
  });
}

} // namespace touchline::server
