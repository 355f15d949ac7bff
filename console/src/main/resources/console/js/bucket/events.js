// @ts-check
// Event notifications.
import { html } from '../html.js';
import { json } from '../page/json.js';
import { s3 } from '../s3/client.js';
import { all, child, element, textOf, write } from '../s3/xml.js';
import { binder, Checks, Field, Items, Select } from './controls.js';
import { elements, getDocument, textsOf } from './stored.js';

/** @import { XmlNode } from '../s3/xml.js' */
/** @typedef {ReturnType<typeof fromXml>} Rule its prefix and suffix are URL-encoded */

const KINDS = {
  'A file is stored': [
    ['s3:ObjectCreated:*', 'Stored in any way'],
    ['s3:ObjectCreated:Put', 'PUT'],
    ['s3:ObjectCreated:Post', 'Form'],
    ['s3:ObjectCreated:Copy', 'Copy'],
    ['s3:ObjectCreated:CompleteMultipartUpload', 'Multipart upload'],
  ],
  'A file is deleted': [
    ['s3:ObjectRemoved:*', 'Deleted in any way'],
    ['s3:ObjectRemoved:Delete', 'For good'],
    ['s3:ObjectRemoved:DeleteMarkerCreated', 'By a delete marker'],
  ],
  'A file expires': [
    ['s3:LifecycleExpiration:*', 'Expired in any way'],
    ['s3:LifecycleExpiration:Delete', 'For good'],
    ['s3:LifecycleExpiration:DeleteMarkerCreated', 'By a delete marker'],
  ],
};

/** @param {string} arn */
const nameIn = arn => arn.split(':')[4];

/** @param {string} text */
const encode = text => text.replace(/[%+ ]/g, encodeURIComponent);

/** @param {string} text */
const decode = text => decodeURIComponent(text.replaceAll('+', ' '));

/** @param {string} arn */
const hasPlainFilters = arn => arn.startsWith('arn:minio:');

/** @param {XmlNode} rule */
function fromXml(rule) {
  const filters = all(child(child(rule, 'Filter'), 'S3Key'), 'FilterRule');
  const receiver = textOf(rule, 'Queue');
  const [prefix, suffix] = ['prefix', 'suffix']
    .map(name => textOf(filters.find(filter => textOf(filter, 'Name').toLowerCase() === name), 'Value'))
    .map(value => (hasPlainFilters(receiver) ? encode(value) : value));
  return { id: textOf(rule, 'Id'), receiver, kinds: textsOf(rule, 'Event'), prefix, suffix };
}

/** @param {Rule} rule */
function toXml({ id, receiver, kinds, prefix, suffix }) {
  const filters = Object.entries({ prefix, suffix })
    .map(([name, value]) => [name, hasPlainFilters(receiver) ? decode(value) : value])
    .map(([name, value]) => value && element('FilterRule', [element('Name', name), element('Value', value)]));
  return element('QueueConfiguration', [
    element('Id', id), element('Queue', receiver), ...elements('Event', kinds),
    element('Filter', [element('S3Key', filters)]),
  ]);
}

/** @param {import('./controls.js').Control<string>} props */
const Encoded = ({ label, value, set }) => html`<${Field} label=${label}
  value=${decode(value)}
  set=${(/** @type {string} */ text) => set(encode(text))} />`;

/** @param {{value: Rule, set: (rule: Rule) => void, receivers: string[]}} props */
function RuleFields({ value, set, receivers }) {
  const bind = binder(value, set);
  const options = [...new Map([...receivers, value.receiver].map(arn => [nameIn(arn), arn])).values()]
    .map(arn => [arn, nameIn(arn) + (receivers.map(nameIn).includes(nameIn(arn)) ? '' : ' (no longer defined)')]);
  return html`<div class="side-by-side"><${Field} label="Name" ...${bind('id')} />
      <${Select} label="Receiver" options=${options} ...${bind('receiver')} />
      <${Encoded} label="Only names that begin with" ...${bind('prefix')} />
      <${Encoded} label="Only names that end with" ...${bind('suffix')} /></div>
    ${Object.entries(KINDS)
    .map(([label, kinds]) => html`<${Checks} label=${label} options=${kinds} ...${bind('kinds')} />`)}`;
}

/** @type {import('./section.js').Setting<{rules: Rule[], receivers: string[]}>} */
export const events = {
  title: 'Event notifications',
  about: 'The cluster calls a webhook when files are stored, are deleted or expire.',
  async read(bucket) {
    const query = new URLSearchParams({ account: bucket.account, bucket: bucket.bucket });
    const [stored, { receivers }] = await Promise.all([
      getDocument(bucket, 'notification'), json('GET', 'buckets/event-receivers?' + query)]);
    return { rules: all(stored, 'QueueConfiguration').map(fromXml), receivers };
  },
  summary: ({ rules }) =>
    (rules.length ? 'To ' + [...new Set(rules.map(rule => nameIn(rule.receiver)))].join(', ') : 'None'),
  isFixed: ({ rules, receivers }) => !rules.length && !receivers.length,
  Form({ draft, stored: { rules, receivers }, set }) {
    const receiver = receivers[0] ?? rules[0]?.receiver;
    const blank = { id: '', receiver, kinds: ['s3:ObjectCreated:*'], prefix: '', suffix: '' };
    return receiver
      ? html`<${Items} label="notification" Item=${RuleFields}
          ...${{ ...binder(draft, set)('rules'), blank, receivers }} />`
      : html`<p>This cluster has no receivers. An operator defines them as [[event_receiver]] in cluster.toml.</p>`;
  },
  write: (bucket, { rules }) => s3('PUT', { ...bucket, query: 'notification' },
    { body: write(element('NotificationConfiguration', rules.map(toXml))) }),
};
