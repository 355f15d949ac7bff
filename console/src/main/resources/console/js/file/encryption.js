// @ts-check
// How a file is encrypted, and why the console cannot open it.
import { KEY_PROBLEM, keyProblem } from '../api.js';
import { html } from '../html.js';
import { useAction } from '../page/loaded.js';
import { shown } from '../words.js';

/** @param {{headers: Headers}} props */
export function Encryption({ headers }) {
  const keyId = shown(decodeURIComponent(headers.get('x-object-encryption-key-id') ?? ''));
  return html`<dt>Encryption</dt>
    <dd>${headers.get('x-object-encryption') ?? 'none'}${keyId && `, with the key ${keyId}`}</dd>`;
}

/** @param {{headers: Headers, reload: () => unknown}} props */
export function WithoutKey({ headers, reload }) {
  const { run, busy } = useAction(), problem = headers.get(KEY_PROBLEM);
  return html`<p class="look note" role="status">${keyProblem(problem)} ${problem === 'key-unavailable' && html`
    <button class="text" aria-disabled=${busy} onClick=${() => run(reload)}>Try again</button>`}</p>`;
}
