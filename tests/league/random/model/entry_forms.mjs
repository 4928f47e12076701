// Who has a place in an entry form, and who is waiting for one.
import { dayMs } from './dates.mjs';

const isUndecided = x => ['PENDING', 'WAITING'].includes(x.stage);

export class EntryForm {
  /** The confirmed applications, in order. Expired ones stay here, because an approved team keeps its place. */
  applications = [];
  /** For a renewal form, each team's latest answer. */
  answers = {};

  constructor(form, terms) {
    Object.assign(this, { form, terms });
  }

  #count = (...stages) => this.applications.filter(x => stages.includes(x.stage)).length;

  get taken() {
    return this.#count('PENDING', 'APPROVED');
  }

  get waiting() {
    return this.#count('WAITING');
  }

  isOpenOn = today => today <= this.terms.last_day;

  get hasRoom() {
    return this.taken < this.terms.capacity || this.waiting < this.terms.waiting_list;
  }

  /** Gives free places to the applications that have waited longest. */
  fillPlaces(nowMs) {
    for (const x of this.applications)
      if (x.stage === 'WAITING' && this.taken < this.terms.capacity) this.setStage(x, 'PENDING', nowMs);
  }

  setStage(application, stage, nowMs) {
    application.stage = stage;
    application.expiresMs = nowMs + (isUndecided(application) ? 365 : 30) * dayMs;
    this.fillPlaces(nowMs);
  }

  /** An approved entry is cancelled, and that is undone. Each application whose stage changes is kept for longer. */
  cancelAndReinstate(team, nowMs) {
    const entered = this.applications.find(x => x.team === team && x.stage === 'APPROVED');
    const next = this.taken <= this.terms.capacity && this.applications.find(x => x.stage === 'WAITING');
    for (const x of [entered, next]) if (x?.expiresMs > nowMs) this.setStage(x, x.stage, nowMs);
  }

  add(application, nowMs) {
    this.applications.push(application);
    this.setStage(application, 'WAITING', nowMs);
  }

  /** Undecided applications expire in turn, and each can pass its place on. */
  followTime(nowMs) {
    const nextExpired = () =>
      this.applications
        .filter(x => isUndecided(x) && x.expiresMs <= nowMs)
        .sort((a, b) => a.expiresMs - b.expiresMs)[0];
    for (let x = nextExpired(); x; x = nextExpired()) {
      x.stage = 'EXPIRED';
      this.fillPlaces(x.expiresMs);
    }
  }

  listedAt = nowMs => this.applications.filter(x => x.expiresMs > nowMs);
}
