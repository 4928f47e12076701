// Style sheets that are loaded together with the code that needs them.

/** @type {Map<string, Promise<unknown>>} */
const requested = new Map();

/**
 * Loads a style sheet once. Resolves when it has loaded, or has failed to.
 * @param {string} path
 */
export function loadStyle(path) {
  const loading =
    requested.get(path) ??
    new Promise(done => {
      const link = document.createElement('link');
      link.rel = 'stylesheet';
      link.href = path;
      link.onload = link.onerror = done;
      document.head.append(link);
    });
  requested.set(path, loading);
  return loading;
}

/**
 * Loads a page's code with the shared components' styles, and waits for every style sheet that its
 * modules ask for, so that the page is never drawn unstyled.
 * @template T
 * @param {() => Promise<T>} load
 */
export async function withStyles(load) {
  loadStyle('/page/components/controls.css');
  const code = await load();
  await Promise.all(requested.values());
  return code;
}
