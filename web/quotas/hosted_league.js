// One league on the operator's page, with the forms for its quotas and its suspension.
import { action, buttonRow, confirmation, hint, numberField, textField } from '../components/controls.js';
import { a, Component, div, el, h2, p, section } from '../components/elements.js';
import { dates, number } from '../components/formats.js';
import { badge } from '../components/pieces.js';
import { to } from '../shared/route.js';
import { Form } from '../signed_in/forms.js';
import { ask } from '../signed_in/outbox.js';
import { Editing, InlineEditor } from '../signed_in/setup_pieces.js';
import { texts } from './texts/quotas.js';
import { amountsOf, usageFigures } from './usage.js';

/** @param {string | number} ms */
const day = ms => dates('hosting', { dateStyle: 'medium' }).format(Number(ms));

/** @param {string} pyramid */
const pathOf = pyramid => /** @type {const} */ (`/v1/pyramids/${encodeURIComponent(pyramid)}`);

const reasonField = (values, set, more) =>
  textField({ name: 'reason', value: values.reason, maxlength: 300, change: reason => set({ reason }), ...more });

/**
 * These bypass the queue of unsent entries, which could deliver them days later.
 * @type {Record<string, (league: Api.LeagueUsage) => {submit: string, initial: object, fields: Function, save: Function}>}
 */
const forms = {
  quotas: league => ({
    submit: texts.saveQuotas,
    initial: league.hosting.quotas ?? {},
    fields: (values, set) => [
      p({}, texts.quotasHelp),
      div(
        { class: 'usage' },
        amountsOf(league).map(({ name }) =>
          numberField({
            label: texts.names[name],
            name,
            value: values[name] ?? '',
            maxlength: 9,
            note: texts.byDefault(league.defaults[name] ? number(league.defaults[name]) : texts.noLimit),
            change: value => set({ [name]: value })
          })
        )
      )
    ],
    save: values => {
      const given = Object.entries(values).flatMap(([name, x]) => (x === '' ? [] : [[name, Number(x)]]));
      return ask({
        method: 'PUT',
        path: `${pathOf(league.pyramid)}/quotas`,
        body: { quotas: Object.fromEntries(given) }
      });
    }
  }),
  suspend: league => ({
    submit: texts.suspend,
    initial: { reason: '' },
    fields: (values, set) => [
      p({}, texts.suspendHelp),
      reasonField(values, set, { label: texts.reason, note: texts.reasonHelp, required: true })
    ],
    save: ({ reason }) => ask({ method: 'PUT', path: `${pathOf(league.pyramid)}/suspension`, body: { reason } })
  }),
  resume: league => ({
    submit: texts.resume,
    initial: { reason: '' },
    fields: (values, set) => [p({}, texts.resumeHelp), reasonField(values, set, { label: texts.resumeReason })],
    save: ({ reason }) => {
      const key = league.hosting.suspension?.pyramid ?? league.pyramid;
      return ask({ method: 'DELETE', path: `${pathOf(key)}/suspension`, body: { reason } });
    }
  })
};

/**
 * @param {Api.LeagueUsage} league
 * @param {number} expiresMs
 */
function facts({ pyramid, hosting, contact, last_activity_ms }, expiresMs) {
  const suspension = hosting?.suspension;
  const dated = [
    pyramid,
    Number(last_activity_ms) ? texts.lastActivity(day(last_activity_ms)) : texts.noActivity,
    Number(hosting?.signed_up_ms) > 0 && texts.signedUp(day(hosting.signed_up_ms))
  ];
  const mail = contact?.mail && [
    ', ',
    a({ href: `mailto:${encodeURIComponent(contact.mail).replace('%40', '@')}` }, contact.mail)
  ];
  return [
    div(
      { class: 'quiet' },
      div({}, dated.filter(Boolean).join(' · ')),
      contact && div({}, texts.contact, contact.name || contact.account, mail)
    ),
    suspension && hint(texts.suspendedSince(day(suspension.since_ms), suspension.reason)),
    suspension && suspension.pyramid !== pyramid && p({}, texts.suspendedWith(suspension.pyramid)),
    !suspension && expiresMs > 0 && hint(texts.expires(day(expiresMs)))
  ];
}

/** Properties: `league`, `expiresMs`, and `reload()`, which reads the list again. */
export class HostedLeague extends Component {
  constructor(properties) {
    super(properties);
    this.state = { open: '', saved: '' };
  }

  editor(open) {
    const { submit, initial, fields, save } = forms[open](this.props.league);
    const saveAndReload = async values => {
      const outcome = await save(values);
      await this.props.reload();
      return outcome;
    };
    const done = () => this.setState({ open: '', saved: open });
    const cancel = () => this.setState({ open: '' });
    const draw = (values, set) =>
      el(
        Form,
        { save: () => saveAndReload(values), done, cancel, submit, isDestructive: open === 'suspend' },
        fields(values, set)
      );
    return el(InlineEditor, {}, el(Editing, { initial, draw }));
  }

  /** @param {{league: Api.LeagueUsage, expiresMs: number}} properties */
  render({ league, expiresMs }, { open, saved }) {
    const name = league.name || league.pyramid;
    const isSuspended = Boolean(league.hosting?.suspension);
    const isFull = amountsOf(league).some(x => x.limit > 0 && x.amount >= x.limit);
    const opens = (words, form) => action(words, () => this.setState({ open: form, saved: '' }), 'small');
    return section(
      { class: 'card stack hosted-league' },
      h2(
        {},
        league.used.competitions > 0 ? a({ href: to('league', league.pyramid) }, name) : name,
        isSuspended && [' ', badge(texts.suspended, 'bad')],
        isFull && [' ', badge(texts.full, 'warn')]
      ),
      facts(league, expiresMs),
      usageFigures(league),
      confirmation(texts.done[saved]),
      open && (league.hosting || open === 'suspend')
        ? this.editor(open)
        : buttonRow(
            league.hosting && opens(texts.changeQuotas, 'quotas'),
            isSuspended ? opens(texts.resume, 'resume') : opens(texts.suspend, 'suspend')
          )
    );
  }
}
