// A server with one administrator, and that administrator's phone.
import assert from 'node:assert/strict';
import { RealBrowser } from './real_browser.mjs';
import { eventually, longTokenMs } from '../cluster/real_cluster.mjs';
import { RealFront } from '../front/real_front.mjs';

const password = 'a whole sentence';

export class Secretary {
  browser = new RealBrowser();

  /** @param {RealFront} front The server, which may be a RealNode. */
  constructor(front = new RealFront('new-league')) {
    this.front = front;
  }

  async start() {
    await Promise.all([this.front.start(), this.browser.start()]);
    const code = /first\/(\S+)/u.exec(await this.front.firstLink())[1];
    await this.api('POST', '/v1/first-account', {
      code,
      account: 'erika',
      name: 'Erika',
      password
    });
    this.token = await this.tokenOf('erika');
  }

  async stop() {
    await this.browser.stop();
    await this.front.stop();
  }

  async tokenOf(account) {
    const path = `/v1/accounts/${encodeURIComponent(account)}/tokens`;
    return (await this.api('POST', path, { password, lifetime_ms: longTokenMs })).token;
  }

  /** Creates an administrator of one league, and returns what `phone` signs in with. */
  async leagueAdministrator(account) {
    const created = await this.api('POST', '/v1/accounts', {
      account,
      name: 'Sam',
      role: 'LEAGUE_ADMINISTRATOR'
    });
    await this.api('POST', `/v1/accounts/${encodeURIComponent(account)}/activation`, {
      invitation: created.invitation_code,
      password
    });
    return { account, token: await this.tokenOf(account) };
  }

  request(method, path, body) {
    const headers = {
      'Content-Type': 'application/json',
      ...(this.token && { Authorization: `Bearer ${this.token}` })
    };
    return eventually(async () => {
      const reply = await fetch(this.front.base + path, {
        method,
        headers,
        body: JSON.stringify(body)
      });
      return reply.status !== 429 && reply;
    }, 'the rate limit');
  }

  /** The answer to a request that must succeed. */
  async api(method, path, body) {
    const reply = await this.request(method, path, body);
    const answer = await reply.json();
    assert.ok(reply.ok, `${method} ${path}: ${JSON.stringify(answer)}`);
    return answer;
  }

  /** A LeagueSeason. */
  season(pyramid, season) {
    return this.api('GET', `/v1/pyramids/${pyramid}/seasons/${season}`);
  }

  /** A league with one division and one round, as it was made before leagues had divisions. */
  async oldLeague(key, names, { season = '2025-26', stadium = () => '' } = {}) {
    const teams = names.map(name => ({ team: name.toLowerCase(), name }));
    for (const team of teams)
      await this.api('POST', `/v1/leagues/${key}/teams`, { ...team, stadium: stadium(team.name) });
    await this.api('POST', `/v1/leagues/${key}/seasons/${season}/fixtures`, {
      league_name: `${key} 2025/26`,
      teams,
      start: '2025-09-06',
      end: '2026-04-25'
    });
  }

  /**
   * Opens an address on a phone in August 2026. The page counts taps and entries in `actions`, and
   * collects the browser's questions in `questions`, answering them with `agrees`.
   */
  async phone(address, { holder = { account: 'erika', token: this.token }, prepare } = {}) {
    const page = await this.browser.open({
      viewport: { width: 390, height: 844 },
      hasTouch: true,
      locale: 'en-GB',
      timezoneId: 'Europe/London',
      fixedTime: '2026-08-10T12:00:00Z'
    });
    Object.assign(page, { expectsRefusals: true, actions: 0, questions: [], agrees: false });
    page.on('dialog', dialog => {
      page.questions.push(dialog.message());
      return page.agrees ? dialog.accept() : dialog.dismiss();
    });
    await page.addInitScript(
      x => sessionStorage.setItem('touchline.token', JSON.stringify(x)),
      holder
    );
    await prepare?.(page);
    await page.goto(this.front.base + address);
    return page;
  }
}

/** Taps the button or link with this name, or the summary of a folded section. */
export function tap(page, name, within = page.locator('main')) {
  ++page.actions;
  const exactly = { name, exact: true };
  return within
    .getByRole('button', exactly)
    .or(within.getByRole('link', exactly))
    .or(within.locator('summary', { hasText: name }))
    .first()
    .click();
}

/** Fills in fields by name; a list is chosen from by its text. */
export async function enter(page, values) {
  for (const [name, value] of Object.entries(values)) {
    ++page.actions;
    const field = page.locator(`main [name="${name}"]`);
    if (typeof value === 'boolean') await field.setChecked(value);
    else if (await field.evaluate(x => x.tagName === 'SELECT'))
      await field.selectOption({ label: value });
    else await field.fill(value);
  }
}

/** Opens a folded section, unless it is open already. */
export async function unfold(within, name) {
  const summary = within.locator('summary', { hasText: name }).first();
  if (!(await summary.evaluate(x => x.parentElement.open))) await summary.click();
}

export const sees = (page, text) =>
  page.locator('main').getByText(text).locator('visible=true').first().waitFor();
