// The office of a league: what there is to do, by what it is about.
import {
  a,
  button,
  div,
  el,
  h2,
  li,
  p,
  section,
  span,
  strong,
  ul
} from '../components/elements.js';
import { headers } from '../components/account.js';
import { read } from '../components/data.js';
import { crest } from '../league_pieces.js';
import { heading, icon, notice } from '../components/pieces.js';
import { leaguePath, to, toLeague } from '../route.js';
import { money } from '../words.js';
import { catalogue, isOfficial, leagueOf, may, me } from './catalogue.js';
import { CalendarLink } from './calendar_link.js';
import { ImportBox } from './import_box.js';
import { texts } from './texts.js';
import { Offers } from './transfers.js';

/** What has a page, or a place on one, of its own. */
const elsewhere = new Set([
  'result.create',
  'result.correct',
  'result.withdraw',
  'result.report',
  'fixture.request',
  'lineup.report',
  'match.report',
  'player.register',
  'player.approve',
  'fixturelist.generate',
  'account.create',
  'account.update',
  'account.invite',
  'account.setmail',
  'account.unlock',
  'account.setpassword',
  'token.revoke',
  'league.configure',
  'league.reserve',
  'site.update',
  'person.hide',
  'pyramid.create',
  'season.next',
  'decision.undo',
  // A club's, and an import's own.
  'fixture.request',
  'import.record'
]);

/** In the order in which a secretary looks for them; what is new comes behind. */
const usual = [
  'table.adjust',
  'team.withdraw',
  'fixture.add',
  'season.close',
  'team.create',
  'player.add',
  'transfer.in',
  'transfer.out',
  'player.suspend',
  'team.fine',
  'sponsor.create',
  'desk.update',
  'league.update',
  'season.update',
  'season.reopen',
  'season.remove',
  'team.merge'
];

const placeOf = x => (usual.includes(x.name) ? usual.indexOf(x.name) : usual.length);

/** Messages that can be begun with nothing but the league and the season known. */
const isWhole = x => x.method !== 'GET' && x.inPath.every(y => y === 'league' || y === 'season');

/** CSV that a spreadsheet program here opens right. */
const sheetPath = (where, name) =>
  `${leaguePath(where)}${name}?locale=${encodeURIComponent(navigator.language || 'en')}`;

/** A link cannot show who asks. */
async function save(path, name) {
  const reply = await fetch(path, { headers: headers() });
  if (!reply.ok) return;
  const link = document.createElement('a');
  link.href = URL.createObjectURL(await reply.blob());
  link.download = name;
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), 60000);
}

const tile = (href, title, help, drawing) =>
  a(
    { class: 'office-tile', href, key: title },
    icon(...drawing),
    span({}, strong({}, title), span({ class: 'quiet' }, help))
  );

function Sponsors({ where, names }) {
  const all = read(leagueOf(where) + 'sponsors').data?.sponsors ?? [];
  if (!all.length) return null;
  return section(
    { class: 'card sponsors' },
    h2({}, texts.office.sponsors),
    ul(
      { class: 'actions' },
      ...all.map(x =>
        li(
          { key: x.sponsor },
          a({ href: toLeague(where, 'do', 'sponsor.update', `sponsor=${x.sponsor}`) }, x.name),
          span(
            { class: 'quiet' },
            texts.office.deal(money(x.amount_per_season), names.get(x.team) ?? x.team)
          )
        )
      )
    )
  );
}

export function OfficePage({ where }) {
  const known = catalogue();
  const about = { league: where.league };
  const list = read(leaguePath(where) + 'fixtures').data;
  const offered = [...known.values()]
    .filter(x => x.name !== (list?.complete ? 'season.close' : 'season.reopen'))
    .filter(
      x => !elsewhere.has(x.name) && may(x.name, about) && (isWhole(x) || usual.includes(x.name))
    )
    .sort((x, y) => placeOf(x) - placeOf(y));
  const teams = list?.teams ?? [];
  const names = new Map(teams.map(x => [x.team, x.name]));
  const official = isOfficial(me(), where.league);
  if (me() && !official)
    return div(
      {},
      heading(texts.office.title),
      notice('empty', texts.form.notAllowed, texts.form.askOfficial)
    );
  return div(
    { class: 'office' },
    heading(texts.office.title),
    el(Offers, { where, names }),
    div(
      { class: 'office-tiles' },
      tile(toLeague(where, 'weekend'), texts.weekend.title, texts.office.weekend, [
        'M5 5h14v15H5z',
        'M8 12l3 3 5-6'
      ]),
      tile(toLeague(where, 'accounts'), texts.accounts.title, texts.office.accounts, [
        'M9 5a3.5 3.5 0 1 0 .01 0',
        'M3 20c0-4 2.5-6 6-6s6 2 6 6',
        'M17 8v6',
        'M14 11h6'
      ]),
      tile(toLeague(where, 'history'), texts.history.title, texts.office.history, [
        'M4 12a8 8 0 1 0 3-6.2',
        'M4 4v4h4',
        'M12 8v5l3 2'
      ]),
      tile(toLeague(where, 'mend'), texts.mend.title, texts.office.mend, [
        'M5 5h14v15H5z',
        'M9 3v4',
        'M15 3v4',
        'M9 16l6-6'
      ]),
      tile(toLeague(where, 'site'), texts.site.title, texts.site.about, [
        'M3 5h18v14H3z',
        'M3 9h18',
        'M6.5 7h.01',
        'M7 13h6'
      ]),
      tile(
        to('office', 'next', where.league, where.season),
        texts.newLeague.next,
        texts.office.next,
        ['M5 5h14v15H5z', 'M9 3v4', 'M15 3v4', 'M9 13h6', 'M13 10l3 3-3 3']
      ),
      tile(to('office', 'new'), texts.newLeague.title, texts.office.newLeague, [
        'M12 5v14',
        'M5 12h14'
      ])
    ),
    section(
      { class: 'card' },
      h2({}, texts.office.decide),
      ul(
        { class: 'actions' },
        ...offered.map(x =>
          li(
            { key: x.name },
            a({ href: toLeague(where, 'do', x.name) }, texts.actions[x.name]?.title ?? x.summary),
            texts.actions[x.name]?.help && span({ class: 'quiet' }, texts.actions[x.name].help)
          )
        )
      )
    ),
    section(
      { class: 'card' },
      h2({}, texts.office.clubs),
      ul(
        { class: 'club-list' },
        ...teams.map(x =>
          li(
            { key: x.team },
            a({ href: toLeague(where, 'team', x.team, 'squad') }, crest(x.team, x.name, 22), x.name)
          )
        )
      )
    ),
    el(Sponsors, { where, names }),
    section(
      { class: 'card' },
      h2({}, texts.office.files),
      p(
        {},
        ...['table.csv', 'fixtures.csv', 'results.csv'].flatMap((x, i) => [
          i ? ' · ' : '',
          button(
            {
              type: 'button',
              class: 'link',
              onClick: () => save(sheetPath(where, x), `${where.league}-${where.season}-${x}`)
            },
            texts.office[x]
          )
        ])
      ),
      el(CalendarLink, { where })
    ),
    el(ImportBox, { where }),
    me()?.role === 'OPERATOR' && p({}, a({ href: to('cluster') }, texts.office.cluster))
  );
}
