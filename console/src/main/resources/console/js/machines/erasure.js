// @ts-check
// Shows the bodies of policies with erasure coding, and what each further failure would cost.
import { html } from '../html.js';
import { count, sizeText } from '../words.js';

/** @import {Erasure} from './status.js' */

/** @param {Erasure} policy */
function Bodies({ bodies, needed, total }) {
  const all = bodies.reduce((sum, n) => sum + n, 0);
  return html`<ul class="copies" aria-label="Bodies by their fragments">${bodies.map((n, left) => n > 0 && html`
    <li class=${left <= needed ? 'bad' : left < total ? 'few' : ''}><span>${count(left, 'fragment')}</span>
      <i><b style=${{ width: 100 * n / all + '%' }}></b></i>
      <span class="num">${(100 * n / all).toLocaleString(undefined, { maximumFractionDigits: 1 })} %</span></li>`)
    .reverse()}</ul>`;
}

/** @param {Erasure} policy */
const Failures = ({ failures, needed }) => html`<table class="plain">
  <thead><tr><th>A further loss of</th><th>Bodies, at worst</th><th>Records, at worst</th></tr></thead>
  <tbody>${failures.map(one => html`<tr><td>${count(one.count, one.of)}</td>
    <td class=${one.fragments < needed ? 'wrong' : ''}>${one.bodies}</td>
    <td class=${one.replicas ? '' : 'wrong'}>${one.records}</td></tr>`)}</tbody></table>`;

/** @param {{policies: Erasure[]}} props */
export const ErasureCoding = ({ policies }) => policies.filter(one => one.scheme).map(policy => html`
  <div class="halves"><section><h2>Erasure coding ${policy.scheme}, policy ${policy.name}</h2>
      <div class="scroll" tabindex="0" role="region" aria-label=${`Further failures, policy ${policy.name}`}>
        <${Failures} ...${policy} /></div></section>
    <section><h2>Bodies at the last pass</h2><${Bodies} ...${policy} /><dl class="facts-list">
      <dt>Stored</dt><dd>${count(policy.fragments, 'fragment')}, ${sizeText(policy.fragment_bytes)}</dd>
      <dt>Repair</dt><dd>${policy.repair.text}</dd></dl></section></div>`);
