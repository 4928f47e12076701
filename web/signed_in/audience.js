// Tells people who will see the text that they type into a field.
import { span } from '../components/elements.js';
import { catalogue } from './catalogue.js';
import { texts } from './texts/office.js';

/** Fields of commands that carry no mark themselves, but are stored in a field that is public. */
const publicNames =
  /^(?:(?:team|sponsor)\.\w+\.name|player\.update\.player\.name|.*\.(?:short_name|league_name|time_zone|round))$/u;

/**
 * The note for a text field of a message. Whether the text is published comes from the catalogue;
 * `texts.audience.fields` only names the readers more exactly.
 * @param {string} message Such as "table.adjust".
 * @param {(string | number)[]} path Such as ['player', 'name']; numbers are positions in lists.
 */
export function audienceNote(message, ...path) {
  const names = path.filter(x => typeof x === 'string');
  let fields = catalogue().get(message)?.fields;
  /** @type {import('./operations.js').Field | undefined} */
  let field;
  for (const name of names) {
    field = fields?.find(x => x.name === name);
    fields = (field?.item ?? field)?.fields;
  }
  if (!field) return null;
  const { audience } = texts;
  const key = [message, ...names].join('.');
  const visibility = field.visibility ?? (publicNames.test(key) ? 'PUBLIC_VALUE' : 'PRIVATE_TEXT');
  const exact = audience.fields[visibility] ?? {};
  return note(exact[key] ?? exact[names.join('.')] ?? audience[visibility]);
}

/**
 * A note in other words, for text that is not a field of a message.
 * @param {string} words
 */
export const note = words => span({ class: 'quiet audience' }, words);
