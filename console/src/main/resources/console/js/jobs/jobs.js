// @ts-check
// The page of jobs and services: their progress, pause and rate.
import { useState } from 'preact/hooks';
import { listJobs, steerJob } from '../page/operations.js';
import { Change, note, question } from '../dialogs.js';
import { html } from '../html.js';
import { usePolled } from '../machines/status.js';
import { Field } from '../page/controls.js';
import { Loaded, messageOf } from '../page/loaded.js';
import { managesCluster } from '../page/rights.js';
import { Table } from '../page/table.js';
import { count, lasting, shown, sizeText } from '../words.js';
import { purposeOf } from './purposes.js';

/**
 * @typedef {{possible: boolean, text: string}} Control
 * @typedef {{unit: string, done: number, left: number | null, errors: number, seconds_left: number | null}} Progress
 * @typedef {{name: string, state: string, note: string, progress: Progress, rate: Record<string, number>,
 *   controls: {pause: Control, rate: Control}, servers: string[]}} Job
 * @typedef {{jobs: Job[], missing: string[]}} Listing
 */

const MIB = 2 ** 20;
/** @type {Record<string, [unit: string, factor: number]>} */
const LIMITS = {
  bytes_per_second: ['MiB', MIB],
  objects_per_second: ['objects', 1],
  requests_per_second: ['requests', 1],
};
const COLUMNS = [['Name'], ['State', ''], ['Progress'], ['Limit a second'], ['Actions', '']];

/** The API calls repair "replication". @param {string} text a name, or a sentence that begins with one */
const titleOf = text => shown(text.replace(/^replication(?= |$)/, 'repair'));

/** @param {Progress} progress */
function progressText({ unit, done, left, errors, seconds_left: seconds }) {
  /** @param {number} number */
  const amount = number => (unit === 'bytes' ? sizeText(number) : count(number, unit.replace(/s$/, ''), unit));
  return [`${amount(done)} done`, left && `${amount(left)} left`, seconds && lasting(seconds),
    errors && count(errors, 'error')].filter(Boolean).join(', ');
}

/** @param {Job} job */
const rateText = ({ rate }) => Object.entries(rate).filter(([, most]) => most > 0)
  .map(([name, most]) => count(most / LIMITS[name][1], LIMITS[name][0].replace(/s$/, ''), LIMITS[name][0])).join(', ');

/** @param {{job: Job, close: Function}} props */
function NewRate({ job, close }) {
  const [typed, type] = useState(/** @type {Record<string, string>} */ ({}));
  const changed = Object.entries(typed).map(([name, text]) => [name, Math.round(Number(text) * LIMITS[name][1])]);
  const send = () => steerJob('rate', { name: job.name, rate: Object.fromEntries(changed) });
  return html`<${Change} close=${close} title=${`Rate of ${titleOf(job.name)}`} act="Set the rate" send=${send}>
    ${Object.entries(job.rate).map(([name, most]) => html`<${Field} label=${`${LIMITS[name][0]} a second`}
      type="number" step="any" min="1" placeholder="no limit"
      value=${typed[name] ?? String(most ? most / LIMITS[name][1] : '')}
      set=${(/** @type {string} */ text) => type({ ...typed, [name]: text })} />`)}
    <p class="soft">An empty field sets no limit. The rate holds ${job.controls.rate.text}.</p><//>`;
}

/** @param {{job: Job, reload: () => unknown}} props */
function Actions({ job, reload }) {
  const { name, state, controls } = job;
  /** @param {() => Promise<{told?: string} | undefined>} act */
  const press = act => async () => {
    const told = await act().then(done => done?.told, messageOf);
    if (told) note(titleOf(told), { seconds: 12 });
    reload();
  };
  /** @param {string} words @param {() => Promise<any>} act */
  const button = (words, act) =>
    html`<button type="button" aria-label=${`${words} ${titleOf(name)}`} onClick=${press(act)}>${words}</button>`;
  const resume = { paused: 'Resume', failed: 'Try again' }[state];
  return html`${resume ? button(resume, () => steerJob('resume', { name }))
    : controls.pause.possible && button('Pause', () => steerJob('pause', { name }))}
    ${' '}${controls.rate.possible
      && button('Rate', () => question((/** @type {object} */ props) => html`<${NewRate} job=${job} ...${props} />`))}`;
}

/** @param {Job} job */
function remark({ state, note: text, controls: { pause } }) {
  if (state === 'paused') return `Paused ${pause.text}.`;
  return text || (pause.possible || state === 'done' ? '' : `No pause: ${pause.text}.`);
}

/** @param {Job} job */
const isService = job => job.servers.length > 0;

/** One that has failed still needs an operator. @param {Job} job */
const isFinished = job => !isService(job) && job.state === 'done';

export function Jobs() {
  const state = usePolled(listJobs, 5);
  /** @param {Job} job */
  const row = job => [
    html`<b>${titleOf(job.name)}</b>${' '}
      ${job.servers.length > 1 && html`<span class="soft">on ${job.servers.length} servers</span>`}
      <div class="purpose">${purposeOf(job.name)}</div>
      <div class="soft">${shown(remark(job))}</div>`,
    html`<span class=${['paused', 'failed'].includes(job.state) ? 'wrong' : ''}>${job.state}</span>`,
    progressText(job.progress),
    rateText(job),
    ...managesCluster() ? [html`<${Actions} job=${job} reload=${state.reload} />`] : []];
  /** @param {string} label @param {Job[]} jobs */
  const table = (label, jobs) => html`<section class="lately"><h2>${label}</h2>
    ${jobs.length === 0 && html`<p class="soft">None.</p>`}
    <${Table} label=${label} stacks columns=${COLUMNS.slice(0, managesCluster() ? undefined : -1)}
      rows=${jobs.map(row)} /></section>`;
  return html`<div class="say"><h1>Jobs and services</h1>
      <p>A job has an end. Services run on every server, and most share the rate limits of repair.</p></div>
    <${Loaded} state=${state} what="jobs and services">${(/** @type {Listing} */ { jobs, missing }) => html`
      ${missing.map(what => html`<p class="wrong">Missing: ${shown(what)}</p>`)}
      ${table('Jobs', jobs.filter(job => !isService(job) && !isFinished(job)))}
      ${jobs.some(isFinished) && table('Finished jobs', jobs.filter(isFinished))}
      ${table('Services', jobs.filter(isService))}`}<//>`;
}
