// @ts-check
// Shows a file as text, table, picture or sound: in its details, or large.
import { useLayoutEffect, useState } from 'preact/hooks';
import { ask, pathOf, ticket } from '../api.js';
import { Dialog } from '../dialogs.js';
import { html } from '../html.js';
import { Loaded, useAction, useLoaded } from '../page/loaded.js';
import { lastPart, shown, sizeText } from '../words.js';

const FIRST = 65_536;
const MOST_COLUMNS = 100;
const TEXT = /\.(txt|md|log|json|xml|html?|css|js|ts|py|java|c|h|sh|ya?ml|toml|ini|conf|sql|svg)$/i;

/** @type {(name: string, type: string) => string | undefined} */
function kindOf(name, type) {
  if (/^(image|audio|video)\//.test(type)) return type.split('/')[0];
  if (/^application\/pdf(;|$)/.test(type)) return 'pdf';
  if (/^text\/(csv|tab-separated-values)/.test(type) || /\.(csv|tsv)$/i.test(name)) return 'table';
  return /^text\/|json|\bxml\b|javascript/.test(type) || TEXT.test(name) ? 'text' : undefined;
}

/**
 * Text in quotes may contain separators and line ends.
 * @type {(text: string, separator: string, rows: number) => string[][]}
 */
function cells(text, separator, rows) {
  /** @type {string[][]} */
  const found = [[]];
  let cell = '', quoted = false;
  for (let i = 0; i < text.length && found.length <= rows; i++) {
    const c = text[i];
    if (quoted) {
      if (c !== '"') cell += c;
      else if (text[i + 1] === '"') { cell += '"'; i++; }
      else quoted = false;
    } else if (c === '"') quoted = true;
    else if (c === separator) { found[found.length - 1].push(cell); cell = ''; }
    else if (c === '\n') { found[found.length - 1].push(cell.replace(/\r$/, '')); cell = ''; found.push([]); }
    else cell += c;
  }
  if (cell && found.length <= rows) found[found.length - 1].push(cell);
  return found.filter(row => row.length).slice(0, rows);
}

/** @param {{name: string, text: string, most: number}} props */
function Table({ name, text, most }) {
  const separator = /\.tsv$/i.test(name) ? '\t' : text.split('\n', 1)[0].includes(';') ? ';' : ',';
  const [head = [], ...rows] = cells(text, separator, most + 2).map(row => row.slice(0, MOST_COLUMNS));
  return html`<table><thead><tr>${head.map(cell => html`<th>${cell}</th>`)}</tr></thead>
    <tbody>${rows.slice(0, most).map(row => html`<tr>${row.map(cell => html`<td>${cell}</td>`)}</tr>`)}</tbody></table>
    ${rows.length > most && html`<p>The first ${most} rows</p>`}`;
}

/** @param {{path: string, name: string, headers: Headers, large?: boolean}} props */
export function Preview({ path, name, headers, large }) {
  const bytes = Number(headers.get('content-length')), kind = kindOf(name, headers.get('content-type') ?? '');
  const [isBroken, setBroken] = useState(false), broken = () => setBroken(true);
  const { value, fault } = useLoaded(async () => {
    if (!bytes || !kind) return '';
    // With the ETag, so that the browser does not show what it remembers of replaced content.
    const query = `?shown=${encodeURIComponent(headers.get('etag') ?? '')}`;
    if (kind !== 'text' && kind !== 'table') return await ticket(path) + query;
    return (await ask('GET', path, { headers: { Range: `bytes=0-${FIRST - 1}` } })).text();
  });
  if (!bytes) return html`<p class="look note">This file is empty.</p>`;
  if (!kind) return large && html`<p class="look note">There is no preview of this type of file.</p>`;
  if (fault || isBroken) return html`<p class="look note">No preview. ${fault || 'The browser cannot show it.'}</p>`;
  if (value === undefined) return html`<p class="look note late">Loading the preview</p>`;
  // As a picture, an SVG runs no script and loads nothing.
  if (kind === 'image') return html`<div class="look"><img src=${value} alt="" onError=${broken} /></div>`;
  if (kind === 'audio' || kind === 'video') {
    return html`<${kind} class="look" controls preload="metadata" src=${value} onError=${broken} />`;
  }
  // The page allows no frames.
  if (kind === 'pdf') {
    return html`<p class="look note"><a href=${value} target="_blank" rel="noopener">Open the PDF in a new tab</a></p>`;
  }
  return html`<div class="look" tabindex="0" role="region" aria-label="Preview">
    ${kind === 'table' ? html`<${Table} name=${name} text=${value} most=${large ? 200 : 8} />`
    : html`<pre>${value}</pre>`}
    ${bytes > FIRST && html`<p>From the first ${sizeText(FIRST)} of ${sizeText(bytes)}</p>`}</div>`;
}

/** @param {{path: string, name: string}} props */
function Large({ path, name }) {
  const state = useLoaded(() => ask('HEAD', path));
  return html`<${Loaded} state=${state} what="the file">${(/** @type {Response} */ { headers }) =>
    html`<${Preview} path=${path} name=${name} headers=${headers} large />`}<//>`;
}

/**
 * Closes with the name that was shown last.
 * @param {import('./model.js').Asked & import('./model.js').Container & {first: string, hasOthers: boolean,
 *   neighbour: (name: string, step: number) => Promise<string>}} props
 */
export function LargePreview({ close, account, container, first, hasOthers, neighbour }) {
  const [name, setName] = useState(first), end = () => close(name), { run, fault } = useAction();
  /** @param {number} by */
  const step = by => run(async () => setName(await neighbour(name, by)));
  useLayoutEffect(() => {
    /** @param {KeyboardEvent} event */
    const key = event => {
      const target = /** @type {Element} */ (event.target);
      if (target.matches('audio, video') || event.altKey) return;
      if (event.key === 'ArrowLeft' || event.key === 'ArrowRight') step(event.key === 'ArrowLeft' ? -1 : 1);
      else if (event.key !== ' ' || target.matches('button:not(.main)')) return;
      else if (!event.repeat) end();
      event.preventDefault();
    };
    // In the capture phase, which the key that has opened the dialog has passed.
    addEventListener('keydown', key, true);
    return () => removeEventListener('keydown', key, true);
  });
  return html`<${Dialog} title=${shown(lastPart(name))} light close=${end} onSubmit=${end}>
    <div class="large-preview"><${Large} key=${name} path=${pathOf(account, container, name)} name=${name} /></div>
    ${fault && html`<p class="wrong" role="alert">${fault}</p>`}
    <div class="end">${hasOthers && html`<button type="button" onClick=${() => step(-1)}>Previous</button>
      <button type="button" onClick=${() => step(1)}>Next</button>`}
      <button class="main" autofocus>Close</button></div><//>`;
}
