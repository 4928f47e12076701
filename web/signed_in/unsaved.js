// Protects input that was entered but not sent. A form counts as unsaved from its first input until
// it is submitted; any other element says so with the attribute `data-unsaved`. Whatever would
// remove such an element from the page asks first.
import { guardLeaving } from '../shared/route.js';
import { texts } from './texts/office.js';

/** @type {WeakSet<Element>} */
const edited = new WeakSet();

/**
 * Properties for an element that holds unsaved input while `isUnsaved` is true. On a form they
 * replace the rule above.
 * @param {unknown} isUnsaved
 */
export const unsaved = isUnsaved => ({ 'data-unsaved': isUnsaved ? 'yes' : 'no' });

/** @param {ParentNode} within */
const hasUnsaved = within =>
  within.querySelector('[data-unsaved=yes]') !== null ||
  [...within.querySelectorAll('form:not([data-unsaved])')].some(x => edited.has(x));

/**
 * Whether everything within an element may be removed. Asks if that would lose input.
 * @param {ParentNode | null} within
 */
export const mayDiscard = within => !within || !hasUnsaved(within) || confirm(texts.unsaved.discard);

/**
 * @param {Event} event
 * @returns {HTMLInputElement | HTMLTextAreaElement | null} The target, if its length is limited.
 */
const limitedField = ({ target }) =>
  (target instanceof HTMLInputElement || target instanceof HTMLTextAreaElement) && target.maxLength > 0 ? target : null;

document.addEventListener('input', event => {
  const form = event.target instanceof Element && event.target.closest('form');
  // Passwords and searches are not worth a question.
  if (form && !form.querySelector('[type=password], [type=search], [autocomplete=username]')) edited.add(form);
  const field = limitedField(event);
  field?.setCustomValidity(field.value.length > field.maxLength ? texts.unsaved.tooLong(field.maxLength) : '');
});

document.addEventListener('submit', event => edited.delete(/** @type {Element} */ (event.target)), {
  capture: true
});

// Browsers silently cut pasted text at `maxlength`. Keep all of it, and let the user shorten it.
document.addEventListener('paste', event => {
  const field = limitedField(event);
  const text = event.clipboardData?.getData('text') ?? '';
  if (!field || field.selectionStart === null || field.selectionEnd === null) return;
  const kept = field.value.length - (field.selectionEnd - field.selectionStart);
  if (kept + text.length <= field.maxLength) return;
  event.preventDefault();
  field.setRangeText(text, field.selectionStart, field.selectionEnd, 'end');
  field.dispatchEvent(new Event('input', { bubbles: true }));
  field.reportValidity();
});

// A browser cannot point at an invalid field inside a closed section.
document.addEventListener(
  'invalid',
  event => /** @type {Element} */ (event.target).closest('details')?.setAttribute('open', ''),
  { capture: true }
);

for (const type of ['beforeunload', 'touchline-before-reload'])
  addEventListener(type, event => hasUnsaved(document) && event.preventDefault());

guardLeaving(() => mayDiscard(document));
