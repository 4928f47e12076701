// `touchline demo`, and phones on which its accounts are signed in.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { freePorts } from '../free_ports.mjs';
import { RealBrowser } from '../browser/real_browser.mjs';
import { eventually, longTokenMs } from '../cluster/real_cluster.mjs';

const program = path.join(process.env.TOUCHLINE_BINARY_DIR, 'touchline');

export const accounts = {
  secretary: 'millbrook/secretary',
  club: 'millbrook/club',
  referee: 'millbrook/referee'
};

/** Runs `touchline demo` with its data below `folder`. `ended` resolves to its exit status. */
export function runDemo(folder, listen) {
  const child = spawn(program, ['demo', '--listen', listen], {
    stdio: ['ignore', 'pipe', 'pipe'],
    env: { ...process.env, TMPDIR: folder }
  });
  const ended = new Promise(done => child.once('close', done));
  const run = { child, ended, output: '', errors: '' };
  child.stdout.on('data', x => (run.output += x));
  child.stderr.on('data', x => (run.errors += x));
  return run;
}

export class Demo {
  browser = new RealBrowser();
  tokens = new Map();

  async start() {
    await Promise.all([this.startServer(), this.browser.start()]);
  }

  async startServer() {
    this.folder = mkdtempSync(path.join(os.tmpdir(), 'touchline-guide-'));
    const [port] = await freePorts(1, 0);
    this.base = `http://127.0.0.1:${port}`;
    const run = runDemo(this.folder, `127.0.0.1:${port}`);
    this.run = run;
    await eventually(
      () => run.output.includes('Ctrl-C') || run.child.exitCode !== null,
      'the demo prints its address'
    );
    assert.equal(run.child.exitCode, null, run.errors);
    this.address = /http:\S+/u.exec(run.output)[0];
    this.password = /password "(.+)"/u.exec(run.output)[1];
  }

  async stop() {
    await this.browser.stop();
    this.run?.child.kill('SIGKILL');
    await this.run?.ended;
    if (this.folder) rmSync(this.folder, { recursive: true, force: true });
  }

  /** The answer to a request that must succeed. Without `account`, a visitor asks. */
  async api(account, method, target, body) {
    const headers = {
      'Content-Type': 'application/json',
      ...(account && { Authorization: `Bearer ${await this.tokenOf(account)}` })
    };
    const reply = await eventually(async () => {
      const sent = await fetch(this.base + target, { method, headers, body: JSON.stringify(body) });
      return sent.status !== 429 && sent;
    }, 'the rate limit');
    const answer = await reply.json();
    assert.ok(reply.ok, `${method} ${target}: ${JSON.stringify(answer)}`);
    return answer;
  }

  async tokenOf(account) {
    if (!this.tokens.has(account)) {
      const target = `/v1/accounts/${encodeURIComponent(account)}/tokens`;
      const { token } = await this.api(null, 'POST', target, { password: this.password, lifetime_ms: longTokenMs });
      this.tokens.set(account, token);
    }
    return this.tokens.get(account);
  }

  /**
   * Opens an address on a phone, signed in as `account`, or as a visitor if that is null. `options`
   * are those of a browser context. The page agrees to the browser's questions, and collects them in
   * `questions`.
   */
  async phone(account, address = '/', options = {}) {
    const page = await this.browser.open({
      viewport: { width: 390, height: 844 },
      hasTouch: true,
      locale: 'en-GB',
      // The demo takes today's date in UTC.
      timezoneId: 'UTC',
      ...options
    });
    Object.assign(page, { expectsRefusals: true, actions: 0, questions: [] });
    page.on('dialog', dialog => {
      page.questions.push(dialog.message());
      return dialog.accept();
    });
    if (account)
      await page.addInitScript(x => sessionStorage.setItem('touchline.token', JSON.stringify(x)), {
        account,
        token: await this.tokenOf(account)
      });
    await page.goto(new URL(address, this.base).href);
    // Until then the menu is a visitor's, whose Fixtures is another page.
    if (account === accounts.secretary) await page.waitForSelector('nav.menu a[href$="/weekend"]', { state: 'attached' });
    return page;
  }
}
