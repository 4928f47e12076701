// One account on the People page, and the form for a person's name and contact details.
import { action, buttonRow, panel, problem, textField } from '../components/controls.js';
import { badge } from '../components/pieces.js';
import { a, Component, div, el, li, p, span, strong } from '../components/elements.js';
import { AccountDeletion, canBeDeleted } from '../accounts/account_deletion.js';
import { note } from '../signed_in/audience.js';
import { me, pyramidOfAccount } from '../signed_in/catalogue.js';
import { InvitationLink } from '../accounts/invitation.js';
import { texts as office } from '../signed_in/texts/office.js';
import { mayDiscard } from '../signed_in/unsaved.js';
import { toLeague } from '../shared/route.js';
import { Form } from '../signed_in/forms.js';
import {
  accountPath,
  handOver,
  newLink,
  resetSecondFactor,
  sendAboutAccounts,
  setOfficial,
  updatePerson
} from '../accounts/invitations.js';
import { texts as factor } from '../components/texts/factor.js';
import { texts as committee } from '../signed_in/texts/committee.js';
import { DutiesForm } from './duty_fields.js';
import { texts } from './texts/people.js';

/**
 * @typedef {{save: Function, done: Function, cancel: Function, submit?: string, nameLabel?: string,
 *   isNameOptional?: boolean, person?: Api.AccountDetails, children?: any}} PersonFormProperties
 */

/**
 * Properties: those of `Form`, but `save` gets a Person. Optional: `person` to start from,
 * `nameLabel`, `isNameOptional`. Its children are further fields.
 * @extends {Component<PersonFormProperties>}
 */
export class PersonForm extends Component {
  constructor(properties) {
    super(properties);
    this.state = { name: properties.person?.name ?? '', contact: properties.person?.contact ?? '' };
  }

  /** @param {this['props']} properties */
  render({ save, done, cancel, submit, nameLabel = texts.name, isNameOptional, children }, { name, contact }) {
    return el(
      Form,
      { save: () => save({ name: name.trim(), contact: contact.trim() }), done, cancel, submit },
      textField({
        label: nameLabel,
        name: 'name',
        value: name,
        required: !isNameOptional,
        placeholder: isNameOptional ? texts.optional : '',
        maxlength: 100,
        autocomplete: 'off',
        change: value => this.setState({ name: value })
      }),
      textField({
        label: texts.contact,
        name: 'contact',
        value: contact,
        placeholder: texts.optional,
        maxlength: 100,
        autocomplete: 'off',
        change: value => this.setState({ contact: value }),
        note: note(office.audience.people)
      }),
      children
    );
  }
}

/** A new link, until it is closed. */
export const linkPanel = (account, close) => panel(el(InvitationLink, { account }), action(texts.close, close));

/** @param {Api.AccountDetails} x */
const stateTag = x =>
  x.suspended
    ? badge(texts.states.suspended, 'bad')
    : span({ class: x.active ? 'tag good' : 'tag under-way' }, x.active ? texts.states.active : texts.states.invited);

/**
 * @typedef {{where: any, account: Api.AccountDetails, pyramid?: any, club?: Api.Club,
 *   remark: any}} AccountRowProperties
 */

/**
 * Properties: `where`, `account`, and optionally `remark`, and the `club` of the league `pyramid`.
 * @extends {Component<AccountRowProperties>}
 */
export class AccountRow extends Component {
  constructor(properties) {
    super(properties);
    this.state = { open: '', link: null, refused: '' };
  }

  async run(sent) {
    const { ok, body } = await sent;
    if (ok) this.finish(body);
    else this.setState({ refused: body.detail });
  }

  finish(body) {
    this.setState({ open: '', refused: '', link: body?.invitation_code ? body : null });
  }

  buttons() {
    const { where, account, pyramid, club } = this.props;
    const { account: key, name } = account;
    const path = accountPath(key);
    const command = (method, to, body) => () => this.run(sendAboutAccounts({ method, path: to, body, label: name }));
    const follows = club?.officials.includes(key);
    return buttonRow(
      action(
        account.active ? texts.resetPassword : texts.newLink,
        () => (!account.active || confirm(texts.confirmReset(name))) && this.run(newLink(key)),
        'small'
      ),
      action(texts.handOver, () => this.setState({ open: 'hand-over' }), 'small'),
      club &&
        pyramidOfAccount(key) === pyramid &&
        action(
          follows ? texts.leaveClub : texts.coverClub,
          () => this.run(setOfficial(pyramid, club, key, !follows)),
          'small'
        ),
      !follows &&
        a(
          {
            class: 'button small',
            href: toLeague(where, 'do', 'account.update', `account=${key}`)
          },
          texts.rights
        ),
      ['VIEWER', 'TEAM_OWNER'].includes(account.role) &&
        pyramidOfAccount(key) &&
        action(committee.change, () => this.setState({ open: 'duties' }), 'small'),
      account.second_factor &&
        action(factor.reset, () => confirm(factor.confirmReset(name)) && this.run(resetSecondFactor(key)), 'small'),
      action(
        account.suspended ? texts.restore : texts.suspend,
        command('PATCH', path, { suspended: !account.suspended }),
        account.suspended ? 'small' : 'small danger'
      ),
      (account.locks.length > 0 || account.second_factor?.failures > 0) &&
        action(texts.unlock, command('DELETE', path + '/locks'), 'small'),
      canBeDeleted(account) &&
        action(office.deleteAccount.open, () => this.setState({ open: 'delete' }), 'small danger')
    );
  }

  /** @param {this['props']} properties */
  render({ where, account, remark }, { open, link, refused }) {
    const { account: key, name } = account;
    const form = { done: body => this.finish(body), cancel: () => this.finish() };
    const manage = event =>
      mayDiscard(event.currentTarget.closest('li')) && this.setState({ open: open ? '' : 'manage', link: null });
    return li(
      { class: 'person' },
      div(
        { class: 'row' },
        div(
          { class: 'grow' },
          strong({}, name || key),
          ' ',
          stateTag(account),
          p(
            { class: 'quiet' },
            [remark, account.contact, account.second_factor && factor.title].filter(Boolean).join(' · ')
          )
        ),
        action(texts.manage, manage, 'small', {
          'aria-label': texts.manageAccount(name),
          'aria-expanded': String(Boolean(open))
        })
      ),
      open === 'manage' &&
        panel(
          p({ class: 'quiet' }, texts.signsInAs(key)),
          me()?.account !== key && this.buttons(),
          problem(refused),
          el(PersonForm, { ...form, person: account, save: x => updatePerson(key, x, account.contact) })
        ),
      open === 'hand-over' &&
        panel(
          p({}, texts.handOverHelp(name)),
          el(PersonForm, {
            ...form,
            nameLabel: texts.successor,
            submit: texts.handOver,
            save: x => handOver(key, x)
          })
        ),
      open === 'duties' && panel(el(DutiesForm, { ...form, where, account })),
      open === 'delete' &&
        panel(
          el(
            AccountDeletion,
            { ...form, account },
            a({ href: toLeague(where, 'people', 'everyone') }, office.deleteAccount.erase)
          )
        ),
      link && linkPanel(link, () => this.finish())
    );
  }
}
