// A live update can move a match's card to another section of its page, for example when somebody
// else enters the result. Preact then replaces the card, which would close its form and lose the input.
import { Component } from '../components/elements.js';

/** @type {Map<string, Component<any>>} The movable components on the page. */
const shown = new Map();

/**
 * A component that takes over the state of the one it replaces, if that has the same ID and address.
 * @template Properties
 * @extends {Component<Properties>}
 */
export class Movable extends Component {
  /**
   * @param {Properties} properties
   * @param {string} id
   * @param {object} state The state if it replaces nothing.
   */
  constructor(properties, id, state) {
    super(properties);
    this.id = `${location.href} ${id}`;
    this.state = shown.get(this.id)?.state ?? state;
  }

  componentDidMount() {
    shown.set(this.id, this);
  }

  componentWillUnmount() {
    // Its replacement may be created later in the same render.
    queueMicrotask(() => shown.get(this.id) === this && shown.delete(this.id));
  }
}
