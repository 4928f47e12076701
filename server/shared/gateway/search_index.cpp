#include "server/shared/gateway/search_index.hpp"

#include <spdlog/fmt/fmt.h>

#include <algorithm>
#include <ranges>
#include <tuple>

namespace touchline::server {

namespace {

/// Sorts as `search_order` does.
auto search_rank(const listed_league& league, const listed_team* team) {
  return std::tuple{team != nullptr,
                    team ? league.text(team->words, team->club_words) : std::string_view{},
                    std::string_view{league.words}, std::string_view{league.pyramid},
                    team ? league.text(team->key, team->end) : std::string_view{}};
}

template <class Place>
std::string search_term(Place where, std::size_t audience, std::string_view word) {
  return std::string{static_cast<char>(where), static_cast<char>(audience)}.append(word);
}

} // namespace

std::string search_order(const listed_league& league) {
  return fmt::format("league{},{}", league.words, league.pyramid);
}

std::string search_order(const listed_league& league, const listed_team& team) {
  return fmt::format("team{},{},{},{}", league.text(team.words, team.club_words), league.words,
                     league.pyramid, league.text(team.key, team.end));
}

bool search_index::posting::operator<(const posting& other) const {
  return search_rank(*in->league, team) < search_rank(*other.in->league, other.team);
}

void search_index::posting_list::sort() {
  constexpr std::size_t few = 16;
  auto added = all.begin() + static_cast<std::ptrdiff_t>(sorted);
  if (all.size() - sorted > few) {
    std::sort(added, all.end());
    std::inplace_merge(all.begin(), added, all.end());
  } else {
    for (; added != all.end(); ++added)
      std::rotate(std::upper_bound(all.begin(), added, *added), added, added + 1);
  }
  sorted = all.size();
}

void search_index::posting_list::note_removal() {
  if (2 * ++removed < all.size())
    return;
  const auto is_removed = [](const posting& x) { return x.in->is_removed; };
  sorted
    -= static_cast<std::size_t>(std::ranges::count_if(std::span{all}.first(sorted), is_removed));
  std::erase_if(all, is_removed);
  removed = 0;
}

std::map<std::string, const listed_team*> search_index::terms_of(const listed_league& league) {
  std::map<std::string, const listed_team*> out;
  const auto audience = static_cast<std::size_t>(league.audience);
  // The first team with a word stays.
  const auto add = [&](place where, std::string_view text, const listed_team* team) {
    while (!text.empty()) {
      const auto word = text.substr(0, text.find('-', 1));
      out.emplace(search_term(where, audience, word), team);
      text.remove_prefix(word.size());
    }
  };
  // The teams of the leagues that have joined it are not in its own list.
  if (!league.related.empty())
    add(place::around_team, league.words, nullptr);
  if (league.divisions.empty())
    return out;
  out.emplace(search_term(place::any_league, audience, {}), nullptr);
  add(place::league, league.words, nullptr);
  std::vector<const listed_team*> teams;
  teams.reserve(league.teams.size());
  for (const auto& x : league.teams)
    teams.push_back(&x);
  std::ranges::sort(teams, {}, [&league](const auto* x) { return search_rank(league, x); });
  std::vector<bool> has_division(league.divisions.size());
  for (const auto* x : teams) {
    add(place::team, league.text(x->words, x->key), x);
    if (!has_division[x->division])
      add(place::around_team, league.divisions[x->division].words, x);
    has_division[x->division] = true;
    if (x == teams.front())
      add(place::around_team, league.words, x);
  }
  return out;
}

void search_index::put(const std::string& pyramid, const shared_listed_league& league) {
  if (const auto old = leagues_.extract(pyramid)) {
    old.mapped()->is_removed = true;
    for (const auto& term : terms_of(*old.mapped()->league) | std::views::keys) {
      const auto list = terms_.find(term);
      list->second.note_removal();
      if (list->second.all.empty())
        terms_.erase(list);
    }
  }
  if (!league || !league->exists)
    return;
  const auto added = leagues_[pyramid] = std::make_shared<indexed_league>(league);
  for (const auto& [term, team] : terms_of(*league))
    terms_[term].all.push_back({added, team});
}

void search_index::add_lists(lists& to, place where, std::string_view word,
                             const audience_set& audiences) {
  for (std::size_t i = 0; i < audiences.size(); ++i) {
    const auto prefix = search_term(where, i, word);
    for (auto at = terms_.lower_bound(prefix);
         audiences.at(i) && at != terms_.end() && at->first.starts_with(prefix); ++at)
      to.push_back(&at->second);
  }
}

std::size_t search_index::size_of(const lists& all) {
  return std::ranges::fold_left(all, std::size_t{0}, [](std::size_t sum, const posting_list* x) {
    return sum + x->all.size();
  });
}

/// `after` is for lists of leagues' names only.
void search_index::visit_in_order(const lists& all, const std::string& after,
                                  const std::function<bool(const posting&)>& visit) {
  using rest = std::span<const posting>;
  std::vector<rest> heap;
  for (auto* list : all) {
    list->sort();
    const auto first = std::ranges::partition_point(list->all, [&after](const posting& x) {
      return !after.empty() && search_order(*x.in->league) <= after;
    });
    if (first != list->all.end())
      heap.emplace_back(first, list->all.end());
  }
  const auto is_later = [](rest x, rest y) { return y.front() < x.front(); };
  std::ranges::make_heap(heap, is_later);
  while (!heap.empty()) {
    std::ranges::pop_heap(heap, is_later);
    auto& next = heap.back();
    if (!next.front().in->is_removed && !visit(next.front()))
      return;
    next = next.subspan(1);
    if (next.empty())
      heap.pop_back();
    else
      std::ranges::push_heap(heap, is_later);
  }
}

void search_index::find_leagues(words all, const audience_set& audiences, const std::string& after,
                                const visitor& visit) {
  lists shortest;
  add_lists(shortest, place::any_league, {}, audiences);
  for (const auto& word : all) {
    lists with_word;
    add_lists(with_word, place::league, word, audiences);
    if (size_of(with_word) < size_of(shortest))
      shortest = std::move(with_word);
  }
  visit_in_order(shortest, after, [&visit](const posting& x) {
    return visit(x.in->league, search_order(*x.in->league));
  });
}

/// Every result is in the teams' lists of all words together, and in both kinds of list of any one.
void search_index::find_teams(words all, const audience_set& audiences, const visitor& visit) {
  lists shortest;
  for (const auto& word : all)
    add_lists(shortest, place::team, word, audiences);
  for (const auto& word : all) {
    lists with_word;
    add_lists(with_word, place::team, word, audiences);
    add_lists(with_word, place::around_team, word, audiences);
    if (size_of(with_word) < size_of(shortest))
      shortest = std::move(with_word);
  }
  visit_in_order(shortest, {}, [&visit](const posting& x) {
    return visit(x.in->league, x.team ? search_order(*x.in->league, *x.team) : "team");
  });
}

} // namespace touchline::server
