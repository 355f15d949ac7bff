// @ts-check
// The pieces from which these pages and their forms are made.
import { useState } from 'preact/hooks';
import { Dialog, note } from '../dialogs.js';
import { html, Icon } from '../html.js';
import { Field } from '../page/controls.js';
import { open } from '../page/open.js';
import { shown } from '../words.js';
import { changed, sorted } from './directory.js';

const MANY = 10;
const MOST_SHOWN = 200;

/** @typedef {Event & {target: HTMLInputElement}} Input */

/** @param {{title: string, back?: [href: string, words: string], children?: unknown}} props */
export const Head = ({ title, back, children }) => html`<div class="say">
  ${back && html`<a class="up" href=${back[0]}><${Icon} name="back" />${back[1]}</a>`}
  <h1>${title}</h1>${children && html`<p>${children}</p>`}</div>`;

/** @param {{title: string, act?: string | false, onAct?: Function, children: unknown}} props */
export const Section = ({ title, act, onAct, children }) => html`<section class="topic">
  <header><h2>${title}</h2>${act && html`<button onClick=${onAct}>${act}</button>`}</header>${children}</section>`;

/** @param {{label: string, value: string, set: (value: string) => void, options: string[][]}} props */
export const Select = ({ label, value, set, options }) => html`<label>${label}
  <select value=${value} onChange=${(/** @type {Input} */ event) => set(event.target.value)}>
    ${options.map(([one, words]) => html`<option key=${one} value=${one}>${words ?? shown(one)}</option>`)}
  </select></label>`;

/** @param {{title: string, about?: string}} props further ones go to the input */
export const Tick = ({ title, about, ...more }) => html`<label class="pick"><input type="checkbox" ...${more} />
  <span>${title}${about && html`<small>${about}</small>`}</span></label>`;

/**
 * Narrows a long list by a text.
 * @template T
 * @param {string} label
 * @param {T[]} all
 * @param {(one: T) => string} textOf
 */
export function useFound(label, all, textOf) {
  const [text, set] = useState('');
  const found = all.filter(one => textOf(one).toLowerCase().includes(text.trim().toLowerCase()));
  const words = found.length > MOST_SHOWN
    ? `These are ${MOST_SHOWN} of ${found.length.toLocaleString()}. Type a part of a name to find others.`
    : text && !found.length && 'No name has this text.';
  return {
    found: found.slice(0, MOST_SHOWN),
    field: (all.length > MANY || text) && html`<${Field} label=${label} type="search" value=${text} set=${set} />`,
    rest: words && html`<p class="soft" role="status">${words}</p>`,
  };
}

/**
 * The state of a picker. A name stays `touched` when its tick is undone: a failed attempt may have changed it.
 * @param {string[]} first
 */
export function usePicked(first) {
  const [state, set] = useState({ chosen: first, touched: /** @type {string[]} */ ([]) });
  return {
    ...state,
    /** @param {string[]} chosen */
    set: chosen => set({ chosen, touched: sorted([...state.touched, ...changed(state.chosen, chosen)]) }),
  };
}

/**
 * @param {object} props
 * @param {string} props.legend
 * @param {{name: string, title?: string, about?: string, disabled?: boolean}[]} props.options
 * @param {string[]} props.chosen
 * @param {(chosen: string[]) => void} props.set
 */
export function Picker({ legend, options, chosen, set }) {
  const { found, field, rest } = useFound(`Find ${legend.toLowerCase()}`, options, one => one.title ?? one.name);
  /** @param {string} name */
  const turn = name => set(chosen.includes(name) ? chosen.filter(other => other !== name) : [...chosen, name]);
  return options.length > 0 && html`<fieldset class="picks"><legend>${legend}</legend>${field}
    <div>${found.map(({ name, title = shown(name), ...more }) => html`<${Tick} key=${name} title=${title} ...${more}
      checked=${chosen.includes(name)} onChange=${() => turn(name)} />`)}</div>${rest}</fieldset>`;
}

/** @param {unknown[]} items */
export const listed = (items, none = 'none') =>
  (items.length ? items.map((one, at) => [at ? ', ' : '', one]) : html`<span class="soft">${none}</span>`);

/** @param {{warnings?: string[]}} props */
export const Warnings = ({ warnings = [] }) =>
  warnings.map(text => html`<p class="doubt"><${Icon} name="warn" /><span>${shown(text)}</span></p>`);

/** @param {{close: () => void, warnings: string[]}} props */
const Warned = ({ close, warnings }) => html`<${Dialog} title="Saved, with a warning" close=${close} onSubmit=${close}>
  <${Warnings} warnings=${warnings} /><div class="end"><button>Done</button></div><//>`;

/** @param {{warnings?: string[]}} answer of the server */
export const saved = ({ warnings }) => (warnings?.length ? open(Warned, { warnings }) : note('Saved.'));

/**
 * Shows a dialog that changes something. Loads the page again in any case: a part of the change may have been made.
 * @param {(props: any) => unknown} Content
 * @param {object} props
 * @param {() => Promise<void>} reload
 */
export async function edit(Content, props, reload) {
  const answer = await open(Content, props);
  await reload();
  if (answer) saved(answer);
}
