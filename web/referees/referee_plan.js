// Who can referee which match of one matchday, and a fair way to fill it. Pure functions: the
// server says which matches overlap and who is unavailable.

/**
 * @typedef {object} PlanMatch
 * @property {string} key
 * @property {boolean} isOpen False once it has a result. It still keeps its referee busy.
 * @property {string[]} overlaps The keys of the matches that its referee cannot also take.
 * @property {string[]} declined Accounts.
 * @property {Map<string, string>} connected The name of the club, by its officials' accounts.
 */

/**
 * @typedef {object} PlanReferee
 * @property {string} account
 * @property {string} name
 * @property {boolean} isRegular Whether suggestions may use this account.
 * @property {boolean} isUnavailable
 * @property {number} elsewhere Their matches on the season's other dates.
 */

/** @typedef {{matches: PlanMatch[], referees: PlanReferee[]}} Plan */

/** @typedef {Map<string, string>} Choices The account for each match's key; empty for nobody. */

/** @typedef {{kind: 'unavailable' | 'declined' | 'connected' | 'busy', about?: string}} Finding */

/**
 * The reasons not to appoint a referee to a match. `about` is a club's name or a match's key.
 * @param {PlanMatch} match
 * @param {PlanReferee} referee
 * @param {Choices} choices
 * @returns {Finding[]}
 */
export function findingsOf(match, { account, isUnavailable }, choices) {
  /** @type {Finding[]} */
  const found = [];
  if (isUnavailable) found.push({ kind: 'unavailable' });
  if (match.declined.includes(account)) found.push({ kind: 'declined' });
  if (match.connected.has(account)) found.push({ kind: 'connected', about: match.connected.get(account) });
  for (const key of match.overlaps) if (choices.get(key) === account) found.push({ kind: 'busy', about: key });
  return found;
}

/**
 * A referee's matches on this matchday.
 * @param {PlanReferee} referee
 * @param {Choices} choices
 */
export const matchesToday = ({ account }, choices) => [...choices.values()].filter(x => x === account).length;

/**
 * Fewest matches on this matchday first, then fewest in the season.
 * @param {PlanReferee[]} referees
 * @param {Choices} choices
 */
export const fairestFirst = (referees, choices) =>
  referees
    .map(referee => ({ referee, today: matchesToday(referee, choices) }))
    .sort(
      (x, y) =>
        x.today - y.today ||
        x.referee.elsewhere - y.referee.elsewhere ||
        (x.referee.account < y.referee.account ? -1 : 1)
    )
    .map(x => x.referee);

/**
 * Fills the open matches that have no referee, with referees against whom there is no finding.
 * Existing choices stay. The same plan always gives the same result.
 * @param {Plan} plan
 * @param {Choices} existing
 * @returns {Choices} The new choices only.
 */
export function suggestReferees({ matches, referees }, existing) {
  const choices = new Map(existing);
  const regulars = referees.filter(x => x.isRegular);
  const open = new Map(matches.filter(x => x.isOpen && !existing.get(x.key)).map(x => [x.key, x]));
  const freeFor = match => regulars.filter(x => findingsOf(match, x, choices).length === 0);

  /** If nobody is free, takes the referee of another suggestion for which there is a substitute. */
  function fill(match, moved) {
    const [free] = fairestFirst(freeFor(match), choices);
    if (free) return choices.set(match.key, free.account);
    for (const referee of fairestFirst(regulars, choices)) {
      const [{ kind, about = '' }, ...more] = findingsOf(match, referee, choices);
      if (more.length > 0 || kind !== 'busy' || !open.has(about) || moved.has(about)) continue;
      moved.add(about);
      choices.delete(about);
      choices.set(match.key, referee.account);
      if (fill(open.get(about), moved)) return choices;
      choices.delete(match.key);
      choices.set(about, referee.account);
    }
    return null;
  }

  const hardestFirst = [...open.values()]
    .map(match => ({ match, options: freeFor(match).length }))
    .sort((x, y) => x.options - y.options);
  for (const { match } of hardestFirst) fill(match, new Set([match.key]));
  return new Map([...choices].filter(([key, account]) => account && open.has(key)));
}
