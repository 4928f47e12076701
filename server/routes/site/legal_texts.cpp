#include "server/routes/site/legal_texts.hpp"

#include "messages/runtime/seen_revision.hpp"

namespace touchline::front {

void find_legal_texts(league_services& services, const league_sources& from,
                      const std::string& pyramid,
                      const std::function<void(tl::expected<LegalTexts, problem>)>& done) {
  const auto parse = [done](const read_result& result) {
    const auto& reply = result.reply;
    LegalTexts texts;
    // No league has such texts until an upgrade is finished.
    if (reply.code != UNSUPPORTED && (!reply.ok() || !texts.ParseFromString(reply.body)))
      return done(tl::unexpected{problem_of({reply.ok() ? DAMAGED : reply.code, reply.text})});
    done(std::move(texts));
  };
  const auto ask = [&services, level = from.level, pyramid, parse,
                    done](const tl::expected<publication, problem>& rules) {
    if (!rules)
      return done(tl::unexpected{rules.error()});
    if (rules->is_removed) {
      LegalTexts none;
      none.set_revision(content_revision(none));
      return done(std::move(none));
    }
    auto get = std::make_shared<LegalGet>();
    get->set_pyramid(pyramid);
    services.base.reader.ask(*catalogue_data::find(number_of<LegalGet>), std::move(get), {level},
                             parse);
  };
  from.published.find_access("site/" + pyramid, ask);
}

} // namespace touchline::front
