// What the rollover's page says about entries that are still open.
import { hint } from '../../components/controls.js';
import { pyramidFor } from '../../signed_in/league_season.js';
import { awaitsDecision, readEntries, readRenewals } from '../../signed_in/entry_data.js';
import { texts } from '../texts/entries.js';

/** @param {{where: import('../../signed_in/league_season.js').Where}} properties */
export function OpenEntries({ where }) {
  const { data } = readEntries(where);
  const forms = data?.forms.filter(x => x.terms.season === where.season && x.terms.kind !== 'CUP') ?? [];
  if (forms.length === 0) return null;
  const undecided = data.applications.filter(x => awaitsDecision(x) && forms.some(y => y.form === x.form)).length;
  const renewals = readRenewals(pyramidFor(where)).data;
  const silent = renewals?.form?.terms.season === where.season ? renewals.teams.filter(x => !x.answer).length : 0;
  return [undecided > 0 && hint(texts.toDecide(undecided)), silent > 0 && hint(texts.renewal.notAnsweredCount(silent))];
}
