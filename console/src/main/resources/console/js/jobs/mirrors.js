// @ts-check
// The page of mirrors: their backlogs, and what keeps them from being complete.
import { note } from '../dialogs.js';
import { html } from '../html.js';
import { confirmed } from '../page/confirm.js';
import { json } from '../page/json.js';
import { messageOf } from '../page/loaded.js';
import { managesCluster } from '../page/rights.js';
import { Table } from '../page/table.js';
import { count, lasting, shown, sizeText, when } from '../words.js';

/**
 * @typedef {{changes: number, bytes: number, oldest_seconds: number, silent_devices: number}} Backlog
 * @typedef {{bucket: string, id: string, destination: string, state: string, backlog: Backlog,
 *   walk?: {seen: number, waiting: string}, refused: {name: string, reason: string}[], differences: number}} Mirror
 * @typedef {{bucket: string, id: string, held_since: string}} Inflow
 * @typedef {{sending: Mirror[], receiving: Inflow[], more: boolean, unknown: string}} Overview
 */

const SENDING = [['Bucket'], ['State', ''], ['Backlog'], ['Behind'], ['Actions', '']];
const RECEIVING = [['Bucket'], ['Id'], ['Keeps tombstones since']];
const TROUBLE = ['broken', 'stuck', 'paused', 'incomplete'];

/** @param {Backlog} backlog */
function backlogText({ changes, bytes, silent_devices: silent }) {
  const known = changes ? `${count(changes, 'change')}, ${sizeText(bytes)}` : 'None';
  return silent ? `${known} (without ${count(silent, 'silent disk')})` : known;
}

/** The age of the oldest change that has not arrived. Only the queues tell one. @param {Mirror} mirror */
function behind({ state, backlog: { changes, oldest_seconds: oldest } }) {
  const age = oldest < 60 ? count(oldest, 'second') : lasting(oldest);
  if (state === 'in_sync' || state === 'sending') return age;
  return changes ? `At least ${age}` : 'Unknown';
}

/** @param {{mirror: Mirror}} props */
function Actions({ mirror: { bucket, id, destination, state } }) {
  const name = shown(`${bucket} to ${destination}`);
  /** @param {string} verb */
  const send = verb => json('POST', `mirrors/${bucket.split('/').map(encodeURIComponent).join('/')}/to/${id}/${verb}`);
  /** @param {string} words @param {() => unknown} act */
  const button = (words, act) =>
    html`<button type="button" aria-label=${`${words} ${name}`} onClick=${act}>${words}</button>${' '}`;
  /** @param {string} act @param {string} text */
  const asking = (act, text) =>
    button(act, () => confirmed({ title: `${act} ${name}?`, text, act, send: () => send(act.toLowerCase()) }));
  const retry = async () => note(await send('retry').then(() => 'A walk has begun.', messageOf));
  return state === 'broken'
    ? asking('Resync', 'This sends all that the destination lacks, also what it has removed long ago.')
    : html`${button('Retry', retry)}
      ${asking('Break', 'Nothing is sent until a resync. What is removed here meanwhile may stay there for good.')}`;
}

/** @param {Mirror} mirror */
function row(mirror) {
  const { walk, refused, state, differences } = mirror;
  return [
    html`<b>${shown(mirror.bucket)}</b> to ${shown(mirror.destination)}
      ${walk && html`<div class="soft">A walk has seen ${count(walk.seen, 'version')}. ${shown(walk.waiting)}</div>`}
      ${differences > 0
        && html`<div class="soft">Missing or different at the last comparison: ${count(differences, 'version')}</div>`}
      ${refused.map(({ name, reason }) => html`<div class="soft">Not sent: ${shown(`${name}: ${reason}`)}</div>`)}`,
    html`<span class=${TROUBLE.includes(state) ? 'wrong' : ''}>${state.replace('_', ' ')}</span>`,
    backlogText(mirror.backlog),
    behind(mirror),
    ...managesCluster() ? [html`<${Actions} mirror=${mirror} />`] : []];
}

/** @param {string} label @param {string[][]} columns @param {unknown[][]} rows */
const table = (label, columns, rows) => html`<section class="lately"><h2>${label}</h2>
  ${rows.length === 0 && html`<p class="soft">None.</p>`}
  <${Table} label=${label} stacks columns=${columns} rows=${rows} /></section>`;

/** @param {{mirrors: Overview}} status */
function tables({ mirrors: { sending, receiving, more, unknown } }) {
  if (unknown) return html`<p class="wrong">Their state is unknown: ${shown(unknown)}</p>`;
  return html`${table('From this cluster', SENDING.slice(0, managesCluster() ? undefined : -1), sending.map(row))}
    ${more && html`<p class="soft">These need the most attention. <code>martlet mirror status</code> lists all.</p>`}
    ${table('To this cluster', RECEIVING, receiving.map(one =>
      [shown(one.bucket), one.id, one.held_since ? when(one.held_since) : '']))}`;
}

/** @param {{status?: {mirrors: Overview}, fault: string}} props */
export function Mirrors({ status, fault }) {
  return html`<div class="say"><h1>Mirrors</h1>
      <p>Each replicates a bucket to one destination.</p></div>
    ${fault && html`<p class="wrong" role="alert">${fault}</p>`}
    ${status && tables(status)}`;
}
