// Everything about one person, with Download, Merge and Erase.
import { action, buttonRow, confirmation, hint, panel, problem, row, rowList } from '../components/controls.js';
import { a, dd, div, dl, dt, el, h2, h3, p, section } from '../components/elements.js';
import { language } from '../components/language.js';
import { heading, instead, linkButton } from '../components/pieces.js';
import { toLeague } from '../shared/route.js';
import { birthday, versus } from '../shared/words.js';
import { copyChoices, namesakeWarning } from './mentions.js';
import { PeopleSearch, personDetail } from './people_search.js';
import { decide } from '../signed_in/person_decisions.js';
import { Loading, personAddress, personPath } from './person_requests.js';
import { saveFile, transfer } from '../signed_in/save_file.js';
import { texts } from './texts/persons.js';

const part = (title, ...children) =>
  section({ class: 'card stack', 'aria-label': title, key: title }, h2({}, title), ...children);

/** A row of any list in the summary. Its first part is the title. */
function summaryRow(x) {
  const [title, ...details] = [
    x.account,
    x.form,
    x.home && versus(x.home, x.away),
    'to_team' in x && texts.transfer(x.from_team, x.to_team),
    x.topic && texts.values[x.topic],
    x.status && texts.values[x.status],
    x.team,
    x.club !== x.team && x.club,
    x.ground,
    x.date && birthday(x.date),
    x.last_date && texts.until(birthday(x.last_date)),
    x.joined && texts.joinedOn(birthday(x.joined)),
    x.left && texts.leftOn(birthday(x.left)),
    x.minute > 0 && texts.minute(x.minute),
    'matches' in x && texts.matchesLeft(x.matches_left, x.matches),
    x.competition,
    x.email,
    x.contact,
    x.message,
    x.reason
  ].filter(Boolean);
  return row({ title, detail: details.join(', ') });
}

/** @param {Api.PersonDetails} found */
function facts({ person, details }) {
  const hasJoined = person.roles.some(x => x !== 'applicant' && x !== 'mentioned');
  const all = {
    roles: person.roles.map(x => texts.values[x]).join(', '),
    born: person.date_of_birth && birthday(person.date_of_birth),
    spellings: person.earlier_names.join(', '),
    details: details.filter(x => x !== person.date_of_birth).join(', '),
    status: person.left ? texts.hasLeft(birthday(person.left)) : hasJoined && texts.isPresent
  };
  return dl(
    { class: 'card person-facts' },
    Object.entries(all).map(([name, value]) => value && div({ key: name }, dt({}, texts.facts[name]), dd({}, value)))
  );
}

/** Properties: `where` and `id`. Give it a `key` that changes with the id. */
export class PersonPage extends Loading {
  constructor(properties) {
    super(properties);
    this.state = { source: {}, isMerging: false, ticked: {}, saved: {}, refused: {} };
  }

  componentDidMount() {
    this.load(personPath(this.props.where, this.props.id));
  }

  /** @param {'html' | 'json'} format */
  async download(format) {
    const { where, id } = this.props;
    const { mentions } = /** @type {Api.PersonDetails} */ (this.state.source.data);
    const include = mentions.filter(x => this.state.ticked[x.id]).map(x => x.id);
    const query = `?include=${include.join()}${format === 'html' ? `&language=${language}` : ''}`;
    const name = `person-${id}.${format}`;
    try {
      saveFile(name, await transfer(`${personPath(where, id)}/export.${format}${query}`, {}, x => x.blob()));
      this.setState({ saved: { download: texts.downloaded(name) }, refused: {} });
    } catch (/** @type {any} */ why) {
      this.setState({ saved: {}, refused: { download: why.message } });
      // A ticked text may have changed.
      if (include.length > 0) this.componentDidMount();
    }
  }

  /**
   * @param {'merges' | 'distinctions'} decision
   * @param {Api.PersonDetails['duplicates'][number]} other
   */
  async decide(decision, other) {
    const { person } = /** @type {Api.PersonDetails} */ (this.state.source.data);
    if (decision === 'merges' && !confirm(texts.confirmMerge(person.name, other.name))) return;
    const outcome = await decide(decision, person.pyramid, person.keys[0], other.keys[0]);
    if (!outcome.ok) return this.setState({ saved: {}, refused: { merge: outcome.body.detail } });
    this.setState({ isMerging: false, saved: { merge: texts.decided[decision](person.name) }, refused: {} });
    this.componentDidMount();
  }

  /**
   * @param {Api.PersonDetails['duplicates'][number]} other
   * @param {boolean} isDuplicate
   */
  candidate(other, isDuplicate) {
    const { person } = /** @type {Api.PersonDetails} */ (this.state.source.data);
    const title = a({ href: personAddress(this.props.where, other.id) }, other.name);
    const canMerge = other.id !== person.id && other.keys.length > 0 && other.pyramid === person.pyramid;
    return [
      row({ title, detail: personDetail(other) }),
      canMerge &&
        buttonRow(
          action(texts.merge, () => this.decide('merges', other), 'small'),
          isDuplicate && action(texts.different, () => this.decide('distinctions', other), 'small')
        )
    ];
  }

  /** @param {Api.PersonDetails} found */
  mergePart({ person, duplicates }) {
    const { isMerging, saved, refused } = this.state;
    const search = {
      where: this.props.where,
      name: person.name.split(' ').at(-1),
      draw: x => this.candidate(x, false)
    };
    return part(
      duplicates.length > 0 ? texts.duplicates : texts.mergeTitle,
      p({ class: 'quiet' }, texts.mergeHelp),
      confirmation(saved.merge),
      duplicates.length > 0 &&
        rowList(
          duplicates,
          x => this.candidate(x, true),
          x => x.id
        ),
      isMerging
        ? panel(el(PeopleSearch, search))
        : buttonRow(action(texts.findOther, () => this.setState({ isMerging: true }))),
      problem(refused.merge)
    );
  }

  /** @param {Api.PersonDetails} found */
  downloadPart({ mentions, omitted_mentions: omitted, namesakes }) {
    const { ticked, saved, refused } = this.state;
    const tick = (id, value) => this.setState(x => ({ ticked: { ...x.ticked, [id]: value }, saved: {} }));
    return part(
      texts.downloadTitle,
      p({ class: 'quiet' }, texts.downloadHelp),
      namesakeWarning(this.props.where, namesakes),
      mentions.length > 0 && [
        h3({}, texts.mentions.title),
        p({ class: 'quiet' }, texts.mentions.copyHelp),
        copyChoices(mentions, ticked, tick)
      ],
      omitted > 0 && hint(texts.mentions.omitted(omitted)),
      buttonRow(
        action(texts.downloadPage, () => this.download('html')),
        action(texts.downloadJson, () => this.download('json'))
      ),
      confirmation(saved.download),
      problem(refused.download)
    );
  }

  render({ where, id }, { source }) {
    const back = p({}, a({ href: toLeague(where, 'people', 'everyone') }, texts.allPeople));
    if (!source.data) return div({ class: 'middle' }, heading(texts.person), back, instead(source, texts.thePerson));
    const { person, summary } = /** @type {Api.PersonDetails} */ (source.data);
    const lists = { ...summary, teams: person.teams };
    return div(
      { class: 'middle person-page' },
      heading(person.name),
      back,
      facts(source.data),
      Object.entries(texts.sections).map(
        ([name, title]) => lists[name].length > 0 && part(title, rowList(lists[name], summaryRow))
      ),
      person.keys.length > 0 && this.mergePart(source.data),
      this.downloadPart(source.data),
      part(
        texts.eraseTitle,
        p({ class: 'quiet' }, texts.eraseHelp),
        buttonRow(linkButton(texts.erase, personAddress(where, id, 'erase'), 'danger'))
      )
    );
  }
}
