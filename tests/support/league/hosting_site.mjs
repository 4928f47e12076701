// A node on which anyone can sign up, with a local mail server and a clock that can be moved.
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { eventually } from '../cluster/real_cluster.mjs';
import { RealNode } from '../cluster/real_node.mjs';
import { ShiftedClock } from '../cluster/shifted_clock.mjs';
import { machine, outputOf } from '../machine.mjs';
import { MailServer } from '../mail/mail_server.mjs';
import { password } from './old_leagues.mjs';
import { Server } from './privacy_league.mjs';

export const noRateLimits = 'sign-ups-per-hour {\nper-ip-address = 1000\nper-recipient = 1000\ntotal = 1000\n}';

export const adminOf = key => `${key}/league.admin`;

export class HostingSite extends Server {
  constructor(node = new RealNode('hosting')) {
    super('');
    this.node = node;
    this.clock = new ShiftedClock(node.folder);
    node.environment = this.clock.env;
  }

  /** Starts a site with an operator, `op`, for the length of a test. */
  static async open(t, hosting, nodeSettings = 'clock-trust-delay = 0s') {
    const site = new HostingSite();
    t.after(() => site.stop());
    site.node.settings = nodeSettings;
    await site.start(hosting);
    await site.addOperator();
    return site;
  }

  /** @param {string} hosting More lines for that section. A restart keeps them. */
  async start(hosting = this.hosting ?? noRateLimits) {
    this.hosting = hosting;
    this.mail ??= await MailServer.start(this.node.folder);
    this.node.port ??= (await machine.freePorts(1, 0))[0];
    this.base = `http://127.0.0.1:${this.node.port}`;
    this.settingsFile = path.join(this.node.folder, 'hosting.conf');
    writeFileSync(this.settingsFile, `${this.sections(hosting)}front {\ntrusted-proxies = ["127.0.0.1"]\n}\n`);
    await this.node.start('--config', this.settingsFile);
  }

  sections(hosting) {
    return `mail {
  server = "127.0.0.1"
  port = ${this.mail.port}
  tls = "none"
  from = "office@host.test"
  sender-domains = ["host.test"]
  address = "${this.base}"
}
hosting {
  sign-up = true
  ${hosting}
}
`;
  }

  async stop() {
    this.mail?.stop();
    await this.node.stop();
  }

  async addOperator(firstCode) {
    const code = firstCode ?? /first\/(\S+)/u.exec(await this.node.firstLink())[1];
    await this.must(undefined, 'POST', '/v1/first-account', { code, account: 'op', name: 'Op', password });
    await this.signIn('op');
  }

  /** Sets the clock this many seconds ahead, which ends all sessions but the operator's. */
  async travel(seconds) {
    this.clock.shift(seconds);
    await this.signIn('op');
  }

  /** Runs a command with the node's clock, and returns its output. */
  command(...words) {
    const { node, clock } = this;
    return outputOf(node.program, [...words, ...node.commandOptions()], { env: clock.env });
  }

  /** A visitor's request below /v1/sign-up. Unlike `ask`, it returns a 429. */
  async post(route, body, headers = {}) {
    const reply = await fetch(`${this.base}/v1/sign-up${route}`, {
      method: 'POST',
      headers: { 'content-type': 'application/json', ...headers },
      body: JSON.stringify(body)
    });
    return { status: reply.status, body: await reply.json(), retryAfter: reply.headers.get('retry-after') };
  }

  emailsTo(address, pattern = /./u) {
    return this.mail.emails().filter(x => x.to === address && pattern.test(x.text));
  }

  /** Waits for an address's link with this index. */
  async linkOf(address, index = 0) {
    const link = /\S+#\/sign-up\/\S+/u;
    return link.exec((await eventually(() => this.emailsTo(address, link)[index], `a link for ${address}`)).text)[0];
  }

  async requestCode(mail) {
    const index = this.emailsTo(mail, /#\/sign-up\//u).length;
    assert.deepEqual((await this.post('', { mail })).body, { mail });
    return (await this.linkOf(mail, index)).split('/').at(-1);
  }

  async confirm(code, leagueName, more = {}) {
    const details = { code, league_name: leagueName, name: 'Sam Secretary', password, ...more };
    const reply = await this.post('/confirmation', details);
    if (reply.status === 200) this.tokens[reply.body.account] = reply.body.token;
    return reply;
  }

  /** Returns the new league's administrator. */
  async signUp(leagueName, mail = `${leagueName.replace(/\W/gu, '')}@club.test`) {
    const { status, body } = await this.confirm(await this.requestCode(mail), leagueName);
    assert.equal(status, 200, body.detail);
    return body.account;
  }

  /** The leagues that signed up, by key. */
  async signedUp() {
    const { leagues } = await this.must('op', 'GET', '/v1/sign-ups');
    return Object.fromEntries(leagues.map(x => [x.pyramid, x]));
  }

  untilLogged(text) {
    return eventually(() => this.node.said.includes(text), text);
  }

  async deleteLeague(key) {
    await this.must('op', 'POST', `/v1/pyramids/${key}/deletion`, { confirm: key, grace_days: 0 });
    await this.untilLogged(`the deletion of the league ${key} is complete`);
  }
}
