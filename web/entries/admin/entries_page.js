// Entries: the league's forms, with their applications and the clubs' answers.
import { action, buttonRow, confirmation, hint, problem, row, rowList } from '../../components/controls.js';
import { read } from '../../components/data.js';
import { a, Component, div, el, p } from '../../components/elements.js';
import { card, empty, instead, linkButton } from '../../components/pieces.js';
import { toCupAdmin } from '../../cups/admin/cup_data.js';
import { CancelEntryForm } from '../../decisions/decision_forms.js';
import { readCup } from '../../shared/league_data.js';
import { copy } from '../../shared/clipboard.js';
import { to, toLeague } from '../../shared/route.js';
import { day } from '../../shared/words.js';
import { Form, openAfterSave } from '../../signed_in/forms.js';
import { announce } from '../../signed_in/last_change.js';
import { pyramidFor, pyramidPath, readLeagueSeason } from '../../signed_in/league_season.js';
import { send } from '../../signed_in/outbox.js';
import { InlineEditor, page } from '../../signed_in/setup_pieces.js';
import { mayDiscard } from '../../signed_in/unsaved.js';
import { awaitsDecision, readEntries, readRenewals, refreshed } from '../../signed_in/entry_data.js';
import { entryText } from '../entry_text.js';
import { answerRow, RenewalForm } from '../renewals.js';
import { texts as sharedTexts } from '../../signed_in/texts/shared.js';
import { texts } from '../texts/entries.js';
import { ApprovalForm, ApproveAllForm, RejectionForm } from './decisions.js';
import { entryBadges, entryRows, paidCount, stillToPay } from './entry_rows.js';
import { divisionOptions, FormEditor } from './form_editor.js';

/** @typedef {import('../../signed_in/league_season.js').Where} Where */

/** @type {(x: Api.EntryForm, y: Api.EntryForm) => number} */
const applicationsFirst = (x, y) =>
  Number(x.terms.kind === 'RENEWAL') - Number(y.terms.kind === 'RENEWAL') || y.form - x.form;

/** @param {{where: Where, form: Api.EntryForm, close: () => void}} properties */
function RemovalForm({ where, form, close }) {
  const path = /** @type {const} */ (`${pyramidPath(where)}entry-forms/${form.form}`);
  const save = () => send({ method: 'DELETE', path, label: form.terms.title }).then(refreshed);
  return el(
    Form,
    { save, done: close, cancel: close, submit: sharedTexts.remove(form.terms.title), isDestructive: true },
    p({}, texts.removeHelp)
  );
}

/** @param {{where: Where, team: Api.EnteredTeam, close: () => void}} properties */
function CancellationForm({ where, team: { form, team, name }, close }) {
  /** @param {string} text */
  const onDone = text => {
    // The row moves to the end of the list.
    announce({ text });
    refreshed(close());
  };
  return el(CancelEntryForm, { pyramid: pyramidFor(where), form, team, name, onDone, onCancel: close });
}

/** @typedef {{where: import('../../shared/route.js').Where}} EntriesPageProperties */

/** @extends {Component<EntriesPageProperties>} */
export class EntriesPage extends Component {
  constructor(properties) {
    super(properties);
    this.state = {
      open: properties.where.rest[0] === 'new' ? 'new' : '',
      copied: 0,
      /** @type {{form: number, count: number, refusals: {team: string, reason: string}[]} | null} */
      approved: null
    };
  }

  /** The button for the editor `id`. `about` tells screen readers which row it is in. */
  opener(id, words, about = '', kind = 'small') {
    const open = () => mayDiscard(document.querySelector('main')) && this.setState({ open: id, approved: null });
    return this.state.open !== id && action(words, open, kind, about ? { 'aria-label': `${words}: ${about}` } : {});
  }

  editor(id, component, more = {}) {
    if (this.state.open !== id) return null;
    const { where } = this.props;
    const close = () => {
      // A reload must not offer the same form again.
      if (where.rest[0] === 'new') history.replaceState(null, '', toLeague(where, 'entries'));
      this.setState({ open: openAfterSave(this.state.open, id) });
    };
    const season = readLeagueSeason(where, true).data;
    return el(InlineEditor, {}, el(component, { where, season, close, done: close, cancel: close, ...more }));
  }

  get clubs() {
    return read(`${pyramidPath(this.props.where)}clubs`).data?.clubs;
  }

  /**
   * @param {Api.EntryForm} form
   * @param {import('./entry_rows.js').EntryRow} item
   */
  entryRow(form, item) {
    const { id, name: title, stage, entry, team } = item;
    const { clubs } = this;
    const canApprove = awaitsDecision(item);
    const canReject = stage === 'PENDING' || stage === 'WAITING';
    const canCancel = team && !team.cancelled;
    const detail = [stillToPay(item), entry?.club_name, entry?.stadium].filter(x => x && x !== title).join(' · ');
    const { name, mail, contact, text } = entry?.applicant ?? {};
    return div(
      { class: 'entry-item' },
      row({ title, detail }, entryBadges(item)),
      entryText([name, mail, contact].filter(Boolean).join(' · ')),
      entryText(canReject ? text : entry?.reason),
      entry?.outcome?.needs_matches && hint(texts.needsMatches),
      (canReject || canApprove || canCancel) &&
        buttonRow(
          canApprove && this.opener(`approve ${id}`, texts.approve, title, 'small main'),
          canReject && this.opener(`reject ${id}`, texts.reject, title),
          canCancel && this.opener(`cancel ${id}`, texts.cancel, title)
        ),
      entry && clubs && this.editor(`approve ${id}`, ApprovalForm, { form, entry, clubs }),
      entry && this.editor(`reject ${id}`, RejectionForm, { entry }),
      team && this.editor(`cancel ${id}`, CancellationForm, { team })
    );
  }

  /**
   * Approve all, and for a cup the way to its draw.
   * @param {Api.EntryForm} form
   * @param {import('./entry_rows.js').EntryRow[]} rows
   */
  nextSteps(form, rows) {
    const { clubs } = this;
    const { approved } = this.state;
    const id = `all ${form.form}`;
    const entries = rows.filter(x => x.stage === 'PENDING').map(x => x.entry);
    const canDraw = form.terms.kind === 'CUP' && readCup(form.terms).data?.stages[0].ready_to_draw;
    const report = (count, refusals) => this.setState({ approved: { form: form.form, count, refusals } });
    return [
      approved?.form === form.form && [
        approved.count > 0 && confirmation(texts.all.done(approved.count)),
        approved.refusals.map(x => problem(texts.all.refused(x.team, x.reason)))
      ],
      (entries.length > 1 || canDraw) &&
        buttonRow(
          entries.length > 1 && this.opener(id, texts.all.open(entries.length), '', 'main'),
          canDraw && linkButton(texts.toDraw, toCupAdmin(form.terms))
        ),
      clubs && this.editor(id, ApproveAllForm, { form, entries, clubs, report })
    ];
  }

  /** @param {Api.EntryForm} form */
  answers(form) {
    const { data } = readRenewals(pyramidFor(this.props.where));
    if (data?.form?.form !== form.form) return null;
    /** @param {Api.RenewalTeam} x */
    const line = x =>
      div(
        {},
        answerRow(x, this.opener(`answer ${x.team}`, texts.renewal.edit, x.name)),
        entryText(x.answer?.note),
        this.editor(`answer ${x.team}`, RenewalForm, { form, teams: [x] })
      );
    const teams = [...data.teams].sort((x, y) => x.name.localeCompare(y.name));
    return [
      p({}, texts.renewal.count(teams.filter(x => x.answer).length, teams.length)),
      rowList(teams, line, x => x.team)
    ];
  }

  /**
   * @param {Api.EntryForm} form
   * @param {Api.EntryOverview} overview
   */
  formCard(form, overview) {
    const { terms, form: number } = form;
    const isPublic = terms.kind !== 'RENEWAL';
    const link = `${location.origin}/${to('enter', pyramidFor(this.props.where), number)}`;
    const copyLink = () => copy(link).then(() => this.setState({ copied: number }));
    const entries = entryRows(overview, number);
    return card(
      terms.title,
      div(
        { class: 'stack' },
        p(
          {},
          (form.open ? texts.openUntil : texts.closedOn)(day(terms.last_day)),
          ' ',
          isPublic && texts.places(form.taken, terms.capacity, form.waiting),
          ' ',
          paidCount(entries)
        ),
        buttonRow(
          isPublic &&
            form.open && [
              action(this.state.copied === number ? texts.copied : texts.copy, copyLink, 'small'),
              a({ class: 'button small', href: link }, texts.view)
            ],
          this.opener(`edit ${number}`, texts.edit),
          this.opener(`remove ${number}`, texts.remove, '', 'small danger')
        ),
        this.editor(`edit ${number}`, FormEditor, { form }),
        this.editor(`remove ${number}`, RemovalForm, { form }),
        this.nextSteps(form, entries),
        entries.length > 0 &&
          rowList(
            entries,
            x => this.entryRow(form, x),
            x => x.id
          ),
        !isPublic && this.answers(form)
      )
    );
  }

  /** @param {this['props']} properties */
  render({ where }) {
    const source = readEntries(where);
    const season = readLeagueSeason(where, true);
    if (!source.data || !season.data) return page(texts.title, instead(source.data ? season : source, texts.theForms));
    const { forms, sends_email } = source.data;
    const isForNewCup = where.rest[0] === 'new' && this.state.open === 'new';
    const newCup = isForNewCup ? readCup(where) : null;
    if (newCup && !newCup.data && !newCup.problem) return page(texts.title, instead(newCup, texts.theForms));
    const hasRenewal = forms.some(x => x.terms.kind === 'RENEWAL' && x.terms.season === where.season);
    return page(
      texts.title,
      div(
        { class: 'card stack entry-editors' },
        isForNewCup && p({}, texts.forNewCup),
        !sends_email && hint(texts.noEmail),
        buttonRow(
          sends_email && this.opener('new', texts.create, '', 'main'),
          !hasRenewal &&
            !isForNewCup &&
            divisionOptions(season.data).length > 0 &&
            this.opener('renewal', texts.renewal.ask, '', '')
        ),
        this.editor('new', FormEditor, { newCup: newCup?.data }),
        this.editor('renewal', FormEditor, { isRenewal: true })
      ),
      forms.length === 0 && !this.state.open && empty(texts.none, texts.noneHelp),
      [...forms].sort(applicationsFirst).map(x => div({ key: x.form }, this.formCard(x, source.data)))
    );
  }
}

/**
 * Tells an administrator about applications that await a decision.
 * @param {{where: Where}} properties
 */
export function WaitingApplications({ where }) {
  const count = readEntries(where).data?.applications.filter(awaitsDecision).length;
  if (!count) return null;
  return div(
    { class: 'card' },
    row({ title: texts.toDecide(count) }, linkButton(texts.review, toLeague(where, 'entries')))
  );
}
