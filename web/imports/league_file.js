// A league as one file: downloading it in Settings, and loading it under New league.
import { action, checkField, confirmation, problem } from '../components/controls.js';
import { button, Component, div, form, h2, input, label, p, span } from '../components/elements.js';
import { linkButton } from '../components/pieces.js';
import { pyramidOf, refreshLeagueList } from '../shared/league_data.js';
import { me } from '../signed_in/catalogue.js';
import { to } from '../shared/route.js';
import { saveFile, transfer } from '../signed_in/save_file.js';
import { localDate } from '../shared/league_time.js';
import { texts as importTexts } from './texts/imports.js';

const texts = importTexts.leagueFile;

/** Properties: `where`. */
export class DownloadData extends Component {
  constructor(properties) {
    super(properties);
    this.state = { isBusy: false, failure: '', saved: '' };
  }

  async download() {
    const key = pyramidOf(this.props.where.league);
    const name = `${key}-${localDate(Date.now())}.touchline`;
    this.setState({ isBusy: true, failure: '', saved: '' });
    try {
      saveFile(name, await transfer(`/v1/leagues/${encodeURIComponent(key)}/data`, {}, x => x.blob()));
      this.setState({ isBusy: false, saved: texts.downloaded(name) });
    } catch (/** @type {any} */ why) {
      this.setState({ isBusy: false, failure: why.message });
    }
  }

  render(properties, { isBusy, failure, saved }) {
    return div(
      { class: 'card stack' },
      p({}, texts.contents),
      p({}, texts.keepPrivate),
      action(isBusy ? texts.downloading : texts.download, () => this.download(), 'main', { disabled: isBusy }),
      problem(failure),
      confirmation(saved)
    );
  }
}

export class LoadData extends Component {
  constructor(properties) {
    super(properties);
    this.state = { file: null, replaces: false, isBusy: false, failure: '', loaded: '' };
  }

  async load(event) {
    event.preventDefault();
    const { file, replaces } = this.state;
    if (replaces && !confirm(texts.confirmReplace)) return;
    this.setState({ isBusy: true, failure: '', loaded: '' });
    try {
      const options = { method: 'POST', body: file };
      const { pyramid } = await transfer(`/v1/league-data?replace=${replaces}`, options, x => x.json());
      refreshLeagueList();
      this.setState({ isBusy: false, loaded: pyramid });
    } catch (/** @type {any} */ why) {
      this.setState({ isBusy: false, failure: why.message });
    }
  }

  render(properties, { replaces, isBusy, failure, loaded }) {
    const choose = event => this.setState({ file: event.currentTarget.files[0], failure: '', loaded: '' });
    return form(
      { class: 'card stack', 'aria-label': texts.loadTitle, onSubmit: event => this.load(event) },
      h2({}, texts.loadTitle),
      p({}, texts.loadHelp),
      label(
        { class: 'field' },
        span({}, texts.file),
        input({ type: 'file', name: 'league-data', required: true, onChange: choose })
      ),
      me()?.role === 'OPERATOR' &&
        checkField({
          name: 'replace',
          label: texts.replace,
          value: replaces,
          change: value => this.setState({ replaces: value })
        }),
      button({ type: 'submit', class: 'button', disabled: isBusy }, isBusy ? texts.loading : texts.load),
      problem(failure),
      confirmation(loaded && texts.loaded, linkButton(texts.open, to('league', loaded), 'main'))
    );
  }
}
