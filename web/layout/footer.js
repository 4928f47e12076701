// The bottom of every page: the league's legal pages, the language and the colours.
import { a, button, footer, p, span } from '../components/elements.js';
import { language, languages, speak, texts } from '../components/language.js';
import { to } from '../shared/route.js';
import { signUpLink } from '../shared/start.js';
import { isDark, toggleTheme } from './theme.js';

/** @param {{scope: {site?: Api.Site, pyramid: string}}} properties */
export function Footer({ scope: { site, pyramid } }) {
  const words = texts.frame;
  /** @param {string[]} offered */
  const choice = ([tag, name]) =>
    button(
      {
        key: tag,
        type: 'button',
        class: 'link',
        lang: tag,
        'aria-pressed': String(tag === language),
        onClick: () => speak(tag)
      },
      name
    );
  return footer(
    {},
    texts.notRead && p({ class: 'not-read' }, texts.notRead),
    p(
      { class: 'footer-links' },
      site?.has_privacy_notice && a({ href: to('privacy', pyramid) }, words.privacy),
      site?.has_legal_notice && a({ href: to('legal', pyramid) }, words.legal),
      signUpLink(),
      button({ type: 'button', class: 'link', onClick: toggleTheme }, isDark() ? words.light : words.dark),
      span({ class: 'languages', role: 'group', 'aria-label': words.language }, languages().map(choice))
    )
  );
}
