// Style sheets that are loaded together with the code that needs them.

/**
 * Resolves when the style sheet has loaded, or has failed to.
 * @param {string} path
 */
export const loadStyle = path =>
  new Promise(done => {
    const link = document.createElement('link');
    link.rel = 'stylesheet';
    link.href = path;
    link.onload = link.onerror = done;
    document.head.append(link);
  });
