// @ts-check
// Shows one file, and what the user can do with it.
import { useLayoutEffect, useRef } from 'preact/hooks';
import { ask, KEY_PROBLEM, pathOf, save, who } from '../api.js';
import { copyRow, renameRow, Share } from '../commands.js';
import { deleteRows } from '../deleting.js';
import { html, Icon } from '../html.js';
import { Loaded, useAction, useLoaded } from '../page/loaded.js';
import { open } from '../page/open.js';
import { mayCopy } from '../page/rights.js';
import { link } from '../place.js';
import { rulesOf } from '../readers.js';
import { exactly, lastPart, moment, shown, sizeText, when } from '../words.js';
import { Acl } from './acl.js';
import { Encryption, WithoutKey } from './encryption.js';
import { Lock } from './lock.js';
import { Expiry, Metadata } from './metadata.js';
import { Preview } from './preview.js';
import { Segments } from './segments.js';
import { Tags } from './tags.js';
import { Versions } from './versions.js';

/** @import { Context, StoredFile } from './model.js' */
/** @typedef {Awaited<ReturnType<typeof look>>} Seen */

/** @param {StoredFile} file */
async function look({ account, container, name }) {
  const path = pathOf(account, container, name);
  const [{ ok, headers }, { headers: settings }] = await Promise.all([
    ask('HEAD', path + '?details', { expect: [404] }),
    ask('HEAD', pathOf(account, container) + '?details', { expect: [403, 404] }),
  ]);
  // A symbolic link has metadata and a date of its own. All else is that of its target.
  const isLink = ok && headers.has('content-location');
  const own = isLink ? (await ask('HEAD', path + '?symlink=get&details')).headers : headers;
  const version = own.get('x-object-version-id') ?? undefined;
  const hasVersions = settings.has('x-versions-enabled') || version !== undefined;
  // Only owners learn the rules.
  const locks = settings.has('x-container-rules') ? rulesOf(settings).includes('object-lock') : hasVersions;
  return { path, exists: ok, isReadable: ok && !headers.has(KEY_PROBLEM), headers, own, version, hasVersions, locks };
}

/** @param {{file: StoredFile, seen: Seen, changed: () => unknown}} props */
function Facts({ file, seen: { path, headers, own, version, locks, isReadable }, changed }) {
  const bytes = Number(headers.get('content-length')), seconds = Number(headers.get('x-object-written'));
  const written = seconds ? new Date(seconds * 1000) : moment(headers.get('last-modified'));
  const isLarge = headers.has('x-static-large-object') || headers.has('x-object-manifest');
  const where = link({ page: 'cluster', container: 'where', path: `/${file.account}/${file.container}/${file.name}` });
  return html`<dl><dt>Size</dt>
    <dd>${headers.has('content-length') ? sizeText(bytes) : 'not known'}${bytes > 999
      && html` <span class="soft">(${bytes.toLocaleString()} bytes)</span>`}</dd>
    <dt>Changed</dt><dd title=${exactly(written)}>${when(written)}</dd>
    <dt>Type</dt><dd>${headers.get('content-type')}</dd>
    ${isReadable && html`<dt>${isLarge ? 'ETag' : 'MD5'}</dt>
      <dd class="mono">${headers.get('etag')?.replaceAll('"', '')}</dd>`}
    ${headers.has('x-object-storage-class') && html`<dt>Storage class</dt>
      <dd>${headers.get('x-object-storage-class')}</dd>`}
    <${Segments} file=${file} headers=${headers} />
    <${Encryption} headers=${headers} />
    <${Expiry} path=${path} headers=${own} changed=${changed} />
    <${Acl} file=${file} headers=${headers} changed=${changed} />
    <${Tags} file=${file} changed=${changed} />
    ${locks && html`<${Lock} file=${{ ...file, version }} />`}
    ${who()?.operator && html`<dt>Replicas</dt><dd><a href=${where}>Which disks have it?</a></dd>`}</dl>
    ${isReadable && html`<${Metadata} path=${path} headers=${own} changed=${changed} />`}`;
}

/** @param {{context: Context, name: string, seen: Seen}} props */
function Buttons({ context, name, seen: { isReadable, headers } }) {
  const { run, fault } = useAction(), { may } = context, row = { name, bytes: Number(headers.get('content-length')) };
  const download = () => save(pathOf(context.account, context.container, name));
  const remove = may('delete')
    && html`<button class="quiet danger" onClick=${() => deleteRows(context, [row])}>Delete</button>`;
  if (!isReadable) return html`<div class="acts second">${remove}</div>`;
  return html`<div class="acts"><button class="main" onClick=${() => run(download)}><${Icon} name="down" />Download<//>
      ${may('own') && html`<button onClick=${() => open(Share, { context, name })}>
        <${Icon} name="link" />Share link</button>`}</div>
    <div class="acts second">
      ${may('delete') && html`<button class="quiet" onClick=${() => renameRow(context, row)}>Rename or move</button>`}
      ${mayCopy(may) && html`<button class="quiet" onClick=${() => copyRow(context, row)}>Copy</button>`}
      ${remove}</div>
    ${fault && html`<p class="wrong" role="alert">${fault}</p>`}`;
}

/**
 * @param {{context: Context, name: string, listed?: string, close: () => void, enlarge: () => void,
 *   refresh: () => void}} props `listed` is the file's time in the list, which changes when an upload replaces it
 */
export function Details({ context, name, listed, close, enlarge, refresh }) {
  const file = { account: context.account, container: context.container, name };
  const state = useLoaded(() => look(file)), known = useRef(listed);
  useLayoutEffect(() => {
    if (listed && (known.current ? listed !== known.current : state.value?.exists === false)) state.reload();
    known.current = listed;
  }, [listed]);
  const changed = () => {
    known.current = undefined;
    refresh();
    return state.reload();
  };
  /** @param {Seen} seen */
  const show = seen => {
    const content = `${seen.version} ${seen.headers.get('x-object-written')} ${seen.headers.get('etag')}`;
    return html`${seen.exists ? html`
      ${seen.isReadable
    ? html`<${Preview} key=${'preview ' + content} path=${seen.path} name=${name} headers=${seen.headers} />`
    : html`<${WithoutKey} headers=${seen.headers} reload=${state.reload} />`}
      <${Buttons} context=${context} name=${name} seen=${seen} />
      <${Facts} key=${content} file=${file} seen=${seen} changed=${changed} />`
    : html`<p role="alert">This file is not there any more.</p>`}
    ${seen.hasVersions && html`<${Versions} file=${file} seen=${seen} locks=${seen.locks} changed=${changed} />`}`;
  };
  return html`<aside class="facts" aria-label="Details"
    onKeyDown=${(/** @type {KeyboardEvent} */ event) => event.key === 'Escape' && close()}>
    <header><h2>${shown(lastPart(name))}</h2>
      ${state.value?.isReadable && html`<button class="quiet" title="Large preview (Space)"
        onClick=${enlarge}>View<//>`}
      <button class="quiet icon" onClick=${close} aria-label="Close details"><${Icon} name="close" /></button></header>
    <${Loaded} state=${state} what="the file">${show}<//></aside>`;
}
