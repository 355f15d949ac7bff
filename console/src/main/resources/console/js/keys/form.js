// @ts-check
// The form for a new access key.
import { useState } from 'preact/hooks';
import { html } from '../html.js';
import { Choice, Field } from '../page/controls.js';
import { lazy } from '../page/lazy.js';
import { useAction } from '../page/loaded.js';
import { lasting } from '../words.js';
import { createKey } from './calls.js';
import { Heading } from './heading.js';
import { bucketPolicy, TEMPLATES } from './limits.js';

/** @import {NewKey, Session} from './calls.js' */

const PolicyEditor = lazy(async () => (await import('../policy/editor.js')).PolicyEditor, 'policy');
const DAY = 86_400;
/** @type {[seconds: number, text: string][]} */
const LIVES = [[3600, 'In an hour'], [7 * DAY, 'In 7 days'], [90 * DAY, 'In 90 days'], [365 * DAY, 'In a year']];
const RIGHTS = [['all', 'Read and write'], ['read', 'Read only']];
const SCOPES = [['all', 'All buckets'], ['bucket', 'One bucket'], ['policy', 'A policy']];
const BLANK = { user: '', description: '', life: 'longest', end: '', may: 'all', scope: 'all', bucket: '', policy: '' };

/** @param {number} longest seconds */
const lives = longest => [
  ['longest', longest === Infinity ? 'Never' : `In ${lasting(longest)}`],
  ...LIVES.filter(([seconds]) => seconds < longest).map(([seconds, text]) => [String(seconds), text]),
  ['date', 'On a date'],
];

/** @param {typeof BLANK} typed */
function wanted({ user, description, life, end, may, scope, bucket, policy }) {
  if (scope === 'bucket' && bucket.includes('/')) {
    throw new Error('The name of a bucket has no slash. For a folder, choose “A policy” and its template.');
  }
  const placeholder = scope === 'policy' && /:::(BUCKET)\b|["/](FOLDER)\//.exec(policy);
  if (placeholder) throw new Error(`Put your own name in place of ${placeholder[1] ?? placeholder[2]}.`);
  return {
    user,
    description,
    expires: life === 'longest' ? undefined
      : new Date(life === 'date' ? end : Date.now() + Number(life) * 1000).toISOString(),
    read_only: may === 'read',
    policy: { bucket: bucketPolicy(bucket), policy }[scope],
  };
}

/**
 * @param {object} props
 * @param {string} props.user `account:user`; for an account or nothing, the form asks
 * @param {Session} props.session
 * @param {number} [props.maxLife] seconds, for the keys of the user who is signed in
 * @param {(made?: NewKey) => void} props.close
 */
export function KeyForm({ user, session, maxLife = Infinity, close }) {
  const isNamed = user.includes(':');
  const [typed, set] = useState({ ...BLANK, user: isNamed ? user : user && user + ':' });
  const { run, busy, fault } = useAction();
  /** @param {keyof typeof BLANK} name */
  const bound = name =>
    ({ value: typed[name], set: (/** @type {string} */ value) => set(last => ({ ...last, [name]: value })) });
  const longest = typed.user === session.user ? maxLife : Infinity;
  /** @param {Event} event */
  const submit = event => {
    event.preventDefault();
    run(async () => close(await createKey(wanted(typed))));
  };
  return html`<form class="keys-panel" onSubmit=${submit}><${Heading}>New access key<//>
    <div class="keys-pair">
      ${!isNamed && html`<${Field} label="User" placeholder="account:user" required ...${bound('user')} />`}
      <${Field} label="What it is for" maxlength="256" ...${bound('description')} /></div>
    <${Choice} label="Expires" options=${lives(longest)} ...${bound('life')} />
    ${typed.life === 'date' && html`<div class="keys-pair">
      <${Field} label="Date and time" type="datetime-local" max="9999-01-01T00:00" required ...${bound('end')} />
    </div>`}
    ${longest < Infinity && html`<p class="soft">
      Your rights come from an identity provider, so your keys last ${lasting(longest)} at most.</p>`}
    <${Choice} label="Rights" options=${RIGHTS} ...${bound('may')} />
    <${Choice} label="Scope" options=${SCOPES} ...${bound('scope')} />
    ${typed.scope === 'bucket' && html`<div class="keys-pair">
      <${Field} label="Bucket" required ...${bound('bucket')} /></div>
      <p class="soft">The key reaches its files. It can neither create the bucket nor change its settings.</p>`}
    ${typed.scope === 'policy'
      ? html`<${PolicyEditor} label="Policy" text=${typed.policy} onInput=${bound('policy').set} fault=${fault}
        templates=${TEMPLATES} /><p class="soft">In a template, put your own names for BUCKET and FOLDER.</p>`
      : fault && html`<p class="wrong" role="alert">${fault}</p>`}
    <div class="end left"><button class="main" aria-disabled=${busy}>Create key</button>
      <button type="button" disabled=${busy} onClick=${() => close()}>Cancel</button>
      <small>A key never has more rights than its user.</small></div></form>`;
}
