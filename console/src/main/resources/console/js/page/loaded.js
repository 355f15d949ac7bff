// @ts-check
// What a page shows while it waits for the server, and when the server refuses.
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { Refusal } from '../api.js';
import { html } from '../html.js';

/**
 * @template T
 * @typedef {object} State
 * @property {T | undefined} value stays while it is loaded again
 * @property {string} fault why the last attempt failed, or empty
 * @property {boolean} [isForbidden] whether it failed for lack of a right
 * @property {() => Promise<void>} reload
 */

/** @param {unknown} fault */
export const messageOf = fault => (fault instanceof Error ? fault.message : String(fault));

/**
 * Loads a value, and again when `deps` change. A late response never replaces a newer one.
 * @template T
 * @param {() => Promise<T>} load
 * @param {unknown[]} deps
 * @returns {State<T>}
 */
export function useLoaded(load, deps = []) {
  const nothing = { value: /** @type {T | undefined} */ (undefined), fault: '', isForbidden: false };
  const [state, set] = useState(nothing);
  const latest = useRef({ load, attempt: 0 }).current;
  latest.load = load;
  const reload = async () => {
    const attempt = ++latest.attempt;
    try {
      const value = await latest.load();
      if (attempt === latest.attempt) set({ ...nothing, value });
    } catch (fault) {
      const isForbidden = fault instanceof Refusal && fault.status === 403;
      if (attempt === latest.attempt) set(last => ({ value: last.value, fault: messageOf(fault), isForbidden }));
    }
  };
  useLayoutEffect(() => {
    set(nothing);
    reload();
  }, deps);
  return { ...state, reload };
}

/**
 * @template T
 * @param {{state: State<T>, what: string, children: (value: T) => unknown}} props
 */
export function Loaded({ state: { value, fault, reload }, what, children }) {
  return html`
    ${fault && html`<p class="wrong" role="alert">${fault + ' '}
      <button type="button" onClick=${reload}>Try again</button></p>`}
    ${value !== undefined ? children(value) : !fault && html`<p class="late soft">Looking for ${what}</p>`}`;
}

/** Sends one change at a time. `run` resolves to whether it succeeded. */
export function useAction() {
  const [state, set] = useState({ busy: false, fault: '' });
  /** @param {() => unknown} act */
  const run = async act => {
    if (state.busy) return false;
    set({ busy: true, fault: '' });
    try {
      await act();
      set({ busy: false, fault: '' });
      return true;
    } catch (fault) {
      set({ busy: false, fault: messageOf(fault) });
      return false;
    }
  };
  return { ...state, run };
}
