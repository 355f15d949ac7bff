// @ts-check
// A list that the server gives page by page, each after a marker.
import { useState } from 'preact/hooks';
import { html } from '../html.js';
import { useLoaded } from './loaded.js';

/**
 * Put `pager` outside of `Loaded`: then its buttons keep the focus while a page loads.
 * @template M
 * @template {{next?: M}} P `next` is the marker of the following page, if there is one
 * @param {(after?: M) => Promise<P>} load
 */
export function usePages(load, back = 'Previous page', forth = 'Next page') {
  // One for each page before this one; null until a page is turned.
  const [turned, turn] = useState(/** @type {M[] | null} */ (null)), markers = turned ?? [];
  const state = useLoaded(() => load(markers.at(-1)), [turned]), next = state.value?.next, isFirst = !markers.length;
  const pager = (turned || next) && html`<div class="acts pager">
    <button type="button" aria-disabled=${isFirst} onClick=${() => isFirst || turn(markers.slice(0, -1))}>${back}<//>
    <button type="button" aria-disabled=${!next} onClick=${() => next && turn([...markers, next])}>${forth}<//></div>`;
  return { state, isFirst, pager };
}
