// @ts-check
// What the pages about machines share.
import { html } from '../html.js';
import { quoted } from '../page/shell.js';
import { go, link } from '../place.js';
import { shown } from '../words.js';

/**
 * @typedef {'add' | 'apply' | 'remove' | 'keep' | 'replace' | 'swap'} Task
 * @typedef {{machine?: {address: string}, disk?: {name: string}}} Target
 * @typedef {{title: string, done?: boolean, result?: unknown, body?: unknown}} Step
 */

/** @type {(target: Target, task?: Task) => Parameters<typeof link>[0]} */
const placeOf = ({ machine, disk }, task) =>
  ({ page: 'cluster', container: 'machines', folder: machine && `${machine.address}/${disk?.name ?? ''}`, path: task });

/** @type {(target: Target, task?: Task) => string} */
export const linkTo = (target, task) => link(placeOf(target, task));

/** @type {(target: Target, task?: Task) => void} */
export const goTo = (target, task) => go(placeOf(target, task), true);

/**
 * Commands find an installed cluster by themselves, but not that of `martlet up`.
 * @type {(cluster: import('./model.js').Cluster, ...words: string[]) => string}
 */
export const command = ({ installation, cluster_file: file }, ...words) =>
  ['martlet', ...words, ...(installation === 'TRIAL' ? ['--cluster', file] : [])].map(quoted).join(' ');

/** @param {string} text */
export const capital = text =>
  shown(text.startsWith('martlet ') ? text : text.charAt(0).toUpperCase() + text.slice(1));

/** @param {{title: string, children?: unknown}} props */
export const Say = ({ title, children }) =>
  html`<div class="say"><h1>${shown(title)}</h1>${children && html`<p>${children}</p>`}</div>`;

export const Blind = () => html`<p>While too many disks or machines are down, the console may not work.${' '}
  <span class="mono">martlet status</span> on a machine says what is wrong, and what to do.</p>`;

/** In place of a page, until the first response. @param {{fault: string}} props */
export const NotKnown = ({ fault }) => (fault
  ? html`<${Say} title="The state of the cluster is not known.">${fault}<//><${Blind} />`
  : html`<${Say} title="Asking all servers" />`);

/** @param {{fault: string}} props */
export const OutOfDate = ({ fault }) =>
  fault && html`<p class="wrong" role="alert">This page is out of date: ${fault}</p>`;

/** Rows without a value are left out. @param {{rows: Record<string, unknown>}} props */
export const Facts = ({ rows }) => html`<dl class="facts-list about">
  ${Object.entries(rows).map(([name, value]) => value && html`<dt>${name}</dt><dd>${value}</dd>`)}</dl>`;

/** @param {{children: unknown}} props */
export const Awaited = ({ children }) => html`<p class="soft">This page goes on when ${children}.</p>`;

/** The cluster's state decides which step is open, so a reload loses nothing. @param {{steps: Step[]}} props */
export function Steps({ steps }) {
  const open = steps.findIndex(step => !step.done), at = open < 0 ? steps.length : open;
  return html`<ol class="guide">${steps.map(({ title, result, body }, i) => html`
    <li key=${title} class=${i < at ? 'done' : ''} aria-current=${i === at ? 'step' : undefined}>
      <h2>${shown(title)}${i < at && html` <small class="good">done</small>`}</h2>
      ${i === at ? body : i < at && result && html`<p>${result}</p>`}</li>`)}</ol>
    <p class="unseen" role="status">${open < 0 ? 'All steps are done.' : `Step ${at + 1} of ${steps.length}`}</p>`;
}
