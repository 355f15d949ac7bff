// @ts-check
// Fields of the dialogs about a file, and the lines of its details.
import { useState } from 'preact/hooks';
import { Change } from '../dialogs.js';
import { html, Icon } from '../html.js';
import { useAction } from '../page/loaded.js';
import { useMay } from '../page/rights.js';

/** @type {(set: (text: string) => void) => (event: {target: HTMLInputElement}) => void} */
export const typed = set => event => set(event.target.value);

/** @param {{label: string, on: boolean, set: (on: boolean) => void}} props */
export const Check = ({ label, on, set, ...more }) => html`<label class="file-check">
  <input type="checkbox" checked=${on} onChange=${() => set(!on)} ...${more} />${label}</label>`;

/** @param {Date} date for a field of the type `datetime-local` */
export const localTime = date => new Date(+date - date.getTimezoneOffset() * 60_000).toISOString().slice(0, 16);

/** @param {string} text of such a field */
export function inFuture(text) {
  if (!(new Date(text) > new Date())) throw new Error('Choose a time in the future.');
  return new Date(text);
}

/**
 * A button for a dialog that first reads what is stored now, so that it does not undo the changes of others.
 * @param {{name?: string, edit: () => unknown, children: unknown}} props
 */
export function Edit({ name, edit, children }) {
  const { run, busy, fault } = useAction();
  return html`<button class="text" aria-label=${name} aria-disabled=${busy} onClick=${() => run(edit)}>${children}<//>
    ${fault && html`<span class="wrong" role="alert">${fault}</span>`}`;
}

/**
 * A line of the details that needs a request, and a right, of its own.
 * @template T
 * @param {{title: string, state: import('../page/loaded.js').State<T>, children: (value: T) => unknown,
 *   change: (value: T) => Promise<unknown>, kind: import('../page/rights.js').Kind}} props `kind` of the change
 */
export function Fact({ title, state: { value, fault, isForbidden, reload }, change, kind, children }) {
  const may = useMay();
  if (isForbidden && !may('own')) return null;
  const line = fault ? html`<span class="soft">${fault}</span> <button class="text" onClick=${reload}>Try again<//>`
    : value === undefined ? html`<span class="late soft">Looking</span>`
      : html`${children(value)} ${may(kind) && html`<${Edit} name=${'Change ' + title.toLowerCase()}
        edit=${async () => await change(value) && reload()}>Change<//>`}`;
  return html`<dt>${title}</dt><dd>${line}</dd>`;
}

/**
 * Edits names with values. The last line is always free.
 * @param {import('./model.js').Asked & {title: string, about: string, given: string[][],
 *   send: (pairs: string[][]) => Promise<unknown>}} props
 */
export function Pairs({ close, title, about, given, send }) {
  const [pairs, set] = useState(given);
  /** @type {(line: number, pair: string[]) => void} */
  const put = (line, pair) => set(pairs.toSpliced(line, 1, pair));
  const save = () => {
    const nameless = pairs.find(([name, value]) => value && !name);
    if (nameless) throw new Error(`The value “${nameless[1]}” needs a name.`);
    const twice = pairs.find(([name], line) => name && pairs.findIndex(([other]) => other === name) < line);
    if (twice) throw new Error(`The name “${twice[0]}” is there twice. Remove one of them.`);
    return send(pairs.filter(([name]) => name));
  };
  return html`<${Change} close=${close} title=${title} act=${'Save ' + title.toLowerCase()} send=${save}>
    <div class="pairs file-pairs"><span>Name</span><span>Value</span><span></span>
      ${[...pairs, ['', '']].map(([name, value], line) => html`
        <input aria-label="Name" value=${name} onInput=${typed(text => put(line, [text, value]))} />
        <input aria-label="Value" value=${value} onInput=${typed(text => put(line, [name, text]))} />
        <button type="button" class="quiet icon" aria-label=${'Remove ' + name} disabled=${line === pairs.length}
          onClick=${() => set(pairs.toSpliced(line, 1))}><${Icon} name="close" /></button>`)}</div>
    <p>${about}</p><//>`;
}
