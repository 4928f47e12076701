// What one does with a page: on paper, or to somebody else.
import { button, Component, div, span } from '../components/elements.js';
import { texts } from '../components/language.js';
import { icon } from '../components/pieces.js';

/** Addresses are shared, not what somebody typed into them. */
const address = path => location.origin + (path ?? location.pathname + location.search);

/** `path` is shared in place of the page's own address, if it is given. */
export class PageTools extends Component {
  constructor(properties) {
    super(properties);
    this.state = { isCopied: false };
  }

  /** The telephone's own way; elsewhere the address is copied. */
  async share() {
    const what = { title: document.title, url: address(this.props.path) };
    try {
      if (navigator.share) return await navigator.share(what);
      await navigator.clipboard.writeText(what.url);
      this.setState({ isCopied: true });
    } catch {
      // Whoever changed his mind shares nothing.
    }
  }

  render(_, { isCopied }) {
    const tool = (words, act, ...drawing) =>
      button(
        { type: 'button', class: 'icon-button', 'aria-label': words, title: words, onClick: act },
        icon(...drawing)
      );
    return div(
      { class: 'page-tools' },
      span({ role: 'status', class: 'quiet' }, isCopied ? texts.frame.copied : ''),
      // Without HTTPS a browser gives no page either of them.
      isSecureContext && tool(texts.frame.share, () => this.share(), 'M12 3v12', 'M8 7l4-4 4 4', 'M6 11H5v9h14v-9h-1'),
      tool(texts.frame.print, () => print(), 'M7 8V4h10v4', 'M7 17H4V8h16v9h-3', 'M7 14h10v6H7z')
    );
  }
}
