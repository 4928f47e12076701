// The generated form of a message in `texts.actions`: #/league/LEAGUE/SEASON/do/NAME/field=value/…
import { a, button, div, el, p, Component } from '../components/elements.js';
import { Warnings } from '../signed_in/warnings.js';
import { read } from '../components/data.js';
import { texts as frameTexts } from '../components/language.js';
import { empty, heading, instead, linkButton } from '../components/pieces.js';
import { phraseText } from '../components/phrases.js';
import { divisionHeading, divisionName } from '../shared/division_heading.js';
import { leaguePath, toLeague } from '../shared/route.js';
import { catalogue, isOfficial, leagueOf, may, me, squadOf } from '../signed_in/catalogue.js';
import { nameOfField } from '../forms/names.js';
import { CatalogueForm } from './form.js';
import { InvitationLink } from '../accounts/invitation.js';
import { texts } from '../signed_in/texts/office.js';
import { withoutWindows } from '../money/transfers.js';
import { undoInstead } from '../rollover/undo_offer.js';
import { pairOf } from '../signed_in/matches.js';

/** The messages that remove or end something. */
const destructive = ['season.remove', 'season.close', 'team.withdraw', 'team.merge', 'player.delete', 'text.strike'];

/** "number=12" of the address as fields; numbers stay texts, as paths have them. */
const presetOf = parts =>
  Object.fromEntries(parts.map(x => [x.slice(0, x.indexOf('=')), x.slice(x.indexOf('=') + 1)]).filter(x => x[0]));

/** What the fields of a league choose from. */
export function contextOf(where) {
  const list = where.season ? read(`${leaguePath(where)}fixtures`).data : null;
  const names = new Map((list?.teams ?? []).map(x => [x.team, x.name]));
  const sponsors = may('sponsor.update', where) ? read(`${leagueOf(where)}sponsors`).data : null;
  return {
    league: where.league,
    teams: list?.teams ?? [],
    sponsors: sponsors?.sponsors ?? [],
    matches: (list?.fixtures ?? []).map(x => ({
      number: x.number,
      date: x.date,
      score: x.score,
      stage: x.stage,
      words: pairOf(names, x)
    }))
  };
}

/** What is there already, of a message that changes a part of it. */
function presentOf(operation, preset) {
  if (operation.method !== 'PATCH') return { data: {} };
  const inPath = name => encodeURIComponent(preset[name] ?? '');
  const filled = operation.path.replace(/\{(\w+)\}/gu, (_, name) => inPath(name));
  if (operation.name === 'player.update') {
    const team = read(filled.replace(/\/players\/.*$/u, ''));
    const player = team.data?.squad.find(x => String(x.shirt_number) === preset.shirt_number);
    return player ? { data: { player } } : team.data ? { data: {} } : team;
  }
  if (operation.name === 'sponsor.update') {
    const list = read(filled.replace(/\/[^/]*$/u, ''));
    return list.data ? { data: list.data.sponsors.find(x => x.sponsor === preset.sponsor) ?? {} } : list;
  }
  if (operation.name === 'fixture.update') {
    const list = read(filled.replace(/\/[^/]*$/u, ''));
    const { date, time, ground, round } = list.data?.fixtures.find(x => String(x.number) === preset.number) ?? {};
    return list.data ? { data: { date, time, ground, round } } : list;
  }
  if (operation.name === 'season.update') {
    const list = read(filled + '/fixtures');
    if (!list.data) return list;
    const { league_name, rules } = list.data;
    const points = rules.rule_set === 'standard' ? { win: 3, draw: 1, loss: 0 } : undefined;
    return { data: { league_name, time_zone: rules.time_zone, rules: { points, ...rules } } };
  }
  return read(filled);
}

/** @param {{league: any, teams: Api.TeamRef[], sponsors: Api.SponsorDetails[], matches: any[]}} context */
const shownPreset = (preset, context) =>
  Object.entries(preset)
    .filter(([name]) => !['league', 'season', 'player'].includes(name))
    .map(([name, value]) => {
      if (name === 'shirt_number')
        return squadOf(context, preset.team).find(x => String(x[name]) === value)?.name ?? value;
      if (name === 'sponsor') return context.sponsors.find(x => x[name] === value)?.name ?? value;
      const known =
        context.teams.find(x => x.team === value)?.name ??
        (name === 'number' ? context.matches.find(x => String(x.number) === value)?.words : undefined);
      return `${nameOfField(name)}: ${known ?? value}`;
    })
    .join(' · ');

/** To where the form is offered. */
function wayBack(where, name, team) {
  const link = (words, ...names) => a({ class: 'more', href: toLeague(where, ...names) }, words);
  if (team && name === 'transfer.propose') return link(texts.back.offers, 'team', team, 'transfers');
  if (team) return link(texts.back.squad, 'team', team, 'squad');
  if (!isOfficial(me(), where.league)) return link(texts.back.table, 'table');
  // The start page opens the newest season that is left.
  if (name === 'season.remove') return a({ class: 'more', href: '/' }, frameTexts.frame.toStart);
  if (name.startsWith('account.')) return link(texts.back.people, 'people');
  if (/^(result\.|fixture\.update)/u.test(name)) return link(texts.back.weekend, 'weekend');
  return link(texts.back.settings, 'settings');
}

/** Each address has a form and an answer of its own. */
const toStart = () => linkButton(frameTexts.frame.toStart, '/');

export const ActionPage = ({ where }) => el(Action, { where, key: where.rest.join('/') });

class Action extends Component {
  constructor(properties) {
    super(properties);
    this.state = { answer: null };
  }

  render({ where }, { answer }) {
    const [name = '', ...parts] = where.rest;
    const said = Object.hasOwn(texts.actions, name) ? texts.actions[name] : undefined;
    const operation = said && catalogue().get(name);
    /** @type {Record<string, string>} */
    const preset = { league: where.league, season: where.season, ...presetOf(parts) };
    const title = said?.title ?? texts.office.title;
    if (!operation) {
      const document = read('/openapi.json');
      return div(
        {},
        heading(title),
        instead(document, texts.form.theForm, 4) ?? empty(texts.form.unknown, texts.form.noSuch, toStart())
      );
    }
    if (!may(name, preset))
      return div({}, heading(title), empty(texts.form.notAllowed, texts.form.askOfficial, toStart()));
    const back = wayBack(where, name, preset.team);
    if (answer)
      return div(
        { class: 'narrow' },
        heading(title),
        div(
          { class: 'card', role: 'status' },
          p({}, phraseText(answer.phrase, answer.text) || texts.form.done),
          el(Warnings, { clashes: answer.warnings }),
          answer.invitation_code && el(InvitationLink, { account: answer }),
          said.again &&
            button(
              {
                type: 'button',
                class: 'button main again',
                onClick: () => this.setState({ answer: null })
              },
              said.again
            ),
          p({}, back)
        )
      );
    const present = presentOf(operation, preset);
    const context = contextOf(where);
    const missing = present.data ? null : instead(present, texts.form.theForm, 4);
    // Only what the message has is its own.
    const asked = new Set(operation.fields.map(x => x.name));
    const own = Object.fromEntries(Object.entries(preset).filter(([x]) => asked.has(x)));
    return div(
      { class: 'narrow' },
      asked.has('season') ? divisionHeading(where, title) : heading(title),
      missing ??
        (name.startsWith('transfer.') ? withoutWindows(where) : null) ??
        div(
          { class: 'card' },
          said.help && p({ class: 'quiet' }, said.help),
          name === 'season.remove' && undoInstead(where),
          shownPreset(preset, context) && p({ class: 'preset' }, shownPreset(preset, context)),
          el(CatalogueForm, {
            operation,
            preset: own,
            initial: present.data,
            context,
            submit: said.destroy?.(divisionName(where), where.season) ?? said.submit,
            isDestructive: destructive.includes(name),
            done: body => {
              this.setState({ answer: body });
              document.getElementById('heading')?.focus();
            }
          })
        ),
      p({}, back)
    );
  }
}
