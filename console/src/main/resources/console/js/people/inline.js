// @ts-check
// The inline policies of a user or a group.
import { note } from '../dialogs.js';
import { html } from '../html.js';
import { confirmed } from '../page/confirm.js';
import { json } from '../page/json.js';
import { Loaded, useLoaded } from '../page/loaded.js';
import { shown } from '../words.js';
import { groupPath, managesPolicies, userPath } from './directory.js';
import { Section } from './parts.js';

/** @typedef {{name: string, policy: string}} Inline */

/**
 * Shows nothing if there are none.
 * @param {{all: import('./directory.js').Directory, kind: 'users' | 'groups', name: string, reload: () => void}} props
 */
export function InlinePolicies({ all, kind, name, reload }) {
  /** @param {string[]} parts */
  const path = (...parts) => (kind === 'groups'
    ? groupPath(all.account, name, 'policies', ...parts)
    : [userPath(name), 'policies', ...parts.map(encodeURIComponent)].join('/'));
  const state = useLoaded(() => json('GET', path()).then(found => found.policies, fault => {
    // External users, and groups that only a provider names, have no entry.
    if (fault.status === 404) return [];
    throw fault;
  }), [all, name]);
  /** @param {string} policy */
  const remove = async policy => {
    const text = 'What it allows and denies ends at once, and its document is deleted.';
    const send = () => json('DELETE', path(policy));
    if (!await confirmed({ title: `Remove ${shown(policy)}`, text, act: 'Remove', send })) return;
    note(`${shown(policy)} is removed.`);
    reload();
  };
  /** @param {Inline} policy */
  const one = policy => html`<details key=${policy.name}><summary>${shown(policy.name)}</summary>
    <pre class="mono document">${policy.policy.split(/\r?\n/).map(shown).join('\n')}</pre>
    ${managesPolicies(all) && html`<p><button class="danger" onClick=${() => remove(policy.name)}>
      Remove ${shown(policy.name)}</button></p>`}</details>`;
  return (state.fault || state.value?.length > 0) && html`<${Section} title="Inline policies">
    <${Loaded} state=${state} what="inline policies">${() => state.value.map(one)}<//><//>`;
}
