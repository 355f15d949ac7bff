// @ts-check
// The ACLs of a container, and the two settings that restrict ACLs.
import { Refusal } from '../api.js';
import { html } from '../html.js';
import { mustBeGrantees } from '../people/grantees.js';
import { rulesOf } from '../readers.js';
import { child, element, textOf } from '../s3/xml.js';
import { shown } from '../words.js';
import { binder, Check, Field, Select } from './controls.js';
import { getDocument, header, headersOf, post, putDocument } from './stored.js';

/** @import { Setting } from './section.js' */
/** @typedef {{open: string, readers: string, writers: string, allWrite: boolean}} Acl */

const EVERYBODY = '.r:*';
const PUBLIC = /^(\.s3:)?\.(r:|rlistings$|authenticated$)/;
const NAMES = 'With commas between: account:user, an account for all its users, or a group. '
  + 'After .s3: a reader may only list.';

/** @type {Record<string, string>} */
const OPEN = {
  '': 'Nobody',
  '.authenticated': 'Every user of the cluster',
  '.r:*': 'Everybody who knows a file’s address',
  '.r:*,.rlistings': 'Everybody, with the list of files',
  '.s3:.authenticated': 'Every user of the cluster, but only the list of files',
  '.s3:.r:*': 'Everybody, but only the list of files',
};

const BLOCKS = {
  BlockPublicAcls: 'Refuse new public ACLs',
  IgnorePublicAcls: 'Ignore existing public ACLs',
  BlockPublicPolicy: 'Refuse new public policies',
  RestrictPublicBuckets: 'Keep an existing public policy within this account',
};

/** @type {Record<string, string>} */
const OWNERSHIP = {
  '': 'ACLs are on',
  BucketOwnerEnforced: 'ACLs are off (BucketOwnerEnforced)',
  BucketOwnerPreferred: 'ACLs are on (BucketOwnerPreferred)',
  ObjectWriter: 'ACLs are on (ObjectWriter)',
};

/** @param {string} text */
const split = text => text.split(',').map(part => part.trim()).filter(Boolean);

/** @param {Acl} value */
const toHeaders = ({ open, readers, writers, allWrite }) => ({
  'x-container-read': split(`${open},${readers}`).join(),
  'x-container-write': split(`${allWrite ? EVERYBODY : ''},${writers}`).join(),
});

/** @type {Setting<Acl>} */
export const acl = {
  title: 'ACL',
  about: 'The access control list lets others than the owners use all files. Both APIs share it.',
  async read(bucket) {
    // Swift's API hides the ACL without an error, and a hidden one must not pass for an empty one.
    const headers = headersOf(bucket);
    if (!headers.has('x-container-readers')) throw new Refusal(403, 'Only owners of the account see the ACL.');
    if (/policy/.test(rulesOf(headers).join())) await getDocument(bucket, 'acl');
    const read = split(header(bucket, 'x-container-read')), write = split(header(bucket, 'x-container-write'));
    return {
      open: read.filter(one => PUBLIC.test(one)).join(),
      readers: read.filter(one => !PUBLIC.test(one)).join(', '),
      writers: write.filter(one => one !== EVERYBODY).join(', '),
      allWrite: write.includes(EVERYBODY),
    };
  },
  summary: ({ open, readers, writers, allWrite }) => [
    (open || readers) && 'Read: ' + [open && (OPEN[open] ?? open), readers].filter(Boolean).join(', '),
    (allWrite || writers) && 'Write: ' + (allWrite ? 'Everybody' : writers),
  ].filter(Boolean).join('. ') || 'Gives no rights',
  Form({ draft, stored, set }) {
    const bind = binder(draft, set);
    const options = Object.entries({ [stored.open]: `As it is: ${shown(stored.open)}`, ...OPEN });
    return html`<${Field} label="Users who may read" hint=${NAMES} ...${bind('readers')} />
      <${Select} label="Who else may read" options=${options} ...${bind('open')} />
      <${Field} label="Users who may write and delete" ...${bind('writers')} />
      ${stored.allWrite && html`<${Check} label="Everybody may write and delete" hint="S3’s public-read-write"
        ...${bind('allWrite')} />`}`;
  },
  warning(bucket, draft, stored) {
    const [wanted, before] = [draft, stored].map(({ readers, writers }) => split(`${readers},${writers}`));
    const added = wanted.filter(name => !before.includes(name));
    return mustBeGrantees(bucket.account, added.map(name => name.replace(/^\.s3:/, '')));
  },
  write(bucket, draft, stored) {
    if (draft.allWrite && draft.writers !== stored.writers) {
      throw new Error('To name writers, clear “Everybody may write and delete”.');
    }
    return post(bucket, toHeaders(draft), toHeaders(stored));
  },
};

/** @type {Setting<Record<string, boolean>>} */
export const publicAccessBlock = {
  title: 'Block Public Access',
  about: 'Keeps this bucket from being opened to everybody by mistake. Shared links go on working.',
  async read(bucket) {
    const block = await getDocument(bucket, 'publicAccessBlock', 'NoSuchPublicAccessBlockConfiguration');
    return Object.fromEntries(Object.keys(BLOCKS).map(name => [name, textOf(block, name) === 'true']));
  },
  summary(block) {
    const on = Object.keys(block).filter(name => block[name]);
    return on.length === Object.keys(BLOCKS).length ? 'All public access is blocked' : on.join(', ') || 'Off';
  },
  Form: ({ draft, set }) => Object.entries(BLOCKS)
    .map(([name, text]) => html`<${Check} label=${text} hint=${name} ...${binder(draft, set)(name)} />`),
  write: (bucket, block) => putDocument(bucket, 'publicAccessBlock',
    element('PublicAccessBlockConfiguration', Object.entries(block).map(([name, isOn]) => element(name, isOn)))),
};

/** @type {Setting<string>} */
export const ownership = {
  title: 'Object Ownership',
  about: 'With ACLs off, those of single files no longer count either. The bucket’s ACL must be empty before.',
  async read(bucket) {
    const controls = await getDocument(bucket, 'ownershipControls', 'OwnershipControlsNotFoundError');
    return textOf(child(controls, 'Rule'), 'ObjectOwnership');
  },
  summary: value => OWNERSHIP[value],
  Form: ({ draft, set }) =>
    html`<${Select} label="ACLs" options=${Object.entries(OWNERSHIP)} value=${draft} set=${set} />`,
  write: (bucket, value) => putDocument(bucket, 'ownershipControls',
    element('OwnershipControls', [value && element('Rule', [element('ObjectOwnership', value)])])),
};
