// @ts-check
// The tags of a file or of a version.
import { html } from '../html.js';
import { useLoaded } from '../page/loaded.js';
import { open } from '../page/open.js';
import { documentOf, s3 } from '../s3/client.js';
import { all, child, element, textOf, write } from '../s3/xml.js';
import { shown } from '../words.js';
import { Fact, Pairs } from './controls.js';
import { partOf } from './model.js';

const ABOUT = 'Up to 10 tags. Lifecycle rules and policies can depend on them.';

/** @param {{file: import('./model.js').StoredFile, changed: () => unknown}} props */
export function Tags({ file, changed }) {
  const target = partOf(file, 'tagging');
  const read = async () =>
    all(child(await documentOf(target), 'TagSet'), 'Tag').map(tag => [textOf(tag, 'Key'), textOf(tag, 'Value')]);
  const state = useLoaded(read);
  /** @param {string[][]} pairs */
  const send = async pairs => {
    const tags = pairs.map(([key, value]) => element('Tag', [element('Key', key), element('Value', value)]));
    await s3('PUT', target, { body: write(element('Tagging', [element('TagSet', tags)])) });
    await changed();
  };
  const change = async () => open(Pairs, { title: 'Tags', about: ABOUT, given: await read(), send });
  /** @param {string[][]} tags */
  const show = tags => (tags.length
    ? tags.map(([key, value]) => html`<span class="file-tag">${shown(value ? `${key} = ${value}` : key)}</span>`)
    : 'none');
  return html`<${Fact} title="Tags" kind="tag" state=${state} change=${change}>${show}<//>`;
}
