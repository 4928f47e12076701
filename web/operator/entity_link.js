// Links to the page of one entity.
import { hashLink } from '../components/address.js';
import { a, span } from '../components/elements.js';

/**
 * @param {string} address
 * @param {number | string} [position] For the state after that record.
 */
export const entityHref = (address, position) =>
  hashLink('cluster', 'actors', address, ...(position ? [String(position)] : []));

/** @param {string} address Anything else, such as "a client", stays plain text. */
export const entityLink = address =>
  address.includes('/')
    ? a({ class: 'address', href: entityHref(address) }, address)
    : span({ class: 'address' }, address);

/** @param {string} address A gateway is an actor without a partition or records. */
export const isGateway = address => address.startsWith('front/');
