// A league's colours and crest, and which optional pages it offers.
import { checkField } from '../components/controls.js';
import { button, div, h2, input, label, section, span } from '../components/elements.js';
import { texts } from '../signed_in/texts/office.js';
import { SiteSender } from './site_sender.js';

const words = texts.site;

/** Pixels of a crest: what a page and a printed programme need. */
const side = 256;

/**
 * Any picture that the browser knows, as a small PNG without anything but its pixels.
 * @param {File} file
 * @returns {Promise<string>} In base64.
 */
async function smallPicture(file) {
  const picture = await createImageBitmap(file);
  const scale = Math.min(1, side / Math.max(picture.width, picture.height));
  const canvas = document.createElement('canvas');
  canvas.width = Math.max(1, Math.round(picture.width * scale));
  canvas.height = Math.max(1, Math.round(picture.height * scale));
  canvas.getContext('2d')?.drawImage(picture, 0, 0, canvas.width, canvas.height);
  const most = 64 * 1024;
  const png = canvas.toDataURL('image/png').split(',')[1];
  // A photograph is smaller as a JPEG.
  return png.length * 0.75 <= most ? png : canvas.toDataURL('image/jpeg', 0.85).split(',')[1];
}

/** @typedef {{site: Api.Site, joined?: string[]}} SiteLookProperties */

/** @extends {SiteSender<SiteLookProperties>} */
export class SiteLook extends SiteSender {
  /** @param {object} fields Of site.update. */
  change(fields) {
    return this.send('site', fields, 'PATCH');
  }

  async takeCrest(event) {
    const [file] = event.currentTarget.files;
    if (!file) return;
    try {
      await this.change({ crest: await smallPicture(file) });
    } catch {
      this.setState({ outcome: words.noPicture, hasFailed: true });
    }
  }

  /**
   * @param {string} name
   * @param {string} title
   */
  resetButton(name, title) {
    return button({ type: 'button', class: 'link', onClick: () => this.change({ [name]: '' }) }, title);
  }

  /**
   * @param {string} name
   * @param {string} title
   * @param {string} usual Shown while the league has not chosen a colour.
   */
  colourField(name, title, usual) {
    const chosen = this.props.site[name];
    const onChange = event => this.change({ [name]: event.currentTarget.value });
    return div(
      { class: 'colour-field' },
      label({ class: 'field' }, span({}, title), input({ type: 'color', name, value: chosen || usual, onChange })),
      chosen && this.resetButton(name, words.usual)
    );
  }

  /** @param {this['props']} properties */
  render({ site }) {
    const choice = (name, title) =>
      checkField({ name, label: title, value: site[name], change: x => this.change({ [name]: x }) });
    return section(
      { class: 'card stack', 'aria-label': words.look },
      h2({}, words.look),
      this.colourField('colour', words.colour, '#0b3d27'),
      site.colour && this.colourField('second_colour', words.second, '#ffffff'),
      label(
        { class: 'field' },
        span({}, words.crest),
        input({ type: 'file', name: 'crest', accept: 'image/*', onChange: x => this.takeCrest(x) })
      ),
      site.crest > 0 && this.resetButton('crest', words.noCrest),
      choice('shown_elsewhere', words.elsewhere),
      choice('without_forecast', words.withoutForecast),
      this.status()
    );
  }
}
