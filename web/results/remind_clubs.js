// The button that emails a match's clubs about its missing result.
import { action } from '../components/controls.js';
import { a, Component, span } from '../components/elements.js';
import { isScheduled } from '../shared/match_rules.js';
import { sendsMail } from '../signed_in/catalogue.js';
import { deskOf } from '../signed_in/desk.js';
import { send } from '../signed_in/outbox.js';
import { reminderOutcomes } from '../signed_in/reminder_outcomes.js';
import { texts } from '../signed_in/texts/office.js';
import { localMinute } from '../shared/league_time.js';
import { today } from '../signed_in/weeks.js';
import { leaguePath, toLeague } from '../shared/route.js';
import { titleOf } from '../fixtures/league_matches.js';
import { administers, managesMatches } from '../signed_in/committee.js';

/** @typedef {import('../fixtures/league_matches.js').LeagueMatch} LeagueMatch */
/** @typedef {{team: string, outcome: string}} Reminder */

/** How long after kick-off a match is taken to be over. */
const matchLengthMs = 2 * 60 * 60 * 1000;

/** @param {{date: string, time: string}} match */
const isOver = ({ date, time }) =>
  date < today() || (Boolean(time) && `${date} ${time}` < localMinute(Date.now() - matchLengthMs));

/** @param {LeagueMatch} item */
function teamsWithoutReport({ division, match }) {
  const report = deskOf(division.where)?.reports.find(x => x.number === match.number);
  return ['home', 'away'].filter(side => !report?.[side]).map(side => match[side]);
}

/** @typedef {{item: LeagueMatch}} RemindClubsProperties */

/**
 * Property: `item`, a LeagueMatch. Shows nothing unless its result is overdue and email is on.
 * @extends {Component<RemindClubsProperties>}
 */
export class RemindClubs extends Component {
  constructor(properties) {
    super(properties);
    /** @type {{reminders: Reminder[], refusal: string}} */
    this.state = { reminders: [], refusal: '' };
    this.isSending = false;
  }

  /** @param {string[]} teams */
  async remind(teams) {
    if (this.isSending) return;
    this.isSending = true;
    const { item } = this.props;
    const { ok, body } = await send({
      method: 'POST',
      path: `${leaguePath(item.division.where)}fixtures/${item.match.number}/reminders`,
      body: { teams },
      label: texts.mail.remindAbout(titleOf(item))
    });
    this.isSending = false;
    this.setState(ok ? { reminders: body.reminders, refusal: '' } : { refusal: body.detail });
  }

  /** @param {this['props']} properties */
  render({ item }, { reminders, refusal }) {
    const { where, names } = item.division;
    if (!sendsMail() || !managesMatches(where) || !isScheduled(item.match) || !isOver(item.match)) return null;
    const teams = teamsWithoutReport(item);
    if (teams.length === 0) return null;
    return [
      action(texts.mail.remind, () => this.remind(teams), 'small', {
        'aria-label': texts.mail.remindAbout(titleOf(item))
      }),
      refusal
        ? span({ class: 'bad-words', role: 'alert' }, refusal)
        : reminders.length > 0 &&
          span(
            { role: 'status' },
            reminderOutcomes(reminders, names),
            administers(where) &&
              reminders.some(x => x.outcome === 'NO_ADDRESS') && [
                ' ',
                a({ href: toLeague(where, 'accounts') }, texts.mail.addAddress)
              ]
          )
    ];
  }
}
