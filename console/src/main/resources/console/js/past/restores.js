// @ts-check
// A bucket's last restores: their progress, report and undo.
import { Dialog, question } from '../dialogs.js';
import { html } from '../html.js';
import { confirmed } from '../page/confirm.js';
import { Loaded } from '../page/loaded.js';
import { usePages } from '../page/paging.js';
import { useMay } from '../page/rights.js';
import { Table } from '../page/table.js';
import { exactly, shown } from '../words.js';
import { get, post, tallyText } from './calls.js';
import { askWithPlan, StepTable } from './plan.js';

/** @import { Overview, Restore, Steps, Target } from './calls.js' */
/** @typedef {{target: Target, overview: Overview, reload: () => unknown}} Context */

/** @param {{target: Target, number: number, close: Function}} props */
function Report({ target, number, close }) {
  const { state, pager } = usePages((after = '') => get(target, `restores/${number}/report`, { after }));
  return html`<${Dialog} title=${`Report of restore ${number}`} close=${close} onSubmit=${close}>
    <${Loaded} state=${state} what="the report">${(/** @type {Steps} */ { steps }) =>
      (steps.length ? html`<${StepTable} steps=${steps} />` : html`<p>It has changed nothing.</p>`)}<//>
    ${pager}<div class="end"><button class="main">Close</button></div><//>`;
}

/** @param {Context & {restore: Restore}} props */
function Actions({ target, overview, reload, restore: { number, ended } }) {
  const path = `restores/${number}`, may = useMay();
  const undo = () => askWithPlan({
    title: `Undo restore ${number}`,
    act: 'Undo',
    overview,
    plan: after => get(target, `${path}/undo-plan`, { after }),
    send: () => post(target, `${path}/undo`).then(reload),
  });
  const stop = () => confirmed({
    title: `Stop restore ${number}`,
    text: 'What it has changed stays, and you can undo that.',
    act: 'Stop',
    send: () => post(target, `${path}/cancel`).then(reload),
  });
  const report = () =>
    question((/** @type {object} */ props) => html`<${Report} target=${target} number=${number} ...${props} />`);
  const words = ended ? 'Undo' : 'Stop';
  return html`<div class="acts">
    <button type="button" aria-label=${`Report of restore ${number}`} onClick=${report}>Report</button>
    ${may('write') && html`<button type="button" aria-label=${`${words} restore ${number}`}
      onClick=${ended ? undo : stop}>${words}</button>`}
  </div>`;
}

/** @param {Context} context */
export function Restores(context) {
  const rows = context.overview.restores.map(restore => {
    const { number, order: { to, prefix, undoes, user }, state, begun, note, progress } = restore;
    return [
      html`<b>${number}.</b> ${undoes ? `Undo of ${undoes}` : `${shown(prefix) || 'Everything'} to ${exactly(to)}`}
        <div class="soft">${exactly(begun)}${user && `, by ${shown(user)}`}</div>`,
      html`${state}: ${tallyText(progress.tally)}${note && html`<div class="wrong">${shown(note)}</div>`}`,
      html`<${Actions} ...${context} restore=${restore} />`];
  });
  return rows.length > 0 && html`<section><h2>Restores</h2>
    <${Table} label="Restores" columns=${[['Restore'], ['State'], ['Actions', '']]} rows=${rows} /></section>`;
}
