// What a league leaves out of its public pages: players' names, and texts that it has removed.
import { action, checkField, row, rowList, selectField } from '../components/controls.js';
import { read } from '../components/data.js';
import { button, form, h2, input, label, option, p, section, select, span } from '../components/elements.js';
import { isRemovedName } from '../shared/removed_player.js';
import { audienceNote, note } from '../signed_in/audience.js';
import { leagueOf } from '../signed_in/catalogue.js';
import { texts } from '../signed_in/texts/office.js';
import { SiteSender } from './site_sender.js';

const words = texts.site;

/** @param {{league: string}} where */
const peopleRules = where => read(`${leagueOf(where)}hidden-people`).data;

/** @typedef {{site: Api.Site, joined: string[], teams: Api.TeamRef[]}} HiddenPeopleProperties */

/**
 * More properties: `site`, and `teams`, whose players can be hidden.
 * @extends {SiteSender<HiddenPeopleProperties>}
 */
export class HiddenPeople extends SiteSender {
  /** @param {string} people */
  showNames(people) {
    // Only hiding spreads to joined leagues: each must be made public separately.
    return this.send(
      'site',
      { people, ...(this.props.site.youth_names && { youth_names: true }) },
      'PATCH',
      people === 'NO_NAMES' ? { people } : undefined
    );
  }

  /** @param {boolean} youth_names */
  showYouthNames(youth_names) {
    return this.send('site', { youth_names }, 'PATCH', youth_names ? undefined : { youth_names });
  }

  async hide(event) {
    event.preventDefault();
    const { elements } = event.currentTarget;
    const name = elements.person.value.trim();
    if (await this.send('hidden-people', { name, team: elements.team.value }, 'POST')) elements.person.value = '';
  }

  hideForm() {
    return form(
      { class: 'stack', onSubmit: x => this.hide(x) },
      label(
        { class: 'field' },
        span({}, words.hide),
        input({ name: 'person', required: true, maxlength: 100, autocomplete: 'off' }),
        audienceNote('person.hide', 'name')
      ),
      label(
        { class: 'field' },
        span({}, words.ofClub),
        select(
          { name: 'team' },
          option({ value: '' }, words.anyClub),
          this.props.teams.map(x => option({ key: x.team, value: x.team }, x.name))
        )
      ),
      button({ type: 'submit', class: 'button main' }, words.take)
    );
  }

  /** @param {this['props']} properties */
  render({ where, site, teams }) {
    const hidden = (peopleRules(where)?.hidden ?? []).filter(x => !isRemovedName(x.name));
    const hiddenRow = ({ person, name, team }) =>
      row(
        { title: name, detail: teams.find(x => x.team === team)?.name },
        action(words.showAgain, () => this.send(`hidden-people/${person}`, {}, 'DELETE'), 'small')
      );
    return section(
      { class: 'card stack', 'aria-label': words.people },
      h2({}, words.people),
      selectField({
        name: 'people',
        label: words.everybodySees,
        value: site.people,
        options: Object.entries(words.shown),
        change: x => this.showNames(x)
      }),
      site.people !== 'NO_NAMES' && [
        checkField({
          name: 'youth_names',
          label: words.youthNames,
          value: site.youth_names,
          change: x => this.showYouthNames(x)
        }),
        p({ class: 'quiet' }, words.youthHelp)
      ],
      p({ class: 'quiet' }, words.peopleHelp),
      this.hideForm(),
      this.status(),
      hidden.length > 0 && rowList(hidden, hiddenRow, x => x.person)
    );
  }
}

/** @typedef {{joined: string[]}} StruckTextsProperties */

/**
 * Removes a published reason or ground, and lists the texts that were removed.
 * @extends {SiteSender<StruckTextsProperties>}
 */
export class StruckTexts extends SiteSender {
  /** @param {SubmitEvent & {currentTarget: HTMLFormElement}} event */
  async strike(event) {
    event.preventDefault();
    const field = /** @type {HTMLInputElement} */ (event.currentTarget.elements.namedItem('text'));
    const body = { text: field.value.trim() };
    if (await this.send('struck-texts', body, 'POST', body)) field.value = '';
  }

  /** @param {{where: {league: string}}} properties */
  /** @param {this['props']} properties */
  render({ where }) {
    /** @type {string[]} */
    const struck = peopleRules(where)?.struck ?? [];
    const restore = text => this.send('struck-texts', { text, restore: true }, 'POST');
    const struckRow = text =>
      row(
        { title: text },
        action(words.struck.restore, () => restore(text), 'small')
      );
    return section(
      { class: 'card stack', 'aria-label': words.struck.title },
      h2({}, words.struck.title),
      p({ class: 'quiet' }, words.struck.help),
      form(
        { class: 'stack', onSubmit: x => this.strike(x) },
        label(
          { class: 'field' },
          span({}, words.struck.text),
          input({ name: 'text', required: true, minlength: 3, maxlength: 500, autocomplete: 'off' }),
          note(texts.audience.administrators)
        ),
        button({ type: 'submit', class: 'button danger' }, words.struck.remove)
      ),
      this.status(),
      struck.length > 0 && rowList(struck, struckRow, x => x)
    );
  }
}
