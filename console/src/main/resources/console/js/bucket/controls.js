// @ts-check
// The controls of the settings' forms. Each takes a `value`, and calls `set` with the next one.
import { useId, useLayoutEffect, useRef } from 'preact/hooks';
import { html, Icon } from '../html.js';
import { sizeText } from '../words.js';

/**
 * @template T
 * @typedef {{label: string, value: T, set: (value: T) => void, hint?: string}} Control
 */
/** @typedef {{currentTarget: HTMLInputElement}} Input */
/** @typedef {[value: string, text: string][]} Options */
/** @typedef {{name: string, value: string}} Pair */
/** @typedef {{amount: string, unit: string}} Size an empty amount means none */

/** @type {Record<string, number>} */
const UNITS = { TB: 1e12, TiB: 2 ** 40, GB: 1e9, GiB: 2 ** 30, MB: 1e6, MiB: 2 ** 20, KB: 1e3, KiB: 1024, bytes: 1 };
const OFFERED = ['TiB', 'GiB', 'MiB', 'KiB', 'bytes'];

/**
 * Gives the props for a control that shows one property of a draft.
 * @template {object} T
 * @param {T} draft
 * @param {(draft: T) => void} set
 * @returns {<K extends keyof T>(key: K) => {value: T[K], set: (value: T[K]) => void}}
 */
export const binder = (draft, set) => key => ({ value: draft[key], set: value => set({ ...draft, [key]: value }) });

/** @param {Control<string> & {as?: string}} props others go to the element */
export function Field({ label, value, set, hint, as = 'input', ...more }) {
  const id = useId();
  return html`<div class="field"><label for=${id}>${label}</label>
    <${as} id=${id} value=${value} onInput=${(/** @type {Input} */ event) => set(event.currentTarget.value)}
      aria-describedby=${hint && id + 'hint'} autocapitalize="off" autocomplete="off" spellcheck=${false} ...${more} />
    ${hint && html`<small id=${id + 'hint'}>${hint}</small>`}</div>`;
}

/** @param {Control<string>} props */
export const Whole = props =>
  html`<${Field} inputmode="numeric" pattern="[0-9]*" title="A whole number" ...${props} />`;

/** @param {Control<string> & {options: Options}} props */
export const Select = ({ options, ...props }) => html`<${Field} as="select" ...${props}>
  ${options.map(([value, text]) => html`<option key=${value} value=${value}>${text}</option>`)}<//>`;

/** @param {Control<string[]>} props */
export const Lines = ({ value, set, ...props }) => html`<${Field} as="textarea" rows=${Math.max(2, value.length)}
  value=${value.join('\n')} set=${(/** @type {string} */ text) => set(text ? text.split('\n') : [])} ...${props} />`;

/** @param {Control<boolean>} props */
export const Check = ({ label, value, set, hint, ...more }) => html`<label class="check">
  <input type="checkbox" checked=${value} onChange=${() => set(!value)} ...${more} />
  <span>${label}${hint && html`<small>${hint}</small>`}</span></label>`;

/** @param {Control<string[]> & {options: Options}} props values that are no option stay, and so does their order */
export const Checks = ({ label, value, set, options }) => html`<fieldset><legend>${label}</legend><div class="checks">
  ${options.map(([one, text]) => html`<${Check} label=${text} value=${value.includes(one)}
    set=${() => set(value.includes(one) ? value.filter(other => other !== one) : [...value, one])} />`)}
  </div></fieldset>`;

/** @type {(values: string[]) => Options} */
export const asOptions = values => values.map(value => [value, value]);

/** @type {(bytes: string, usual: string) => Size} in the largest unit from which the same bytes follow */
export function toSize(bytes, usual) {
  const n = Number(bytes);
  if (!n || !Number.isSafeInteger(n)) return { amount: bytes, unit: bytes ? 'bytes' : usual };
  const unit = Object.keys(UNITS).filter(name => n % UNITS[name] === 0).sort((a, b) => UNITS[b] - UNITS[a])[0];
  const whole = { amount: String(n / UNITS[unit]), unit };
  // A size such as 0.1 GiB is no whole number of any unit but bytes.
  const typed = OFFERED.map(name => ({ amount: String(Number((n / UNITS[name]).toFixed(3))), unit: name }));
  const short = typed.find(size => toBytes(size) === String(n) && Number(size.amount) < 1024);
  return unit === 'bytes' && n >= 2 ** 20 ? short ?? whole : whole;
}

/** @param {Size} size */
export const toBytes = ({ amount, unit }) =>
  (!amount || unit === 'bytes' ? amount : String(Math.round(Number(amount) * UNITS[unit])));

/** In the units of all pages. @param {Size} size */
export const sizeInWords = size =>
  (OFFERED.includes(size.unit) ? `${size.amount} ${size.unit}` : sizeText(Number(toBytes(size))));

/** @param {Control<Size>} props */
export function SizeField({ label, value, set }) {
  const bind = binder(value, set);
  // A size that another program has set keeps its unit, so that no digit changes.
  const units = [...new Set([useRef(value.unit).current, value.unit, ...OFFERED])].sort((a, b) => UNITS[b] - UNITS[a]);
  return html`<div class="amount" role="group" aria-label=${label}>
    <${Field} label=${label} inputmode="decimal" pattern="[0-9]+([.][0-9]+)?" title="A number such as 50 or 1.5"
      ...${bind('amount')} />
    <${Select} label="Unit" options=${asOptions(units)} ...${bind('unit')} /></div>`;
}

/**
 * A list to which the user adds, and from which the user removes.
 * @template T
 * @param {Control<T[]> & {blank: T, Item: (props: {value: T, set: (value: T) => void}) => unknown}} props
 *   the label is the noun for one item; other props go to each item
 */
export function Items({ label, value, set, blank, Item, ...more }) {
  const list = useRef(/** @type {HTMLElement | null} */ (null));
  const toFocus = useRef('');
  useLayoutEffect(() => {
    const control = toFocus.current && list.current?.querySelector(toFocus.current);
    if (control instanceof HTMLElement) control.focus();
    toFocus.current = '';
  });
  /** @type {(items: T[], focus: string) => void} */
  const change = (items, focus) => { toFocus.current = ':scope > ' + focus; set(items); };
  return html`<div class="items" ref=${list}>
    ${value.map((item, n) => html`<fieldset><legend>${label} ${n + 1}</legend>
      <${Item} value=${item} set=${(/** @type {T} */ next) => set(value.with(n, next))} ...${more} />
      <button type="button" class="quiet danger" aria-label=${`Remove ${label} ${n + 1}`}
        onClick=${() => change(value.toSpliced(n, 1), 'button')}>Remove</button></fieldset>`)}
    <button type="button" onClick=${() => change([...value, blank], 'fieldset:last-of-type input')}>
      <${Icon} name="plus" />Add ${label}</button></div>`;
}

/** @param {{value: Pair, set: (pair: Pair) => void}} props */
function PairFields({ value, set }) {
  const bind = binder(value, set);
  return html`<${Field} label="Key" required ...${bind('name')} /><${Field} label="Value" ...${bind('value')} />`;
}

/** @param {Control<Pair[]>} props */
export const Pairs = props =>
  html`<div class="in-rows"><${Items} blank=${{ name: '', value: '' }} Item=${PairFields} ...${props} /></div>`;
