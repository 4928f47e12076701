// Copies text to the clipboard.

/**
 * Without HTTPS a page has no clipboard, but it can still copy selected text.
 * @param {string} text
 */
export async function copy(text) {
  try {
    await navigator.clipboard.writeText(text);
  } catch {
    const from = document.createElement('textarea');
    from.value = text;
    from.className = 'unseen';
    document.body.append(from);
    from.select();
    document.execCommand('copy');
    from.remove();
  }
}
