// @ts-check
// Who may read a file, and its own ACL.
import { useState } from 'preact/hooks';
import { fromField } from '../api.js';
import { Change } from '../dialogs.js';
import { html } from '../html.js';
import { Field } from '../page/controls.js';
import { open } from '../page/open.js';
import { useMay } from '../page/rights.js';
import { mustBeGrantees } from '../people/grantees.js';
import { documentOf, s3 } from '../s3/client.js';
import { all, child, element, textOf, write } from '../s3/xml.js';
import { READERS } from '../readers.js';
import { shown } from '../words.js';
import { Check, Edit } from './controls.js';
import { partOf } from './model.js';

/** @import { Asked, StoredFile } from './model.js' */
/** @import { XmlNode } from '../s3/xml.js' */

const GROUPS = 'http://acs.amazonaws.com/groups/global/';
const EVERYBODY = GROUPS + 'AllUsers', USERS = GROUPS + 'AuthenticatedUsers';
const CANNED = new Map([
  ['.r:-*', 'private'], ['.r:*', 'public-read'], ['.w:*', 'public-write'], ['.authenticated', 'authenticated-read'],
]);

/** @type {(kind: string, who: string) => XmlNode} */
const reader = (kind, who) =>
  element('Grant', [element('Grantee', [element(kind, who)]), element('Permission', 'READ')]);

/** @param {Asked & {file: StoredFile, acl: XmlNode}} props */
function EditAcl({ close, file, acl }) {
  const grants = Object.groupBy(all(child(acl, 'AccessControlList'), 'Grant'), grant => textOf(grant, 'Permission'));
  /** @param {string} kind */
  const readers = kind => (grants.READ ?? []).flatMap(grant => textOf(child(grant, 'Grantee'), kind) || []);
  const [everybody, setEverybody] = useState(readers('URI').includes(EVERYBODY));
  const [users, setUsers] = useState(readers('URI').includes(USERS));
  const [names, setNames] = useState(readers('ID').join(', '));
  const send = async () => {
    const named = names.split(',').map(name => name.trim()).filter(Boolean);
    await mustBeGrantees(file.account, named.filter(name => !readers('ID').includes(name)));
    const list = element('AccessControlList', [
      // Only `public-read-write` gives WRITE.
      ...everybody ? [reader('URI', EVERYBODY), ...grants.WRITE ?? []] : [],
      users && reader('URI', USERS),
      ...named.map(name => reader('ID', name)),
    ]);
    return s3('PUT', partOf(file, 'acl'), { body: write(element('AccessControlPolicy', [child(acl, 'Owner'), list])) });
  };
  return html`<${Change} close=${close} title="Who may read this file" act="Save ACL" send=${send}>
    <${Check} label="Everybody who knows its address" on=${everybody} set=${setEverybody} />
    <${Check} label="All users of the cluster" on=${users} set=${setUsers} />
    <${Field} label="These users or accounts" value=${names} set=${setNames} placeholder="account:user, account" />
    <p>Once a file has its own ACL, a public ACL of the bucket no longer opens it.${' '}
      Owners, the users whom the bucket names, and policies keep their rights.</p><//>`;
}

/** @param {{file: StoredFile, headers: Headers, changed: () => unknown}} props */
export function Acl({ file, headers, changed }) {
  const may = useMay();
  // Only owners get these headers. Others may still have the right by a policy.
  const readers = new Map(Object.entries(READERS)).get(headers.get('x-object-readers') ?? '');
  const own = String(fromField(headers.get('x-object-acl') ?? '')).split(',')
    .map(grant => CANNED.get(grant) ?? shown(grant)).join(', ');
  const change = async () => await open(EditAcl, { file, acl: await documentOf(partOf(file, 'acl')) }) && changed();
  if (!may('acl')) return null;
  return html`${readers && html`<dt>Readers</dt><dd>${readers}</dd>`}
    <dt>ACL</dt><dd>${readers && (own || 'that of the bucket') + ' '}
      <${Edit} name="Change ACL" edit=${change}>Change<//></dd>`;
}
