#include "league/cups/separation.hpp"

#include <algorithm>
#include <bit>
#include <numeric>
#include <set>
#include <tuple>

namespace touchline::cups {

namespace {

/// A meeting costs 2 to the power of this times as much as one in the next round.
constexpr std::size_t cost_bits_per_round = 7;

/// Whether the format's sets are to be kept apart in a round.
bool keeps_sets_apart(const cup_format& format, std::size_t round) {
  const auto& plan = format.rounds[round];
  if (plan.has_groups())
    return true;
  std::uint64_t teams_left = 2;
  for (auto later = round; !is_last_round(format, later); ++later)
    teams_left *= 2;
  return plan.section != cup_section::places
         && teams_left > std::max<std::uint64_t>(format.keep_apart_until, 2);
}

std::vector<set_mask> sets_by_team(const cup_format& format) {
  std::vector<set_mask> sets(max_cup_teams);
  for (std::size_t set = 0; set < format.keep_apart.size(); ++set)
    for (const auto who : format.keep_apart[set])
      sets[static_cast<std::size_t>(who)].set(set);
  return sets;
}

bool come_from_one_group(const slot& a, const slot& b) {
  return is_from_group(a) && is_from_group(b) && a.group >= 0 && a.group == b.group;
}

class meeting_finder {
public:
  explicit meeting_finder(const cup_state& cup) : cup_{cup}, sets_{sets_by_team(cup.format)} {}

  void add_round(std::size_t number, const cup_round& round) {
    const auto has_sets = !cup_.format.keep_apart.empty() && keeps_sets_apart(cup_.format, number);
    const auto add_pair = [&](std::size_t a, std::size_t b) {
      const auto is_rematch = is_avoidable_rematch(number, round.slots[a], round.slots[b]);
      if (has_sets || is_rematch)
        add(number, round.slots[a], round.slots[b], is_rematch);
    };
    for (const auto& tie : round.ties)
      if (!tie.is_decided())
        add_pair(tie.home, tie.away);
    for (const auto& group : round.groups)
      for (std::size_t i = 0; i < group.slots.size() && !group.is_complete; ++i)
        for (auto j = i + 1; j < group.slots.size(); ++j)
          add_pair(group.slots[i], group.slots[j]);
  }

  std::vector<early_meeting> take() && { return std::move(found_); }

private:
  bool is_avoidable_rematch(std::size_t round, const slot& a, const slot& b) const {
    return come_from_one_group(a, b) && needs_draw(cup_.format, round)
           && cup_.format.rounds[a.from_round].groups.count > 1;
  }

  bool share_a_set(team a, team b) const {
    return (sets_[static_cast<std::size_t>(a)] & sets_[static_cast<std::size_t>(b)]).any();
  }

  void add(std::size_t round, const slot& a, const slot& b, bool is_rematch) {
    const auto section = cup_.format.rounds[round].section;
    for (const auto x : a.candidates)
      for (const auto y : b.candidates) {
        if (found_.size() == max_early_meetings)
          return;
        if (x == y || !(is_rematch || share_a_set(x, y)) || has_withdrawn(cup_, x)
            || has_withdrawn(cup_, y))
          continue;
        if (seen_.emplace(section, std::min(x, y), std::max(x, y)).second)
          found_.push_back({std::min(x, y), std::max(x, y), round, a.is_known && b.is_known});
      }
  }

  const cup_state& cup_;
  std::vector<set_mask> sets_;
  std::set<std::tuple<cup_section, team, team>> seen_;
  std::vector<early_meeting> found_;
};

} // namespace

separation::separation(const cup_format& format, std::size_t round, std::span<const slot> slots)
  : slots_{slots},
    sets_(slots.size()),
    clubs_(slots.size()) {
  std::iota(clubs_.begin(), clubs_.end(), max_keep_apart_sets);
  if (format.keep_apart.empty() || !keeps_sets_apart(format, round))
    return;
  const auto of_team = sets_by_team(format);
  for (std::size_t i = 0; i < slots.size(); ++i) {
    for (const auto who : slots[i].candidates)
      sets_[i] |= of_team[static_cast<std::size_t>(who)];
    for (auto set = format.keep_apart.size(); set-- > 0;)
      if (sets_[i][set])
        clubs_[i] = set;
  }
  const auto is_fixed = [&format](std::size_t x) {
    return x < format.rounds.size() && !needs_draw(format, x) && continues_bracket(format, x);
  };
  while (is_fixed(round + rounds_) && keeps_sets_apart(format, round + rounds_))
    ++rounds_;
}

std::uint64_t separation::cost(std::span<const draw_entry> entries, std::size_t entry,
                               std::size_t a) const {
  const auto is_in_set = sets_[a].any();
  const auto width = is_in_set ? std::size_t{1} << (rounds_ - 1) : 1;
  const auto first = entry / width * width;
  std::uint64_t sum = 0;
  for (auto other = first; other < first + width; ++other) {
    const auto rounds_early = rounds_ - 1 - static_cast<std::size_t>(std::bit_width(entry ^ other));
    for (const auto b : entries[other])
      if (a != b
          && ((is_in_set && (sets_[a] & sets_[b]).any())
              || (other == entry && come_from_one_group(slots_[a], slots_[b]))))
        sum += std::uint64_t{1} << (cost_bits_per_round * rounds_early);
  }
  return sum;
}

std::uint64_t separation::cost(std::span<const draw_entry> entries) const {
  std::uint64_t sum = 0;
  for (std::size_t entry = 0; entry < entries.size(); ++entry)
    for (const auto a : entries[entry])
      sum += cost(entries, entry, a);
  return sum;
}

bool separation::is_kept(std::span<const draw_entry> entries) const {
  for (std::size_t entry = 0; entry < entries.size(); ++entry)
    for (const auto a : entries[entry])
      if (cost(entries, entry, a) > 0)
        return false;
  return true;
}

bool separation::has_overlaps() const {
  return std::ranges::any_of(sets_, [](const set_mask& x) { return x.count() > 1; });
}

void separation::deal(std::span<draw_entry> entries, const league::counter_draw& hat) const {
  std::vector<std::size_t> members(slots_.size());
  std::iota(members.begin(), members.end(), std::size_t{0});
  deal_part(entries, std::size_t{1} << (rounds_ - 1), std::move(members), hat);
}

// Deals the members like cards, club by club, to parts of `width` entries each. The parts differ by
// at most one slot and the larger ones are served first, so each club is spread evenly.
// NOLINTNEXTLINE(misc-no-recursion): the depth is that of the bracket.
void separation::deal_part(std::span<draw_entry> entries, std::size_t width,
                           std::vector<std::size_t> members,
                           const league::counter_draw& hat) const {
  const auto lots = hat.stream("slots");
  const auto club_lots = hat.stream("clubs");
  std::ranges::sort(members, {}, [&](std::size_t x) {
    return std::pair{club_lots.bits(clubs_[x]), lots.bits(x)};
  });
  if (width == 0) {
    entries.front() = std::move(members);
    return;
  }
  std::vector<std::size_t> room(entries.size() / width);
  for (std::size_t i = 0; i < entries.size(); ++i)
    room[i / width] += entries[i].size();
  auto turns = hat.stream("parts").shuffled(static_cast<std::uint32_t>(room.size()));
  std::ranges::stable_sort(turns, std::greater{}, [&room](std::size_t x) { return room[x]; });
  std::vector<std::vector<std::size_t>> parts(room.size());
  for (std::size_t turn = 0, dealt = 0; dealt < members.size(); ++turn)
    if (const auto part = turns[turn % turns.size()]; parts[part].size() < room[part])
      parts[part].push_back(members[dealt++]);
  for (std::size_t part = 0; part < parts.size(); ++part)
    deal_part(entries.subspan(part * width, width), width / 2, std::move(parts[part]),
              hat.stream(part));
}

std::vector<early_meeting> early_meetings(const cup_state& cup, const bracket& now) {
  meeting_finder finder{cup};
  for (std::size_t round = 0; round < now.rounds.size(); ++round)
    finder.add_round(round, now.rounds[round]);
  return std::move(finder).take();
}

} // namespace touchline::cups
