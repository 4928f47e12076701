// The secretary writes, edits and removes the league's notices.
import {
  action,
  areaField,
  buttonRow,
  checkField,
  confirmation,
  hint,
  problem,
  textField
} from '../../components/controls.js';
import { Component, div, el, p } from '../../components/elements.js';
import { badge, card, empty, heading } from '../../components/pieces.js';
import { pyramidFor } from '../../shared/league_data.js';
import { sendsMail } from '../../signed_in/catalogue.js';
import { send } from '../../signed_in/outbox.js';
import { fullNotice, NoticeList } from '../notice_list.js';
import { Form } from '../../signed_in/forms.js';
import { texts } from './texts/notices.js';

/** @typedef {Api.Notice} Notice */

/** As `max_name_code_points` and `max_notice_code_points`. */
const longestTitle = 100;
const longestText = 4000;

/** @typedef {{notice?: Api.Notice, save: Function, done: Function, cancel: Function}} NoticeFormProperties */

/**
 * Properties: `notice`, which is absent for a new one; `save(fields)`, `done` and `cancel`.
 * @extends {Component<NoticeFormProperties>}
 */
class NoticeForm extends Component {
  constructor(properties) {
    super(properties);
    const { title = '', text = '', on_home_page = true } = properties.notice ?? {};
    this.state = { title, text, on_home_page, email: false };
  }

  /** @param {this['props']} properties */
  render({ notice, save, done, cancel }, { email, ...fields }) {
    const field = (name, label) => ({
      name,
      label,
      value: this.state[name],
      change: x => this.setState({ [name]: x })
    });
    const canEmail = !notice && sendsMail();
    return el(
      Form,
      {
        save: () => save(notice ? fields : { ...fields, email }),
        done,
        cancel,
        submit: notice ? undefined : texts.post
      },
      textField({ ...field('title', texts.noticeTitle), required: true, maxlength: longestTitle, autocomplete: 'off' }),
      areaField({ ...field('text', texts.text), rows: 6, maxlength: longestText, note: texts.textHelp }),
      (notice || canEmail) && checkField(field('on_home_page', texts.onHomePage)),
      canEmail && checkField(field('email', texts.email)),
      p({ class: 'quiet' }, fields.on_home_page ? texts.forEveryone : texts.forClubs),
      notice?.emailed && hint(texts.notEmailedAgain),
      !notice && !canEmail && p({ class: 'quiet' }, texts.noMail)
    );
  }
}

/** @param {Notice} notice */
const postedText = ({ on_home_page, emailed }) =>
  !emailed ? texts.posted : on_home_page ? texts.postedAndEmailed : texts.emailed;

/** Properties: `pyramid`. */
export class NoticeBoard extends Component {
  constructor(properties) {
    super(properties);
    // `open` is "new", or the number of the notice that is being edited.
    this.state = { open: null, done: '', refused: '', removed: null };
  }

  /**
   * @param {string} method
   * @param {string} rest Of the path, after ".../notices".
   * @param {object} [body]
   */
  send(method, rest, body) {
    const path = /** @type {const} */ (`/v1/pyramids/${encodeURIComponent(this.props.pyramid)}/notices${rest}`);
    return send({ method, path, body, label: texts.title });
  }

  /** @param {object} state */
  show(state) {
    this.setState({ open: null, done: '', refused: '', removed: null, ...state });
  }

  /**
   * The message is at the top of the page, which may be out of sight.
   * @param {object} state
   */
  report(state) {
    this.show(state);
    document.getElementById('heading')?.focus();
  }

  /** @param {Notice} notice */
  async remove(notice) {
    const { ok, body } = await this.send('DELETE', `/${notice.notice}`);
    this.report(ok ? { done: texts.removed(body.title), removed: body } : { refused: body.detail });
  }

  /** @param {Notice} removed */
  async restore({ notice, title, text, on_home_page, emailed, posted_ms }) {
    const fields = { title, text, on_home_page, restore: { emailed, posted_ms } };
    const { ok, body } = await this.send('PATCH', `/${notice}`, fields);
    this.report(ok ? { done: texts.restored(title) } : { refused: body.detail });
  }

  /** @param {Notice} notice */
  noticeCard(notice) {
    if (this.state.open === notice.notice)
      return el(NoticeForm, {
        notice,
        save: fields => this.send('PATCH', `/${notice.notice}`, { ...fields, revision: this.state.revision }),
        done: () => this.report({ done: texts.saved }),
        cancel: () => this.show({})
      });
    const edit = () => this.show({ open: notice.notice, revision: notice.revision });
    const disabled = this.state.open !== null;
    return [
      fullNotice(notice, notice.emailed && badge(texts.wasEmailed)),
      buttonRow(
        action(texts.edit, edit, 'small', { 'aria-label': texts.editNotice(notice.title), disabled }),
        action(texts.remove, () => this.remove(notice), 'small danger', {
          'aria-label': texts.removeNotice(notice.title),
          disabled
        })
      )
    ];
  }

  newNoticeCard() {
    return card(
      texts.write,
      el(NoticeForm, {
        save: fields => this.send('POST', '', fields),
        done: notice => this.report({ done: postedText(notice) }),
        cancel: () => this.show({})
      })
    );
  }

  render({ pyramid }, { open, done, refused, removed }) {
    const write = open === null && action(texts.write, () => this.show({ open: 'new' }), 'main');
    const none = open === null && empty(texts.none, texts.noneHelp);
    return div(
      { class: 'middle' },
      heading(texts.title, write),
      confirmation(done, removed && action(texts.undo, () => this.restore(removed), 'small')),
      problem(refused),
      open === 'new' && this.newNoticeCard(),
      el(NoticeList, { pyramid, isForClubs: true, none, draw: x => this.noticeCard(x) })
    );
  }
}

/** @param {{where: import('../../signed_in/league_season.js').Where}} properties */
export const NoticesPage = ({ where }) => el(NoticeBoard, { pyramid: pyramidFor(where) });
