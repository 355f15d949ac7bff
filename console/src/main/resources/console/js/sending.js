// Uploads one file, and compares the stored content with it. Large files are sent in segments, with the same names as
// those of `swift upload`. So anybody who has the file can continue an interrupted upload, even on another computer.
import { ask, check, inWords, KEY_PROBLEM, keyProblem, list, pathOf, Refusal, resume, who } from './api.js';
import { md5 } from './digest.js';
import { shown } from './words.js';

// The largest object, unless an operator has changed that.
const LARGEST = 5 * 2 ** 30;
export const WHOLE = 256e6;
const SEGMENT = 64 << 20;
const MOST_SEGMENTS = 1000;

// Sends one PUT, without `fetch`, which does not report the progress of an upload.
function put(path, body, headers, progress, signal) {
  return new Promise((resolve, reject) => {
    const request = new XMLHttpRequest();
    check(path);
    request.open('PUT', path.slice(1));
    for (const [name, value] of Object.entries({ 'X-Auth-Token': who()?.token ?? '', ...headers })) request.setRequestHeader(name, value);
    request.upload.onprogress = event => progress(event.loaded);
    request.onload = () => {
      if (request.status < 300) return resolve((request.getResponseHeader('ETag') ?? '').replaceAll('"', ''));
      const refusal = new Refusal(request.status, keyProblem(request.getResponseHeader(KEY_PROBLEM)) || inWords(request.status));
      refusal.wait = Number(request.getResponseHeader('Retry-After')) || 0;
      reject(refusal);
    };
    request.onerror = () => reject(new Refusal(0, inWords(0)));
    request.onabort = () => reject(new DOMException('stopped', 'AbortError'));
    signal.addEventListener('abort', () => request.abort(), { once: true });
    if (signal.aborted) request.abort(); else request.send(body);
  });
}

async function compared(path, body, headers, progress, signal) {
  const here = md5(body);
  here.catch(() => {});
  for (let again = 0; ; again++) {
    const there = await put(path, body, headers, progress, signal).catch(async refusal => {
      // The browser also reports this if it cannot read the file. Then the MD5 fails with the true reason.
      if (refusal.status === 0) await here;
      if (refusal.status !== 401 || again) throw refusal;
      await resume();
      return null;
    });
    if (there !== null && there === await here) return there;
    if (there !== null && again) throw new Refusal(422, inWords(422));
  }
}

// Empty if there is no file that the user can read: it may also have SSE-C, or a key that is lost.
async function stored(path, signal) {
  const { headers } = await ask('HEAD', path, { headers: { 'X-Newest': 'true' }, expect: [400, 403, 404, 409], signal });
  return (headers.get('ETag') ?? '').replaceAll('"', '');
}

const about = file => ({
  'X-Object-Meta-Mtime': (file.lastModified / 1000).toFixed(6),
  'Content-Type': file.type || 'application/octet-stream',
});

// What an upload needs the right to.
export const storing = ({ file, container, name }) =>
  `upload ${shown(name)}` + (file.size > WHOLE ? `, or not store its segments in ${shown(container)}_segments` : '');

// `begun` says that this is not the first try. The server may have stored the file then, although its answer was lost;
// to send it again would make another version of it.
export async function send({ file, account, container, name, begun: again }, progress, signal) {
  const path = pathOf(account, container, name);
  const segments = container + '_segments', fitsOne = file.size <= LARGEST;
  // A policy may allow the file, but no container for its segments.
  const plan = file.size > WHOLE && await prepare(pathOf(account, segments), fitsOne, signal).then(() => begun(file, account, segments, name, signal))
    .catch(fault => { if (fault.status !== 403 || !fitsOne) throw fault; });
  if (!plan) {
    if (again && await stored(path, signal) === await md5(file)) return;
    await compared(path, file, about(file), progress, signal);
    return;
  }
  const { prefix, size, there } = plan;
  const manifest = [];
  for (let at = 0, i = 0; at < file.size; at += size, i++) {
    const part = file.slice(at, at + size), segment = prefix + String(i).padStart(8, '0');
    const known = there.get(segment);
    const same = known && known.bytes === part.size && known.hash === await md5(part);
    const etag = same ? known.hash
      : await compared(pathOf(account, segments, segment), part, {}, sent => progress(at + sent), signal);
    progress(at + part.size);
    manifest.push({ path: `/${segments}/${segment}`, etag, size_bytes: part.size });
  }
  // The ETag of a large file is the MD5 of those of its segments.
  if (again && await stored(path, signal) === await md5(new Blob(manifest.map(part => part.etag)))) return;
  // The manifest comes last, so that nobody sees an incomplete file.
  await ask('PUT', path + '?multipart-manifest=put', { headers: about(file), body: JSON.stringify(manifest), signal });
}

// Only a new container gets the option to remove unreferenced segments: an existing one may contain other files.
// Only owners may set it. Others do without, but only for a file that needs segments.
async function prepare(path, fitsOne, signal) {
  const { status } = await ask('HEAD', path, { expect: [404], signal });
  if (status !== 404) return;
  const made = await ask('PUT', path, { headers: { 'X-Container-Remove-Unreferenced-Segments': 'true' }, expect: fitsOne ? [] : [403], signal });
  if (!made.ok) await ask('PUT', path, { signal });
}

// Finds the segments of an earlier upload of this file, from any computer. `swift` knows the time of a file more
// exactly than browsers.
async function begun(file, account, segments, name, signal) {
  const time = file.lastModified / 1000;
  const there = new Map();
  let found = null;
  for (let marker = ''; ;) {
    const { rows } = await list(pathOf(account, segments), { prefix: name + '/slo/', marker, limit: 10_000 }, signal);
    for (const row of rows) {
      const parts = row.name.slice(name.length + 5).split('/');
      const same = parts.length === 4 && Math.abs(Number(parts[0]) - time) < 0.001 && Number(parts[1]) === file.size && Number(parts[2]) > 0;
      if (!same) continue;
      found ??= { prefix: `${name}/slo/${parts.slice(0, 3).join('/')}/`, size: Number(parts[2]) };
      if (row.name.startsWith(found.prefix)) there.set(row.name, row);
    }
    if (rows.length < 10_000) break;
    marker = rows.at(-1).name;
  }
  const size = Math.max(SEGMENT, Math.ceil(file.size / MOST_SEGMENTS));
  return { ...(found ?? { prefix: `${name}/slo/${time.toFixed(6)}/${file.size}/${size}/`, size }), there };
}
