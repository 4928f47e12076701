// What was decided about a season, for the history: each decision in a sentence, and its way back.
import { leaguePath } from '../route.js';
import { dayOfSeason } from '../words.js';
import { aboutOf, move, postpone, takeBack } from './matches.js';
import { ask } from './outbox.js';
import { texts } from './texts.js';

const scoreOf = x =>
  !x?.score
    ? ''
    : (x.score.award ?? 'BY_GOALS') === 'BY_GOALS'
      ? `${x.score.home}–${x.score.away}`
      : texts.match.awardedShort;

const whenOf = x =>
  [x.date ? dayOfSeason(x.date) : texts.history.noDate, x.time].filter(Boolean).join(' ');

/** What a decision was, in a sentence. */
export function sentenceOf(entry, names) {
  const name = team => names.get(team) ?? team;
  if (entry.import)
    return entry.import.undone
      ? texts.history.importUndone
      : texts.history.imported(entry.import.file);
  if (texts.history.messages[entry.message]) return texts.history.messages[entry.message];
  if (entry.adjustment)
    return texts.history.adjusted(name(entry.adjustment.team), entry.adjustment.points);
  if (entry.withdrawal) return texts.history.withdrew(name(entry.withdrawal.team));
  if (entry.ended) return texts.history.ended(texts.choices[entry.ended.how] ?? entry.ended.how);
  const [change] = entry.fixtures;
  if (!change) return entry.changed ? texts.history.list(entry.changed) : texts.history.other;
  const { before, after } = change;
  const match = `${name(after.home)} – ${name(after.away)}`;
  if (entry.changed > entry.fixtures.length || entry.fixtures.length > 1)
    return texts.history.several(entry.changed);
  if (!before) return texts.history.added(match, whenOf(after));
  if (after.state === 'REMOVED') return texts.history.removed(match);
  const [was, is] = [scoreOf(before), scoreOf(after)];
  if (!was && is) return `${match} ${is}`;
  if (was && is && was !== is) return texts.history.corrected(match, is, was);
  if (was && !is) return texts.history.takenBack(match, was);
  if (after.state === 'POSTPONED') return texts.history.postponed(match, whenOf(before));
  if (after.state === 'ABANDONED' || after.state === 'VOID')
    return `${match}: ${texts.match.states[after.state]}`;
  if (whenOf(before) !== whenOf(after))
    return texts.history.moved(match, whenOf(after), whenOf(before));
  if (entry.message === 'result.correct') return texts.history.details(match, is);
  return texts.history.changed(match);
}

export const reasonOf = entry =>
  entry.reason ??
  entry.adjustment?.reason ??
  entry.withdrawal?.reason ??
  entry.ended?.reason ??
  entry.fixtures[0]?.after.reason;

/**
 * What makes a decision undone, while it is the last one about its match; null when it cannot be.
 * @param {any} now The match as it is.
 * @returns {import('./outbox.js').Command | null}
 */
export function undoing(where, entry, now, names) {
  const about = `${where.league}/${where.season}/entry/${entry.position}`;
  const command = (method, path, body) => ({
    method,
    path: leaguePath(where) + path,
    body,
    about,
    label: `${texts.history.undo}: ${sentenceOf(entry, names)}`
  });
  if (entry.withdrawal) return command('POST', 'undo', { team: entry.withdrawal.team });
  if (entry.duplicate) return command('POST', 'undo', { team: entry.duplicate });
  if (entry.rules_changed) return command('POST', 'undo', {});
  if (entry.import) {
    const { league: into, season } = where;
    const query = new URLSearchParams({ undo: entry.import.id, into, season });
    return entry.import.undone ? null : { ...command('POST', ''), path: '/v1/imports?' + query };
  }
  if (entry.message === 'season.close') return command('DELETE', 'end', {});
  if (texts.history.messages[entry.message]) return null;
  if (entry.adjustment) {
    const { team, points } = entry.adjustment;
    const reason = texts.history.undone(entry.adjustment.reason);
    return command('POST', 'adjustments', { team, points: -points, reason });
  }
  if (entry.fixtures.length !== 1 || entry.changed > 1 || !now) return null;
  const { before, after } = entry.fixtures[0];
  if (now.revision !== after.revision || after.state === 'REMOVED') return null;
  if (!before) return command('DELETE', `fixtures/${after.number}`, {});
  const hasSameResult =
    before.state === after.state && JSON.stringify(before.score) === JSON.stringify(after.score);
  const goals = entry.former_goals;
  // Only the league can put an empty ground back.
  const isElsewhere = before.ground !== after.ground || before.round !== after.round;
  if (hasSameResult && !goals && (after.score || isElsewhere))
    return command('POST', 'undo', { number: after.number });
  if (before.score) {
    const { score } = before;
    return {
      method: after.score ? 'PUT' : 'POST',
      path: leaguePath(where) + 'results',
      body: {
        number: after.number,
        score,
        reason: before.reason,
        goals,
        ...(before.date === after.date ? {} : { date: before.date }),
        ...(after.score ? { revision: after.revision, without_goals: goals?.length === 0 } : {})
      },
      about: aboutOf(where, after),
      label: `${names.get(after.home)} – ${names.get(after.away)}: ${scoreOf(before)}`,
      shown: { score, state: before.state, reason: before.reason, revision: after.revision + 1 }
    };
  }
  if (after.score || after.state === 'ABANDONED' || after.state === 'VOID')
    return takeBack(where, now, names);
  if (!before.date) return postpone(where, now, names, before.reason);
  return move(where, now, names, { date: before.date, time: before.time, reason: before.reason });
}

/** Whether a decision was undone already, or a later one would be undone in its place. */
export function isUndone(entry, entries, rules) {
  const { position, message, adjustment, withdrawal, duplicate } = entry;
  const since = entries.filter(x => x.position > position);
  if (entry.import) {
    // Of each file the last word counts, which stands first. A later file is undone before this one.
    const files = since.flatMap(x => x.import ?? []);
    return files.some(x => x.id === entry.import.id || !files.find(y => y.id === x.id).undone);
  }
  // Points go with the file that brought them.
  const isIt = x => ['team', 'points', 'reason'].every(name => x[name] === adjustment[name]);
  if (adjustment && !rules?.adjustments.some(isIt)) return true;
  if (duplicate) return rules?.mergers.at(-1)?.duplicate !== duplicate;
  // The league takes back the last decision about the whole season.
  if (entry.rules_changed) return since.some(x => x.changed !== 1);
  if (withdrawal)
    return (
      !rules?.withdrawn.some(x => x.team === withdrawal.team) ||
      since.some(x => (x.withdrawal ?? x.adjustment)?.team === withdrawal.team)
    );
  if (message === 'season.close') return since.some(x => x.ended);
  return (
    Boolean(adjustment) &&
    since.some(
      x =>
        x.adjustment?.team === adjustment.team &&
        x.adjustment.points === -adjustment.points &&
        x.adjustment.reason === texts.history.undone(adjustment.reason)
    )
  );
}

/**
 * Brings a result back with its scorers, while the league remembers that it was taken back. That
 * names no revision, so it is done now or not at all, and only to a match that is as it was left.
 */
export async function restores(where, entry) {
  if (entry.message !== 'result.withdraw') return false;
  const { number, revision } = entry.fixtures[0].after;
  const now = await ask({ method: 'GET', path: leaguePath(where) + 'fixtures' });
  if (now.body.fixtures?.find(x => x.number === number)?.revision !== revision) return false;
  return (await ask({ method: 'POST', path: leaguePath(where) + 'undo', body: { number } })).ok;
}
