// A league on a HostingSite whose season is over, and visitors who apply to enter it.
import assert from 'node:assert/strict';
import { eventually } from '../cluster/real_cluster.mjs';
import { FinishedLeague, last } from './finished_league.mjs';
import { addAccount } from './old_leagues.mjs';

let visitors = 0;

/** The code of a refusal's phrase, or else the status. */
export const codeOf = ({ status, body }) => body.phrase?.code ?? status;

export class EntryLeague {
  /** @param {import('./hosting_site.mjs').HostingSite} site */
  constructor(site, key) {
    Object.assign(this, { site, key, path: `/v1/pyramids/${key}`, admin: `${key}/admin` });
  }

  static async create(site, key) {
    const league = new EntryLeague(site, key);
    league.season = await new FinishedLeague((...x) => site.must('op', ...x), key).create();
    await addAccount(site, 'op', league.admin, 'LEAGUE_ADMINISTRATOR');
    return league;
  }

  /** A request as the administrator or `who`. A path without /v1 is below the league's. */
  async ask(method, path, body, who = this.admin) {
    const { status, text } = await this.site.ask(who, method, path.startsWith('/v1') ? path : this.path + path, body);
    return { status, body: text ? JSON.parse(text) : {} };
  }

  async must(...request) {
    const { status, body } = await this.ask(...request);
    assert.ok(status < 300, `${request[1]}: ${JSON.stringify(body)}`);
    return body;
  }

  /** A visitor's request, by default from an IP address of their own. */
  async visit(path, body, from = `10.0.${++visitors >> 8}.${visitors & 255}`) {
    const headers = { 'content-type': 'application/json', 'x-forwarded-for': from };
    const reply = await fetch(this.site.base + path, { method: 'POST', headers, body: JSON.stringify(body) });
    return { status: reply.status, body: await reply.json() };
  }

  terms(more) {
    return {
      title: 'League entry',
      season: last,
      league: `${this.key}.2`,
      last_day: '2099-01-01',
      capacity: 8,
      ...more
    };
  }

  saveForm = (more, form = 0) => this.must('POST', '/entry-forms', { form, terms: this.terms(more) });

  mailOf = team => `${team.replace(/\W/gu, '').toLowerCase()}@${this.key}.test`;

  send(team, { form = 1, from, ...more } = {}) {
    const details = { team_name: team, name: 'Pat Applicant', mail: this.mailOf(team), ...more };
    return this.visit(`${this.path}/entry-forms/${form}/applications`, details, from);
  }

  emailTo(address, pattern, index = 0) {
    const matching = () => this.site.emailsTo(address).filter(x => pattern.test(x.text.replace(/\s+/gu, ' ')));
    return eventually(() => matching()[index], `${pattern} for ${address}`);
  }

  /** Returns the code in the confirmation email. */
  async apply(team, more = {}) {
    const [mail, pattern] = [more.mail ?? this.mailOf(team), /24\s+(hours|Stunden)/u];
    const index = this.site.emailsTo(mail, pattern).length;
    assert.deepEqual((await this.send(team, more)).body, { mail });
    return /#\/entry\/(\S+)/u.exec((await this.emailTo(mail, pattern, index)).text)[1];
  }

  follow = (step, code) => this.visit(`/v1/entry/${step}`, { code });

  /** Applies and confirms. Returns the application with its `code`. */
  async enter(team, more) {
    const code = await this.apply(team, more);
    const { status, body } = await this.follow('confirmation', code);
    assert.equal(status, 200, body.detail);
    return { ...body, code };
  }

  approve = (entry, body = {}) => this.ask('POST', `/entries/${entry.application}/approval`, body);

  reject = (entry, reason = '') => this.ask('POST', `/entries/${entry.application}/rejection`, { reason });

  async stages() {
    return (await this.must('GET', '/entries')).applications.map(x => `${x.team_name} ${x.stage}`).join(', ');
  }
}
