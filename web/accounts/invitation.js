// An invitation as something to send: a link that opens this page, and a text around it.
import { buttonRow } from '../components/controls.js';
import { button, Component, div, el, input, label, p, span } from '../components/elements.js';
import { copy } from '../shared/clipboard.js';
import { texts } from '../signed_in/texts/office.js';

/** The part behind # never leaves the browser. */
export const linkOf = code => `${location.origin}/#/invitation/${code}`;

/** To copy a link, and to send it with what the device has for that. */
export class LinkButtons extends Component {
  constructor(properties) {
    super(properties);
    this.state = { copied: false };
  }

  render({ name, link, small }, { copied }) {
    const kind = small ? 'button small' : 'button';
    return buttonRow(
      button(
        {
          type: 'button',
          class: kind + (copied ? '' : ' main'),
          'aria-label': copied ? `${texts.invitation.copied}: ${name}` : texts.invitation.copyFor(name),
          onClick: () => copy(link).then(() => this.setState({ copied: true }))
        },
        copied ? texts.invitation.copied : texts.invitation.copy
      ),
      'share' in navigator &&
        button(
          {
            type: 'button',
            class: kind,
            'aria-label': texts.invitation.shareFor(name),
            onClick: () =>
              navigator
                .share({ text: texts.invitation.letter(name, link) })
                // Closed without sending.
                .catch(() => undefined)
          },
          texts.invitation.share
        )
    );
  }
}

/** @param {{account: Api.Reply<'POST', '/v1/accounts'>}} properties */
export function InvitationLink({ account }) {
  const link = linkOf(account.invitation_code);
  const name = account.name || account.account;
  return div(
    { class: 'panel invitation' },
    label(
      { class: 'field' },
      span({}, texts.invitation.linkFor(name)),
      input({ readonly: true, value: link, onFocus: event => event.currentTarget.select() })
    ),
    el(LinkButtons, { name, link }),
    p({ class: 'quiet' }, texts.invitation.once)
  );
}
