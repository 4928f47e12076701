// Until an upgrade from 0.4.0 is finished, the server refuses `played` and `keep_cards`. It then
// behaves as if both were true.

const impliedFields = ['played', 'keep_cards'];

/**
 * The same entry without such a field, if that is why it was refused.
 * @template {{key: string, body?: any}} Entry
 * @param {Entry} entry
 * @param {{body: any} | null} outcome
 * @returns {Entry | null}
 */
export function withoutImpliedField(entry, outcome) {
  const field = impliedFields.find(x => entry.body?.[x] === true);
  if (!field || outcome?.body?.phrase?.code !== 'revision.upgrade-unfinished') return null;
  // Another body needs another Idempotency-Key, which every attempt must share.
  return { ...entry, key: `${entry.key}-implied`, body: { ...entry.body, [field]: undefined } };
}
