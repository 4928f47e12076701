// Set-up's clubs and grounds: what is proposed, and the fields to change it.
import { action, buttonRow, selectField, textField } from '../components/controls.js';
import { details, div, fieldset, h2, legend, li, p, strong, summary, ul } from '../components/elements.js';
import { drawKey } from '../signed_in/outbox.js';
import { numberOptions, publishedName, teamChooser } from '../signed_in/setup_pieces.js';
import { withGroup, withMembers, withoutGroup } from './team_groups.js';
import { texts as setupTexts } from './texts/setup.js';
import { texts as sharedTexts } from '../signed_in/texts/shared.js';

const texts = setupTexts.groups;
const mostPitches = 32;

/** The number of a ground's pitches. */
export const pitchesField = (name, count, change) =>
  selectField({
    label: texts.pitches,
    name,
    value: String(count),
    options: numberOptions(1, Math.max(mostPitches, count)),
    change: value => change(Number(value))
  });

const words = {
  club: {
    title: texts.clubs,
    none: texts.noClubs,
    change: texts.changeClubs,
    add: texts.addClub,
    name: texts.clubName,
    unnamed: texts.newClub
  },
  ground: {
    title: texts.grounds,
    none: texts.noGrounds,
    change: texts.changeGrounds,
    add: texts.addGround,
    name: texts.groundName,
    unnamed: texts.newGround
  }
};

/**
 * @typedef {object} Properties
 * @property {'club' | 'ground'} kind
 * @property {import('./team_groups.js').Group[]} groups
 * @property {string[]} teams All names.
 * @property {any} [option] Another field, shown below the groups.
 * @property {import('./team_groups.js').GroupEdits} edits
 * @property {(edits: import('./team_groups.js').GroupEdits) => void} change
 */

/** @param {Properties} properties */
function groupFields({ kind, teams, edits, change }, group, i) {
  const title = group.name || words[kind].unnamed;
  const set = fields => change(withGroup(edits, group.id, fields));
  const choose = chosen => {
    const left = group.teams.filter(x => !chosen.includes(x));
    const kept = withMembers(withGroup(edits, group.id, { name: group.name }), chosen, group.id);
    change(withMembers(kept, left, ''));
  };
  return fieldset(
    { class: 'group', key: group.id },
    legend({}, title),
    textField({
      label: words[kind].name,
      name: `${kind}-${i}-name`,
      required: group.teams.length > 0,
      maxlength: 100,
      value: group.name,
      change: name => set({ name }),
      note: publishedName()
    }),
    teamChooser({
      name: `${kind}-${i}-teams`,
      of: title,
      teams: teams.map(x => ({ id: x, name: x })),
      chosen: group.teams,
      change: choose
    }),
    kind === 'ground' && pitchesField(`ground-${i}-pitches`, group.pitches, x => set({ pitches: x })),
    action(sharedTexts.remove(title), () => change(withoutGroup(edits, group)), 'small')
  );
}

/** @param {Properties} properties */
export function groupEditor(properties) {
  const { kind, groups, edits, change } = properties;
  const isAdded = group => group.id.startsWith('added ');
  const shared = groups.filter(x => x.teams.length > 1 && !isAdded(x));
  const proposed = groups.filter(x => !isAdded(x) && (kind === 'ground' || x.teams.length > 1 || x.isEdited));
  const added = groups.filter(isAdded);
  const fields = group => groupFields(properties, group, groups.indexOf(group));
  const line = x =>
    li(
      { key: x.id },
      strong({}, kind === 'ground' ? texts.withPitches(x.name, x.pitches) : x.name),
      ': ',
      sharedTexts.listed(x.teams)
    );
  const add = () => change(withGroup(edits, `added ${drawKey()}`, { name: '' }));
  return div(
    { class: `card stack ${kind}s` },
    h2({}, words[kind].title),
    shared.length > 0 && ul({ class: 'rows' }, ...shared.map(line)),
    !shared.length && !added.length && p({}, words[kind].none),
    kind === 'ground' && p({ class: 'quiet' }, texts.groundsHelp),
    proposed.length > 0 &&
      details({}, summary({}, words[kind].change), div({ class: 'stack' }, ...proposed.map(fields))),
    properties.option,
    added.map(fields),
    buttonRow(action(words[kind].add, add, 'small'))
  );
}
