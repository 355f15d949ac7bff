// @ts-check
// The multipart uploads of a container that were neither completed nor aborted.
import { html } from '../html.js';
import { confirmed } from '../page/confirm.js';
import { Loaded, useLoaded } from '../page/loaded.js';
import { usePages } from '../page/paging.js';
import { useMay } from '../page/rights.js';
import { documentOf, s3 } from '../s3/client.js';
import { all, child, textOf } from '../s3/xml.js';
import { count, shown, sizeText, when } from '../words.js';

/** @import { Container } from './model.js' */
/** @typedef {{account: string, bucket: string, key: string, id: string, begun: Date, by: string}} Upload */

const PAGE = 10;

/** @type {(place: Container, most: number, after?: Upload) => Promise<{uploads: Upload[], next?: Upload}>} */
export async function uploadsIn({ account, container: bucket }, most, after) {
  const query = { uploads: '', 'max-uploads': most, 'key-marker': after?.key, 'upload-id-marker': after?.id };
  const page = await documentOf({ account, bucket, query });
  const uploads = all(page, 'Upload').map(one => ({
    account, bucket, key: textOf(one, 'Key'), id: textOf(one, 'UploadId'),
    begun: new Date(textOf(one, 'Initiated')), by: textOf(child(one, 'Initiator'), 'DisplayName'),
  }));
  return { uploads, next: textOf(page, 'IsTruncated') === 'true' ? uploads.at(-1) : undefined };
}

/** @param {Upload} upload */
export const abort = upload =>
  s3('DELETE', { ...upload, query: { uploadId: upload.id } }, { absent: ['NoSuchUpload'] });

/** @param {Upload} upload */
async function partsOf(upload) {
  for (let parts = 0, bytes = 0, after = '0'; ;) {
    const page = await documentOf({ ...upload, query: { uploadId: upload.id, 'part-number-marker': after } });
    for (const part of all(page, 'Part')) {
      parts++;
      bytes += Number(textOf(part, 'Size'));
    }
    if (textOf(page, 'IsTruncated') !== 'true') return `${count(parts, 'part')}, ${sizeText(bytes)}`;
    after = textOf(page, 'NextPartNumberMarker');
  }
}

/** @param {{upload: Upload, changed: () => unknown}} props */
function One({ upload, changed }) {
  const parts = useLoaded(() => partsOf(upload)), name = shown(upload.key), title = `Abort the upload of ${name}`;
  const may = useMay();
  const text = 'Its parts will be gone for good. A program that is still sending it will fail.';
  const end = async () => await confirmed({ title, text, act: 'Abort upload', send: () => abort(upload) }) && changed();
  return html`<li><span>${name}<small>Begun ${when(upload.begun)}${upload.by && ` by ${shown(upload.by)}`}
    ${parts.value && ` · ${parts.value}`}</small></span>
    ${may('abort') && html`<button class="quiet danger" aria-label=${title} onClick=${end}>Abort</button>`}</li>`;
}

/** @param {Container & {changed: () => unknown}} props */
export function OpenUploads({ changed, ...place }) {
  const { state, isFirst, pager } = usePages((/** @type {Upload | undefined} */ after) => uploadsIn(place, PAGE, after),
    'Previous uploads', 'More uploads');
  const may = useMay();
  if (state.isForbidden && !may('own')) return null;
  /** @param {{uploads: Upload[]}} page */
  const show = ({ uploads }) => html`<p class="soft">${uploads.length
    ? 'These multipart uploads are unfinished. Their parts take space until an upload is completed or aborted.'
    : `No ${isFirst ? '' : 'further '}multipart upload is open.`}</p>
    <ul class="versions">${uploads.map(upload =>
    html`<${One} key=${upload.id} upload=${upload} changed=${() => { state.reload(); changed(); }} />`)}</ul>`;
  return html`<section class="file-contents"><div><h2>Unfinished uploads</h2>
    <${Loaded} state=${state} what="uploads">${show}<//>${pager}</div></section>`;
}
