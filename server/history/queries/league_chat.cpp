#include "server/history/queries/league_chat.hpp"

#include "messages/league/clubs/clubs.hpp"
#include "messages/league/matches/fixtures.hpp"
#include "messages/league/pyramid.hpp"
#include "messages/runtime/text.hpp"
#include "nodes/access/written_records.hpp"
#include "nodes/front/subscriptions/chat_message.hpp"
#include "server/history/history_text.hpp"
#include "server/history/public_news.hpp"
#include "server/history/queries/history_services.hpp"
#include "server/shared/formats/email_language.hpp"
#include "server/shared/reads/optional_reads.hpp"
#include "touchline/http_problem.hpp"

#include <algorithm>
#include <future>
#include <map>
#include <optional>
#include <utility>
#include <vector>

namespace touchline::server {

namespace {

class league_chat final : public front::chat_writer {
public:
  league_chat(league_services& services, std::string pyramid, std::string language,
              std::string club_key)
    : services_{services},
      reads_{services.base.access},
      pyramid_{std::move(pyramid)},
      language_{std::move(language)},
      club_key_{std::move(club_key)} {}

  std::optional<http_problem> check() override {
    if (pyramid_.empty())
      return problem_of(INVALID_ARGUMENT, "A chat belongs to one league. Set the parameter tenant.",
                        "tenant");
    if (words().tag != language_)
      return problem_of(INVALID_ARGUMENT,
                        "There is no translation for \"" + excerpt(language_)
                          + "\". Use a two-letter tag, such as en or de.",
                        "chat");
    if (club().club() == club_key_)
      return std::nullopt;
    if (const auto& failure = reads_.failure())
      return problem_of(*failure);
    return problem_of(INVALID_ARGUMENT,
                      phrase("chat.unknown-club",
                             "This league has no club \"{club}\". Choose another.",
                             {{"club", excerpt(club_key_)}}),
                      "chat");
  }

  tl::expected<std::vector<std::string>, http_problem> sentences(const std::string& address,
                                                                 uint64_t position) override {
    std::vector<std::string> out;
    if (!address.starts_with("fixture-manager/"))
      return out;
    const auto rules = services_.published.wait_for(address);
    const auto season = address.substr(address.rfind('/') + 1);
    const auto news
      = !rules.is_assumed && nodes::wait_for_position(services_.base.access, address, position)
          ? read_news(rules, season, position)
          : std::nullopt;
    for (const auto& x : news.value_or(std::vector<phrase>{}))
      out.push_back(words().text_of(
        phrase("chat.sentence", "{competition}: {news}",
               {{"competition", competition_name(rules.competition, season)}, {"news", x}})));
    if (!news || reads_.failure())
      return tl::unexpected{problem_of(UNAVAILABLE, records_unavailable())};
    return out;
  }

  std::string test_sentence() const override {
    return words().text_of(
      phrase("chat.test",
             "This is a test from Touchline. Results and changes to matches will appear here."));
  }

  std::string omission(size_t count) const override {
    return words().text_of(omitted_matches(count));
  }

private:
  using optional_news = std::optional<std::vector<phrase>>;

  const mail::email_language& words() const { return mail::language_tagged(language_); }

  /// Empty if none was chosen, or if it has been removed.
  const Club& club() {
    if (!club_key_.empty() && !std::exchange(has_read_club_, true))
      for (const auto all = reads_.of_league<Clubs, ClubList>(pyramid_);
           const auto& x : all.clubs())
        if (x.club() == club_key_)
          club_ = x;
    return club_;
  }

  const std::string& competition_name(const std::string& key, const std::string& season) {
    const auto [at, is_new] = names_.try_emplace(key + '/' + season);
    if (is_new)
      at->second = reads_.of_season<FixtureList, FixtureListGet>(key, season).league_name();
    return at->second;
  }

  /// Waits for the thread that owns the reader of minutes. Nothing after a failure.
  optional_news read_news(const publication& rules, const std::string& season, uint64_t position) {
    const auto& teams = club().teams();
    const auto wants = [&](const std::string& team) {
      return club_key_.empty()
             || std::ranges::count(teams, team_id(pyramid_, rules.competition, team)) > 0;
    };
    const auto read = [&] {
      return public_news(services_.get<history_services>().minutes, season, position, rules, wants);
    };
    const auto done = std::make_shared<std::promise<optional_news>>();
    auto result = done->get_future();
    services_.base.queries.post(minutes_pool.name,
                                [&read, done](const std::optional<http_problem>& refused) {
                                  done->set_value(refused ? std::nullopt : read());
                                });
    return result.get();
  }

  league_services& services_;
  optional_reads reads_;
  const std::string pyramid_;
  const std::string language_;
  const std::string club_key_;
  Club club_;
  bool has_read_club_ = false;
  std::map<std::string, std::string> names_;
};

} // namespace

std::shared_ptr<front::chat_writer> make_league_chat(league_services& services,
                                                     const std::string& pyramid,
                                                     const std::string& language,
                                                     const std::string& club) {
  return std::make_shared<league_chat>(services, pyramid, language, club);
}

} // namespace touchline::server
