#include "server/history/minute_book.hpp"

#include "actors/fixture_manager/fixture_manager.pb.h"
#include "actors/season_rules.hpp"
#include "messages/values.hpp"
#include "nodes/records/whole_stream.hpp"
#include "server/history/privacy_facts.hpp"

#include <algorithm>
#include <cstdlib>
#include <map>
#include <utility>

namespace touchline::nodes {

namespace {

using event = actors::FixtureManagerEvent;

std::string when(const Fixture& x) {
  if (x.date().empty())
    return "no date";
  return x.date() + (x.time().empty() ? "" : ' ' + x.time());
}

std::string points_text(int64_t points) {
  auto count = std::abs(points);
  return std::to_string(count) + (count == 1 ? " point" : " points");
}

/// Goes through the records of a season and remembers what it needs to say what changed.
class reader {
public:
  explicit reader(std::deque<minute>& out, const minute_filter& wanted)
    : out_{out},
      wanted_{wanted} {}

  void take(const Record& record) {
    record_ = &record;
    add_copied_reasons(record, copied_);
    for (auto& bytes : record.event())
      if (event x; x.ParseFromString(bytes))
        take(x);
  }

private:
  void take(const event& x) {
    switch (x.event_case()) {
      case event::kGenerated:
        begin(x.generated());
        break;
      case event::kResult:
        take_result(x.result());
        break;
      case event::kChanged:
        for (auto& team : x.changed().joined()) {
          names_[team.team()] = team.name();
          write(team.name() + " joined the season.", {}, 0, {team.team()});
        }
        for (auto& match : x.changed().fixtures())
          take_match(match);
        break;
      case event::kRuled:
        take_rules(x.ruled(), x.reason());
        break;
      case event::kRulesReplaced:
        write("The season has other rules: " + actors::changed_rules(rules_, x.rules_replaced())
                + '.',
              x.reason());
        rules_ = x.rules_replaced();
        break;
      case event::kPlayOffRound:
        for (auto& match : x.play_off_round().fixtures()) {
          matches_[match.number()] = match;
          write(pair_of(match) + " is a play-off on " + when(match) + '.', {}, match.number(),
                {match.home(), match.away()});
        }
        break;
      case event::kRequested:
        take_request(x.requested());
        break;
      case event::kRelegated:
        for (auto& team : x.relegated().teams())
          write(name_of(team) + " was relegated.", {}, 0, {team});
        break;
      default:
        if (const auto* text = text_of(x))
          write(text, x.reason());
    }
    if (x.has_renamed())
      rename(x.renamed());
    if (x.has_league_renamed())
      write("The league is called " + x.league_renamed() + '.', x.reason());
    if (!x.succeeded().empty())
      write("The season " + x.succeeded() + " has begun.");
  }

  /// What needs no more words.
  static const char* text_of(const event& x) {
    if (x.has_undone())
      return "A decision was taken back.";
    if (x.completed())
      return "The season is complete.";
    if (x.reopened() || x.resumed())
      return "The season goes on.";
    if (x.removed())
      return "The season was removed.";
    return x.corrected() > 0 ? "The end of the season was put right." : nullptr;
  }

  void begin(const event::Generated& x) {
    matches_.clear();
    for (auto& team : x.teams())
      names_[team.team()] = team.name();
    for (auto& match : x.fixtures())
      matches_[match.number()] = match;
    rules_ = x.rules();
    write("The fixture list has " + std::to_string(x.fixtures_size()) + " matches of "
          + std::to_string(x.teams_size()) + " teams.");
  }

  void rename(const TeamRef& x) {
    if (auto& known = names_[x.team()]; known != x.name()) {
      write(known + " is called " + x.name() + '.', {}, 0, {x.team()});
      known = x.name();
    }
  }

  void take_result(const event::Result& x) {
    auto& match = matches_[x.fixture()];
    write(pair_of(match)
            + (match.has_score()
                 ? " was corrected from " + actors::score_text(match.score()) + " to "
                 : " ended ")
            + actors::score_text(x.score()) + '.',
          {}, x.fixture(), {match.home(), match.away()});
    *match.mutable_score() = x.score();
  }

  void take_match(const Fixture& now) {
    auto before = std::exchange(matches_[now.number()], now);
    auto about = [&](const std::string& what) {
      write(pair_of(now) + ' ' + what + '.', now.reason(), now.number(), {now.home(), now.away()});
    };
    if (before.number() == 0)
      return about("was added on " + when(now));
    if (now.state() != before.state())
      if (auto what = text_of_state(now); !what.empty())
        return about(what);
    if (before.has_score() && !now.has_score())
      return about("has no result any more; it was " + actors::score_text(before.score()));
    if (now.has_score() && now.score().SerializeAsString() != before.score().SerializeAsString())
      return about((before.has_score()
                      ? "was corrected from " + actors::score_text(before.score()) + " to "
                      : std::string{"ended "})
                   + actors::score_text(now.score()));
    if (when(now) != when(before))
      return about("was moved from " + when(before) + " to " + when(now));
    if (now.ground() != before.ground())
      return about("is played at "
                   + (now.ground().empty() ? "the ground of the hosts" : now.ground()));
    if (now.round() != before.round())
      return about("belongs to " + now.round());
    about("was changed");
  }

  static std::string text_of_state(const Fixture& x) {
    switch (x.state()) {
      case POSTPONED:
        return "was postponed from " + x.postponed_from();
      case ABANDONED:
        return x.has_score() ? "was abandoned; it stands as " + actors::score_text(x.score())
                             : "was abandoned and is to be replayed";
      case VOID:
        return "is not played any more";
      case REMOVED:
        return "was taken off the list";
      default:
        return {};
    }
  }

  void take_rules(const SeasonRules& now, const std::string& reason) {
    for (int i = rules_.adjustments_size(); i < now.adjustments_size(); ++i) {
      const auto& x = now.adjustments(i);
      write(points_text(x.points()) + (x.points() < 0 ? " deducted from " : " given to ")
              + name_of(x.team()) + '.',
            x.reason(), 0, {x.team()});
    }
    for (int i = rules_.withdrawn_size(); i < now.withdrawn_size(); ++i)
      write(name_of(now.withdrawn(i).team()) + " left the season.", now.withdrawn(i).reason(), 0,
            {now.withdrawn(i).team()});
    for (int i = rules_.mergers_size(); i < now.mergers_size(); ++i)
      write(name_of(now.mergers(i).duplicate()) + " is " + name_of(now.mergers(i).team()) + '.',
            reason, 0, {now.mergers(i).duplicate(), now.mergers(i).team()});
    for (int i = now.mergers_size(); i < rules_.mergers_size(); ++i)
      write(name_of(rules_.mergers(i).duplicate()) + " is a club of its own again.", {}, 0,
            {rules_.mergers(i).duplicate(), rules_.mergers(i).team()});
    if (now.ending() != rules_.ending() && now.ending() != PLAYED_OUT)
      write("The season was ended.", now.ending_reason());
    if (now.groups_size() > rules_.groups_size())
      write("The league was divided by its table.");
    rules_ = now;
  }

  void take_request(const FixtureRequest& x) {
    const auto& match = matches_[x.number()];
    auto what = (x.postponed()       ? "to postpone "
                 : !x.date().empty() ? "to move "
                                     : "to change ")
                + pair_of(match) + (x.date().empty() ? "" : " to " + x.date());
    if (x.state() == OPEN)
      return write(name_of(x.team()) + " asks " + what + '.', x.reason(), x.number(),
                   {match.home(), match.away()}, true);
    write("The request of " + name_of(x.team()) + ' ' + what
            + (x.state() == GRANTED ? " was granted." : " was declined."),
          x.answer(), x.number(), {match.home(), match.away()}, true);
  }

  std::string name_of(const std::string& team) const {
    auto at = names_.find(team);
    return at == names_.end() ? team : at->second;
  }

  std::string pair_of(const Fixture& x) const {
    return name_of(x.home()) + " against " + name_of(x.away());
  }

  void write(std::string text, std::string reason = {}, uint32_t match = 0,
             std::vector<std::string> teams = {}, bool is_private = false) {
    if ((wanted_.match > 0 && match != wanted_.match)
        || (!wanted_.team.empty() && std::ranges::find(teams, wanted_.team) == teams.end()))
      return;
    is_private = is_private || copied_.contains({match, reason});
    out_.push_back({record_->position(), record_->handled_ms(), record_->cause().by(),
                    std::move(text), std::move(reason), match, std::move(teams), is_private});
    if (out_.size() > wanted_.limit)
      out_.pop_front();
  }

  std::deque<minute>& out_;
  const minute_filter& wanted_;
  const Record* record_ = nullptr;
  std::map<std::string, std::string> names_;
  std::map<uint32_t, Fixture> matches_;
  SeasonRules rules_;
  copied_reasons copied_;
};

} // namespace

storage::result<std::deque<minute>> read_minutes(const storage::store& from,
                                                 const std::string& address,
                                                 const minute_filter& wanted) {
  std::deque<minute> out;
  reader season{out, wanted};
  auto done = read_whole_stream(from, address, 1, [&](uint64_t position, std::string_view bytes) {
    if (wanted.before > 0 && position >= wanted.before)
      return false;
    if (Record record; record.ParseFromArray(bytes.data(), static_cast<int>(bytes.size())))
      season.take(record);
    return true;
  });
  if (!done)
    return tl::unexpected{done.error()};
  return out;
}

} // namespace touchline::nodes
