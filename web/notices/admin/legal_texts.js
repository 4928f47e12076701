// The form for a league's privacy notice and legal notice.
import { areaField, confirmation } from '../../components/controls.js';
import { read } from '../../components/data.js';
import { Component, el, h2, p, section } from '../../components/elements.js';
import { instead } from '../../components/pieces.js';
import { note } from '../../signed_in/audience.js';
import { send } from '../../signed_in/outbox.js';
import { texts as office } from '../../signed_in/texts/office.js';
import { Form } from '../../signed_in/forms.js';
import { texts } from './texts/notices.js';

const words = texts.legal;

/** As `max_legal_code_points`. */
const longestText = 20000;

/** @param {string} pyramid */
const legalPath = pyramid => /** @type {const} */ (`/v1/pyramids/${encodeURIComponent(pyramid)}/legal`);

/** Properties: `tenants`, the league's own key followed by those of its joined leagues. */
export class LegalTexts extends Component {
  constructor(properties) {
    super(properties);
    // `draft` has both texts and the revision that they were read at, from the first edit on.
    this.state = { draft: null, isSaved: false };
  }

  /**
   * The pages of a joined league link to the texts under its own key, so each gets a copy.
   * @param {{privacy_notice: string, legal_notice: string, revision: number}} draft
   */
  async save({ revision, ...both }) {
    const [own, ...joined] = this.props.tenants;
    const patch = (pyramid, body) => send({ method: 'PATCH', path: legalPath(pyramid), body, label: words.title });
    const outcome = await patch(own, { ...both, revision });
    // After a conflict has been reported, saving again replaces the other person's texts.
    if (outcome.body?.code === 'CONFLICT') this.setState({ draft: both });
    if (!outcome.ok) return outcome;
    this.setState({ draft: outcome.body });
    const copies = await Promise.all(joined.map(x => patch(x, both)));
    return copies.find(x => !x.ok) ?? outcome;
  }

  render({ tenants }, { draft, isSaved }) {
    const source = read(legalPath(tenants[0]));
    const shown = draft ?? source.data;
    const field = name =>
      areaField({
        name,
        label: words[name],
        note: note(`${words[name + 'Help']} ${office.audience.PUBLIC_VALUE}`),
        value: shown[name],
        rows: 6,
        maxlength: longestText,
        change: x => this.setState({ draft: { ...shown, [name]: x }, isSaved: false })
      });
    return section(
      { class: 'card stack', 'aria-label': words.title },
      h2({}, words.title),
      p({ class: 'quiet' }, words.help, ' ', texts.textHelp),
      instead(source, words.theTexts, 4) ??
        el(
          Form,
          { submit: words.save, save: () => this.save(shown), done: () => this.setState({ isSaved: true }) },
          field('privacy_notice'),
          field('legal_notice')
        ),
      confirmation(isSaved && words.saved)
    );
  }
}
