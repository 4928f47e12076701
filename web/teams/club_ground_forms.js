// The forms of one club and of one ground. One with revision 0 is created when it is saved.
import { action, buttonRow, problem, selectField, textField } from '../components/controls.js';
import { Component, div, el, fieldset, legend } from '../components/elements.js';
import { closureTimesFields, savedTimes } from '../calendar/closure_times.js';
import { dateRanges } from '../calendar/date_fields.js';
import { Form } from '../signed_in/forms.js';
import { pitchesField } from '../setup/group_editor.js';
import { Editing, inTurn, publishedName, publishedText, teamChooser } from '../signed_in/setup_pieces.js';
import { clearStadiums, removeClub, removeGround, saveClub, saveGround } from './team_commands.js';
import { pitchNames } from '../setup/team_groups.js';
import { texts as setupTexts } from '../setup/texts/setup.js';
import { texts } from './texts/teams.js';

/** @import { LeagueTeam } from '../signed_in/league_teams.js' */

/** @typedef {import('./team_forms.js').Context} Context */

/** Properties: `words`, `question`, `remove()`, which gives an outcome, and `done()`. */
class RemoveButton extends Component {
  async remove() {
    if (!confirm(this.props.question)) return;
    const outcome = await this.props.remove();
    if (outcome.ok) this.props.done();
    else this.setState({ wrong: outcome.body.detail });
  }

  render({ words }, { wrong }) {
    return [buttonRow(action(words, () => this.remove(), 'small danger')), problem(wrong)];
  }
}

const nameField = (label, values, change, note) =>
  textField({
    label,
    name: 'name',
    required: true,
    maxlength: 100,
    value: values.name,
    change: name => change({ name }),
    note
  });

/** @param {LeagueTeam[]} teams */
const teamsField = (of, teams, values, change) =>
  fieldset(
    {},
    legend({}, texts.teams),
    teamChooser({
      name: 'teams',
      of,
      teams,
      chosen: values.teams,
      change: x => change({ teams: x })
    })
  );

/** @param {Context & {club: Api.Club}} properties */
export function ClubForm({ where, teams, club, close, done }) {
  const draw = (values, change) =>
    el(
      Form,
      {
        save: () => saveClub(where, values.before, { name: values.name.trim(), teams: values.teams }),
        done: () => done(texts.saved(values.name)),
        cancel: close
      },
      nameField(setupTexts.groups.clubName, values, change, publishedName()),
      teamsField(values.name || setupTexts.groups.newClub, teams, values, change)
    );
  return div(
    { class: 'stack' },
    el(Editing, { initial: { ...club, before: club }, draw }),
    club.revision > 0 &&
      el(RemoveButton, {
        words: texts.removeClub,
        question: texts.askRemoveClub(club.name),
        remove: () => removeClub(where, club),
        done: () => done(texts.removed(club.name))
      })
  );
}

/**
 * A ground's closures as one list. An empty `pitch` is the whole ground.
 * @param {Api.Ground} ground
 */
const closuresOf = ground => [...ground.closed, ...ground.closed_pitches.map(x => ({ ...x.dates, pitch: x.pitch }))];

/**
 * The same list as the fields of a ground. `closed_pitches` is left out while it stays empty,
 * because a server refuses it until its upgrade is finished.
 * @param {Api.Ground} before
 */
function closureFields(closures, before) {
  const datesOf = ({ start, end, reason, times }) => ({ start, end, reason, ...savedTimes(times) });
  const ofPitches = closures.filter(x => x.pitch).map(x => ({ pitch: x.pitch, dates: datesOf(x) }));
  return {
    closed: closures.filter(x => !x.pitch).map(datesOf),
    ...(ofPitches.length + before.closed_pitches.length > 0 ? { closed_pitches: ofPitches } : {})
  };
}

/** Without those of pitches that the form has removed. */
const shownClosures = ({ closures, pitches }) => closures.filter(x => !x.pitch || pitches.includes(x.pitch));

function closuresField(values, change) {
  const { pitches } = values;
  const pitchField = (closure, set, name) =>
    (pitches.length > 1 || closure.pitch) &&
    selectField({
      label: texts.closedPart,
      name: `${name}-pitch`,
      value: closure.pitch ?? '',
      options: [['', texts.wholeGround], ...pitches.map(x => [x, x])],
      change: pitch => set({ ...closure, pitch })
    });
  return fieldset(
    {},
    legend({}, texts.closed),
    dateRanges({
      name: 'closed',
      ranges: shownClosures(values),
      add: texts.addClosed,
      hasReason: true,
      above: pitchField,
      below: (closure, set, name) =>
        closureTimesFields({ name, times: closure.times, change: times => set({ ...closure, times }) }),
      change: closures => change({ closures })
    })
  );
}

/** @param {Context & {ground: Api.Ground}} properties */
export function GroundForm({ where, teams, ground, close, done }) {
  const save = values => {
    const { before, name, address, pitches, teams: chosen } = values;
    const closures = closureFields(shownClosures(values), before);
    const left = teams.filter(x => before.teams.includes(x.id) && !chosen.includes(x.id));
    const fields = { name: name.trim(), address: address.trim(), pitches, ...closures, teams: chosen };
    return inTurn([() => saveGround(where, before, fields), () => clearStadiums(left)]);
  };
  const draw = (values, change) =>
    el(
      Form,
      { save: () => save(values), done: () => done(texts.saved(values.name)), cancel: close },
      nameField(setupTexts.groups.groundName, values, change, publishedText()),
      textField({
        label: texts.address,
        name: 'address',
        maxlength: 200,
        value: values.address,
        change: address => change({ address }),
        note: publishedText()
      }),
      pitchesField('pitches', values.pitches.length || 1, count =>
        change({ pitches: pitchNames(count, values.before.pitches) })
      ),
      teamsField(values.name || setupTexts.groups.newGround, teams, values, change),
      closuresField(values, change)
    );
  return div(
    { class: 'stack' },
    el(Editing, { initial: { ...ground, closures: closuresOf(ground), before: ground }, draw }),
    ground.name &&
      el(RemoveButton, {
        words: texts.removeGround,
        question: texts.askRemoveGround(ground.name),
        remove: () => removeGround(where, ground, teams),
        done: () => done(texts.removed(ground.name))
      })
  );
}
