// @ts-check
// What a POST changes of a file: its metadata, and the date on which it is deleted.
import { useState } from 'preact/hooks';
import { ask, KEY_PROBLEM } from '../api.js';
import { Change } from '../dialogs.js';
import { change, metadata } from '../fields.js';
import { html } from '../html.js';
import { Field } from '../page/controls.js';
import { open } from '../page/open.js';
import { useMay } from '../page/rights.js';
import { shown, when } from '../words.js';
import { Check, Edit, inFuture, localTime, Pairs } from './controls.js';

/** @typedef {{path: string, headers: Headers}} Stored */

const WEEK = 7 * 86_400_000;

/** @param {string} path */
const storedNow = async path => (await ask('HEAD', path + '?symlink=get')).headers;

/** @param {Stored & {changed: () => unknown}} props */
export function Metadata({ path, headers, changed }) {
  const pairs = metadata(headers).filter(([name]) => name !== 'mtime'), may = useMay();
  /** @param {string[][]} wanted */
  const send = async wanted => {
    const bad = wanted.find(([name]) => !/^[A-Za-z0-9_.-]+$/.test(name));
    if (bad) throw new Error(`“${bad[0]}” is no name: use letters, digits, - and _.`);
    await change(path, await storedNow(path), wanted.filter(([, value]) => value));
    await changed();
  };
  const about = 'An empty value removes the line.';
  const edit = async () => open(Pairs, { title: 'Metadata', about, given: metadata(await storedNow(path)), send });
  return html`<section><h3>Metadata${may('write') && html`<${Edit} edit=${edit}>Edit<//>`}</h3>
    ${pairs.length ? html`<dl>${pairs.map(([name, value]) => html`<dt>${name}</dt><dd>${shown(value)}</dd>`)}</dl>`
    : html`<p class="soft">No metadata.</p>`}</section>`;
}

/** @param {import('./model.js').Asked & Stored} props */
function EditExpiry({ close, path, headers }) {
  const at = Number(headers.get('x-delete-at')) * 1000;
  const [time, setTime] = useState(localTime(new Date(at || Date.now() + WEEK))), [keeps, setKeeps] = useState(false);
  const send = async () => {
    const now = await storedNow(path);
    await change(path, now, metadata(now), { 'x-delete-at': keeps ? null : String(+inFuture(time) / 1000) });
  };
  const act = keeps ? 'Remove the date' : 'Set the date';
  return html`<${Change} close=${close} title="Delete it automatically" act=${act} send=${send}>
    <${Field} label="The file is deleted on" type="datetime-local" required disabled=${keeps}
      value=${time} set=${setTime} />
    ${at > 0 && html`<${Check} label="Keep the file after all" on=${keeps} set=${setKeeps} />`}<//>`;
}

/** @param {Stored & {changed: () => unknown}} props */
export function Expiry({ path, headers, changed }) {
  const own = Number(headers.get('x-delete-at')), byRule = Number(headers.get('x-object-lifecycle-delete-at'));
  const isRuled = byRule > 0 && !(own && own < byRule), first = isRuled ? byRule : own;
  const rule = shown(decodeURIComponent(headers.get('x-object-lifecycle-rule') ?? '')), may = useMay();
  return html`<dt>Expires</dt><dd>${first ? when(new Date(first * 1000)) : 'never'}
    ${isRuled ? `, by the lifecycle rule “${rule}” ` : ' '}
    ${!headers.has(KEY_PROBLEM) && may('write') && html`<button class="text"
      onClick=${async () => await open(EditExpiry, { path, headers }) && changed()}>
      ${isRuled ? 'Set an earlier date' : own ? 'Change' : 'Set a date'}</button>`}</dd>`;
}
