#include "server/site/legal_texts.hpp"

#include "messages/runtime/seen_revision.hpp"
#include "server/shared/gateway/joined_leagues.hpp"
#include "server/shared/gateway/league_problems.hpp"

namespace touchline::server {

namespace {

/// The route needs no account, so a token is checked only when it matters.
void identify_reader(league_services& services, const std::optional<std::string>& token,
                     const front::grant_callback& done) {
  if (!token)
    return done(Grant{});
  services.base.tokens.authenticate(*token,
                                    [&services, done](tl::expected<Grant, http_problem> grant) {
                                      if (!grant)
                                        return done(std::move(grant));
                                      extend_grant(services.rules, std::move(*grant), done);
                                    });
}

} // namespace

void find_legal_texts(league_services& services, const league_sources& from,
                      const std::string& pyramid, const std::optional<std::string>& token,
                      const std::function<void(tl::expected<LegalTexts, http_problem>)>& done) {
  const auto parse = [done](const front::read_result& result) {
    const auto& reply = result.reply;
    LegalTexts texts;
    // No league has such texts until an upgrade is finished.
    if (reply.code != UNSUPPORTED && (!reply.ok() || !texts.ParseFromString(reply.body)))
      return done(tl::unexpected{problem_of({reply.ok() ? DAMAGED : reply.code, reply.text})});
    done(std::move(texts));
  };
  const auto read = [&services, level = from.level, pyramid, parse] {
    auto get = std::make_shared<LegalGet>();
    get->set_pyramid(pyramid);
    services.base.reader.ask(*catalogue_data::find(number_of<LegalGet>), std::move(get), {level},
                             parse);
  };
  const auto read_as = [pyramid, read, done](const tl::expected<Grant, http_problem>& who) {
    if (!who)
      return done(tl::unexpected{who.error()});
    if (!is_insider(*who, pyramid))
      return done(tl::unexpected{suspended_league(*who)});
    read();
  };
  const auto ask = [&services, token, read, read_as,
                    done](const tl::expected<publication, http_problem>& rules) {
    if (!rules)
      return done(tl::unexpected{rules.error()});
    if (rules->is_removed) {
      LegalTexts none;
      none.set_revision(content_revision(none));
      return done(std::move(none));
    }
    if (rules->is_suspended)
      return identify_reader(services, token, read_as);
    read();
  };
  from.published.find_access("site/" + pyramid, ask);
}

} // namespace touchline::server
