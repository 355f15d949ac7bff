// @ts-check
// Stores large files as multipart uploads of the S3 API, so that all their bytes belong to their own bucket.
import { who } from '../api.js';
import { md5 } from '../digest.js';
import { documentOf, resultOf, s3, S3Refusal, urlOf } from './client.js';
import { all, child, element, textOf, write } from './xml.js';

/** @typedef {{account: string, bucket: string, key: string}} Place */
/** @typedef {{place: Place, id: string, etags: string[]}} Upload the ETag of part 1 has the index 0 */

/** The largest object of one request, unless an operator has changed that. */
export const LARGEST_PUT = 5 * 2 ** 30;
const LEAST_PART = 64 * 2 ** 20, MOST_PARTS = 10_000;
const COPIED_HEADERS = /^(content-(type|encoding|disposition|language)|expires|x-delete-at)$/;

/**
 * Cuts a file into parts. The same size always gives the same parts, so another computer can continue the upload.
 * @param {number} size
 * @returns {[number, number][]} the start and the end of each part
 */
function rangesOf(size) {
  const each = Math.max(LEAST_PART, Math.ceil(size / MOST_PARTS));
  return Array.from({ length: Math.ceil(size / each) }, (_, i) => [i * each, Math.min(size, (i + 1) * each)]);
}

/** @type {(upload: Upload, query?: Record<string, string | number>) => import('./client.js').Target} */
const targetOf = ({ place, id }, query) => ({ ...place, query: { ...query, uploadId: id } });

/**
 * It takes no signal, because an upload whose id never arrives could not be aborted.
 * @type {(place: Place, headers: Record<string, string>) => Promise<Upload>}
 */
export async function begin(place, headers) {
  const begun = await resultOf('POST', { ...place, query: 'uploads' }, { headers });
  return { place, id: textOf(begun, 'UploadId'), etags: [] };
}

/**
 * Finds an unfinished upload that this user has begun with the same content, on any computer.
 * @param {Place} place
 * @param {Blob} file
 * @param {AbortSignal} signal
 * @returns {Promise<Upload | undefined>} none if the user may not list uploads
 */
export async function interrupted(place, file, signal) {
  const { account, bucket, key } = place;
  try {
    const open = await documentOf({ account, bucket, query: { uploads: '', prefix: key } }, signal);
    for (const one of all(open, 'Upload').reverse()) {
      if (textOf(one, 'Key') !== key || textOf(child(one, 'Initiator'), 'ID') !== who()?.user) continue;
      const upload = { place, id: textOf(one, 'UploadId'), etags: [] };
      if (await readMatchingParts(upload, file, signal)) return upload;
    }
  } catch (fault) {
    if (!(fault instanceof S3Refusal && [403, 404].includes(fault.status))) throw fault;
  }
}

/**
 * Fills in the ETags of an upload, and says whether it has parts, and only those of this file.
 * @type {(upload: Upload, file: Blob, signal: AbortSignal) => Promise<boolean>}
 */
async function readMatchingParts(upload, file, signal) {
  const ranges = rangesOf(file.size);
  for (let after = '0'; ;) {
    const page = await documentOf(targetOf(upload, { 'part-number-marker': after }), signal);
    for (const part of all(page, 'Part')) {
      signal.throwIfAborted();
      const i = Number(textOf(part, 'PartNumber')) - 1, etag = textOf(part, 'ETag').replaceAll('"', '');
      if (!ranges[i] || etag !== await md5(file.slice(...ranges[i]))) return false;
      upload.etags[i] = etag;
    }
    if (textOf(page, 'IsTruncated') !== 'true') return upload.etags.length > 0;
    after = textOf(page, 'NextPartNumberMarker');
  }
}

/**
 * Sends the parts that the upload lacks, and completes it. To repeat this stores no second version.
 * @param {Upload} upload
 * @param {Blob} file
 * @param {(path: string, part: Blob, start: number) => Promise<string>} put returns the ETag of the stored part
 * @param {AbortSignal} signal
 */
export async function finish(upload, file, put, signal) {
  for (const [i, [start, end]] of rangesOf(file.size).entries()) {
    signal.throwIfAborted();
    upload.etags[i] ??= await put(urlOf(targetOf(upload, { partNumber: i + 1 })), file.slice(start, end), start);
  }
  await complete(upload, signal);
}

/** @type {(upload: Upload, signal?: AbortSignal) => Promise<unknown>} */
function complete(upload, signal) {
  const parts = upload.etags.map((etag, i) => element('Part', [element('PartNumber', i + 1), element('ETag', etag)]));
  return resultOf('POST', targetOf(upload), { body: write(element('CompleteMultipartUpload', parts)), signal });
}

/**
 * Frees the parts. If that fails, the upload stays in the bucket's list of unfinished uploads.
 * @param {Upload} upload
 */
export const discard = upload => s3('DELETE', targetOf(upload)).catch(() => {});

/**
 * Copies a file that is too large for one request, with its metadata.
 * @param {string} source as `/bucket/key`, percent-encoded
 * @param {Headers} head the response to a HEAD of the source in the Swift API
 * @param {Place} place
 */
export async function copyInParts(source, head, place) {
  /** @type {Record<string, string>} */
  const kept = {};
  for (const [name, value] of head) {
    if (name.startsWith('x-object-meta-')) kept[name.replace('x-object-', 'x-amz-')] = value;
    else if (name === 'x-martlet-cache-control') kept['cache-control'] = value;
    else if (COPIED_HEADERS.test(name)) kept[name] = value;
  }
  const upload = await begin(place, kept);
  try {
    for (const [i, [start, end]] of rangesOf(Number(head.get('content-length'))).entries()) {
      const headers = {
        'x-amz-copy-source': source,
        'x-amz-copy-source-if-match': head.get('etag') ?? '',
        'x-amz-copy-source-range': `bytes=${start}-${end - 1}`,
      };
      upload.etags[i] = textOf(await resultOf('PUT', targetOf(upload, { partNumber: i + 1 }), { headers }), 'ETag');
    }
    await complete(upload);
  } catch (fault) {
    await discard(upload);
    throw fault;
  }
}
