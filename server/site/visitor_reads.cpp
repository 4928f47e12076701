#include "server/site/visitor_reads.hpp"

#include "messages/league/pyramid.hpp"

namespace touchline::server {

bool visitor_reads::shows_results(const std::string& competition) const {
  const std::string pyramid{pyramid_of(competition)};
  const auto rules = start<publication>([&](const auto& done) {
                       sources_.published.find_league(pyramid, done);
                     }).get();
  return rules
         && published_to({}, pyramid, choice_for(rules->disclosure, competition))
              == FIXTURES_AND_RESULTS;
}

void visitor_reads::ask_checked(const message_info& info, const shared_message& get,
                                const shared_message& reply,
                                const std::function<void(const shared_reply&)>& done) const {
  const auto address = published_address(info, *get);
  const auto pyramid = pyramid_of_address(address);
  auto& services = services_;
  const auto ask = [&services, level = sources_.level, &info, get, reply, done,
                    pyramid](const publication& rules) {
    services.base.reader.ask(
      info, get, {level, 0, rules.covers_until_ms}, [=](const front::read_result& result) {
        const auto& x = result.reply;
        if (!x.ok() || !reply->ParseFromString(x.body))
          return done(tl::unexpected{problem_of({x.ok() ? DAMAGED : x.code, x.text})});
        filter_message({}, pyramid, rules, *reply);
        done(reply);
      });
  };
  auto& published = sources_.published;
  published.find_access(address, [&services, &published, address, pyramid, reply, done,
                                  ask](const tl::expected<publication, http_problem>& rules) {
    if (!rules)
      return done(tl::unexpected{rules.error()});
    if (const auto why = check_reader({}, pyramid, *rules, services.base.config.public_reads))
      return done(tl::unexpected{*why});
    published.find_filter(address, *reply->GetDescriptor(), ask);
  }); // NOLINT(clang-analyzer-cplusplus.NewDeleteLeaks): std::function frees its closure.
}

} // namespace touchline::server
