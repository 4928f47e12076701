// For whoever lost his password, where the league sends mail.
import {
  button,
  Component,
  details,
  form,
  input,
  label,
  p,
  span,
  summary
} from './components/elements.js';

/** What the league answers, which is the same for every name; or why it does not. */
const askForLetter = account =>
  fetch(`/v1/accounts/${encodeURIComponent(account)}/lost-password`, { method: 'POST' }).then(
    async reply => (reply.ok ? reply.text() : (await reply.json()).detail),
    () => 'The front cannot be reached.'
  );

export class LostPassword extends Component {
  constructor(properties) {
    super(properties);
    this.state = { busy: false, said: '' };
  }

  async submit(event) {
    event.preventDefault();
    const account = event.currentTarget.elements.account.value.trim().toLowerCase();
    this.setState({ busy: true, said: '' });
    this.setState({ busy: false, said: await askForLetter(account) });
  }

  render(_, { busy, said }) {
    return details(
      {},
      summary({}, 'Lost your password?'),
      form(
        { class: 'stack', onSubmit: event => this.submit(event) },
        label(
          { class: 'field' },
          span({}, 'Account'),
          input({
            name: 'account',
            required: true,
            maxlength: 200,
            autocomplete: 'username',
            autocapitalize: 'none',
            spellcheck: false
          })
        ),
        said && p({ role: 'status' }, said),
        button(
          { class: 'button', type: 'submit', disabled: busy },
          busy ? 'One moment…' : 'Send me a letter'
        )
      )
    );
  }
}
