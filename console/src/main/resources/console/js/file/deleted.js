// @ts-check
// The deleted files of a folder, each with the version that it had when it was deleted.
import { useLayoutEffect, useState } from 'preact/hooks';
import { ask, list, pathOf } from '../api.js';
import { isMarker, versionPath } from '../changes.js';
import { aboutVersions } from '../commands.js';
import { Dialog } from '../dialogs.js';
import { html } from '../html.js';
import { useAction, useLoaded } from '../page/loaded.js';
import { get } from '../past/calls.js';
import { go } from '../place.js';
import { count, moment, shown, sizeText, when } from '../words.js';

/** @import { Asked, Context, Version } from './model.js' */
/**
 * @typedef {{name: string, markers: Version[], versions: Version[]}} History of one name; the newest come first
 * @typedef {History & {deleted: Version}} DeletedFile
 * @typedef {{files: DeletedFile[], examined: number, open?: History, next?: object}} Search `open` may have more rows
 */

const PAGE = 1000;
const PAGES_AT_ONCE = 10;
const MOST_SHOWN = 200;

/** @param {unknown} fault */
const refuse = fault => { throw new Error(aboutVersions(fault)); };

/** After a restore, the current row need not be the first. @type {(history?: History) => DeletedFile[]} */
function ifDeleted(history) {
  const deleted = history?.markers.find(row => row.is_latest);
  return history && deleted ? [{ ...history, deleted }] : [];
}

/** @type {(context: Context, before: Search) => Promise<Search>} */
async function searchOn({ account, container, folder }, before) {
  let { examined, next } = before, open = structuredClone(before.open);
  const files = [...before.files];
  for (let pages = 0; next && pages < PAGES_AT_ONCE; pages++) {
    /** @type {{rows: Version[]}} */
    const { rows } = await list(pathOf(account, container), { versions: '', prefix: folder, limit: PAGE, ...next });
    for (const row of rows) {
      if (!open || open.name !== row.name) {
        files.push(...ifDeleted(open));
        open = { name: row.name, markers: [], versions: [] };
      }
      open[isMarker(row) ? 'markers' : 'versions'].push(row);
    }
    examined += rows.length;
    const last = rows[PAGE - 1];
    next = last && { marker: last.name, version_marker: last.version_id };
  }
  return next ? { files, examined, open, next } : { files: [...files, ...ifDeleted(open)], examined };
}

/** The last moment before a marker: the server's clocks count in steps of ten microseconds. @param {Version} marker */
function justBefore({ last_modified: time }) {
  const [, whole, fraction] = /^(.*)\.(\d{6})/.exec(time) ?? [], micros = Number(fraction) - 10;
  const second = new Date(+moment(whole) - (micros < 0 ? 1000 : 0)).toISOString().slice(0, 19);
  return `${second}.${String((micros + 1e6) % 1e6).padStart(6, '0')}Z`;
}

/**
 * That is not always the newest one: an earlier version may have been made current again.
 * @type {(context: Context, file: DeletedFile) => Promise<Version | undefined>} none if it was removed since
 */
async function lastCurrent({ account, container: bucket }, { name, markers, versions, deleted }) {
  if (versions.length < 2) return versions[0];
  for (const marker of markers.slice(markers.indexOf(deleted))) {
    /** @type {{objects: {name: string, version: string}[]}} */
    const { objects } =
      await get({ account, bucket }, 'past', { at: justBefore(marker), prefix: name, delimiter: '/' });
    const then = objects.find(one => one.name === name);
    if (then) return versions.find(row => row.version_id === then.version);
  }
  return undefined;
}

/** @param {Asked & {context: Context, file: DeletedFile}} props */
function Row({ close, context, file }) {
  const { account, container, folder } = context, name = shown(file.name);
  const state = useLoaded(async () => ({ version: await lastCurrent(context, file) })), version = state.value?.version;
  const { run, busy, fault } = useAction(), [isRestored, setRestored] = useState(false);
  const restore = () => run(async () => {
    await ask('PUT', versionPath(account, container, version), { body: '' }).catch(refuse);
    setRestored(true);
    context.again();
  });
  const open = () => { close(); go({ account, container, folder, object: file.name }); };
  const lost = file.versions.length ? 'Its last version is not known' : 'Only a delete marker';
  const what = version ? sizeText(version.bytes) : state.value || state.fault ? lost : 'Looking';
  return !isRestored && html`<li><span>${shown(file.name.slice(folder.length))}
      <small>${what}, deleted ${when(moment(file.deleted.last_modified))}</small>
      ${(fault || state.fault) && html`<small class="wrong" role="alert">${fault || state.fault}</small>`}</span>
    ${version && context.may('write') && html`<button type="button" class="quiet" aria-disabled=${busy}
      aria-label=${'Restore ' + name} onClick=${restore}>Restore</button>`}
    <button type="button" class="quiet" aria-label=${'Versions of ' + name} onClick=${open}>Versions</button></li>`;
}

/** @param {Asked & {context: Context}} props */
export function Deleted({ close, context }) {
  const [search, set] = useState(/** @type {Search} */ ({ files: [], examined: 0, next: {} }));
  const { run, busy, fault } = useAction(), { examined, next } = search;
  const more = () => run(async () => set(await searchOn(context, search).catch(refuse)));
  useLayoutEffect(() => { more(); }, []);
  const files = search.files.toSorted((a, b) => (a.deleted.last_modified < b.deleted.last_modified ? 1 : -1));
  return html`<${Dialog} title="Deleted files" light close=${close}>
    ${files.length > 0 && html`<ul class="versions">${files.slice(0, MOST_SHOWN).map(file =>
    html`<${Row} key=${file.name} close=${close} context=${context} file=${file} />`)}</ul>`}
    ${files.length > MOST_SHOWN
      && html`<p>And ${(files.length - MOST_SHOWN).toLocaleString()} more. Open a folder to see fewer.</p>`}
    ${!next && !files.length && html`<p>Nothing that was deleted here can be restored.</p>`}
    ${busy ? html`<p class="late">Looking</p>` : next && examined > 0 && html`<p role="status">
      The search has stopped after ${count(examined, 'version')}. More deleted files may follow.</p>`}
    <p class="wrong" role="alert">${fault}</p>
    <div class="end">${next && html`<button type="button" aria-disabled=${busy} onClick=${more}>
      ${fault ? 'Try again' : 'Search on'}</button>`}<button type="button" onClick=${() => close()}>Done</button></div>
  <//>`;
}
