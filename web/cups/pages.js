// The public pages that a cup has in place of a division's. They are loaded together.
import { a, div, el, h2, label, option, p, select, unseen } from '../components/elements.js';
import { texts } from '../components/language.js';
import { empty, instead } from '../components/pieces.js';
import { divisionHeading } from '../shared/division_heading.js';
import { EmbedHelp } from '../embedding/embed_help.js';
import { FixturesPage } from '../fixtures/fixtures_page.js';
import { readCup } from '../shared/league_data.js';
import { nextStep } from '../shared/next_step.js';
import { PageTools } from '../shared/page_tools.js';
import { go, toLeague } from '../shared/route.js';
import { Bracket } from './bracket.js';
import { partOfRound, roundOfMatch, stageName, teamName } from '../shared/cup_words.js';
import { Forecast } from './forecast.js';
import { AllGroups } from './groups.js';
import { Schedule } from './schedule.js';
import { Screen } from './screen.js';
import { Poster } from './sharing.js';
import './style.js';
import { currentStage, hasGroups } from './tree.js';

/** @typedef {{where: import('../shared/route.js').Where, site?: Api.Site}} CupPageProperties */

const titled = (where, title, ...content) => div({}, divisionHeading(where, title, el(PageTools, {})), ...content);

/**
 * @param {CupPageProperties} properties
 * @param {Api.Cup} cup
 */
function bracketPage({ where, site }, cup) {
  const { frame } = texts;
  const link = (page, words) => a({ class: 'more', href: toLeague(where, page) }, words);
  return div(
    { class: 'bracket-page' },
    divisionHeading(where, frame.bracket, el(PageTools, {})),
    el(Bracket, { cup }),
    p(
      { class: 'cup-links' },
      cup.stages.some(x => hasGroups(cup, x)) && link('groups', frame.groups),
      link('fixtures', cup.format.tournament ? frame.schedule : texts.table.all),
      !cup.winner && !site?.without_forecast && link('forecast', texts.cup.forecast.title),
      link('seasons', texts.table.seasons)
    ),
    site?.shown_elsewhere && el(EmbedHelp, { where, path: 'bracket', title: frame.bracket })
  );
}

/**
 * @param {CupPageProperties} properties
 * @param {Api.Cup} cup
 */
const groupsPage = ({ where, site }, cup) =>
  titled(
    where,
    texts.frame.groups,
    el(AllGroups, { cup }),
    site?.shown_elsewhere && el(EmbedHelp, { where, path: 'groups', title: texts.frame.groups })
  );

/**
 * @param {CupPageProperties} properties
 * @param {Api.Cup} cup
 */
function schedulePage({ where, site }, cup) {
  const words = texts.cup.schedule;
  const team = cup.teams.find(x => x.team === where.query.get('team'))?.team ?? '';
  const choose = ({ currentTarget: { value } }) =>
    go(toLeague(where, 'fixtures') + (value && `?team=${encodeURIComponent(value)}`));
  const teams = [...cup.teams].sort((x, y) => x.name.localeCompare(y.name));
  return titled(
    where,
    texts.frame.schedule,
    div(
      { class: 'toolbar' },
      label(
        { class: 'field grow' },
        unseen(words.team),
        select(
          { value: team, onChange: choose },
          option({ value: '' }, words.allTeams),
          ...teams.map(x => option({ key: x.team, value: x.team }, x.name))
        )
      )
    ),
    team && h2({ class: 'on-paper-only' }, teamName(cup, team)),
    el(Schedule, { cup, team }),
    p(
      { class: 'cup-links' },
      ...['screen', 'poster'].map(x => a({ class: 'more', href: toLeague(where, x) }, texts.cup[x].title))
    ),
    site?.shown_elsewhere && el(EmbedHelp, { where, path: 'fixtures', title: texts.frame.schedule })
  );
}

/**
 * @param {Api.Cup} cup
 * @param {Api.Fixture[]} fixtures
 * @returns {import('../fixtures/fixtures_page.js').Rounds}
 */
function roundsOfCup(cup, fixtures) {
  const all = cup.stages
    .map(stage => ({ stage, own: fixtures.filter(x => x.stage === stage.stage) }))
    .filter(x => x.own.length > 0);
  return {
    all: all.map(({ stage, own }) => ({ name: stage.name, words: stageName(stage), fixtures: own })),
    current: Math.max(
      0,
      all.findLastIndex(x => x.stage.stage <= /** @type {Api.CupStage} */ (currentStage(cup)).stage)
    )
  };
}

/**
 * @param {CupPageProperties} properties
 * @param {Api.Cup} cup
 */
function fixturesPage(properties, cup) {
  if (cup.format.tournament) return schedulePage(properties, cup);
  const { where } = properties;
  if (!cup.stages.some(x => x.drawn))
    return titled(
      where,
      texts.fixtures.title,
      empty(texts.fixtures.none, texts.cup.noMatchesHelp, nextStep(where, 'draw'))
    );
  return el(FixturesPage, {
    where,
    roundsIn: fixtures => roundsOfCup(cup, fixtures),
    roundNote: (match, view) => (view === 'round' ? partOfRound : roundOfMatch)(cup, match)
  });
}

const forecastPage = ({ where }, cup) => titled(where, texts.cup.forecast.title, el(Forecast, { cup }));

const screenPage = (properties, cup) => (cup.format.tournament ? el(Screen, { cup }) : fixturesPage(properties, cup));

const posterPage = (properties, cup) =>
  cup.format.tournament
    ? div({ class: 'middle' }, divisionHeading(properties.where, texts.cup.poster.title), el(Poster, { cup }))
    : fixturesPage(properties, cup);

/** By the name in the address. The bracket stands in for the table and the positions. */
export const cupPages = {
  groups: groupsPage,
  fixtures: fixturesPage,
  forecast: forecastPage,
  screen: screenPage,
  poster: posterPage
};

/** @param {CupPageProperties} properties */
export function CupPage(properties) {
  const { where } = properties;
  const source = readCup(where);
  const missing = instead(source, texts.cup.theCup, 12);
  if (missing) return div({}, divisionHeading(where, '\u00a0'), missing);
  const page = Object.hasOwn(cupPages, where.page) ? cupPages[where.page] : bracketPage;
  return page(properties, source.data);
}
