// @ts-check
// The table of access keys.
import { html } from '../html.js';
import { exactly, shown, when } from '../words.js';
import { bucketOf } from './limits.js';

/** @import {Key} from './calls.js' */

/** @type {(time: string | null | undefined, otherwise?: string) => unknown} */
const moment = (time, otherwise) => (time
  ? html`<time datetime=${time} title=${exactly(time)}>${when(new Date(time))}</time>`
  : html`<span class="soft">${otherwise}</span>`);

/** @param {Key} key */
function limits({ read_only: readOnly, policy, admin, warnings = [] }) {
  if (admin) return 'none, may administer';
  const bucket = bucketOf(policy), reads = readOnly ? 'read only, ' : '';
  if (!policy) return readOnly ? 'read only' : html`<span class="soft">none</span>`;
  const text = JSON.stringify(JSON.parse(policy), null, 1).split('\n').map(shown).join('\n');
  return html`<details><summary>${reads}${bucket ? `bucket ${shown(bucket)}` : 'a policy'}</summary>
    ${warnings.map(warning => html`<p class="wrong">${shown(warning)}</p>`)}<pre class="mono">${text}</pre></details>`;
}

/** @param {Key} key */
const verb = key => (key.disabled ? 'Enable' : 'Disable');

/** @param {{keys: Key[], withUsers: boolean, turn: (key: Key) => void, revoke: (key: Key) => void}} props */
export function KeyTable({ keys, withUsers, turn, revoke }) {
  const sorted = keys.toSorted((a, b) => a.user.localeCompare(b.user) || b.created.localeCompare(a.created));
  return html`<table class="keys-table" aria-label="Access keys">
    <thead><tr><th>Access key</th>${withUsers && html`<th>User</th>`}<th>Limits</th><th>Created</th><th>Expires</th>
      <th>Last use</th><th><span class="unseen">Actions</span></th></tr></thead>
    <tbody>${sorted.map(key => html`<tr key=${key.access_key_id}>
      <th scope="row"><div>${shown(key.description)}</div><span class="mono">${key.access_key_id}</span>
        ${key.unreadable && html`<div class="wrong">no sealing key opens it</div>`}
        ${(key.disabled || key.user_disabled)
          && html`<div class="wrong">${key.disabled ? 'disabled' : 'its user is disabled'}</div>`}</th>
      ${withUsers && html`<td data-name="User">${shown(key.user)}</td>`}
      <td data-name="Limits">${limits(key)}</td>
      <td data-name="Created">${moment(key.created)}</td>
      <td data-name="Expires">${key.ended
        ? html`<span class="wrong">ended with its user’s sessions</span>` : moment(key.expires, 'never')}</td>
      <td data-name="Last use">${moment(key.last_used, 'none recorded')}</td>
      <td><button type="button" class="quiet" aria-label=${`${verb(key)} ${key.access_key_id}`}
        onClick=${() => turn(key)}>${verb(key)}</button>
        <button type="button" class="quiet danger" aria-label=${'Revoke ' + key.access_key_id}
        onClick=${() => revoke(key)}>Revoke</button></td></tr>`)}</tbody></table>`;
}
