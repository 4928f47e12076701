#include "server/routes/page_head.hpp"

#include "actors/season_rules.hpp"
#include "messages/disclosure.hpp"
#include "messages/match_rules.hpp"
#include "messages/pyramid.hpp"
#include "messages/runtime/text.hpp"
#include "messages/teams.hpp"
#include "nodes/front/http/percent_encoding.hpp"
#include "nodes/records/message_json.hpp"

#include <algorithm>
#include <map>
#include <memory>
#include <utility>
#include <vector>

namespace touchline::front {

namespace {

/// Bytes of a description, and matches or teams in it.
constexpr size_t max_description_bytes = 300;
constexpr size_t max_in_preview = 5;

constexpr const char* between = " \u00b7 ";
constexpr const char* dash = "\u2013";

/// "Sunday League" of "Sunday League 2026/27": imported seasons have it in the name.
std::string_view without_season(std::string_view name) {
  constexpr size_t digits_of_year = 4;
  auto space = name.rfind(' ');
  auto last = space == std::string_view::npos ? std::string_view{} : name.substr(space + 1);
  auto is_digit = [](char x) { return x >= '0' && x <= '9'; };
  if (last.size() < digits_of_year + 3
      || (last[digits_of_year] != '/' && last[digits_of_year] != '-')
      || std::ranges::count_if(last, is_digit) != static_cast<ptrdiff_t>(last.size()) - 1)
    return name;
  return name.substr(0, space);
}

std::string league_title(const std::string& league, const std::string& name,
                         const std::string& season) {
  return std::string{name.empty() ? std::string_view{league} : without_season(name)} + ' ' + season;
}

/// Not in the middle of a character.
std::string cut(std::string text) {
  if (text.size() <= max_description_bytes)
    return text;
  auto end = max_description_bytes;
  while (end > 0 && (static_cast<unsigned char>(text[end]) & 0xc0U) == 0x80U)
    --end;
  text.resize(end);
  return text + "\u2026";
}

std::string joined(const std::vector<std::string>& parts) {
  std::string out;
  for (auto& x : parts)
    out += (out.empty() ? "" : between) + x;
  return out;
}

/// The matches of a season in words.
class match_words {
public:
  explicit match_words(const FixtureList& list) : rules_{list.rules()} {
    for (auto& x : list.teams())
      names_[x.team()] = x.name();
  }

  std::string name(const std::string& team) const {
    auto at = names_.find(team);
    return at == names_.end() ? team : at->second;
  }

  /// "Ash Rovers 2–1 Elm Town", "Ash Rovers v Elm Town (postponed)".
  std::string pair(const Fixture& x) const {
    const auto outcome = actors::outcome_text(x, rules_, dash);
    if (x.has_score())
      return name(x.home()) + ' ' + outcome + ' ' + name(x.away());
    return name(x.home()) + " v " + name(x.away()) + (outcome.empty() ? "" : " (" + outcome + ')');
  }

  /// With the day of a match that is to come.
  std::string line(const Fixture& x) const {
    return x.has_score() || x.date().empty() ? pair(x) : day(x) + ' ' + pair(x);
  }

  static std::string day(const Fixture& x) {
    return x.date() + (x.time().empty() ? "" : ' ' + x.time());
  }

private:
  const SeasonRules& rules_;
  std::map<std::string, std::string> names_;
};

/// The last results, and then what is to come.
std::vector<const Fixture*> around_now(std::vector<const Fixture*> all) {
  std::ranges::stable_sort(all, {}, [](const Fixture* x) {
    return std::pair{!x->has_score(), x->date() + x->time()};
  });
  auto open = std::ranges::find_if(all, [](const Fixture* x) { return !x->has_score(); });
  const auto played = static_cast<size_t>(open - all.begin());
  const auto coming = all.size() - played;
  const auto before = std::min(played, max_in_preview - std::min(coming, max_in_preview / 2));
  all.erase(all.begin(), all.begin() + static_cast<ptrdiff_t>(played - before));
  all.resize(std::min(all.size(), max_in_preview));
  return all;
}

template <class Wanted>
std::vector<const Fixture*> select(const FixtureList& list, Wanted is_wanted) {
  std::vector<const Fixture*> out;
  for (auto& x : list.fixtures())
    if (!is_void(x) && is_wanted(x))
      out.push_back(&x);
  return out;
}

std::string tag(const char* attribute, const char* name, const std::string& content) {
  return "    <meta " + std::string{attribute} + "=\"" + name + "\" content=\"" + html_text(content)
         + "\" />\n";
}

/// Asks for `Reply`; nothing when there is no answer.
template <class Reply, class Get, class Done>
void ask(guarded_client& client, std::shared_ptr<Get> get, Done done) {
  client.ask("front/page", *catalogue_data::find(number_of<Get>), std::move(get),
             [done = std::move(done)](const answer& x, int64_t) {
               std::optional<Reply> reply{std::in_place};
               if (!x.ok() || !reply->ParseFromString(x.body))
                 reply.reset();
               done(std::move(reply));
             });
}

/// The same, with only what a visitor may see of the answer.
template <class Reply, class Get, class Done>
void ask_as_visitor(guarded_client& client, publications& published,
                    const std::shared_ptr<Get>& get, const Done& done) {
  const auto address = published_address(*catalogue_data::find(number_of<Get>), *get);
  published.find_filter(address, *Reply::descriptor(),
                        [&client, address, get, done](const publication& rules) {
                          ask<Reply>(client, get, [address, rules, done](std::optional<Reply> x) {
                            if (x)
                              filter_message({}, pyramid_of_address(address), rules, *x);
                            done(x);
                          });
                        });
} // NOLINT(clang-analyzer-cplusplus.NewDeleteLeaks): std::function frees its closure.

} // namespace

page_address read_page_address(std::string_view path) {
  constexpr std::string_view begin = "/league/";
  std::vector<std::string> parts;
  if (path.starts_with(begin))
    path.remove_prefix(begin.size());
  while (!path.empty()) {
    auto part = path.substr(0, path.find('/'));
    parts.push_back(percent_decoded(part).value_or(std::string{}));
    path.remove_prefix(std::min(part.size() + 1, path.size()));
  }
  constexpr size_t known = 4;
  parts.resize(std::max(parts.size(), known));
  return {parts[0], parts[1], parts[2], parts[3]};
}

page_head head_of(const page_address&, const LeagueTable& table) {
  page_head out;
  out.title = league_title(table.league(), table.league_name(), table.season());
  std::vector<std::string> places;
  for (auto& x : table.rows()) {
    if (places.size() == max_in_preview)
      break;
    places.push_back(std::to_string(x.position()) + ". " + x.name() + ' '
                     + std::to_string(x.points()));
  }
  out.description = cut(joined(places));
  return out;
}

page_head head_of(const page_address& where, const FixtureList& list) {
  const match_words words{list};
  const auto league = league_title(list.league(), list.league_name(), list.season());
  page_head out;
  out.title = league;
  auto describe = [&](const std::vector<const Fixture*>& matches) {
    std::vector<std::string> lines;
    for (const auto* x : matches)
      lines.push_back(words.line(*x));
    return joined(lines);
  };
  if (where.page == "match") {
    for (const auto* x :
         select(list, [&](auto& y) { return std::to_string(y.number()) == where.what; })) {
      out.title = words.pair(*x);
      std::vector<std::string> parts{league, x->round(), match_words::day(*x), x->ground()};
      std::erase(parts, std::string{});
      out.description = cut(joined(parts));
    }
  } else if (where.page == "team") {
    auto own
      = select(list, [&](auto& x) { return x.home() == where.what || x.away() == where.what; });
    if (!own.empty())
      out.title = words.name(where.what) + between + league;
    out.description = cut(describe(around_now(std::move(own))));
  } else {
    auto of_round
      = select(list, [&](auto& x) { return !where.what.empty() && x.round() == where.what; });
    if (!of_round.empty()) {
      out.title = league + between + where.what;
      out.description = cut(describe(of_round));
    } else {
      out.description = cut(describe(around_now(select(list, [](auto&) { return true; }))));
    }
  }
  return out;
}

std::string html_text(std::string_view text) {
  std::string out;
  for (char x : text) {
    if (x == '&')
      out += "&amp;";
    else if (x == '<')
      out += "&lt;";
    else if (x == '>')
      out += "&gt;";
    else if (x == '"')
      out += "&quot;";
    else if (x == '\'')
      out += "&#39;";
    else
      out += x;
  }
  return out;
}

std::string with_head(std::string_view html, const page_head& head, const page_place& place) {
  constexpr std::string_view first = "<title>";
  constexpr std::string_view last = "<!-- the end of what a league says of itself -->";
  auto begin = html.find(first);
  auto end = html.find(last);
  if (begin == std::string_view::npos || end == std::string_view::npos || head.title.empty())
    return std::string{html};
  std::string tags
    = "<title>" + html_text(head.title) + "</title>\n"
      + tag("name", "description", head.description) + tag("property", "og:title", head.title)
      + tag("property", "og:description", head.description) + tag("property", "og:type", "website");
  if (!place.origin.empty()) {
    // The address of a person has a name in it.
    if (head.is_listed)
      tags += tag("property", "og:url", place.origin + place.path);
    if (head.site.crest() > 0)
      tags += tag("property", "og:image",
                  place.origin + "/v1/leagues/" + percent_encoded(head.league)
                    + "/crest/image?v=" + std::to_string(head.site.crest()));
  }
  if (!head.is_listed)
    tags += tag("name", "robots", "noindex");
  // The page takes the colours of the league from here, before it has asked for anything.
  tags += tag("name", "league", head.league) + tag("name", "site", nodes::message_json(head.site));
  return std::string{html.substr(0, begin)} + tags + std::string{html.substr(end + last.size())};
}

// -- what heads are made of -----------------------------------------------------------------------

void page_heads::find_site(const std::string& league, head_callback done) {
  auto pyramid = std::string{pyramid_of(league)};
  if (check_key("The league's key", league))
    return done(std::nullopt);
  published_.find_access(nodes::league_address(league), [this, pyramid, league,
                                                         done
                                                         = std::move(done)](const auto& rules) {
    if (!rules || !may_read_entity({}, pyramid, *rules, has_public_reads_))
      return done(std::nullopt);
    auto get = std::make_shared<SiteGet>();
    get->set_league(league);
    ask<Site>(client_, std::move(get), [league, done](std::optional<Site> site) {
      page_head out;
      out.league = league;
      // Without an answer it looks as any other league.
      out.site = std::move(site).value_or(Site{});
      done(std::move(out));
    });
  });
}

void page_heads::find(const page_address& where, head_callback done) {
  if (!where.season.empty() && check_key("The season's key", where.season))
    return done(std::nullopt);
  find_site(where.league, [this, where, done = std::move(done)](std::optional<page_head> known) {
    if (!known)
      return done(std::nullopt);
    if (where.season.empty())
      return find_season(where, *known, done);
    find_content(where, *known, done);
  });
}

void page_heads::find_season(const page_address& where, const page_head& known,
                             head_callback done) {
  auto get = std::make_shared<TeamList>();
  get->set_league(where.league);
  ask<Teams>(client_, std::move(get),
             [this, where, known, done = std::move(done)](const std::optional<Teams>& teams) {
               if (!teams || teams->season().empty())
                 return done(std::nullopt);
               auto there = where;
               there.season = teams->season();
               find_content(there, known, done);
             });
}

void page_heads::find_content(const page_address& where, const page_head& known,
                              head_callback done) {
  auto finish = [where, known, done = std::move(done)](const auto& content) {
    if (!content)
      return done(std::nullopt);
    auto out = head_of(where, *content);
    out.league = known.league;
    out.site = known.site;
    out.is_listed = where.page != "player";
    done(std::move(out));
  };
  const bool is_about_matches
    = where.page == "match" || where.page == "team" || where.page == "fixtures";
  auto fill = [&where](auto get) {
    get->set_league(where.league);
    get->set_season(where.season);
    return get;
  };
  const auto ask_for_matches = [this, finish, get = fill(std::make_shared<FixtureListGet>())] {
    ask_as_visitor<FixtureList>(client_, published_, get, finish);
  };
  if (is_about_matches)
    return ask_for_matches();
  ask_as_visitor<LeagueTable>(client_, published_, fill(std::make_shared<LeagueTableGet>()),
                              [finish, ask_for_matches](const std::optional<LeagueTable>& table) {
                                // A knock-out cup has no table.
                                if (table && table->rows().empty())
                                  return ask_for_matches();
                                finish(table);
                              });
}

} // namespace touchline::front
