// The forms of an import: choosing a file, pasting lines, and naming a file's columns.
import { button, details, form, h3, input, label, option, select, span, summary } from '../components/elements.js';
import { areaField } from '../components/controls.js';
import { note } from '../office/audience.js';
import { texts } from '../office/texts.js';

/**
 * @param {string} words
 * @param {(file: File) => void} choose
 */
export const fileButton = (words, choose) =>
  label(
    { class: 'button file-button' },
    words,
    input({
      type: 'file',
      class: 'unseen',
      accept: '.json,.csv,.tsv,.xlsx,.xls,.ods,.txt,.html,.htm,.ics',
      onChange: event => {
        choose(event.currentTarget.files[0]);
        event.currentTarget.value = '';
      }
    })
  );

/** @param {(data: FormData) => void} submit */
const submitting = submit => ({
  class: 'stack',
  onSubmit: event => {
    event.preventDefault();
    submit(new FormData(event.currentTarget));
  }
});

/**
 * @param {(file: File) => void} choose Gets the pasted lines as a file.
 * @param {() => void} edited
 */
export const pasteForm = (choose, edited) =>
  details(
    { class: 'paste' },
    summary({}, texts.importing.paste),
    form(
      submitting(data => choose(new File([data.get('pasted') ?? ''], texts.importing.pastedName))),
      areaField({
        label: texts.importing.pasted,
        name: 'pasted',
        rows: 6,
        required: true,
        placeholder: texts.importing.pasteExample,
        note: note(texts.audience.pasted),
        change: edited
      }),
      button({ type: 'submit', class: 'button' }, texts.importing.readPasted)
    )
  );

/**
 * @param {string[]} headings The file's.
 * @param {(columns: string[]) => void} answer Gets "NAME=HEADING" for each chosen column.
 */
export const columnsForm = (headings, answer) =>
  form(
    submitting(data => answer([...data].filter(x => x[1]).map(x => x.join('=')))),
    h3({ role: 'alert' }, texts.importing.whichColumn),
    ...Object.entries(texts.importing.columns).map(([name, title]) =>
      label(
        { class: 'field', key: name },
        span({}, title),
        select(
          { name, required: name === 'home' || name === 'away' },
          option({ value: '' }, '–'),
          ...headings.map((x, key) => option({ value: x, key }, x))
        )
      )
    ),
    button({ type: 'submit', class: 'button main' }, texts.importing.readAgain)
  );
