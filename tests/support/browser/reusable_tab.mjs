// A browser's tab that can be handed to the next test case. Loading the app in it again takes half the time, because the browser
// keeps the tab's process and its compiled scripts.

/** These methods change state that cannot be reset, so a tab is not reused after a call to one of them. */
const lastingMethods = {
  page: ['close', 'exposeBinding', 'exposeFunction', 'routeWebSocket', 'setContent', 'setExtraHTTPHeaders'],
  clock: ['fastForward', 'install', 'pauseAt', 'resume', 'runFor', 'setFixedTime', 'setSystemTime'],
  context: [
    'addInitScript',
    'exposeBinding',
    'exposeFunction',
    'newCDPSession',
    'newPage',
    'route',
    'setExtraHTTPHeaders'
  ]
};

/** Playwright listens to these itself. */
const ownEvents = ['close', 'crash'];

/** A file without scripts. On "about:blank" the tab would lose its process. */
export const restingPath = '/page/version.txt';

const publicFields = object => Object.entries(object).filter(([name]) => !name.startsWith('_'));

export class ReusableTab {
  #fields;
  #listeners = [];
  #initScripts = [];
  #origins = new Set();
  #isChangedForGood = false;
  #newSession;
  #session;

  /** `reset` returns `page` to its present state. */
  constructor(page) {
    this.page = page;
    const context = page.context();
    this.#newSession = context.newCDPSession.bind(context, page);
    for (const [owner, object] of Object.entries({ page, context, clock: page.clock }))
      for (const name of lastingMethods[owner]) {
        const method = object[name].bind(object);
        object[name] = (...all) => {
          this.#isChangedForGood = true;
          return method(...all);
        };
      }
    const addInitScript = page.addInitScript.bind(page);
    page.addInitScript = async (...all) => {
      this.#initScripts.push(await addInitScript(...all));
      return this.#initScripts.at(-1);
    };
    page.on('framenavigated', x => x.url().startsWith('http') && this.#origins.add(new URL(x.url()).origin));
    this.#listeners = page.eventNames().flatMap(name => page.listeners(name));
    this.#fields = Object.fromEntries(publicFields(page));
  }

  /** Removes all that a test has left, apart from the HTTP cache and the screen's settings. Returns false if it cannot. */
  async reset() {
    const { page } = this;
    const context = page.context();
    const [origin, ...others] = this.#origins;
    if (this.#isChangedForGood || context.pages().length !== 1 || others.length > 0 || !page.url().startsWith(origin))
      return false;
    for (const name of page.eventNames().filter(x => !ownEvents.includes(x)))
      for (const listener of page.listeners(name)) if (!this.#listeners.includes(listener)) page.off(name, listener);
    for (const [name] of publicFields(page)) delete page[name];
    Object.assign(page, this.#fields);
    // The server may have stopped.
    return this.#resetBrowser(origin).then(
      () => true,
      () => false
    );
  }

  async #resetBrowser(origin) {
    const { page } = this;
    const session = (this.#session ??= await this.#newSession());
    // As when a browser is closed, the page cannot save or send anything more.
    await session.send('Emulation.setScriptExecutionDisabled', { value: true });
    // Chromium runs scripts again while it leaves the page. Opening the document removes their listeners.
    await session.send('Runtime.evaluate', { expression: 'document.open(); document.close()' });
    await Promise.all([
      ...this.#initScripts.splice(0).map(x => x.dispose()),
      page.unrouteAll({ behavior: 'ignoreErrors' }),
      page.context().setOffline(false),
      page.context().clearPermissions()
    ]);
    await page.gotoServed(origin + restingPath, { timeout: 5000 });
    await Promise.all([
      session.send('Runtime.evaluate', { expression: 'sessionStorage.clear()' }),
      session.send('Storage.clearDataForOrigin', { origin, storageTypes: 'all' }),
      session.send('Page.resetNavigationHistory'),
      session.send('Emulation.setScriptExecutionDisabled', { value: false }),
      page.mouse.move(-1, -1)
    ]);
  }
}
