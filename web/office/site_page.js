// How the public pages of a league look, and whom they show.
import {
  button,
  Component,
  div,
  el,
  form,
  h2,
  input,
  label,
  li,
  option,
  p,
  section,
  select,
  span,
  ul
} from '../components/elements.js';
import { postSecret } from '../components/account.js';
import { read } from '../components/data.js';
import { pyramidOf, refreshLeague } from '../league_data.js';
import { heading, instead } from '../components/pieces.js';
import { leaguePath } from '../route.js';
import { tenantsOf } from '../admin/invitations.js';
import { readLeagueSeason } from '../admin/league_season.js';
import { PublicSwitch } from '../admin/public_switch.js';
import { audienceNote, note } from './audience.js';
import { texts } from './texts.js';
import { failureText } from './failure.js';

const leagueOf = where => `/v1/leagues/${encodeURIComponent(where.league)}/`;

/** Pixels of a crest: what a page and a printed programme need. */
const side = 256;

/**
 * Any picture that the browser knows, as a small PNG without anything but its pixels.
 * @param {File} file
 * @returns {Promise<string>} In base64.
 */
async function smallPicture(file) {
  const picture = await createImageBitmap(file);
  const scale = Math.min(1, side / Math.max(picture.width, picture.height));
  const canvas = document.createElement('canvas');
  canvas.width = Math.max(1, Math.round(picture.width * scale));
  canvas.height = Math.max(1, Math.round(picture.height * scale));
  canvas.getContext('2d')?.drawImage(picture, 0, 0, canvas.width, canvas.height);
  const most = 64 * 1024;
  const png = canvas.toDataURL('image/png').split(',')[1];
  // A photograph is smaller as a JPEG.
  return png.length * 0.75 <= most ? png : canvas.toDataURL('image/jpeg', 0.85).split(',')[1];
}

/** Sends a change at once; what came of it is said below the button. */
class Sender extends Component {
  constructor(properties) {
    super(properties);
    this.state = { said: '', isWrong: false };
  }

  /** `elsewhere`, if given, is sent to the leagues that are joined with this one. */
  async send(path, body, method, elsewhere) {
    const { where, joined } = this.props;
    try {
      await postSecret(leagueOf(where) + path, body, method);
      for (const league of elsewhere ? joined : [])
        await postSecret(leagueOf({ league }) + path, elsewhere, method);
      this.setState({ said: texts.form.done, isWrong: false });
      refreshLeague();
      return true;
    } catch (wrong) {
      this.setState({ said: failureText(wrong), isWrong: true });
      return false;
    }
  }

  said() {
    const { said, isWrong } = this.state;
    return p({ role: 'status', class: isWrong ? 'bad-words' : 'quiet' }, said);
  }
}

class Look extends Sender {
  async takeCrest(event) {
    const [file] = event.currentTarget.files;
    if (!file) return;
    try {
      await this.send('site', { crest: await smallPicture(file) }, 'PATCH');
    } catch {
      this.setState({ said: texts.site.noPicture, isWrong: true });
    }
  }

  render({ site }) {
    const words = texts.site;
    const colour = (name, title, usual) =>
      div(
        { class: 'colour-field' },
        label(
          { class: 'field' },
          span({}, title),
          input({
            type: 'color',
            name,
            value: site[name] || usual,
            onChange: x => this.send('site', { [name]: x.currentTarget.value }, 'PATCH')
          })
        ),
        site[name] &&
          button(
            {
              type: 'button',
              class: 'link',
              onClick: () => this.send('site', { [name]: '' }, 'PATCH')
            },
            words.usual
          )
      );
    const choice = (name, title) =>
      label(
        { class: 'check' },
        input({
          type: 'checkbox',
          name,
          checked: site[name],
          onChange: x => this.send('site', { [name]: x.currentTarget.checked }, 'PATCH')
        }),
        title
      );
    return section(
      { class: 'card stack', 'aria-label': words.look },
      h2({}, words.look),
      colour('colour', words.colour, '#0b3d27'),
      site.colour && colour('second_colour', words.second, '#ffffff'),
      label(
        { class: 'field' },
        span({}, words.crest),
        input({ type: 'file', name: 'crest', accept: 'image/*', onChange: x => this.takeCrest(x) })
      ),
      site.crest > 0 &&
        button(
          {
            type: 'button',
            class: 'link',
            onClick: () => this.send('site', { crest: '' }, 'PATCH')
          },
          words.noCrest
        ),
      choice('shown_elsewhere', words.elsewhere),
      choice('without_forecast', words.withoutForecast),
      this.said()
    );
  }
}

class People extends Sender {
  showNames(people) {
    // Only hiding spreads to joined leagues: each has to be opened by itself.
    return this.send('site', { people }, 'PATCH', people === 'NO_NAMES' ? { people } : undefined);
  }

  async hide(event) {
    event.preventDefault();
    const { elements } = event.currentTarget;
    const name = elements.person.value.trim();
    if (await this.send('hidden-people', { name, team: elements.team.value }, 'POST'))
      elements.person.value = '';
  }

  render({ where, site }) {
    const words = texts.site;
    const teams = read(leaguePath(where) + 'fixtures').data?.teams ?? [];
    const names = new Map(teams.map(x => [x.team, x.name]));
    const hidden = read(leagueOf(where) + 'hidden-people').data?.hidden ?? [];
    return section(
      { class: 'card stack', 'aria-label': words.people },
      h2({}, words.people),
      label(
        { class: 'field' },
        span({}, words.everybodySees),
        select(
          {
            name: 'people',
            value: site.people,
            onChange: x => this.showNames(x.currentTarget.value)
          },
          ...Object.entries(words.shown).map(([x, name]) => option({ key: x, value: x }, name))
        )
      ),
      p({ class: 'quiet' }, words.peopleHelp),
      form(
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
            ...teams.map(x => option({ key: x.team, value: x.team }, x.name))
          )
        ),
        button({ type: 'submit', class: 'button main' }, words.take)
      ),
      this.said(),
      hidden.length > 0 &&
        ul(
          { class: 'plain' },
          ...hidden.map(x =>
            li(
              { key: x.person },
              x.name,
              x.team && span({ class: 'quiet' }, ` · ${names.get(x.team) ?? x.team}`),
              ' ',
              button(
                {
                  type: 'button',
                  class: 'button small',
                  onClick: () => this.send(`hidden-people/${x.person}`, {}, 'DELETE')
                },
                words.showAgain
              )
            )
          )
        )
    );
  }
}

/** Removes a published reason or ground, and lists the texts that were removed. */
class StruckTexts extends Sender {
  /** @param {SubmitEvent & {currentTarget: HTMLFormElement}} event */
  async strike(event) {
    event.preventDefault();
    const field = /** @type {HTMLInputElement} */ (event.currentTarget.elements.namedItem('text'));
    const body = { text: field.value.trim() };
    if (await this.send('struck-texts', body, 'POST', body)) field.value = '';
  }

  /** @param {{where: {league: string}}} properties */
  render({ where }) {
    const words = texts.site.struck;
    /** @type {string[]} */
    const struck = read(leagueOf(where) + 'hidden-people').data?.struck ?? [];
    const restore = text => this.send('struck-texts', { text, restore: true }, 'POST');
    return section(
      { class: 'card stack', 'aria-label': words.title },
      h2({}, words.title),
      p({ class: 'quiet' }, words.help),
      form(
        { class: 'stack', onSubmit: x => this.strike(x) },
        label(
          { class: 'field' },
          span({}, words.text),
          input({
            name: 'text',
            required: true,
            minlength: 3,
            maxlength: 500,
            autocomplete: 'off'
          }),
          note(texts.audience.administrators)
        ),
        button({ type: 'submit', class: 'button main' }, words.remove)
      ),
      this.said(),
      struck.length > 0 &&
        ul(
          { class: 'plain' },
          ...struck.map(text =>
            li(
              { key: text },
              `${text} `,
              button(
                { type: 'button', class: 'button small', onClick: () => restore(text) },
                words.restore
              )
            )
          )
        )
    );
  }
}

export function SitePage({ where }) {
  const source = read(leagueOf(where) + 'site');
  const season = readLeagueSeason(where);
  const missing = instead(source.data ? season : source, texts.site.theSite, 6);
  // Hiding all names or a text must cover the seasons that joined leagues played under their own keys.
  const joined = season.data
    ? tenantsOf(season.data.league).filter(x => x !== pyramidOf(where.league))
    : [];
  return div(
    { class: 'narrow' },
    heading(texts.site.title),
    missing ?? [
      el(PublicSwitch, { key: 'switch', where }),
      el(Look, { key: 'look', where, site: source.data }),
      el(People, { key: 'people', where, joined, site: source.data }),
      el(StruckTexts, { key: 'struck', where, joined })
    ]
  );
}
