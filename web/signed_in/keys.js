// Keys are made of names: nobody has to think of one.

/** "Kreisliga Süd" as part of an address: kreisliga-sud. */
export const keyOf = name =>
  name
    .toLowerCase()
    .replace(/ß/gu, 'ss')
    .replace(/ø/gu, 'o')
    .replace(/æ/gu, 'ae')
    .replace(/ł/gu, 'l')
    .normalize('NFD')
    .replace(/[\u0300-\u036f]/gu, '')
    .replace(/[^a-z0-9]+/gu, '-')
    .replace(/^-+|-+$/gu, '')
    .slice(0, 48);

/**
 * A user name such as official-48213. It never comes from the person's name, because user names are
 * neither encrypted nor erased.
 * @param {string} role
 */
export function newUserName(role) {
  const word = { LEAGUE_ADMINISTRATOR: 'admin', TEAM_OWNER: 'official' }[role] ?? 'user';
  return `${word}-${10000 + Math.floor(Math.random() * 90000)}`;
}
