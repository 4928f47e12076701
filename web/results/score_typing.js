// Typing a result on This week. One digit fills a box and moves on, so "120" is either 12–0,
// or 1–2 and the start of the next match. Such a result waits until the next digits settle which it
// is, and asks when they do not.

/** How long a result waits for another digit. */
const waitMs = 2000;
/** How long a correction of one side waits for the other side. */
const correctingMs = 2500;

/** @typedef {'home' | 'away'} Side */
/** @typedef {{home: number, away: number}} Score */

/**
 * @typedef {object} Row The match that is typed into.
 * @property {() => Score | null} recorded
 * @property {() => boolean} isInFuture
 * @property {(side: Side) => HTMLInputElement | null} box
 * @property {(score: Score) => void} record
 * @property {() => void} withdraw
 * @property {() => void} redraw
 */

/** @returns {HTMLInputElement[]} */
export const goalBoxes = () => Array.from(document.querySelectorAll('input.goals'));

/**
 * The away box after the home box; after that, the next empty box.
 * @param {HTMLInputElement} from
 */
function boxAfter(from) {
  const all = goalBoxes();
  const at = all.indexOf(from);
  return at % 2 ? all.slice(at + 1).find(x => !x.value) : all[at + 1];
}

/** @param {HTMLInputElement} from */
function moveOn(from) {
  const next = boxAfter(from);
  if (next) next.focus();
  else from.blur();
}

/** @type {ScoreTyping | null} The match whose result the next digit may still belong to. */
let undecided = null;

/**
 * The match that two digits without a dash have just filled.
 * @type {{of: ScoreTyping, digits: string, until: number} | null}
 */
let justFilled = null;

export class ScoreTyping {
  /** @param {Row} row */
  constructor(row) {
    this.row = row;
    /** @type {{home: string | null, away: string | null}} Typed and not sent yet. */
    this.typed = { home: null, away: null };
    /** Boxes take two digits, and the focus stays where it is. */
    this.isLong = false;
    /** The home team's goals were ended with a dash. */
    this.hasDash = false;
    /** @type {'' | 'digits' | 'future'} What the user is asked. */
    this.question = '';
    /** @type {{digit: string, box: HTMLInputElement, of: ScoreTyping} | null} The third digit. */
    this.extra = null;
    this.timer = 0;
  }

  /** @param {Side} side */
  value(side) {
    return this.typed[side] ?? String(this.row.recorded()?.[side] ?? '');
  }

  get isTyped() {
    return this.typed.home !== null || this.typed.away !== null;
  }

  get isHalf() {
    return this.isTyped && (this.value('home') === '') !== (this.value('away') === '');
  }

  /** Whether leaving the page would lose something. Anything else is sent on leaving. */
  get isUnsaved() {
    const isOpen = this.extra !== null || this.question !== '' || (this.isLong && this.isTyped);
    return isOpen || this.isHalf || this.needsDateCheck;
  }

  get needsDateCheck() {
    return this.isTyped && this.score !== null && !this.row.recorded() && this.row.isInFuture();
  }

  /** @returns {Score | null} */
  get score() {
    const [home, away] = [this.value('home'), this.value('away')];
    return home === '' || away === '' ? null : { home: Number(home), away: Number(away) };
  }

  /** @returns {Score[]} What the result is if the third digit belongs to it. */
  longScores() {
    const [home, away, digit] = [this.value('home'), this.value('away'), this.extra?.digit];
    return [
      ...(this.typed.home === '1' ? [{ home: Number(home + away), away: Number(digit) }] : []),
      ...(away === '1' ? [{ home: Number(home), away: Number(away + digit) }] : [])
    ];
  }

  /**
   * @param {Side} side
   * @param {InputEvent} event
   */
  input(side, event) {
    const box = /** @type {HTMLInputElement} */ (event.currentTarget);
    const isDeleting = Boolean(event.inputType?.startsWith('delete'));
    const whole = /^\s*(\d{1,2})\s*[-–: ]\s*(\d{1,2})\s*$/u.exec(box.value);
    const digits = box.value.replace(/\D/gu, '').slice(0, 2);
    // A space may stand within a score or between two, so it settles nothing.
    if (event.data === ' ') {
      box.value = digits;
      return undefined;
    }
    justFilled = null;
    const before = undecided;
    const isNextDigit = !isDeleting && !whole && digits.length === (before === this ? 2 : 1);
    if (before && !before.extra && isNextDigit) {
      before.takeExtra(digits.slice(-1), box, this);
      // After the last match there is no other box for the third digit.
      if (before === this) return this.row.redraw();
    } else if (before && before !== this) {
      // A fourth digit shows that the third one started this match. Deleting the third does too.
      before.keepShort();
    }
    this.stopWaiting();
    if (whole) this.typed = { home: whole[1], away: whole[2] };
    else this.typed[side] = box.value = digits;
    this.row.redraw();
    if (!this.isLong) this.afterInput(side, box, { isDeleting, isWhole: Boolean(whole) });
    return undefined;
  }

  /**
   * @param {Side} side
   * @param {HTMLInputElement} box
   * @param {{isDeleting: boolean, isWhole: boolean}} how
   */
  afterInput(side, box, { isDeleting, isWhole }) {
    if (isWhole) return this.finish(this.row.box('away') ?? box);
    const digits = [this.value('home'), this.value('away')];
    const isTyping = !isDeleting && this.value(side) !== '';
    const mayGrow =
      isTyping &&
      side === 'away' &&
      digits[0] !== '' &&
      digits[1].length === 1 &&
      [this.typed.home, this.typed.away].includes('1');
    if (isTyping && side === 'away' && !this.hasDash && this.typed.home && digits.join('').length === 2)
      justFilled = { of: this, digits: digits.join(''), until: Date.now() + waitMs };
    if (mayGrow) {
      undecided = this;
      this.wait(waitMs);
      boxAfter(box)?.focus();
    } else {
      this.wait(this.row.recorded() ? correctingMs : waitMs);
      if (isTyping) moveOn(box);
    }
    return undefined;
  }

  /**
   * Enter finishes a box, Escape forgets what was typed, and a dash ends the home team's goals.
   * @param {Side} side
   * @param {KeyboardEvent} event
   */
  key(side, event) {
    const box = /** @type {HTMLInputElement} */ (event.currentTarget);
    if (['Enter', 'Escape', 'Tab'].includes(event.key)) justFilled = null;
    if (event.key === 'Enter') {
      if (undecided && undecided !== this && !undecided.extra) return undecided.keepShort();
      if (side === 'home' && this.isLong) return moveOn(box);
      this.finish(box);
    } else if (event.key === 'Escape') {
      (undecided ?? this).cancel();
      this.cancel();
    } else if (['-', '–', ':'].includes(event.key)) {
      event.preventDefault();
      if (justFilled && Date.now() <= justFilled.until) {
        justFilled.of.joinHomeDigits(justFilled.digits);
      } else if (this.typed.home) {
        this.hasDash = true;
        if (side === 'home') moveOn(box);
      }
    }
    return undefined;
  }

  /**
   * "12-": both digits were the home team's. "2-0" of "20-" has been sent, and is corrected.
   * @param {string} digits
   */
  joinHomeDigits(digits) {
    justFilled = null;
    this.stopWaiting();
    this.typed = { home: digits, away: '' };
    this.row.redraw();
    const away = this.row.box('away');
    if (away) away.value = '';
    away?.focus();
  }

  /** Lets both boxes take two digits, starting again from the home box. */
  beginLong() {
    this.stopWaiting();
    this.isLong = true;
    this.row.redraw();
    this.row.box('home')?.focus();
    this.row.box('home')?.select();
  }

  /**
   * @param {string} digit
   * @param {HTMLInputElement} box
   * @param {ScoreTyping} of
   */
  takeExtra(digit, box, of) {
    this.extra = { digit, box, of };
    this.wait(waitMs);
    this.row.redraw();
  }

  /** The third digit, if there was one, starts the next match. */
  keepShort() {
    this.stopWaiting();
    this.save();
  }

  /**
   * The third digit belongs to this match.
   * @param {Score} score
   */
  keepLong(score) {
    const { box, of } = this.extra ?? {};
    if (of !== this) of?.cancel();
    this.typed = { home: String(score.home), away: String(score.away) };
    this.keepShort();
    if (of !== this) box?.focus();
  }

  /** @param {number} ms */
  wait(ms) {
    clearTimeout(this.timer);
    this.timer = setTimeout(() => {
      if (!this.extra) return this.keepShort();
      this.question = 'digits';
      return this.row.redraw();
    }, ms);
  }

  /** No later digit belongs to this match. */
  stopWaiting() {
    clearTimeout(this.timer);
    if (undecided === this) undecided = null;
    this.extra = null;
    this.question = '';
  }

  /** @param {HTMLInputElement} box */
  finish(box) {
    if (this.extra) return;
    this.stopWaiting();
    if (this.isLong) this.save();
    else this.leave();
    moveOn(box);
  }

  /** The focus has left the match. Two emptied boxes withdraw its result. */
  leave() {
    if (undecided === this || this.question || this.isLong) return;
    if (!this.isTyped || this.value('home') !== '' || this.value('away') !== '') {
      this.save();
      return;
    }
    if (this.row.recorded()) this.row.withdraw();
    this.cancel();
  }

  /** The page may be going away: sends a result that is only waiting for its timer. */
  flush() {
    if (!this.isUnsaved) this.save();
  }

  /** @param {boolean} isConfirmed The user knows that the match is in the future. */
  save(isConfirmed = false) {
    clearTimeout(this.timer);
    const { score } = this;
    if (!this.isTyped || !score) return;
    if (this.needsDateCheck && !isConfirmed) {
      this.question = 'future';
      this.row.redraw();
      return;
    }
    const recorded = this.row.recorded();
    if (score.home !== recorded?.home || score.away !== recorded?.away) this.row.record(score);
    this.cancel();
  }

  cancel() {
    this.stopWaiting();
    this.typed = { home: null, away: null };
    this.isLong = false;
    this.hasDash = false;
    this.row.redraw();
  }
}
