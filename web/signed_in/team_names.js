// What the names of teams and divisions say: the age group, and which teams belong to one club.
import { keyOf } from './keys.js';

/** A name without case, accents and punctuation, for comparing. Vowel signs, as in Hindi or Thai, stay. */
export const comparable = name =>
  name
    .normalize('NFD')
    .toLowerCase()
    .replace(/[\u0300-\u036f'’‘"“”.]|\p{Variation_Selector}/gu, '')
    .replace(/&/gu, ' and ')
    .replace(/[^\p{L}\p{M}\p{N}]+/gu, ' ')
    .trim() || name;

const age = /\b(?:u|under)[\s-]?(\d{1,2})(?:['’]?s)?\b/iu;
const overAge = /\b(?:o|over)[\s-]?(\d{2})(?:['’]?s)?\b/iu;

/**
 * 12 for "U12" and for "Under 12s North"; undefined if the text names no such age.
 * @param {string} text
 */
export const underAgeOf = text => Number(age.exec(text)?.[1]) || undefined;

/** "U12" for "Under 12s North", "Veterans" for "Vets Division"; empty for open age. */
export function ageGroupOf(heading) {
  const under = underAgeOf(heading);
  const over = overAge.exec(heading);
  return [
    under && `U${under}`,
    over && `O${over[1]}`,
    !over && /\b(?:vets|veterans?)\b/iu.test(heading) && 'Veterans',
    /\bgirls\b/iu.test(heading) && 'Girls',
    /\b(?:ladies|women|womens)\b/iu.test(heading) && 'Women'
  ]
    .filter(Boolean)
    .join(' ');
}

const suffixes = [
  'reserves?|res|development|dev|academy|youth|colts|juniors|vets|veterans|ladies|women|girls',
  '(?:first|second|third|fourth|[1-4](?:st|nd|rd|th))(?:s| xi| team)?',
  '[a-d](?: team)?|i{1,3}|iv|[1-5]'
].join('|');
const suffixAtEnd = new RegExp(`[\\s,-]+[('"‘“]*(?:${suffixes})[.)'"’”]*$`, 'iu');
const onlySuffix = new RegExp(`^(?:${suffixes}|saturday|sunday|sat|sun)$`, 'u');

/** Whether a text tells the teams of one club apart, as "Reserves", "B" and "U12" do. */
export const isTeamSuffix = text => onlySuffix.test(comparable(text)) || age.exec(text)?.index === 0;

/** "Red Lion" for "Red Lion Reserves", "Red Lion 'B'" and "Red Lion U12 Blues". */
export function clubNameOf(team) {
  const ageAt = (age.exec(team) ?? overAge.exec(team))?.index;
  let name = ageAt ? team.slice(0, ageAt).replace(/[\s(,-]+$/u, '') : team;
  while (suffixAtEnd.test(name)) name = name.replace(suffixAtEnd, '');
  return name || team;
}

/** Equal for the teams of one club. */
export const clubIdOf = team =>
  comparable(clubNameOf(team))
    .replace(/^the /u, '')
    .replace(/ a?fc$/u, '');

/**
 * A key made from a name. It is added to `taken`.
 * @param {string} name
 * @param {Set<string>} taken
 * @param {string} fallback For a name without Latin letters or digits.
 */
export function uniqueKey(name, taken, fallback) {
  const wanted = keyOf(name.replace(/['’]/gu, '')).replace(/-$/u, '') || fallback;
  let key = wanted;
  for (let i = 2; taken.has(key); ++i) key = `${wanted}-${i}`;
  taken.add(key);
  return key;
}
