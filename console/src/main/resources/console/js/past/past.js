// @ts-check
// The page that shows a bucket as it was at a time, and restores it.
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { ask, pathOf, save } from '../api.js';
import { note } from '../dialogs.js';
import { useFocus } from '../focus.js';
import { html, Icon } from '../html.js';
import { usePolled } from '../machines/status.js';
import { Field } from '../page/controls.js';
import { Loaded, messageOf, useLoaded } from '../page/loaded.js';
import { usePages } from '../page/paging.js';
import { ANYTHING, BucketRights, rightsIn, useMay } from '../page/rights.js';
import { Table } from '../page/table.js';
import { go, link } from '../place.js';
import { exactly, lastPart, shown, sizeText } from '../words.js';
import { get, post } from './calls.js';
import { askWithPlan } from './plan.js';
import { Restores } from './restores.js';
import { PausedRules } from './rules.js';

/** @import { Overview } from './calls.js' */
/**
 * @typedef {{page: string, account: string, container: string, folder: string, time: string}} Place
 * @typedef {{name: string, version: string, bytes: number, modified: string, current: string}} Entry
 * @typedef {{folders: string[], objects: Entry[], next?: string}} Listing
 */

const HOUR = 3_600_000;
const MOST_EMPTY_PAGES = 50;
const COLUMNS = [['Name'], ['Size', 'num'], ['Written', ''], ['Since then', ''], ['Actions', '']];

/** As a field shows it. @param {Date} date */
const local = date => new Date(date.getTime() - date.getTimezoneOffset() * 60_000).toISOString().slice(0, 19);

/** Passes over pages whose names are all newer. @type {(place: Place, after?: string) => Promise<Listing>} */
async function list({ account, container: bucket, folder: prefix, time: at }, first = '') {
  for (let after = first, pages = 1; ; pages++) {
    const page = await get({ account, bucket }, 'past', { at, prefix, delimiter: '/', after });
    if (page.folders.length || page.objects.length || !page.next || pages === MOST_EMPTY_PAGES) return page;
    after = page.next;
  }
}

/** @type {(place: Place, entry: Entry) => unknown[]} */
function fileRow({ account, container }, { name, version, bytes, modified, current }) {
  const label = shown(lastPart(name));
  if (!version) return [label, '', '', html`<span class="wrong">version removed</span>`, ''];
  const download = () => save(pathOf(account, container, name), version).catch(fault => note(messageOf(fault)));
  return [label, sizeText(bytes), exactly(modified),
    current === version ? html`<span class="soft">unchanged</span>` : html`<b>${current ? 'replaced' : 'deleted'}</b>`,
    html`<button type="button" class="quiet" aria-label=${`Download ${label}`} onClick=${download}>Download</button>`];
}

/** @param {{place: Place}} props */
function Contents({ place }) {
  const { state, pager } = usePages((/** @type {string | undefined} */ after) => list(place, after));
  /** @type {(folder: string, icon: string, text: string) => unknown[]} */
  const folderRow = (folder, icon, text) =>
    [html`<a href=${link({ ...place, folder })}><${Icon} name=${icon} />${text}</a>`, '', '', '', ''];
  /** @param {Listing} page */
  const table = ({ folders, objects, next }) => html`
    <${Table} label="Files at that time" stacks columns=${COLUMNS} rows=${[
      ...place.folder ? [folderRow(place.folder.replace(/[^/]*\/?$/, ''), 'back', 'Parent folder')] : [],
      ...folders.map(folder => folderRow(folder, 'folder', shown(lastPart(folder)))),
      ...objects.filter(entry => entry.name !== place.folder).map(entry => fileRow(place, entry))]} />
    ${!folders.length && !objects.length && html`<p class="soft">
      ${next ? 'Nothing so far: see the next page.' : 'Nothing was here at that time.'}</p>`}`;
  return html`<section><h2>${shown(`${place.container}/${place.folder}`)} as of ${exactly(place.time)}</h2>
    <${Loaded} state=${state} what="the files">${table}<//>${pager}</section>`;
}

/** @param {{place: Place, restore: () => unknown}} props */
function TimeForm({ place, restore }) {
  const present = local(new Date(place.time)), [typed, type] = useState(present);
  useLayoutEffect(() => type(present), [present]);
  const isShown = Date.parse(typed) === Date.parse(present), may = useMay();
  /** @param {Event} event */
  const show = event => {
    event.preventDefault();
    go({ ...place, time: new Date(typed).toISOString() }, false);
  };
  return html`<form onSubmit=${show}>
    <${Field} label=${`Time (${Intl.DateTimeFormat().resolvedOptions().timeZone})`} type="datetime-local" step="1"
      max="9999-01-01T00:00" required value=${typed} set=${type} />
    <button>Show</button>
    ${may('write') && html`<button type="button" class="main" disabled=${!isShown} onClick=${restore}>
      Restore this ${place.folder ? 'folder' : 'bucket'}</button>`}</form>`;
}

/** @param {{place: Place}} props */
export function Past({ place: asked }) {
  const [usual] = useState(() => new Date(Date.now() - HOUR).setSeconds(0, 0));
  const place = { ...asked, time: new Date(Date.parse(asked.time) || usual).toISOString() };
  const { account, container, folder: prefix, time: to } = place, target = { account, bucket: container };
  /** @type {import('../page/loaded.js').State<Overview>} */
  const state = usePolled(() => get(target, 'restores', { prefix }), 2);
  const overview = state.value, back = useRef(null);
  const details = useLoaded(() => ask('HEAD', pathOf(account, container) + '?details', { expect: [403, 404] })).value;
  useFocus(() => back.current);
  const restore = () => askWithPlan({
    title: `Restore ${shown(`${container}/${prefix}`)} to ${exactly(to)}`,
    act: 'Restore',
    overview,
    plan: after => get(target, 'restore-plan', { to, prefix, after }),
    send: () => post(target, 'restores', { to, prefix }).then(state.reload),
  });
  const known = overview?.removals_known_since, lastEnd = overview?.restores.find(one => one.ended)?.ended;
  return html`<main class="sheet settings past"><div class="headline"><h1>History of ${shown(container)}</h1>
      <a class="button" ref=${back} href=${link({ account, container, folder: prefix })}>
        <${Icon} name="back" />Files</a></div>
    <${BucketRights.Provider} value=${details ? rightsIn(details.headers) : ANYTHING}>
    <${TimeForm} place=${place} restore=${restore} />
    ${known && Date.parse(to) < Date.parse(known) && html`<p class="soft">
      Martlet no longer knows the versions that were removed before ${exactly(known)}, so they are missing here.</p>`}
    <${PausedRules} target=${target} state=${state} />
    <${Loaded} state=${state} what="restores">${() => html`
      <${Restores} target=${target} overview=${overview} reload=${state.reload} />
      <${Contents} key=${`${to} ${lastEnd} ${prefix}`} place=${place} />`}<//><//></main>`;
}
