// Counts the taps that a secretary needs for a task on a phone. A tap or a field counts as one, and
// a choice from a list as two: one opens the list, and one chooses.
import assert from 'node:assert/strict';

/** @typedef {import('playwright-core').Locator} Locator */

const visible = found => found.locator('visible=true').first();

export class Taps {
  count = 0;
  /** What was done, for the message of a task that takes too long. */
  steps = [];

  /**
   * Opens the first page of a signed-in secretary at 390x844. The browser's own questions are
   * answered with OK, which counts as a tap.
   *
   * @param {import('./secretary.mjs').Secretary} secretary
   * @param {object} [options] As for `Secretary.phone`.
   */
  static async start(secretary, options) {
    const page = await secretary.phone('/', options);
    page.agrees = true;
    return new Taps(page);
  }

  /** @param {import('playwright-core').Page} page Use it directly only to look. */
  constructor(page) {
    this.page = page;
    page.on('dialog', dialog => this.#add(1, `answer "${dialog.message()}"`));
  }

  #add(taps, step) {
    this.count += taps;
    this.steps.push(`${this.count}. ${step}`);
  }

  #field(target, within) {
    if (typeof target !== 'string') return target;
    const labelled = within.getByLabel(target, { exact: true });
    return visible(labelled.or(within.locator(`[name=${JSON.stringify(target)}]`)));
  }

  /**
   * Taps a button, a link or the summary of a folded section.
   *
   * @param {string | RegExp | Locator} target Its name, or the element.
   */
  async tap(target, within = this.page) {
    this.#add(1, `tap ${target}`);
    if (typeof target !== 'string' && !(target instanceof RegExp)) return target.click();
    const named = { name: target, exact: true };
    const found = within
      .getByRole('button', named)
      .or(within.getByRole('link', named))
      .or(within.locator('summary', { hasText: target }));
    return visible(found).click();
  }

  /**
   * Types into a field.
   *
   * @param {string | Locator} target Its label or `name`, or the element.
   */
  fill(target, value, within = this.page) {
    this.#add(1, `fill ${target}`);
    return this.#field(target, within).fill(String(value));
  }

  /** Ticks or clears a box, or picks a radio button. The target is as for `fill`. */
  tick(target, isTicked = true, within = this.page) {
    this.#add(1, `tick ${target}`);
    return this.#field(target, within).setChecked(isTicked);
  }

  /** Chooses from a list by the option's text. The target is as for `fill`. */
  choose(target, label, within = this.page) {
    this.#add(2, `choose ${label} from ${target}`);
    return this.#field(target, within).selectOption({ label });
  }

  /** Fails with the list of steps if the task took more than `limit` taps. */
  assertAtMost(limit) {
    assert.ok(this.count <= limit, `More than ${limit} taps:\n${this.steps.join('\n')}`);
  }
}
