// Texts that several admin pages use.

/** "1 match", "2 matches". */
export const many = (count, one, several = one + 's') => `${count} ${count === 1 ? one : several}`;

/** "Ash, Bay and Elm". */
export const listed = names =>
  names.length > 1 ? `${names.slice(0, -1).join(', ')} and ${names.at(-1)}` : names.join('');

export const texts = {
  clashes: count => many(count, 'clash', 'clashes'),
  save: 'Save',
  saving: 'Saving…',
  cancel: 'Cancel',
  failed: 'This was not saved. Try again.'
};
