// @ts-check
// The part of a container's settings that removes things: uploads, all content, or the container itself.
import { useLayoutEffect, useState } from 'preact/hooks';
import { accountName } from '../account.js';
import { who } from '../api.js';
import { Dialog, note, settle } from '../dialogs.js';
import { html } from '../html.js';
import { Field } from '../page/controls.js';
import { useAction, useLoaded } from '../page/loaded.js';
import { open } from '../page/open.js';
import { useMay } from '../page/rights.js';
import { go } from '../place.js';
import { count, shown } from '../words.js';
import { empty, removeContainer, survey } from './emptying.js';
import { OpenUploads } from './multipart.js';
import { useDependents } from './segments.js';

/** @import { Asked, Container } from './model.js' */

/** @param {{found: import('./emptying.js').Found, deletes: boolean}} props */
function Losses({ found: { files, earlier, markers, uploads, archive }, deletes }) {
  const counts = { file: files, 'earlier version': earlier, 'delete marker': markers, 'unfinished upload': uploads };
  const all = new Intl.ListFormat('en-GB')
    .format(Object.entries(counts).flatMap(([noun, n]) => (n ? count(n, noun) : [])));
  return html`<p>${all ? html`<b>${all}</b> will be gone for good.` : 'It has no files.'}
    ${uploads === undefined && ` Unfinished uploads cannot be listed, and ${deletes ? 'end with it' : 'stay'}.`}</p>
    ${archive && html`<p>Earlier versions stay in the bucket ${shown(decodeURIComponent(archive[1]))}.
      ${!deletes && ' Archiving is off meanwhile: keep this page open, so that it can turn it on again.'}</p>`}`;
}

/**
 * Closes with true if all is gone.
 * @param {Asked & Container & {deletes: boolean}} props
 */
function Removal({ close, account, container, deletes }) {
  const [name, setName] = useState(''), [counted, setCounted] = useState(0), [done, setDone] = useState(0);
  const [stop] = useState(() => new AbortController()), place = { account, container, signal: stop.signal };
  useLayoutEffect(() => () => stop.abort(), []);
  const { value: found, fault: obstacle } = useLoaded(async () => {
    await settle();
    return survey({ ...place, advance: more => setCounted(n => n + more) });
  });
  const { run, busy, fault } = useAction(), dependents = useDependents(place, ['']);
  const isReady = found && dependents.isKnown && name === container && !busy;
  const start = () => isReady && run(async () => {
    await (deletes ? removeContainer : empty)({ ...place, advance: more => setDone(n => n + more) }, found);
    close(true);
  });
  const total = found ? Math.max(done, found.files + found.earlier + found.markers + (found.uploads ?? 0)) : 0;
  const leave = () => {
    if (busy) note(`Stopped. ${shown(container)} is not empty yet.`);
    close();
  };
  const verb = deletes ? 'Delete' : 'Empty', whose = account === who()?.account ? '' : ` of ${accountName(account)}`;
  return html`<${Dialog} title=${shown(`${verb} ${container}${whose}`)} close=${leave} onSubmit=${start}>
    ${found ? html`<${Losses} found=${found} deletes=${deletes} />`
    : !obstacle && html`<p class="late">Counting${counted > 0 && `: ${counted.toLocaleString()} so far`}</p>`}
    ${dependents.warning}
    ${!obstacle && html`<${Field} label="To confirm, type its name" value=${name} set=${setName} readonly=${busy} />`}
    ${(busy || done > 0) && html`<progress max=${total} value=${done} aria-label="Deleted"></progress>
      <p>${done.toLocaleString()} of ${total.toLocaleString()} deleted</p>`}
    <p class="wrong" role="alert">${obstacle || fault}</p>
    <div class="end"><button type="button" onClick=${leave}>${busy ? 'Stop' : 'Cancel'}</button>
      <button class="main danger" disabled=${!isReady}>${verb} bucket</button></div><//>`;
}

/** @param {Container & {changed: () => unknown}} props `changed` hears when anything may have been deleted */
export function Contents({ account, container, changed }) {
  const [round, setRound] = useState(0), may = useMay();
  /** @param {boolean} deletes */
  const remove = async deletes => {
    const isDone = await open(Removal, { account, container, deletes });
    if (isDone) note(`${deletes ? 'Deleted' : 'Emptied'} ${shown(container)}.`);
    if (isDone && deletes) return go({ account });
    setRound(round + 1);
    return changed();
  };
  return html`<${OpenUploads} key=${round} account=${account} container=${container} changed=${changed} />
    ${may('delete') && html`<section class="file-contents"><div><h2>Empty this bucket</h2>
      <p class="soft">Deletes all files, versions and unfinished uploads. The settings stay.</p></div>
      <button class="danger" onClick=${() => remove(false)}>Empty bucket</button></section>`}
    ${may('delete-bucket') && html`<section class="file-contents"><div><h2>Delete this bucket</h2>
      <p class="soft">With all that is in it, and its settings.</p></div>
      <button class="danger" onClick=${() => remove(true)}>Delete bucket</button></section>`}`;
}
