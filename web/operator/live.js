// A list that is loaded again every second, without moving under the user's pointer or focus.
import { action } from '../components/controls.js';
import { connection, load, read } from '../components/data.js';
import { div, p } from '../components/elements.js';
import { Unpolled } from './unpolled.js';

const intervalMs = 1000;
/** The time from pointing at a row to pressing it. */
const aimingMs = 700;
/** After this time without an answer, the list no longer claims to be live. */
const overdueMs = 2000;

/** What a new list would take from the user: a row with the keyboard's focus, or an opened record. */
const inUse = 'tbody :focus-visible, li :focus-visible, details[open]';

/**
 * Takes the properties of `Unpolled`, and these:
 * - `caption`: says what is shown while it is live.
 * - `hasChanged(data)`, optional: resolves to false if loading the list again can be skipped.
 */
export class Live extends Unpolled {
  constructor(properties) {
    super(properties);
    this.state = { isPaused: false };
    /** @type {{url: string, data: any, draw: (data: any) => any} | null} */
    this.shown = null;
    /** @type {HTMLElement | null} */
    this.area = null;
    this.isPressed = false;
    this.aimedAt = -Infinity;
    /** @type {number | null} When the update that is under way began. */
    this.askedAt = null;
    this.mounted = new AbortController();
  }

  componentDidMount() {
    super.componentDidMount();
    this.timer = setInterval(() => this.update(), intervalMs);
    // The pointer may be released anywhere, and the click follows its release.
    const release = () => {
      if (this.isPressed) this.aimedAt = performance.now();
      this.isPressed = false;
    };
    for (const name of ['pointerup', 'pointercancel', 'contextmenu'])
      addEventListener(name, release, { signal: this.mounted.signal });
  }

  componentWillUnmount() {
    clearInterval(this.timer);
    this.mounted.abort();
  }

  async update() {
    // A lost connection is retried at the pace of the whole page.
    if (document.hidden || this.state.isPaused || connection.state === 'lost') return;
    const source = this.source();
    if ([401, 403, 422].includes(source.problem?.status)) return;
    this.setState({});
    if (this.askedAt !== null) return;
    this.askedAt = performance.now();
    if (!source.data || source.problem || ((await this.props.hasChanged?.(source.data)) ?? true)) await load(source);
    this.askedAt = null;
  }

  isInUse() {
    const selection = getSelection();
    const hasSelection = selection?.isCollapsed === false && this.area?.contains(selection.anchorNode);
    return Boolean(hasSelection || this.area?.querySelector(inUse));
  }

  isHeld() {
    return this.isPressed || performance.now() - this.aimedAt < aimingMs || this.isInUse();
  }

  status() {
    if (this.state.isPaused) return 'Paused.';
    const isOverdue = this.askedAt !== null && performance.now() - this.askedAt > overdueMs;
    if (isOverdue || connection.state === 'lost') return 'Waiting for the server. This list is out of date.';
    return this.isInUse() ? 'Paused while an item is open or selected.' : this.props.caption;
  }

  render() {
    const { url, draw } = this.props;
    const { data, problem } = this.source();
    if (connection.state === 'lost') read(url);
    // The previous list stays until another order has loaded, so its buttons keep the focus.
    if (data && (this.shown?.url !== url || !this.isHeld())) this.shown = { url, data, draw };
    if (problem || !this.shown) return super.render();
    const { isPaused } = this.state;
    return div(
      {},
      div(
        { class: 'live-status' },
        p({ class: 'quiet' }, this.status()),
        action(isPaused ? 'Resume updates' : 'Pause updates', () => this.setState({ isPaused: !isPaused }), 'small')
      ),
      div(
        {
          ref: area => void (this.area = area),
          onPointerDown: () => (this.isPressed = true),
          onPointerMove: () => (this.aimedAt = performance.now())
        },
        this.shown.draw(this.shown.data)
      )
    );
  }
}
