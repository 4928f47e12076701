// The forms about one team: its name and ground, a move to another division, and new teams.
import { action, buttonRow, selectField, textField } from '../components/controls.js';
import { read } from '../components/data.js';
import { linkButton } from '../components/pieces.js';
import { Component, div, el, p } from '../components/elements.js';
import { phraseText } from '../components/phrases.js';
import { ask, send } from '../signed_in/outbox.js';
import { toLeague } from '../shared/route.js';
import { Form } from '../signed_in/forms.js';
import { divisionsOf, seasonPath } from '../signed_in/league_season.js';
import { longestName, readTeams } from '../setup/pasted_teams.js';
import { Editing, inTurn, publishedName, publishedText, refused } from '../signed_in/setup_pieces.js';
import { addTeams, Newcomers, setHomeGround, updateTeam } from './team_commands.js';
import { teamsField } from '../setup/teams_field.js';
import { texts as setupTexts } from '../setup/texts/setup.js';
import { texts } from './texts/teams.js';
import { Warnings } from '../signed_in/warnings.js';

/** @import { LeagueTeam } from '../signed_in/league_teams.js' */

/**
 * @typedef {object} Context What every form of Teams and clubs gets.
 * @property {any} where
 * @property {Api.LeagueSeason} season
 * @property {import('../signed_in/league_teams.js').LeagueTeam[]} teams
 * @property {(form: string) => void} open Shows another form; '' closes this one.
 * @property {() => void} close Closes it without asking.
 * @property {(text: string, next?: any) => void} done Closes it, and confirms with a next step.
 */

/** No ground has this id. */
const newGround = ' new';

/** @param {Context & {team: import('../signed_in/league_teams.js').LeagueTeam}} properties */
export function TeamForm({ where, season, team, open, close, done }) {
  const present = team.ground?.ground_id ?? '';
  const save = ({ name, ground, groundName }) =>
    inTurn([
      async () => (name.trim() === team.name ? undefined : updateTeam(team, { name: name.trim() })),
      async () => {
        if (ground === present) return undefined;
        const chosen = season.grounds.find(x => x.ground_id === ground);
        return setHomeGround(where, team, ground === newGround ? { name: groundName.trim() } : chosen);
      }
    ]);
  const draw = (values, change) =>
    el(
      Form,
      {
        save: () => save(values),
        cancel: close,
        done: () =>
          done(
            values.name.trim() === values.oldName
              ? texts.saved(values.oldName)
              : texts.renamed(values.oldName, values.name.trim())
          )
      },
      textField({
        label: texts.teamName,
        name: 'name',
        required: true,
        maxlength: Math.max(longestName, team.name.length),
        value: values.name,
        change: name => change({ name }),
        note: publishedName()
      }),
      selectField({
        label: texts.homeGround,
        name: 'ground',
        value: values.ground,
        options: [
          ['', texts.noGround],
          ...season.grounds.map(x => [x.ground_id, x.name]),
          [newGround, texts.newGround]
        ],
        change: ground => change({ ground })
      }),
      values.ground === newGround &&
        textField({
          label: setupTexts.groups.groundName,
          name: 'ground-name',
          required: true,
          maxlength: 100,
          value: values.groundName,
          change: groundName => change({ groundName }),
          note: publishedText()
        })
    );
  const link = (words, kind, ...names) => linkButton(words, toLeague(team.division.where, ...names), kind);
  // `team` may have its new name before the reply arrives, so the old one is kept with the values.
  const initial = { name: team.name, oldName: team.name, ground: present, groundName: '' };
  return div(
    { class: 'stack' },
    el(Editing, { initial, draw }),
    buttonRow(
      link(texts.squad, 'small', 'people', 'squads', team.team),
      destinationsOf(season).length > 1 && action(texts.move, () => open(`move ${team.id}`), 'small'),
      team.isListed &&
        !team.isWithdrawn &&
        linkButton(
          texts.withdraw,
          `${toLeague(team.division.where, 'discipline')}?${new URLSearchParams({ withdraw: `${team.division.where.league}/${team.team}` })}`,
          'small danger'
        )
    )
  );
}

/**
 * The divisions that a team can move to, with those that a large league's season leaves out.
 * @param {Api.LeagueSeason} season
 */
const destinationsOf = season =>
  season.omitted_competitions
    ? season.league.divisions
    : divisionsOf(season).map(x => ({ league: x.where.league, name: x.name }));

/**
 * The names of the teams whose places have been taken in a division. Only the history has them.
 * @param {import('../signed_in/league_season.js').DivisionView} division
 * @returns {string[]}
 */
function replacedNames(where, division) {
  const entries = read(`${seasonPath(where)}/history?kinds=TEAM_MOVE`).data?.entries ?? [];
  return entries
    .filter(x => x.leagues.at(-1) === division.where.league)
    .map(x => JSON.parse(x.text_phrase || '{}'))
    .filter(x => x.code === 'history.team-took-place')
    .map(x => x.parameters.other);
}

/**
 * The teams whose dates another team can take in a division: those that withdrew, the latest first,
 * and those that moved out, unless they have been replaced or merged.
 * @param {Api.LeagueSeason} season
 * @param {string} league
 * @param {LeagueTeam} entrant
 * @returns {{team: string, name: string, isWithdrawn: boolean}[]}
 */
export function vacanciesOf(where, season, league, entrant) {
  const division = divisionsOf(season).find(x => x.where.league === league);
  const rules = division?.entry.list?.rules;
  if (!division || !rules) return [];
  const withdrawn = rules.withdrawn.map(x => x.team).reverse();
  return [...withdrawn, ...rules.moved]
    .filter(team => team !== entrant.team && !rules.mergers.some(x => x.duplicate === team))
    .map(team => ({ team, name: division.names.get(team) ?? team, isWithdrawn: withdrawn.includes(team) }))
    .filter(x => !replacedNames(where, division).includes(x.name));
}

/**
 * The team.move that takes a team to a division; within its own division, it gets its matches.
 * @param {LeagueTeam} team
 * @param {string} to_league
 */
export const moveOf = (where, team, to_league, more = {}) => ({
  method: 'POST',
  path: `${seasonPath(where)}/team-moves`,
  body: /** @satisfies {Api.Request<'POST', '/v1/pyramids/{}/seasons/{}/team-moves'>} */ ({
    team: team.team,
    from_league: team.division.where.league,
    to_league,
    ...more
  }),
  label: team.name
});

/** Properties: those of Context, `team`, and `moved(text)`, which confirms the move. */
export class MoveForm extends Component {
  constructor(properties) {
    super(properties);
    this.state = { to: this.others()[0]?.league ?? '', replaces: null, reason: '', preview: null };
  }

  others() {
    const { season, team } = this.props;
    return destinationsOf(season).filter(x => x.league !== team.division.where.league);
  }

  render({ where, season, team, close, moved }, { to, replaces: chosen, reason, preview }) {
    const vacancies = vacanciesOf(where, season, to, team);
    const replaces = chosen ?? vacancies.find(x => x.isWithdrawn)?.team ?? '';
    const move = () => moveOf(where, team, to, { replaces, reason, preview: !preview });
    return el(
      Form,
      {
        save: () => (preview ? send(move()) : ask(move())),
        done: answer =>
          preview ? moved(phraseText(answer.phrase, answer.text)) : this.setState({ preview: answer, replaces }),
        submit: preview ? texts.confirmMove : texts.previewMove,
        cancel: close
      },
      selectField({
        label: texts.moveTo,
        name: 'division',
        value: to,
        options: this.others().map(x => [x.league, x.name]),
        change: league => this.setState({ to: league, replaces: null, preview: null })
      }),
      vacancies.length > 0 &&
        selectField({
          label: texts.dates,
          name: 'replaces',
          value: replaces,
          options: [...vacancies.map(x => [x.team, texts.takePlace(x.name)]), ['', texts.findDatesLater]],
          change: key => this.setState({ replaces: key, preview: null })
        }),
      textField({
        label: texts.reason,
        name: 'reason',
        maxlength: 200,
        value: reason,
        change: text => this.setState({ reason: text }),
        note: publishedText()
      }),
      preview && p({ class: 'hint move-preview', role: 'status' }, phraseText(preview.phrase, preview.text)),
      el(Warnings, { clashes: preview?.warnings })
    );
  }
}

/** @param {Context & {division: import('../signed_in/league_season.js').DivisionView}} properties */
export function NewTeamsForm({ where, season, teams, division, close, done }) {
  const draw = (pasted, change) => {
    const reading = readTeams(pasted.text, pasted.corrections, { isAddition: true });
    const added = reading.divisions.flatMap(x => x.teams);
    const newcomers = new Newcomers(where, season, teams);
    const shares = added.flatMap(x => {
      const ground = !x.ground && newcomers.groundOf(x);
      return ground ? [p({ class: 'quiet' }, texts.sharesGround(x.name, ground.name))] : [];
    });
    return el(
      Form,
      {
        save: async () =>
          reading.problems.length
            ? refused(reading.problems.join(' '))
            : addTeams(where, season, division, teams, added),
        done: () => done(texts.added(added.map(x => x.name))),
        submit: texts.addTeams,
        cancel: close
      },
      teamsField({ label: texts.newTeams, help: texts.newTeamsHelp, pasted, reading, change }),
      shares
    );
  };
  return el(Editing, { initial: { text: '', corrections: {} }, draw });
}
