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
import { postSecret } from './components/account.js';
import { texts } from './components/language.js';

/** What the league answers, which is the same for every name; or why it does not. */
const askForLetter = account =>
  postSecret(`/v1/accounts/${encodeURIComponent(account)}/lost-password`).then(
    () => texts.account.resetSent,
    error => (error instanceof TypeError ? texts.notReached : error.message)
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
      summary({}, texts.account.lostPassword),
      form(
        { class: 'stack', onSubmit: event => this.submit(event) },
        label(
          { class: 'field' },
          span({}, texts.account.account),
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
          busy ? texts.account.sendingReset : texts.account.sendReset
        )
      )
    );
  }
}
