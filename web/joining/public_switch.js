// The switch that makes a league public, with every league that has joined it.
import { action, checkField, problem, textField } from '../components/controls.js';
import { a, Component, div, h2, p, section } from '../components/elements.js';
import { read } from '../components/data.js';
import { instead } from '../components/pieces.js';
import { leagueOf, pyramidOf, readRights } from '../signed_in/catalogue.js';
import { copy } from '../shared/clipboard.js';
import { send } from '../signed_in/outbox.js';
import { to, toLeague } from '../shared/route.js';
import { isPublic } from '../shared/visibility.js';
import { tenantsOf } from '../accounts/invitations.js';
import { readLeagueSeason } from '../signed_in/league_season.js';
import '../signed_in/people_style.js';
import { texts } from './texts/joining.js';

const words = texts.visibility;

const rulesPath = tenant => /** @type {const} */ (`${leagueOf({ league: tenant })}rules`);

/** Properties: `where`. */
export class PublicSwitch extends Component {
  constructor(properties) {
    super(properties);
    // `wanted` is what the switch shows while it is being saved.
    this.state = { wanted: null, refused: '', isCopied: false };
  }

  async save(tenants, wanted) {
    this.setState({ wanted, refused: '' });
    const body = {
      disclosure: { audience: wanted ? 'EVERYBODY' : 'OWN_ACCOUNTS' },
      mask: ['audience']
    };
    const outcomes = await Promise.all(
      tenants.map(x => send({ method: 'PATCH', path: rulesPath(x), body, label: words.title }))
    );
    const refused = outcomes.find(x => !x.ok);
    if (refused) this.setState({ wanted: null, refused: refused.body.detail });
  }

  componentDidUpdate() {
    if (this.state.wanted !== null && this.state.wanted === this.stored) this.setState({ wanted: null });
  }

  render({ where }, { wanted, refused, isCopied }) {
    const season = readLeagueSeason(where);
    const tenants = season.data ? tenantsOf(season.data.league) : [];
    const missing = [season, readRights(), ...tenants.map(x => read(rulesPath(x)))].find(x => !x.data);
    const card = (...content) =>
      section({ class: 'card stack public-switch', 'aria-label': words.title }, h2({}, words.title), ...content);
    if (missing) return card(instead(missing, words.theSetting, 2));
    const closed = tenants.filter(x => !isPublic(x));
    const isMixed = closed.length > 0 && closed.length < tenants.length;
    const isOpen = closed.length === 0;
    this.stored = isMixed ? undefined : isOpen;
    const closedNames = season.data.league.divisions
      .filter(x => [x.league, ...x.former_keys].some(key => closed.includes(pyramidOf(key))))
      .map(x => x.name);
    const address = location.origin + to('league', season.data.league.pyramid);
    return card(
      checkField({
        label: words.label,
        name: 'public',
        role: 'switch',
        value: wanted ?? isOpen,
        change: x => this.save(tenants, x)
      }),
      p(
        { role: 'status', class: isMixed ? 'hint' : 'quiet' },
        isMixed ? words.mixed(closedNames) : isOpen ? words.public : words.private
      ),
      isMixed && action(words.makePrivate, () => this.save(tenants, false)),
      problem(refused),
      isOpen &&
        div(
          { class: 'stack' },
          textField({
            label: words.address,
            name: 'public-address',
            value: address,
            readonly: true,
            change: () => undefined,
            onFocus: event => event.currentTarget.select()
          }),
          action(isCopied ? words.copied : words.copy, () =>
            copy(address).then(() => this.setState({ isCopied: true }))
          )
        ),
      where.page !== 'site' && a({ href: toLeague(where, 'site') }, words.names)
    );
  }
}
