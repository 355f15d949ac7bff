// Deletes, moves and copies files. The server does the work, so no content passes through the browser.
import { ask, forbidden, ifForbidden, inWords, list, pathOf, Refusal, REMEDY } from './api.js';
import { change, metadata } from './fields.js';
import { segmentsOf } from './file/segments.js';
import { copyInParts, LARGEST_PUT } from './s3/multipart-upload.js';
import { count, shown } from './words.js';

const AT_ONCE = 4;

// Does not delete the segments of a large object, because copies and earlier versions may share them. The server
// removes segments when nothing refers to them any more.
export const remove = (account, container, row) =>
  ask('DELETE', pathOf(account, container, row.name), { expect: [404] }).catch(ifForbidden(`delete ${shown(row.name)}`));

// Works on several rows at once. After a failure, the others stop with the row that they have begun.
export async function each(rows, work, signal) {
  const left = [...rows].reverse();
  const some = async () => {
    for (let row = left.pop(); row; row = left.pop()) {
      signal.throwIfAborted();
      await work(row);
    }
  };
  await Promise.all(Array.from({ length: AT_ONCE }, () => some().catch(fault => { left.length = 0; throw fault; })));
}

// All objects with a prefix, page by page.
export async function* below(account, container, prefix, signal) {
  for (let marker = ''; ;) {
    const { rows } = await list(pathOf(account, container), { prefix, marker, limit: 10_000 }, signal);
    if (rows.length) yield rows;
    if (rows.length < 10_000) return;
    marker = rows.at(-1).name;
  }
}

// All versions and delete markers with a prefix, page by page.
export async function* versionsBelow(account, container, prefix, signal) {
  for (let after = {}; ;) {
    const { rows } = await list(pathOf(account, container), { versions: '', prefix, limit: 1000, ...after }, signal);
    if (rows.length) yield rows;
    if (rows.length < 1000) return;
    after = { marker: rows.at(-1).name, version_marker: rows.at(-1).version_id };
  }
}

export const isMarker = row => /x-deleted/.test(row.content_type);
export const versionPath = (account, container, row) => pathOf(account, container, row.name) + '?version-id=' + encodeURIComponent(row.version_id);
export const removeVersion = (account, container, row, signal) => ask('DELETE', versionPath(account, container, row), { expect: [404], signal });

export async function removeNames(account, container, names, progress, signal) {
  const lines = names.map(name => encodeURIComponent(container) + '/' + encodeURIComponent(name));
  for (let at = 0; at < lines.length; at += 1000) {
    const some = lines.slice(at, at + 1000);
    const answer = await ask('POST', pathOf(account) + '?bulk-delete',
      { headers: { 'Content-Type': 'text/plain', Accept: 'application/json' }, body: some.join('\n'), signal });
    const told = await answer.json();
    // The status is always 200, so the body says what happened.
    if (told.Errors?.some(([, status]) => status.startsWith('403'))) throw forbidden('delete some of these files');
    if (told.Errors?.length) throw new Refusal(503, `${count(told.Errors.length, 'file')} could not be deleted. Try again.`);
    if (!/^(200|404) /.test(told['Response Status'])) throw new Refusal(503, 'Not everything was deleted. Try again.');
    progress(at + some.length);
  }
}

// Changes when the server deletes files. `choose` gets the present date of a file and its name, and returns the new one,
// in seconds since 1970; 0 is never.
export async function setDates(account, container, rows, choose, progress, signal) {
  let done = 0;
  await each(rows, async row => {
    const path = pathOf(account, container, row.name), { status, headers } = await ask('HEAD', path + '?symlink=get', { expect: [404], signal });
    const date = Number(headers.get('x-delete-at')), next = choose(date, row.name);
    if (status !== 404 && next !== date) await change(path, headers, metadata(headers), { 'x-delete-at': next ? String(next) : null }, signal);
    progress(++done);
  }, signal);
}

// Does the work for each file of a folder, with its place in the other folder.
async function eachTo(account, from, to, work, progress, signal) {
  let done = 0;
  for await (const rows of below(account, from.container, from.name, signal)) {
    await each(rows, async row => {
      await work({ container: from.container, name: row.name }, { container: to.container, name: to.name + row.name.slice(from.name.length) }, row);
      progress(++done);
    }, signal);
  }
}

// Files that were copied before, by a try that broke off, stay as they are.
export const copyFolder = (account, from, to, publishes, progress, signal) =>
  eachTo(account, from, to, (source, target, same) => copy(account, source, target, { same, publishes }), progress, signal);

// Returns the old and the new place of each file of a folder, or fails if any cannot be moved. Changes nothing.
export async function planMove(account, from, to, progress, signal) {
  const moves = [];
  await eachTo(account, from, to, async (source, target, row) => {
    await move(account, source, target, { 'X-Rename-Dry-Run': 'true' });
    if ((await segmentsOf(account, from.container, row, signal)).some(name => name.startsWith(`${from.container}/${from.name}`))) {
      throw new Refusal(409, `${shown(row.name)} consists of segments in this folder, and would not find them any more.`);
    }
    moves.push([source, target]);
  }, progress, signal);
  return moves;
}

export async function moveAll(account, moves, progress, signal) {
  let done = 0;
  await each(moves, async ([source, target]) => { await move(account, source, target); progress(++done); }, signal);
}

const field = ({ container, name }) => '/' + encodeURIComponent(container) + '/' + encodeURIComponent(name);

// Refuses to replace a file, unless `same` is its row in a listing. Fails with 412 if the copy would be more public than the
// file, unless the user has agreed that it `publishes`.
export async function copy(account, from, to, { same, publishes }) {
  const source = pathOf(account, from.container, from.name);
  const target = pathOf(account, to.container, to.name);
  const { rows } = await list(pathOf(account, to.container), { prefix: to.name, limit: 1 })
    .catch(fault => { throw fault.status === 404 ? new Refusal(404, `There is no bucket ${to.container}.`) : fault; });
  const head = await ask('HEAD', source).catch(ifForbidden(`read ${shown(from.name)}`));
  if (rows[0]?.name === to.name) {
    // All dynamic manifests are empty in listings, whatever they stand for.
    // The copy of a file in segments or parts has another hash, so a later one of its size counts.
    const isCopy = same?.hash === rows[0].hash || (same?.slo_etag && rows[0].last_modified > same.last_modified);
    if (isCopy && same.bytes === rows[0].bytes && !head.headers.get('X-Object-Manifest')) return;
    throw new Refusal(409, `There is a file ${shown(to.name)}. Choose another name.`);
  }
  // The copy of a large object gets the content, so that it does not depend on segments elsewhere.
  const headers = { 'X-Copy-From': field(from), 'X-If-Not-More-Public': String(!publishes) };
  const isHuge = Number(head.headers.get('Content-Length')) > LARGEST_PUT;
  const { status } = await ask('PUT', target, { headers, expect: isHuge ? [413] : [] }).catch(ifForbidden(`store a copy as ${shown(to.name)}`));
  // The server has checked by now that the copy publishes nothing.
  if (status === 413) await copyInParts(field(from), head.headers, { account, bucket: to.container, key: to.name });
}

// The server keeps everything of the file, or refuses and says why.
export async function move(account, from, to, more) {
  try {
    await ask('COPY', pathOf(account, from.container, from.name), { headers: { 'X-Rename-To': field(to), ...more } });
  } catch (fault) {
    if (fault.status === 404) throw new Refusal(404, `There is no file ${shown(from.name)}, or no bucket ${shown(to.container)}.`);
    if (fault.message === inWords(403)) throw forbidden(`rename ${shown(from.name)}: that takes the rights to read it and to store it under the new name`);
    if (fault.status === 403) throw new Refusal(403, `${fault.message} ${REMEDY}`);
    throw fault;
  }
}
