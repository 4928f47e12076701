// The form that adds another league's divisions, names the combined league and stores its clubs.
import { checkField, numberField, pair, selectField, textField } from '../components/controls.js';
import { Component, el, fieldset, legend, li, strong, ul } from '../components/elements.js';
import { pyramidPath, refreshLeague, refreshLeagueList, teamId } from '../shared/league_data.js';
import { leaguePath } from '../shared/route.js';
import { withoutSeason } from '../shared/words.js';
import { texts as setupTexts } from '../setup/texts/setup.js';
import { refreshAccounts } from '../signed_in/catalogue.js';
import { Form } from '../signed_in/forms.js';
import { divisionsOf } from '../signed_in/league_season.js';
import { ask } from '../signed_in/outbox.js';
import { inTurn } from '../signed_in/setup_pieces.js';
import { texts as shared } from '../signed_in/texts/shared.js';
import { removeClub, saveClub } from '../teams/team_commands.js';
import { areClubsApart, detectedClubs, placeClub, proposedName } from './join_proposal.js';
import { texts } from './texts/joining.js';

/** @import { JoinedTeam } from './join_proposal.js' */

/**
 * A league that may be joined.
 * @typedef {object} Candidate
 * @property {string} pyramid
 * @property {Api.LeagueEntry[]} divisions Its entries in /v1/leagues.
 * @property {string} [token] Of its administrator, if that is another account.
 */

const usualTeamsMoving = 2;

/** @param {Api.League} league */
export const joinedPath = league =>
  /** @type {const} */ (`/v1/pyramids/${encodeURIComponent(league.pyramid)}/joined-leagues`);
/** @param {Api.League} league */
export const nameOf = league => league.settings?.name || league.divisions[0]?.name || league.pyramid;
/** @param {Api.LeagueEntry[]} divisions */
export const namesOf = divisions => divisions.map(x => x.name || x.league).join(', ');

/**
 * The teams that play in a candidate's divisions this season.
 * @param {Candidate} candidate
 * @param {string} host The key of the league that it joins.
 * @returns {Promise<JoinedTeam[]>} Without those of a division that cannot be read.
 */
async function fetchTeams({ divisions, token }, host) {
  /** @param {Api.LeagueEntry} division */
  const teamsIn = async ({ league, seasons }) => {
    const path = /** @type {const} */ (`${leaguePath({ league, season: seasons.at(-1) ?? '' })}fixtures`);
    const list = token
      ? await (await fetch(path, { headers: { Authorization: 'Bearer ' + token } })).json()
      : (await ask({ method: 'GET', path })).body;
    return (list.teams ?? [])
      .filter(x => !list.rules?.moved?.includes(x.team))
      .map(x => ({ id: teamId(host, league, x.team), name: x.name, league }));
  };
  return (await Promise.all(divisions.map(x => teamsIn(x).catch(() => [])))).flat();
}

/**
 * Stores detected clubs beside those that the joined leagues have. Gives an outcome.
 * @param {{name: string, teams: JoinedTeam[]}[]} clubs
 */
function storeClubs(where, clubs) {
  const store = async detected => {
    const stored = await ask({ method: 'GET', path: `${pyramidPath(where)}clubs` });
    if (!stored.ok) return stored;
    const { club, teams, emptied } = placeClub(detected, stored.body.clubs);
    if (teams.length < 2 || teams.length === club?.teams.length) return undefined;
    return inTurn([
      ...emptied.map(x => () => removeClub(where, x)),
      () => saveClub(where, club ?? {}, { name: club?.name ?? detected.name, teams })
    ]);
  };
  return inTurn(clubs.map(x => () => store(x)));
}

/**
 * @typedef {{where: any, season: Api.LeagueSeason, candidate: Candidate, done: Function,
 *   cancel: Function}} JoinFormProperties
 */

/**
 * Properties: `where`, `season` (a LeagueSeason), `candidate`, `done(text)`, `cancel()`.
 * @extends {Component<JoinFormProperties>}
 */
export class JoinForm extends Component {
  constructor(properties) {
    super(properties);
    const { season, candidate } = properties;
    const lowest = divisionsOf(season).reduce((x, y) => (y.entry.division.tier >= x.entry.division.tier ? y : x));
    const moving = String(lowest.entry.list?.rules?.relegated || usualTeamsMoving);
    const names = [...season.league.divisions, ...candidate.divisions].map(x => x.name);
    this.state = {
      name: proposedName(nameOf(season.league), names),
      /** @type {{name: string, teams: JoinedTeam[]}[] | null} Null until the other league's teams are known. */
      clubs: null,
      keepsApart: Boolean(season.league.settings?.separate_club_teams),
      rows: candidate.divisions.map((x, i, all) => ({
        league: x.league,
        name: withoutSeason(x.name || x.league),
        upper: all[i - 1]?.league ?? lowest.entry.division.league,
        up: moving,
        down: moving,
        tier: '1',
        age_group: ''
      }))
    };
    this.detection = this.detectClubs();
  }

  async detectClubs() {
    const { season, candidate } = this.props;
    const { pyramid } = season.league;
    const own = divisionsOf(season).flatMap(({ where: { league }, teams }) =>
      teams.map(x => ({ id: teamId(pyramid, league, x.team), name: x.name, league }))
    );
    const clubs = detectedClubs([...own, ...(await fetchTeams(candidate, pyramid))]);
    this.setState(x => ({ clubs, keepsApart: x.keepsApart || areClubsApart(clubs) }));
    return clubs;
  }

  /** The rows as Divisions. One that is promoted into another takes its tier and age group from it. */
  divisions() {
    /** @type {(Pick<Api.Division, 'league' | 'tier'> & Api.Given<Api.Division>)[]} */
    const all = [...this.props.season.league.divisions];
    for (const { league, name, upper, up, down, tier, age_group: ageGroup } of this.state.rows) {
      const above = all.find(x => x.league === upper);
      all.push({
        league,
        name: name.trim(),
        tier: above ? above.tier + 1 : Number(tier),
        age_group: above ? above.age_group : ageGroup.trim(),
        ...(above ? { promotion: { league: upper, up: Number(up), down: Number(down) } } : {})
      });
    }
    return all.slice(-this.state.rows.length);
  }

  /** Not through the outbox, which would store the token. */
  async save() {
    const { where, season, candidate } = this.props;
    const clubs = await this.detection;
    const body = {
      joining: candidate.pyramid,
      token: candidate.token,
      divisions: this.divisions(),
      name: this.state.name.trim(),
      separate_club_teams: this.state.keepsApart
    };
    const outcome = await ask({ method: 'POST', path: joinedPath(season.league), body });
    // The leagues stay joined if this fails, so it is reported with the confirmation.
    this.lacksClubs = outcome.ok && !(await storeClubs(where, clubs)).ok;
    refreshLeagueList();
    refreshAccounts();
    refreshLeague();
    return outcome;
  }

  fields(row, index) {
    const { rows } = this.state;
    const field = name => ({
      label: texts[name],
      name: `${name}-${index}`,
      value: row[name],
      change: value => this.setState({ rows: rows.map(x => (x === row ? { ...x, [name]: value } : x)) })
    });
    const above = [...this.props.season.league.divisions, ...rows.slice(0, index)];
    return fieldset(
      { class: 'group', key: row.league },
      legend({}, namesOf([this.props.candidate.divisions[index]])),
      textField({ ...field('name'), required: true, maxlength: 100 }),
      selectField({
        ...field('upper'),
        options: [...above.map(x => [x.league, texts.below(withoutSeason(x.name))]), ['', texts.noPromotion]]
      }),
      row.upper
        ? pair(numberField({ ...field('up'), required: true }), numberField({ ...field('down'), required: true }))
        : pair(numberField({ ...field('tier'), required: true }), textField({ ...field('age_group'), maxlength: 20 }))
    );
  }

  clubFields() {
    const { clubs, keepsApart } = this.state;
    if (!clubs?.length) return null;
    const names = club => shared.listed([...new Set(club.teams.map(x => x.name))]);
    return fieldset(
      { class: 'group' },
      legend({}, texts.clubs),
      ul({ class: 'plain' }, ...clubs.map(x => li({ key: x.name }, strong({}, x.name), `: ${names(x)}`))),
      checkField({
        label: setupTexts.groups.separate,
        name: 'separate_club_teams',
        value: keepsApart,
        change: value => this.setState({ keepsApart: value })
      })
    );
  }

  /** @param {this['props']} properties */
  render({ done, cancel }, { name, rows }) {
    return el(
      Form,
      {
        save: () => this.save(),
        done: league =>
          done(
            [texts.joined(namesOf(rows), nameOf(league)), this.lacksClubs && texts.clubsNotSaved]
              .filter(Boolean)
              .join(' ')
          ),
        submit: texts.join,
        cancel
      },
      textField({
        label: texts.leagueName,
        name: 'league-name',
        value: name,
        required: true,
        maxlength: 100,
        change: value => this.setState({ name: value })
      }),
      ...rows.map((row, i) => this.fields(row, i)),
      this.clubFields(),
      ul({ class: 'plain' }, ...texts.consequences.map(x => li({}, x)))
    );
  }
}
