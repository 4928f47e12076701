#include "league/files/seasons/repeated_matches.hpp"

#include "league/files/file_errors.hpp"
#include "league/files/seasons/stage_roles.hpp"

#include <algorithm>
#include <map>

namespace touchline::league {

namespace {

// A match is compared with so many earlier ones of the same teams.
constexpr std::size_t most_compared = 32;

bool is_called_off(const season_match& x) {
  return x.status != match_status::none && !x.counts();
}

bool differ_in_time(const season_match& a, const season_match& b) {
  return !a.time.empty() && !b.time.empty() && a.time != b.time;
}

bool share_round(const season_match& a, const season_match& b) {
  return !a.round.empty() && a.round == b.round && a.stage == b.stage;
}

// In different rounds, the two may be a cup tie and a league match, or further meetings.
bool is_rearranged(const season_match& a, const season_match& b) {
  return !a.counts() && !b.counts() && !is_called_off(b) && a.round_number && share_round(a, b)
         && a.date && b.date && a.date != b.date;
}

bool are_fixture_and_result(const season_match& a, const season_match& b) {
  return a.place.sheet != b.place.sheet && a.counts() != b.counts();
}

class repeat_finder {
public:
  repeat_finder(std::vector<named_match> matches, std::size_t meetings, season_file& season,
                interpretation& how)
    : matches_{std::move(matches)},
      stated_{meetings},
      season_{season},
      how_{how} {}

  void run() {
    drop_repeats([this](const earlier& before, named_match& x) { return same_match(before, x); });
    // Touchline's own list has its replays.
    if (season_.exported.empty()) {
      usual_ = std::clamp<std::size_t>(std::max(usual_meetings(matches_), stated_), 2,
                                       max_file_meetings);
      drop_repeats([this](const earlier& before, named_match& x) { return surplus(before, x); });
    }
    for (auto& x : matches_)
      season_.matches.push_back(std::move(x.match));
  }

private:
  // The matches of two teams that are kept so far.
  using earlier = std::vector<named_match*>;
  using team_pair = std::pair<team_index, team_index>;

  // `find` returns the earlier match that another one repeats, or null.
  template <class Find>
  void drop_repeats(const Find& find) {
    listed_.clear();
    for (const auto& x : matches_)
      ++listed_[{x.match.home, x.match.away}];
    std::map<team_pair, earlier> met;
    std::vector<bool> is_dropped(matches_.size());
    for (auto& x : matches_) {
      auto& before = met[std::minmax(x.match.home, x.match.away)];
      auto* const first = find(before, x);
      if (first == nullptr) {
        if (before.size() < most_compared)
          before.push_back(&x);
        continue;
      }
      const auto keeps_second = settle(*first, x);
      --listed_[{x.match.home, x.match.away}];
      is_dropped[static_cast<std::size_t>((keeps_second ? first : &x) - matches_.data())] = true;
      if (keeps_second)
        std::ranges::replace(before, first, &x);
    }
    std::vector<named_match> kept;
    for (std::size_t i = 0; i < matches_.size(); ++i)
      if (!is_dropped[i])
        kept.push_back(std::move(matches_[i]));
    matches_ = std::move(kept);
  }

  template <class Test>
  static named_match* at_same_home(const earlier& before, const season_match& x, const Test& test) {
    const auto found = std::ranges::find_if(
      before, [&](const named_match* y) { return y->match.home == x.home && test(y->match); });
    return found == before.end() ? nullptr : *found;
  }

  // The same match, however often the teams meet.
  named_match* same_match(const earlier& before, const named_match& again) const {
    const auto& x = again.match;
    if (auto* same = at_same_home(before, x, [&x](const season_match& y) {
          return x.date && x.date == y.date && !differ_in_time(x, y);
        }))
      return same;
    return at_same_home(before, x, [&](const season_match& y) {
      return are_fixture_and_result(x, y) && (x.date && y.date ? x.date == y.date : stated_ <= 2);
    });
  }

  // The match that another one must repeat, because the teams do not meet so often.
  named_match* surplus(const earlier& before, const named_match& again) {
    const auto& x = again.match;
    auto* const first = at_same_home(before, x, [](const season_match&) { return true; });
    // The parts of a split league meet again.
    if (first == nullptr || x.split_part > 0 || how_.given().distinct_rows.contains(x.place))
      return nullptr;
    const auto returns = listed_[{x.away, x.home}];
    if (usual_ == 2)
      return before.size() < 2 && returns == 0 && share_one_ground(first->match, x) ? nullptr
                                                                                    : first;
    const auto is_too_many = listed_[{x.home, x.away}] + returns > usual_;
    if (auto* replaced = at_same_home(before, x, [&](const season_match& y) {
          if (are_fixture_and_result(x, y) && (share_round(x, y) || (is_too_many && !y.counts())))
            return true;
          return is_called_off(y) && !is_called_off(x)
                 && (is_too_many || share_round(x, y) || (stated_ == 0 && &y == &first->match));
        }))
      return replaced;
    // No higher number can be stated.
    if (stated_ == max_file_meetings)
      return nullptr;
    // A league in which teams meet three times often splits for a fourth meeting.
    return before.size() < usual_ + usual_ % 2 ? nullptr : first;
  }

  // Whether two teams that meet twice do so with the same home team.
  static bool share_one_ground(const season_match& a, const season_match& b) {
    if (a.counts() != b.counts() || is_called_off(a) || is_called_off(b))
      return false;
    if (a.date == b.date)
      return differ_in_time(a, b);
    return a.counts() ? a.full_time != b.full_time
                      : a.round_number != b.round_number && a.round_number && b.round_number;
  }

  // Drops one of two entries for a match. Returns whether that is the first.
  bool settle(named_match& earlier_entry, named_match& again) {
    auto& first = earlier_entry.match;
    auto& second = again.match;
    if (first.date && second.date && first.date != second.date)
      season_.repeats.emplace_back(first, second);
    const auto is_same_plan = first.date == second.date && first.status == second.status;
    const auto has_same_score
      = first.counts() && second.counts() && first.full_time == second.full_time;
    const auto is_replaced
      = first.counts() != second.counts() || is_rearranged(first, second)
        || (!first.counts() && (is_called_off(first) || is_called_off(second) || is_same_plan));
    const auto keeps_second = is_replaced
                                ? second.counts() || is_rearranged(first, second)
                                    || (is_called_off(first) && !is_same_plan)
                                : has_same_score && first.date != second.date && second.date;
    auto& kept = keeps_second ? second : first;
    const auto& dropped = keeps_second ? first : second;
    const auto is_copy = first.place.sheet != second.place.sheet && (is_replaced || has_same_score)
                         && (first.date == second.date || !first.date || !second.date);
    const std::initializer_list<phrase_parameter> parameters{
      {"home", again.home},
      {"away", again.away},
      {"dropped", place_phrase(dropped.place)},
      {"kept", place_phrase(kept.place)}};
    if (is_copy)
      complete(kept, dropped);
    else if (is_replaced)
      season_.notes.push_back(phrase("file.replaced-row",
                                     "{home} v {away} in {dropped} has no result and is skipped, "
                                     "because {kept} is the same fixture.",
                                     parameters));
    else if (has_same_score && first.date != second.date)
      season_.notes.push_back(phrase("file.repeated-row",
                                     "{home} v {away} has the same score in {dropped} and {kept}, "
                                     "on different dates. It counts once.",
                                     parameters));
    else {
      season_.left_out.push_back(row_fault(
        import_code::duplicate_fixture, second.place, second.number,
        phrase(
          "file.duplicate-row",
          "{home} v {away} is already listed in {first}. List a fixture again only if it was "
          "not played the first time, or specify how often the teams meet.",
          {{"home", again.home}, {"away", again.away}, {"first", place_phrase(first.place)}})));
      if (first.date != second.date || differ_in_time(first, second))
        season_.surplus_meetings.push_back(second.place);
      return false;
    }
    const auto is_replayed = is_called_off(dropped) && kept.date > dropped.date;
    how_.skip_row(dropped.place,
                  is_replayed
                    ? phrase("file.played-later", "The match is listed again with its new date.")
                    : phrase("file.listed-twice", "The match is also listed in another row."));
    return keeps_second;
  }

  // A sheet of results often lacks the details that the sheet of fixtures has.
  static void complete(season_match& kept, const season_match& other) {
    if (kept.time.empty() && other.date) {
      kept.time = other.time;
      kept.utc_offset = other.utc_offset;
      kept.time_zone = other.time_zone;
    }
    if (!kept.date)
      kept.date = other.date;
    if (kept.round.empty()) {
      kept.round = other.round;
      kept.round_number = other.round_number;
    }
    if (kept.ground.empty())
      kept.ground = other.ground;
    if (kept.pitch.empty() && kept.ground == other.ground)
      kept.pitch = other.pitch;
  }

  std::vector<named_match> matches_;
  std::size_t stated_;
  season_file& season_;
  interpretation& how_;
  std::size_t usual_ = 2;
  std::map<team_pair, std::size_t> listed_; // by home and away team, without those dropped so far
};

} // namespace

void add_matches_once(std::vector<named_match> matches, std::size_t meetings, season_file& season,
                      interpretation& how) {
  repeat_finder{std::move(matches), meetings, season, how}.run();
}

} // namespace touchline::league
