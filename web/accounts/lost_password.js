// The form that asks for a password reset email, on servers that send email.
import { button, Component, details, form, p, summary } from '../components/elements.js';
import { postSecret } from '../components/credentials.js';
import { texts } from '../components/language.js';
import { userField } from '../components/sign_in.js';

/** The server's answer is the same whether or not there is such an account. */
const requestReset = user =>
  postSecret('/v1/lost-password', { user }).then(
    () => texts.account.resetSent,
    error => (error instanceof TypeError ? texts.notReached : error.message)
  );

export class LostPassword extends Component {
  constructor(properties) {
    super(properties);
    this.state = { busy: false, outcome: '' };
  }

  async submit(event) {
    event.preventDefault();
    const user = event.currentTarget.elements.account.value;
    this.setState({ busy: true, outcome: '' });
    this.setState({ busy: false, outcome: await requestReset(user) });
  }

  render(_, { busy, outcome }) {
    const words = texts.account;
    return details(
      {},
      summary({}, words.lostPassword),
      form(
        { class: 'stack', onSubmit: event => this.submit(event) },
        userField(),
        outcome && p({ role: 'status' }, outcome),
        button({ class: 'button', type: 'submit', disabled: busy }, busy ? words.sendingReset : words.sendReset)
      )
    );
  }
}
