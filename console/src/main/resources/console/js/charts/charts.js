// @ts-check
// The page of charts: capacity with its forecast, and requests.
import { useEffect } from 'preact/hooks';
import { lately } from '../page/operations.js';
import { html } from '../html.js';
import { Loaded, useLoaded } from '../page/loaded.js';
import { Capacity } from './capacity.js';
import { Requests } from './requests.js';

/** @typedef {import('./requests.js').Minutes & {capacity: import('./capacity.js').Trend[]}} History */

const EVERY = 30_000;

/** @param {{status: unknown, fault: string}} props */
export function Charts({ status, fault }) {
  // The server knows the capacity from its last look at the cluster, which comes with the status.
  const hasLooked = Boolean(status || fault);
  const state = useLoaded(async () => (hasLooked ? lately() : undefined), [hasLooked]);
  useEffect(() => {
    const timer = setInterval(() => document.hidden || state.reload(), EVERY);
    return () => clearInterval(timer);
  }, []);
  return html`<div class="say"><h1>Capacity and requests</h1></div>
    <div><${Loaded} state=${state} what="the history">${(/** @type {History} */ { capacity, ...minutes }) => html`
      ${capacity.length === 0 && html`<p class="wrong">The capacity is not known: no storage server answers.</p>`}
      ${capacity.map(trend => html`<${Capacity} key=${trend.name} trend=${trend} named=${capacity.length > 1} />`)}
      <${Requests} minutes=${minutes} />`}<//></div>`;
}
