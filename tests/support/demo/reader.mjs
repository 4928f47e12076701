// What a reader of the guide does on a phone. Controls are found by their visible labels, and each
// label that was found is remembered, so that the guide's bold words can be checked against them.
import { leavePicture } from '../browser/real_browser.mjs';

/** The labels that were found on a page, as `withoutNumbers` gives them. */
export const found = new Set();

/** Numbers in the guide's labels are examples. */
export const withoutNumbers = label => label.replace(/\d+/gu, '0');

/** Matches the whole label with any numbers in it. More may follow a colon. */
function patternOf(label) {
  const escaped = label.replace(/[.*+?^${}()|[\]\\]/gu, '\\$&').replace(/\d+/gu, '\\d+');
  return new RegExp(`^\\s*${escaped}\\s*(:.*)?$`, 'u');
}

/** `place` is a page, of which the main part is searched, or a locator. */
const labelled = (place, label) =>
  ('goto' in place ? place.locator('main') : place)
    .getByText(patternOf(label))
    .locator('visible=true');

const controlOf = (place, label) =>
  labelled(place, label)
    .locator('xpath=ancestor-or-self::label[1]')
    .locator('input, select, textarea')
    .first();

/** Checks that each of these headings or labels is on the screen. */
export async function read(place, ...labels) {
  for (const label of labels) {
    await labelled(place, label).first().waitFor();
    found.add(withoutNumbers(label));
  }
}

/** Taps buttons, links or folded sections, one after the other. */
export async function press(place, ...labels) {
  for (const label of labels) {
    await labelled(place, label)
      .locator('xpath=ancestor-or-self::*[self::button or self::a or self::summary][1]')
      .first()
      .click();
    found.add(withoutNumbers(label));
  }
}

/**
 * Fills in fields by their labels. A box takes true or false, a file chooser takes a file, and a
 * list takes the text of an option or `{index}`.
 */
export async function fill(place, values) {
  for (const [label, value] of Object.entries(values)) {
    const control = controlOf(place, label);
    const type = await control.evaluate(x => x.type);
    // A box that saves at once may show its old state until the server has answered.
    if (type === 'checkbox') {
      if ((await control.isChecked()) !== value) await control.click();
    } else if (type === 'file') await control.setInputFiles(value);
    else if (type !== 'select-one') await control.fill(value);
    else if (typeof value !== 'string') await control.selectOption(value);
    else {
      await control.selectOption({ label: value });
      found.add(withoutNumbers(value));
    }
    found.add(withoutNumbers(label));
  }
}

export async function valueOf(place, label) {
  await read(place, label);
  return controlOf(place, label).inputValue();
}

/** Chooses from a list whose only label is its first option. */
export async function choose(page, prompt, option) {
  await page.locator(`main select:has(option:text-is("${prompt}"))`).selectOption({ label: option });
  found.add(prompt);
}

const underMore = ['Cups', 'Entries', 'Notices', 'People', 'Discipline', 'Money', 'Settings', 'History'];

/** Opens a page from the menu at the bottom, and then taps `labels` on it. */
export async function open(page, entry, ...labels) {
  const isUnderMore = underMore.includes(entry);
  await press(page.locator('nav.bottom'), isUnderMore ? 'More' : entry);
  if (isUnderMore) await press(page.locator('main'), entry);
  if (entry === 'Settings' && labels.length > 0) await unfoldSetting(page, labels[0]);
  await press(page, ...labels);
}

/** A setting is under Advanced until the league uses it. */
async function unfoldSetting(page, label) {
  const link = page.locator('main').getByText(patternOf(label)).first();
  await link.waitFor({ state: 'attached' });
  if (!(await link.isVisible())) await press(page, 'Advanced');
}

/** The innermost list item or card that has this text. */
export const beside = (page, text) =>
  page.locator('main').locator('li, .card').filter({ hasText: text }).last();

/** Taps a button that copies something, and returns what it copied. */
export async function copied(page, label) {
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  await press(page, label);
  await read(page, 'Copied');
  return page.evaluate(() => navigator.clipboard.readText());
}

/** Leaves a picture for tools/screenshots, with the locator `top` near the top of the screen. */
export async function picture(page, name, top) {
  if (!process.env.TOUCHLINE_SCREENSHOTS) return;
  await page.locator('main .loading').first().waitFor({ state: 'detached' });
  await page.evaluate(() => {
    document.activeElement?.blur();
    scrollTo(0, 0);
  });
  await top?.evaluate(x => {
    const header = document.querySelector('header.top');
    const covered = getComputedStyle(header).position === 'sticky' ? header.offsetHeight : 0;
    scrollBy(0, x.getBoundingClientRect().top - covered - 12);
  });
  await leavePicture(page, `guide-${name}`);
}
