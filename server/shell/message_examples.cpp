#include "server/shell/message_examples.hpp"

#include <algorithm>
#include <array>
#include <utility>

namespace touchline::shell {

std::string_view example_of(std::string_view message) {
  using example = std::pair<std::string_view, std::string_view>;
  static constexpr std::array all{
    example{"account.create", "account=sunday/ann name=Ann role=TEAM_OWNER teams=ash"},
    example{"account.challenge", "account=sunday/ann"},
    example{"account.get", "account=sunday/ann"},
    example{"account.invite", "account=sunday/ann"},
    example{"account.losepassword", "account=sunday/ann"},
    example{"account.setmail", "account=sunday/ann mail=ann@example.org off=WEEKLY_SHEET"},
    example{"account.unlock", "account=sunday/ann"},
    example{"account.update", "account=sunday/ann suspended=true"},
    example{"availability.get", "pyramid=sunday account=sunday/ann"},
    example{"availability.list", "pyramid=sunday"},
    example{"availability.set", "pyramid=sunday account=sunday/ann unavailable.0.start=2026-10-04"},
    example{"calendar.get", "pyramid=sunday season=2026-27"},
    example{"calendar.set",
            "pyramid=sunday season=2026-27 calendar.start=2026-09-06 calendar.end=2027-04-25 "
            "calendar.days.0.weekday=7 calendar.days.0.kick_offs=10:30"},
    example{"club.create", "pyramid=sunday name=Ash teams=ash,ash-reserves"},
    example{"club.list", "pyramid=sunday"},
    example{"club.remove", "pyramid=sunday club=ash"},
    example{"club.update", "pyramid=sunday club=ash add_teams=ash-u12"},
    example{"crest.get", "league=sunday"},
    example{"cup.forecast", "league=sunday.101 season=2026-27"},
    example{"cup.canceldraw", "league=sunday.101 season=2026-27 stage=1"},
    example{"cup.create",
            "league=sunday.101 season=2026-27 league_name=\"Challenge Cup\" start=2026-10-04 "
            "teams='[{\"team\":\"ash\",\"name\":\"Ash\"},{\"team\":\"elm\",\"name\":\"Elm\"}]'"},
    example{"cup.draw", "league=sunday.101 season=2026-27 stage=1 seed=7"},
    example{"cup.get", "league=sunday.101 season=2026-27"},
    example{"cup.update", "league=sunday.101 season=2026-27 format.third_place=true"},
    example{"cup.updateround", "league=sunday.101 season=2026-27 stage=1 round.dates=2026-10-11"},
    example{"decision.undo", "league=sunday season=2026-27 number=3 reason=\"wrong match\""},
    example{"desk.get", "league=sunday season=2026-27"},
    example{"desk.update", "league=sunday season=2026-27 rules.one_report_hours=24"},
    example{"emailindex.get", "digest=status"},
    example{"emailindex.link", "digest=6f1ed002ab5595859014ebf0951522d9 account=sunday/ann"},
    example{"fixture.add", "league=sunday season=2026-27 home=ash away=elm date=2027-05-31"},
    example{"fixture.answer", "league=sunday season=2026-27 request=1 granted=true"},
    example{"fixture.consent", "league=sunday season=2026-27 request=1 team=elm agrees=true"},
    example{"fixture.remove", "league=sunday season=2026-27 number=7"},
    example{"fixture.request",
            "league=sunday season=2026-27 team=ash number=3 date=2026-12-20 reason=wedding"},
    example{"fixture.update",
            "league=sunday season=2026-27 number=3 date=2026-12-20 time=20:00 reason=\"pitch "
            "frozen\""},
    example{"fixturelist.generate",
            "league=sunday season=2026-27 league_name=\"Sunday League\" start=2026-09-06 "
            "end=2027-05-30 teams='[{\"team\":\"ash\",\"name\":\"Ash\"},{\"team\":\"elm\","
            "\"name\":\"Elm\"}]' rules.relegated=0"},
    example{"fixturelist.get", "league=sunday season=2026-27"},
    example{"fixtures.change",
            "league=sunday.1 season=2026-27 matches.0.number=3 matches.0.reverse=true"},
    example{"forecast.get", "league=sunday season=2026-27 after=10"},
    example{"forecast.quality", "league=sunday season=2026-27"},
    example{"goal.list", "league=sunday season=2026-27"},
    example{"ground.close", "league=sunday season=2026-27 team=ash "
                            "days='[{\"from\":\"2026-12-20\",\"reason\":\"fair\"}]'"},
    example{"ground.create", "pyramid=sunday name=\"Mill Lane\" pitches=1,2 teams=ash,elm"},
    example{"ground.list", "pyramid=sunday"},
    example{"ground.remove", "pyramid=sunday ground_id=mill-lane"},
    example{"ground.update", "pyramid=sunday ground_id=mill-lane ground.closed.0.start=2027-01-10"},
    example{"league.configure", "league=sunday rules.squad_min=11 rules.squad_max=30"},
    example{"league.get", "league=sunday"},
    example{"league.reserve", "league=sunday attempt=4f9c2a"},
    example{"league.update", "league=sunday squad_max=30"},
    example{"leaguetable.get", "league=sunday season=2026-27"},
    example{"legal.get", "pyramid=sunday"},
    example{"legal.update", "pyramid=sunday legal_notice=\"Run by Ann Archer\""},
    example{"lineup.get", "league=sunday season=2026-27"},
    example{"lineup.report", "league=sunday season=2026-27 team=ash number=3 "
                             "players='[{\"player\":\"ash.9\",\"name\":\"Nell New\"}]'"},
    example{"mail.get", "pyramid=sunday"},
    example{"mail.remind", "league=sunday season=2026-27 number=3 teams=ash"},
    example{"mail.repeat", "pyramid=sunday letter=17"},
    example{"match.report", "league=sunday season=2026-27 number=3 "
                            "cards='[{\"team\":\"ash\",\"name\":\"Nell New\",\"kind\":\"RED\"}]'"},
    example{"note.acknowledge", "league=sunday season=2026-27 number=3 text=\"No corner flags\""},
    example{"notice.list", "pyramid=sunday"},
    example{"notice.listall", "pyramid=sunday"},
    example{"notice.post", "pyramid=sunday title=\"Pitches closed\" on_home_page=true email=true"},
    example{"notice.remove", "pyramid=sunday notice=1"},
    example{"notice.update", "pyramid=sunday notice=1 text=\"Sunday's matches are off.\""},
    example{"person.hide", "league=sunday name=\"Nell New\""},
    example{"person.rules", "league=sunday"},
    example{"person.show", "league=sunday person=1"},
    example{"player.add", "league=sunday team=ash player.name=\"Nell New\" player.shirt_number=9"},
    example{"player.approve", "league=sunday season=2026-27 team=ash approved=true"},
    example{"player.delete", "league=sunday team=ash shirt_number=9"},
    example{"player.register", "league=sunday season=2026-27 team=ash "
                               "players='[{\"player\":\"ash.9\",\"name\":\"Nell New\"}]'"},
    example{"player.suspend", "league=sunday season=2026-27 team=ash player=ash.9 "
                              "name=\"Nell New\" matches=2 reason=\"red card\""},
    example{"player.update", "league=sunday team=ash shirt_number=9 player.position=FW"},
    example{"pyramid.create",
            "pyramid=town name=\"Town Leagues\" rule_set=standard first_year=2026 start=09-01 "
            "end=05-31 tiers='[{\"league\":\"town.1\",\"name\":\"Town One\",\"teams\":[{\"team\":"
            "\"ash\",\"name\":\"Ash\"},{\"team\":\"elm\",\"name\":\"Elm\"}]}]'"},
    example{"pyramid.describe", "pyramid=sunday"},
    example{"pyramid.get", "pyramid=town"},
    example{"pyramid.join", "pyramid=saturday joined_to=sunday"},
    example{"pyramid.update", "pyramid=sunday settings.name=\"Sunday League\""},
    example{"referee.answer",
            "league=sunday season=2026-27 number=3 account=sunday/ann accepts=true"},
    example{"referee.appoint", "league=sunday season=2026-27 number=3 account=sunday/ann name=Ann"},
    example{"referee.get", "league=sunday season=2026-27 account=sunday/ann"},
    example{"report.drop", "league=sunday season=2026-27 number=3"},
    example{"result.correct", "league=sunday season=2026-27 number=3 score.home=2 score.away=2"},
    example{"result.create", "league=sunday season=2026-27 number=3 score.home=2 score.away=1"},
    example{"result.report",
            "league=sunday season=2026-27 team=ash number=3 score.home=2 score.away=1"},
    example{"result.withdraw", "league=sunday season=2026-27 number=3 reason=\"wrong match\""},
    example{"rollover.confirm", "pyramid=sunday season=2026-27"},
    example{"schedule.change",
            "pyramid=sunday season=2026-27 divisions.0.league=sunday.1 "
            "divisions.0.matches.0.number=3 divisions.0.matches.0.postpone=true"},
    example{"schedule.undo", "pyramid=sunday season=2026-27 change=1"},
    example{"season.close", "league=sunday season=2026-27 how=ON_POINTS_PER_GAME reason=flood"},
    example{"season.next", "league=sunday.1 season=2026-27 lower=sunday.2 start=2027-09-05"},
    example{"season.remove", "league=sunday season=2027-28"},
    example{"season.reopen", "league=sunday season=2026-27 reason=\"two matches are missing\""},
    example{"season.restore", "league=sunday season=2026-27 revision=4 withdrawn_team=oak"},
    example{"season.update", "league=sunday season=2026-27 league_name=\"Ash Sunday League\" "
                             "time_zone=Europe/London"},
    example{"site.get", "league=sunday"},
    example{"site.update", "league=sunday colour=\"#0b6b3a\" shown_elsewhere=true"},
    example{"sponsor.accept",
            "league=sunday sponsor=paper terms.amount_per_season='{\"minorUnits\":\"100000\","
            "\"currency\":\"GBP\"}'"},
    example{"sponsor.create",
            "league=sunday sponsor=paper name=Paper amount_per_season.minor_units=100000 "
            "amount_per_season.currency=GBP"},
    example{"sponsor.list", "league=sunday"},
    example{"sponsor.propose",
            "league=sunday sponsor=paper terms.amount_per_season='{\"minorUnits\":\"100000\","
            "\"currency\":\"GBP\"}'"},
    example{"sponsor.remove", "league=sunday sponsor=paper"},
    example{"sponsor.update", "league=sunday sponsor=paper name=\"Paper & Pulp\""},
    example{"stats.get", "league=sunday season=2026-27"},
    example{"table.adjust", "league=sunday season=2026-27 team=ash points=-3 reason=accounts"},
    example{"team.carried", "league=saturday"},
    example{"team.create", "league=sunday name=\"Ash Athletic\" stadium=\"Town Park\""},
    example{"team.fine", "league=sunday team=ash amount.minor_units=500 amount.currency=GBP "
                         "reason=\"red card\""},
    example{"team.get", "league=sunday team=ash"},
    example{"team.list", "league=sunday"},
    example{"team.merge", "league=sunday season=2026-27 team=ash duplicate=ash-athletic"},
    example{"team.alias", "league=sunday team=ash add=\"Ash Athletic FC\""},
    example{"alias.list", "league=sunday"},
    example{"import.record", "league=sunday season=2026-27 import=weekend-3 file=results.csv"},
    example{"import.list", "league=sunday season=2026-27"},
    example{"team.move",
            "pyramid=sunday season=2026-27 team=ash from_league=sunday.2 to_league=sunday.1"},
    example{"team.update", "league=sunday team=ash name=\"Ash United\""},
    example{"team.withdraw", "league=sunday season=2026-27 team=oak reason=\"no players\""},
    example{"text.strike", "league=sunday text=\"Nell is ill\""},
    example{"token.check", "account=sunday/ann token=00112233445566778899aabbccddeeff"},
    example{"token.revoke", "account=sunday/ann token=00112233445566778899aabbccddeeff"},
    example{"transfer.accept", "league=sunday team=elm proposal=p1"},
    example{"transfer.decline", "league=sunday team=elm proposal=p1"},
    example{"transfer.get", "league=sunday transfer=t1"},
    example{"transfer.in", "league=sunday team=ash player.name=\"Nell New\" date=2026-07-01"},
    example{"transfer.list", "league=sunday"},
    example{"transfer.out", "league=sunday team=ash shirt_number=9 date=2026-07-01"},
    example{"transfer.propose", "league=sunday team=ash with=elm player=ash.9 date=2026-07-01"}};
  const auto* at = std::ranges::find(all, message, &example::first);
  return at == all.end() ? std::string_view{} : at->second;
}

} // namespace touchline::shell
