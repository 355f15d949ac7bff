// @ts-check
// Says who may read and write a bucket. The server works that out.
import { useEffect, useRef } from 'preact/hooks';
import { Refusal } from '../api.js';
import { PrivateSegments } from '../file/segments.js';
import { html } from '../html.js';
import { json } from '../page/json.js';
import { Loaded, useLoaded } from '../page/loaded.js';
import { ofContainer, rulesOf } from '../readers.js';
import { count, shown } from '../words.js';

/** @import { Bucket } from './stored.js' */
/**
 * @typedef {object} Grantee
 * @property {'anonymous' | 'authenticated' | 'account' | 'owners' | 'named'} kind
 * @property {string} name
 * @property {Record<string, {allowed: 'always' | 'sometimes' | 'never', rules: string[]}>} rights by action
 */
/** @typedef {{grantees: Grantee[], omitted: number, public_policy: boolean}} Summary */

export const ACTIONS = {
  's3:GetObject': 'read',
  's3:ListBucket': 'list',
  's3:PutObject': 'write',
  's3:DeleteObject': 'delete',
  's3:GetObjectVersion': 'read versions',
  's3:DeleteObjectVersion': 'delete versions',
};

/** @type {(bucket: Bucket, policy?: string) => Promise<Summary>} with a policy in place of the stored one */
export function summaryOf({ account, bucket }, policy) {
  const path = 'access/summary?' + new URLSearchParams({ storage_account: account, path: '/' + bucket });
  return policy === undefined ? json('GET', path) : json('POST', path, { policy });
}

/**
 * For `catch`, where the page can do without a response.
 * @param {unknown} fault
 */
export function nullIfForbidden(fault) {
  if (fault instanceof Refusal && fault.status === 403) return null;
  throw fault;
}

/** @param {Grantee} grantee */
const nameOf = ({ kind, name }) => ({
  anonymous: 'Everybody, without a key',
  authenticated: 'Users of other accounts',
  account: `Users of ${name}`,
  owners: `Owners of ${name}`,
  named: name.includes(':') ? name : `Members of ${name}`,
}[kind]);

/** @param {Grantee} grantee */
export function rightsOf({ rights }) {
  const [always, sometimes] = ['always', 'sometimes'].map(allowed => new Intl.ListFormat('en-GB').format(
    Object.entries(ACTIONS).filter(([action]) => rights[action].allowed === allowed).map(([, verb]) => verb)));
  return [always && `May ${always}.`, sometimes && `For some files or under conditions, may ${sometimes}.`]
    .filter(Boolean).join(' ');
}

/** @param {{grantee: Grantee}} props */
function Row({ grantee }) {
  const rights = rightsOf(grantee);
  const rules = [...new Set(Object.values(grantee.rights).flatMap(right => right.rules))];
  const isPublic = rights && ['anonymous', 'authenticated'].includes(grantee.kind);
  const none = grantee.kind === 'account' ? 'No access, unless an identity policy gives it.' : 'No access.';
  return html`<dt>${shown(nameOf(grantee))}</dt><dd class=${isPublic ? 'public' : ''}>${rights || none}
    ${rules.length > 0 && html`<small>Decided by: ${shown(rules.join('; '))}</small>`}</dd>`;
}

/** @param {{summary: Summary}} props */
export const Grantees = ({ summary: { grantees, omitted } }) => html`
  <dl class="grantees">${grantees.map(grantee => html`<${Row} grantee=${grantee} />`)}</dl>
  ${omitted > 0 && html`<p>The rules have ${count(omitted, 'more name')}.</p>`}`;

/** @param {{bucket: Bucket}} props */
export function Access({ bucket }) {
  const state = useLoaded(() => summaryOf(bucket).catch(nullIfForbidden));
  const first = useRef(bucket);
  // The old list stays meanwhile, so that the form below does not jump.
  useEffect(() => { if (bucket !== first.current) state.reload(); }, [bucket]);
  const { headers } = bucket, readers = headers && ofContainer(headers);
  return html`<section class="readers"><h2>${readers ? `Who may read now: ${readers}` : 'Who may read and write'}</h2>
    <${Loaded} state=${state} what="who may read and write">${(/** @type {Summary | null} */ summary) => (summary
    ? html`<${Grantees} summary=${summary} />
      ${headers && rulesOf(headers).includes('object-acls')
        && html`<p>Single files may have an ACL of their own that opens them. Their details show it.</p>`}
      ${headers?.get('x-container-readers') === 'everybody'
        && html`<${PrivateSegments} account=${bucket.account} container=${bucket.bucket} />`}
      <small>From ACLs, bucket policy and Block Public Access together. Identity policies, shared links and the rights
        ${' '}of operators are not shown.</small>`
    : html`<p>Only owners of the account see who may read and write.</p>`)}<//></section>`;
}
