// @ts-check
// The versions and delete markers of a file.
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { ask, list, pathOf, save } from '../api.js';
import { isMarker, removeVersion, versionPath } from '../changes.js';
import { aboutVersions } from '../commands.js';
import { note } from '../dialogs.js';
import { html } from '../html.js';
import { confirmed } from '../page/confirm.js';
import { Loaded, useAction } from '../page/loaded.js';
import { usePages } from '../page/paging.js';
import { useMay } from '../page/rights.js';
import { exactly, moment, sizeText } from '../words.js';
import { Lock } from './lock.js';
import { Tags } from './tags.js';

/** @import { StoredFile, Version } from './model.js' */
/** @typedef {{file: StoredFile, locks: boolean, changed: () => unknown}} Props */

const PAGE = 20;

/** @param {unknown} fault */
const refuse = fault => { throw new Error(aboutVersions(fault)); };

/** @param {Version} row its id begins with its time, which new metadata does not move */
const timeOf = row =>
  exactly(row.version_id === 'null' ? moment(row.last_modified) : new Date(parseFloat(row.version_id) * 1000));

/**
 * The next row need not become current: an earlier version may have been restored.
 * @type {(row: Version, others?: Version[]) => string} the others, if all are known
 */
function afterDeletion(row, others) {
  if (!row.is_latest) return 'What is current stays as it is.';
  if (others?.length === 0) return 'Nothing of the file is left then.';
  if (others?.every(isMarker)) return 'A delete marker is next, so the file counts as deleted.';
  return others?.length === 1 ? `The version of ${timeOf(others[0])} becomes current, and can be read again.`
    : 'Another version may become current, and can then be read again.';
}

/** @param {Props & {row: Version, others?: Version[]}} props */
function Actions({ file, locks, changed, row, others }) {
  const { account, container, name } = file, { run, fault } = useAction(), may = useMay();
  const kind = isMarker(row) ? 'delete marker' : 'version', version = { ...file, version: row.version_id };
  const title = isMarker(row) ? 'Delete this marker' : 'Delete version';
  const restore = async () => {
    await ask('PUT', versionPath(account, container, row), { body: '' }).catch(refuse);
    note(`The version of ${timeOf(row)} is current again.`);
    await changed();
  };
  const remove = async () => await confirmed({
    title,
    text: `The ${kind} of ${timeOf(row)} will be gone for good. ${afterDeletion(row, others)}`,
    act: 'Delete for good',
    send: () => removeVersion(account, container, row).catch(refuse),
  }) && changed();
  const download = () => save(pathOf(account, container, name), row.version_id);
  const isEarlier = !isMarker(row) && !row.is_latest;
  return html`<div class="acts">
    ${isEarlier && html`<button class="quiet" onClick=${() => run(download)}>Download</button>
      ${may('write') && html`<button class="quiet" onClick=${() => run(restore)}>Restore</button>`}`}
    ${may('delete-versions') && html`<button class="quiet danger" onClick=${remove}>${title}</button>`}</div>
    ${fault && html`<p class="wrong" role="alert">${fault}</p>`}
    ${isEarlier && html`<dl><${Tags} file=${version} changed=${() => {}} />
      ${locks && html`<${Lock} file=${version} />`}</dl>`}`;
}

/** @param {Props & {row: Version, others?: Version[]}} props */
function One(props) {
  const [isOpen, setOpen] = useState(false), { row } = props;
  return html`<details onToggle=${(/** @type {ToggleEvent} */ event) => setOpen(event.newState === 'open')}>
    <summary>${isMarker(row) ? 'Marked as deleted' : sizeText(row.bytes)}${row.is_latest && ', current'}
      <small>${timeOf(row)}</small></summary>${isOpen && html`<${Actions} ...${props} />`}</details>`;
}

/** @param {Props & {seen: object}} props the list is loaded again when `seen` changes */
export function Versions({ seen, ...props }) {
  const { account, container, name } = props.file;
  const { state, isFirst, pager } = usePages(async (/** @type {string | undefined} */ version) => {
    const after = version ? { marker: name, version_marker: version } : {};
    /** @type {{rows: Version[]}} */
    const { rows } = await list(pathOf(account, container), { versions: '', prefix: name, limit: PAGE + 1, ...after })
      .catch(refuse);
    const own = rows.filter(row => row.name === name);
    return { rows: own, next: own.length > PAGE ? own[PAGE - 1].version_id : undefined };
  }, 'Newer', 'Older');
  const first = useRef(seen);
  useLayoutEffect(() => { if (seen !== first.current) state.reload(); }, [seen]);
  /** @param {{rows: Version[]}} page */
  const show = ({ rows }) => html`${!rows.length && html`<p class="soft">No versions.</p>`}
    ${rows.slice(0, PAGE).map(row => html`<${One} key=${row.version_id} ...${props} row=${row}
      others=${isFirst && rows.length <= PAGE ? rows.filter(other => other !== row) : undefined} />`)}`;
  return html`<section class="file-versions"><h3>Versions</h3>
    <${Loaded} state=${state} what="versions">${show}<//>${pager}</section>`;
}
