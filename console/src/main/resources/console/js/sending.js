// Uploads one file, and compares the stored content with it. Large files are sent as multipart uploads.
import { ask, check, inWords, KEY_PROBLEM, keyProblem, pathOf, Refusal, resume, who } from './api.js';
import { md5 } from './digest.js';
import { refusalOf } from './s3/client.js';
import { begin, finish, interrupted, LARGEST_PUT } from './s3/multipart-upload.js';
import { shown } from './words.js';

export const WHOLE = 256e6;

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
      const type = request.getResponseHeader('Content-Type') ?? '';
      const refusal = type.includes('/xml') ? refusalOf({ status: request.status, headers: new Headers({ 'Content-Type': type }) }, request.responseText)
        : new Refusal(request.status, keyProblem(request.getResponseHeader(KEY_PROBLEM)) || inWords(request.status));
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

const about = (file, metadata) => ({
  [metadata + 'Mtime']: (file.lastModified / 1000).toFixed(6),
  'Content-Type': file.type || 'application/octet-stream',
});

// What an upload needs the right to.
export const storing = ({ name }) => `upload ${shown(name)}`;

// `job.begun` says that this is not the first try. The server may have stored the file then, although its answer was lost;
// to send it again would make another version of it. `job.upload` keeps a multipart upload for the next try.
export async function send(job, progress, signal) {
  const { file, account, container, name } = job, path = pathOf(account, container, name);
  if (file.size > WHOLE) job.upload ??= await multipart(job, signal);
  if (job.upload) {
    const putPart = (url, part, start) => compared(url, part, {}, sent => progress(start + sent), signal);
    return finish(job.upload, file, putPart, signal).catch(fault => {
      if (['NoSuchUpload', 'InvalidPart'].includes(fault.code)) job.upload = undefined;
      throw fault;
    });
  }
  if (job.begun && await stored(path, signal) === await md5(file)) return;
  await compared(path, file, about(file, 'X-Object-Meta-'), progress, signal);
}

// Returns no upload if the S3 API is turned off or denied, and the file fits into one request of the Swift API.
async function multipart({ file, account, container, name }, signal) {
  const place = { account, bucket: container, key: name };
  try {
    return await interrupted(place, file, signal) ?? await begin(place, about(file, 'X-Amz-Meta-'));
  } catch (fault) {
    if (![403, 501].includes(fault.status) || file.size > LARGEST_PUT) throw fault;
  }
}
