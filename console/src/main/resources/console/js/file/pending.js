// @ts-check
// The files that the user has deleted, while Undo is still possible. Lists leave them out.
import { onSession, pathOf } from '../api.js';

/** @import { Container } from './model.js' */

/** @type {Set<string>} */
const paths = new Set();
/** @type {Set<() => void>} */
const watchers = new Set();

/** @type {(place: Container, name: string) => boolean} */
export const isPending = ({ account, container }, name) =>
  paths.size > 0 && paths.has(pathOf(account, container, name));

/**
 * @param {Container} place
 * @param {string[]} names
 * @returns {() => void} to be called when these files are deleted, or stay after all
 */
export function hold({ account, container }, names) {
  const held = names.map(name => pathOf(account, container, name));
  held.forEach(path => paths.add(path));
  return () => {
    held.forEach(path => paths.delete(path));
    watchers.forEach(watcher => watcher());
  };
}

/** @param {() => void} watcher hears when files are no longer pending */
export function watchReleases(watcher) {
  watchers.add(watcher);
  return () => { watchers.delete(watcher); };
}

// The end of a session or of the page ends the wait without a deletion.
onSession((/** @type {unknown} */ session) => session || paths.clear());
addEventListener('beforeunload', event => { if (paths.size) event.preventDefault(); });
