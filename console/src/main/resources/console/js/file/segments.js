// @ts-check
// Swift's large objects have their content in segments, often in another bucket. Deleting these destroys the files.
import { useLayoutEffect, useState } from 'preact/hooks';
import { ask, fromField, list, pathOf } from '../api.js';
import { html } from '../html.js';
import { useLoaded } from '../page/loaded.js';
import { count, shown } from '../words.js';

/** @import { Container } from './model.js' */
/**
 * @typedef {{name: string, bytes: number, content_type: string, slo_etag?: string, symlink_path?: string,
 *   version_symlink?: boolean, version_id?: string, is_latest?: boolean}} Listed
 */

const PAGE = 1000;
const MOST_NAMED = 20;

/** The names that Swift's programs give to such buckets. @param {string} container */
export const isForSegments = container => /[_+]segments$/.test(container);

/**
 * The names, as `container/name`, with which the segments of a large object begin; none for another file.
 * @type {(account: string, container: string, row: Listed, signal: AbortSignal) => Promise<string[]>}
 */
export async function segmentsOf(account, container, row, signal) {
  const isPlain = row.slo_etag === undefined && (row.bytes > 0 || /x-deleted/.test(row.content_type));
  if (isPlain || (row.symlink_path && !row.version_symlink)) return [];
  const version = row.is_latest === false ? '&version-id=' + encodeURIComponent(row.version_id ?? '') : '';
  const path = pathOf(account, container, row.name) + '?multipart-manifest=get&symlink=get' + version;
  const response = await ask(row.slo_etag ? 'GET' : 'HEAD', path, { expect: [404], signal });
  if (!response.ok) return [];
  if (row.slo_etag) return (await response.json()).map((/** @type {Listed} */ one) => one.name?.slice(1) ?? '');
  const prefix = response.headers.get('x-object-manifest');
  return prefix ? [decodeURIComponent(fromField(prefix))] : [];
}

/** @type {(path: string, query: object, signal: AbortSignal) => AsyncGenerator<Listed>} */
async function* rowsOf(path, query, signal) {
  for (let after = {}; ;) {
    const { rows } = await list(path, { ...query, limit: PAGE, ...after }, signal);
    yield* rows;
    if (rows.length < PAGE) return;
    const { name: marker, version_id: version } = rows.at(-1);
    after = { marker, ...version && { version_marker: version } };
  }
}

/**
 * Searches the other buckets of the account for files and versions with segments that begin with one of these names.
 * @type {(place: Container, names: string[], signal: AbortSignal) => Promise<string[]>}
 */
async function dependents({ account, container }, names, signal) {
  const doomed = names.map(name => `${container}/${name}`), found = [];
  /** @param {string} segment a name, or the prefix of a dynamic large object */
  const isDoomed = segment => segment && doomed.some(name => segment.startsWith(name) || name.startsWith(segment));
  for await (const { name: bucket } of rowsOf(pathOf(account), {}, signal)) {
    if (bucket === container || isForSegments(bucket)) continue;
    for await (const row of rowsOf(pathOf(account, bucket), { versions: '' }, signal)) {
      if (!(await segmentsOf(account, bucket, row, signal)).some(isDoomed)) continue;
      found.push(`${bucket}/${row.name}${row.is_latest === false ? ' (an earlier version)' : ''}`);
    }
  }
  return found;
}

/**
 * The warning before files are deleted that may be segments.
 * @param {Container} place
 * @param {string[]} names of files and folders; the empty one stands for the bucket
 * @returns {{isKnown: boolean, warning: unknown}} it is known once the search has ended or failed
 */
export function useDependents(place, names) {
  const [stop] = useState(() => new AbortController()), searches = isForSegments(place.container);
  useLayoutEffect(() => () => stop.abort(), []);
  const { value: found, fault } = useLoaded(async () => (searches ? dependents(place, names, stop.signal) : []));
  if (fault) {
    return { isKnown: true, warning: html`<p class="wrong" role="alert">This bucket may hold the content of large files
      ${' '}in other buckets, which would be destroyed. The search for them has failed: ${fault}</p>` };
  }
  if (!found) {
    return { isKnown: !searches, warning: searches && html`<p class="late">Looking for files with content here</p>` };
  }
  return { isKnown: true, warning: found.length > 0 && html`<div class="wrong" role="alert">
    <p><b>This also destroys ${count(found.length, 'large file')} in other buckets</b>, whose content is stored here.
      ${' '}A copy that you make of such a file has its own content.</p>
    <ul>${found.slice(0, MOST_NAMED).map(name => html`<li>${shown(name)}</li>`)}
      ${found.length > MOST_NAMED && html`<li>and ${(found.length - MOST_NAMED).toLocaleString()} more</li>`}</ul>
  </div>` };
}

/**
 * A line of a file's details, if its content lies in other buckets.
 * @param {{file: import('./model.js').StoredFile, headers: Headers}} props
 */
export function Segments({ file: { account, container, name }, headers }) {
  const isStatic = headers.has('x-static-large-object');
  const row = { name, content_type: '', bytes: 0, slo_etag: isStatic ? 'static' : undefined };
  const { value: names = [] } = useLoaded(async () => (isStatic || headers.has('x-object-manifest')
    ? segmentsOf(account, container, row, new AbortController().signal) : []));
  const buckets = [...new Set(names.map(one => one.split('/')[0]))].filter(one => one && one !== container);
  return buckets.length > 0 && html`<dt>Content</dt><dd>in ${shown(buckets.join(', '))}.
    <span class="soft"> Readers need the right to that bucket, too. A copy has its own content.</span></dd>`;
}

/** The warning alone, for a dialog that need not wait for it. @param {{place: Container, name: string}} props */
export const Dependents = ({ place, name }) => useDependents(place, [name]).warning;

/** For a public bucket, whose visitors cannot read segments in a private one. @param {Container} place */
export function PrivateSegments({ account, container }) {
  const other = container + '_segments';
  const { value } = useLoaded(() => ask('HEAD', pathOf(account, other) + '?details', { expect: [404] }));
  return value?.headers.get('x-container-readers') === 'private' && html`<p>Visitors cannot read large files whose
    ${' '}content is in ${shown(other)}. Share a link to such a file, or publish a copy of it.</p>`;
}
