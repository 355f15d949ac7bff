// @ts-check
// One setting: its state in a line, and below that its form. A save never replaces another user's change unasked.
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { who } from '../api.js';
import { html, Icon } from '../html.js';
import { confirmed } from '../page/confirm.js';
import { Loaded, useAction, useLoaded } from '../page/loaded.js';
import { useMay } from '../page/rights.js';
import { shown } from '../words.js';
import { head, same } from './stored.js';

/** @import { Bucket } from './stored.js' */

/**
 * @template T
 * @typedef {object} FormProps
 * @property {Bucket} bucket
 * @property {T} draft
 * @property {T} stored
 * @property {(draft: T) => void} set
 * @property {ReturnType<typeof useAction>} action shared with the button that saves
 */

/**
 * @template T plain data
 * @typedef {object} Setting
 * @property {string} title
 * @property {string} about
 * @property {(bucket: Bucket) => T | Promise<T>} read
 * @property {(stored: T) => string} summary
 * @property {(props: FormProps<T>) => unknown} Form
 * @property {(stored: T) => boolean} [isFixed] whether the cluster offers nothing to choose; the form says why
 * @property {boolean} [showsFault] whether the form shows the action's fault itself
 * @property {(bucket: Bucket, draft: T, stored: T) => Promise<string>} [warning] what must be confirmed, or empty
 * @property {(bucket: Bucket, draft: T, stored: T) => Promise<unknown>} write
 */

/**
 * @template T
 * @param {{setting: Setting<T>, bucket: Bucket, stored: T, reload: () => Promise<unknown>}} props
 */
function Editor({ setting, bucket, stored, reload }) {
  const [edit, setEdit] = useState(/** @type {{base: T, draft: T} | null} */ (null));
  const [theirs, setTheirs] = useState(/** @type {T | null} */ (null));
  const [status, setStatus] = useState('');
  const action = useAction(), isEditable = useMay()('configure');
  const button = useRef(/** @type {HTMLElement | null} */ (null));
  const { base, draft } = edit ?? { base: stored, draft: stored };
  const isChanged = !same(draft, base);
  const save = async () => {
    if (!isChanged) return setStatus('Nothing has changed.');
    const text = await setting.warning?.(bucket, draft, base);
    if (text && !await confirmed({ title: `${setting.title} of ${shown(bucket.bucket)}`, text, act: 'Save' })) return;
    const now = await setting.read(await head(bucket));
    if (!same(now, theirs ?? base)) return setTheirs(now);
    await setting.write(bucket, draft, now);
    await reload();
    // What was typed in the meantime stays.
    setEdit(latest => (latest && latest !== edit ? { ...latest, base: draft } : null));
    setTheirs(null);
    setStatus('Saved.');
  };
  const discard = () => action.run(async () => {
    await reload();
    button.current?.focus();
    setEdit(null);
    setTheirs(null);
  });
  const set = (/** @type {T} */ next) => { setEdit({ base, draft: next }); setStatus(''); };
  const submit = (/** @type {Event} */ event) => { event.preventDefault(); action.run(save); };
  const fields = html`<${setting.Form} bucket=${bucket} draft=${draft} stored=${base} set=${set} action=${action} />`;
  return html`<form onSubmit=${submit} class=${isChanged ? 'changed' : ''}
    data-unsaved=${isChanged ? setting.title : undefined}><p class="soft">${setting.about}</p>
    ${isEditable ? fields : html`<fieldset class="read-only" disabled>${fields}</fieldset>`}
    ${theirs !== null && html`<p class="wrong" role="alert">Not saved: this setting has changed since you loaded it.
      ${` It is now: ${shown(setting.summary(theirs))}. Discard your changes to see it, or replace it.`}</p>`}
    ${action.fault && html`<p class="wrong" role="alert">
      ${setting.showsFault ? 'Not saved: the reason is below the text.' : action.fault}</p>`}
    ${isEditable && !setting.isFixed?.(base) && html`<div class="end left">
      <button class="main" ref=${button} aria-disabled=${action.busy}>
        ${theirs === null ? 'Save' : 'Replace it'}</button>
      ${isChanged && html`<button type="button" aria-disabled=${action.busy} onClick=${discard}>
        Discard changes</button>`}
      <span role="status" class=${action.busy ? 'soft' : 'good'}>${action.busy ? 'Working' : status}</span></div>`}
  </form>`;
}

/**
 * @template T
 * @param {{setting: Setting<T>, bucket: Bucket, changed: () => Promise<unknown>}} props
 */
export function Section({ setting, bucket, changed }) {
  // Undefined until it is first opened. After that the form stays, with all that was typed.
  const [isOpen, setOpen] = useState(/** @type {boolean | undefined} */ (undefined));
  const state = useLoaded(async () => setting.read(isOpen === undefined ? bucket : await head(bucket)));
  const tried = useRef(bucket), may = useMay();
  // A change of the policy may have given the right to see it.
  useLayoutEffect(() => {
    if (!state.fault || tried.current === bucket) return;
    tried.current = bucket;
    state.reload();
  });
  if (state.isForbidden && !may('own')) return null;
  const reload = () => Promise.all([state.reload(), changed()]);
  const failure = state.fault.includes('S3 API') && !who()?.endpoints.s3
    ? 'Needs the S3 API, which is turned off' : html`<span class="wrong">Cannot be shown</span>`;
  const line = state.fault ? failure
    : state.value === undefined ? html`<span class="late">Looking</span>` : shown(setting.summary(state.value));
  return html`<section class="setting" aria-label=${setting.title}>
    <h3><button type="button" aria-expanded=${Boolean(isOpen)} onClick=${() => setOpen(!isOpen)}>
      <${Icon} name="back" /><b>${setting.title}</b><span>${line}<em>Not saved</em></span></button></h3>
    ${isOpen !== undefined && html`<div hidden=${!isOpen}><${Loaded} state=${state} what="this setting">
      ${(/** @type {T} */ stored) => html`<${Editor} ...${{ setting, bucket, stored, reload }} />`}<//></div>`}
  </section>`;
}
