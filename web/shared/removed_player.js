// The name that the server gives to every erased player (messages/league/privacy/removed_person.hpp).

/**
 * Several people can have this name, so it has no page, no position and no goals of its own.
 * @param {string} name
 */
export const isRemovedName = name => name === 'Removed player';
