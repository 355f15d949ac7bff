// @ts-check
// Lifecycle rules, and what they would remove or move of the files that are there.
import { useState } from 'preact/hooks';
import { html } from '../html.js';
import { json } from '../page/json.js';
import { useLoaded } from '../page/loaded.js';
import { Table } from '../page/table.js';
import { s3 } from '../s3/client.js';
import { all, element, write } from '../s3/xml.js';
import { count, shown, sizeText } from '../words.js';
import { asOptions, binder, Check, Field, Items, Pairs, Select, SizeField, Whole } from './controls.js';
import { BLANK, BLANK_TRANSITION, fromXml, inWords, MARKERS, toXml } from './lifecycle-rule.js';
import { storagePolicies } from './storage.js';
import { getDocument, putDocument } from './stored.js';

/** @import { Rule, Transition } from './lifecycle-rule.js' */
/** @import { Bucket } from './stored.js' */
/** @typedef {{kind: keyof typeof NOUNS, count: number, bytes: number}} Total */
/** @typedef {{kind: keyof typeof NOUNS, key: string, rule: string, date: string, due: boolean}} Example */
/** @typedef {{to: string, due: boolean, count: number, bytes: number}} Move */
/**
 * @typedef {{examined: number, complete: boolean, due: Total[], later: Total[], first: Example[],
 *   transitions?: Move[]}} Preview
 */

const NOUNS = { object: 'file', version: 'earlier version', marker: 'delete marker', upload: 'unfinished upload' };
const ABSENT = 'NoSuchLifecycleConfiguration';
const MINIMUM = 'x-amz-transition-default-minimum-object-size';
const TRANSITIONS = [
  ['Days', 'Current files at an age'], ['Date', 'Current files from a date on'], ['NoncurrentDays', 'Earlier versions'],
];
const EXPIRATIONS = [
  ['', 'Keep them'],
  ['Days', 'Delete them at an age'],
  ['Date', 'Delete them from a date on'],
  [MARKERS, 'Keep them, remove lone delete markers'],
];

/** @param {Rule[]} rules */
const documentOf = rules => element('LifecycleConfiguration', rules.map(toXml));

/** @param {Rule[]} rules */
function newRule(rules) {
  let n = rules.length + 1;
  while (rules.some(rule => rule.id === `rule-${n}`)) n++;
  return { ...BLANK, id: `rule-${n}` };
}

/** @type {(bucket: Bucket) => Promise<Record<string, string>>} keeps the least size that a program has chosen */
async function minimumOf(bucket) {
  const value = (await s3('GET', { ...bucket, query: 'lifecycle' }, { absent: [ABSENT] }))?.headers.get(MINIMUM);
  return Object.fromEntries(value ? [[MINIMUM, value]] : []);
}

/** @type {(bucket: Bucket, rules: Rule[]) => Promise<Preview>} */
const previewOf = async (target, rules) => json('POST',
  'buckets/lifecycle-preview?' + new URLSearchParams({ account: target.account, bucket: target.bucket }),
  write(documentOf(rules)), await minimumOf(target));

/** @param {Total[]} totals */
const totalsText = totals => totals
  .map(total => count(total.count, NOUNS[total.kind]) + (total.bytes ? ` (${sizeText(total.bytes)})` : ''))
  .join(', ') || 'nothing';

/** @param {Preview} preview */
const dueText = ({ due, complete, examined }) => `Due for removal now: ${totalsText(due)}.`
  + (complete ? '' : ` Only the first ${count(examined, 'entry', 'entries')} were examined, so more may go.`);

/** @param {{preview: Preview}} props */
const Removals = ({ preview }) => html`<p><b>${dueText(preview)}</b> Later: ${totalsText(preview.later)}.</p>
  ${preview.transitions?.map(move => html`<p>
    To ${move.to} ${move.due ? 'now' : 'later'}: ${count(move.count, 'file')} (${sizeText(move.bytes)}).</p>`)}
  <${Table} label="Removals" columns=${[['The first to go'], ['Rule'], ['Due (UTC)', '']]}
    rows=${preview.first.map(({ kind, key, rule, date, due }) => [
      html`${shown(key)} ${kind !== 'object' && html`<small>${NOUNS[kind]}</small>`}`, shown(rule), due ? 'now' : date,
    ])} />`;

/** @param {{value: Transition, set: (transition: Transition) => void, classes: string[]}} props */
function TransitionFields({ value, set, classes }) {
  const bind = binder(value, set);
  return html`<div class="side-by-side"><${Select} label="Move" options=${TRANSITIONS} ...${bind('by')} />
    ${value.by === 'Date' ? html`<${Field} label="From (UTC)" type="date" required ...${bind('date')} />`
      : html`<${Whole} label="After days" required ...${bind('days')} />`}
    ${value.by === 'NoncurrentDays' && html`<${Whole} label="Newest of them to leave" ...${bind('kept')} />`}
    <${Select} label="To storage class" options=${asOptions([...new Set([...classes, value.to])])} ...${bind('to')}
      hint="Files below 128 KiB stay, unless the rule names a size." /></div>`;
}

/** @param {{value: Rule, set: (rule: Rule) => void, classes: string[]}} props */
function RuleFields({ value, set, classes }) {
  const to = classes[0] ?? value.transitions[0]?.to;
  const bind = binder(value, set), filter = binder(value.filter, bind('filter').set);
  return html`<p class="in-words">${shown(inWords(value))}.</p>
    <div class="side-by-side"><${Field} label="Name" ...${bind('id')} />
      <${Field} label="Only names that begin with" ...${filter('prefix')} />
      <${SizeField} label="Only larger than" ...${filter('larger')} />
      <${SizeField} label="Only smaller than" ...${filter('smaller')} /></div>
    <${Pairs} label="required tag" ...${filter('tags')} />
    ${to && html`<${Items} label="transition" blank=${{ ...BLANK_TRANSITION, to }} Item=${TransitionFields}
      classes=${classes} ...${bind('transitions')} />`}
    <div class="side-by-side"><${Select} label="Current files" options=${EXPIRATIONS} ...${bind('expires')} />
      ${value.expires === 'Days' && html`<${Whole} label="Age in days" required ...${bind('days')} />`}
      ${value.expires === 'Date' && html`<${Field} label="Date (UTC)" type="date" required ...${bind('date')} />`}</div>
    <div class="side-by-side">
      <${Whole} label="Days to keep earlier versions" placeholder="for ever" ...${bind('versionDays')} />
      ${value.versionDays && html`<${Whole} label="Newest of them to keep anyway" ...${bind('versionsKept')} />`}
      <${Whole} label="Days to keep unfinished uploads" placeholder="for ever" ...${bind('uploadDays')} /></div>
    <${Check} label="Enabled" ...${bind('isOn')} />`;
}

/** @type {import('./section.js').Setting<Rule[]>} */
export const lifecycle = {
  title: 'Lifecycle rules',
  about: 'The cluster removes or moves files by their age, also those that are here already. With versioning, a '
    + 'deleted file stays as an earlier version. Locked versions stay until their lock ends.',
  read: async bucket =>
    all(await getDocument(bucket, 'lifecycle', ABSENT), 'Rule').map(fromXml),
  summary: rules => (rules.length > 1
    ? `${rules.length} rules: ${rules.map(rule => rule.id + (rule.isOn ? '' : ' (disabled)')).join(', ')}`
    : rules.map(inWords)[0] ?? 'None'),
  Form({ bucket, draft, set, action }) {
    const classes = useLoaded(storagePolicies).value?.flatMap(policy => policy.storage_class ?? []) ?? [];
    const [seen, setSeen] = useState(/** @type {{rules: Rule[], preview: Preview} | null} */ (null));
    /** @param {{currentTarget: HTMLButtonElement}} event */
    const look = event => event.currentTarget.form?.reportValidity()
      && action.run(async () => setSeen({ rules: draft, preview: await previewOf(bucket, draft) }));
    return html`<${Items} label="rule" blank=${newRule(draft)} Item=${RuleFields} value=${draft} set=${set}
        classes=${classes} />
      ${draft.length > 0 && html`<div>
        <button type="button" aria-disabled=${action.busy} onClick=${look}>Show what would be removed</button>
        <div class="result" aria-live="polite">
          ${seen?.rules === draft && html`<${Removals} preview=${seen.preview} />`}</div></div>`}`;
  },
  async warning(bucket, rules) {
    if (!rules.length) return '';
    // Valid rules can be saved without a preview, which needs more rights and more servers.
    const preview = await previewOf(bucket, rules).catch(fault => {
      if (fault.status === 400) throw fault;
      return null;
    });
    if (preview?.complete && !preview.due.length) return '';
    const due = preview ? dueText(preview) : 'The server cannot say now which files these rules would remove.';
    return `${due} If you save, the cluster begins to remove what is due within the hour.`;
  },
  write: async (bucket, rules) => putDocument(bucket, 'lifecycle', documentOf(rules), await minimumOf(bucket)),
};
