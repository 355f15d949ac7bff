// @ts-check
// Where a bucket is replicated to. The console only shows that.
import { html } from '../html.js';
import { all, child, textOf } from '../s3/xml.js';
import { shown } from '../words.js';
import { getDocument, header } from './stored.js';

/** @import { XmlNode } from '../s3/xml.js' */
/** @typedef {{destination: string, isOn: boolean, source: string}} Rule */

/** @param {string} arn */
function destinationOf(arn) {
  const remote = /^arn:\w+:replication:[^:]*:([^:]+):(.+)$/.exec(arn) ?? /^arn:aws:s3:::([^/]+)\/(.+)$/.exec(arn);
  return remote ? `${remote[2]} at ${remote[1]}` : arn.slice(arn.lastIndexOf(':') + 1);
}

/** @param {XmlNode} node @returns {Rule} */
function fromXml(node) {
  const filter = child(child(node, 'Filter'), 'And') ?? child(node, 'Filter') ?? node;
  const prefix = textOf(filter, 'Prefix');
  const names = prefix ? `Files whose names begin with ${prefix}` : 'All files';
  return {
    destination: destinationOf(textOf(child(node, 'Destination'), 'Bucket')),
    isOn: textOf(node, 'Status') === 'Enabled',
    source: child(filter, 'Tag') ? `${names} that have the rule’s tags` : names,
  };
}

/** @type {import('./section.js').Setting<Rule[]>} */
export const replication = {
  title: 'Replication',
  about: 'New versions are sent to other buckets, here or at another site. To change that, use a client: '
    + 'aws s3api put-bucket-replication, or swift post --sync-to.',
  async read(bucket) {
    const synced = bucket.headers && header(bucket, 'x-container-sync-to');
    const rules = all(await getDocument(bucket, 'replication', 'ReplicationConfigurationNotFoundError'), 'Rule');
    return [...rules.map(fromXml),
      ...synced ? [{ destination: synced, isOn: true, source: 'All files, by Swift’s sync,' }] : []];
  },
  summary(rules) {
    const destinations = new Set(rules.filter(rule => rule.isOn).map(rule => rule.destination));
    if (destinations.size) return `Replicated to ${[...destinations].join(', ')}`;
    return rules.length ? 'All rules are disabled' : 'None';
  },
  Form: ({ stored }) => (stored.length === 0 ? html`<p>This bucket has no replication rules.</p>`
    : stored.map(({ source, destination, isOn }) =>
      html`<p>${shown(`${source} go to ${destination}.`)}${!isOn && ' This rule is disabled.'}</p>`)),
  isFixed: () => true,
  write: () => Promise.reject(new Error('The console does not change replication.')),
};
