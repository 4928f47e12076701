// A search box with its button.
import { button, form, input, label, unseen } from '../components/elements.js';

/**
 * @param {object} properties Any other property goes to the input.
 * @param {string} properties.name
 * @param {string} properties.words The input's label, for screen readers.
 * @param {string} properties.placeholder
 * @param {number} properties.maxlength
 * @param {string} [properties.value] Without it, the box keeps what the user types.
 * @param {(event: any) => void} [properties.onInput]
 * @param {string} properties.submit The button's text.
 * @param {(text: string) => void} properties.search
 * @param {any[]} beside
 */
export const searchForm = ({ words, submit, search, ...box }, ...beside) =>
  form(
    {
      class: 'toolbar',
      role: 'search',
      onSubmit: event => {
        event.preventDefault();
        search(event.currentTarget.elements[box.name].value.trim());
      }
    },
    label({ class: 'field grow' }, unseen(words), input({ type: 'search', autocomplete: 'off', ...box })),
    button({ class: 'button', type: 'submit' }, submit),
    ...beside
  );

/** @param {string} typed Without a wildcard, it matches any part of an address. */
export const addressPattern = typed => (/[*?]/u.test(typed) ? typed : `*${typed}*`);
