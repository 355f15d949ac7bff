// @ts-check
// The question before a restore or an undo. It counts what would change while it is open.
import { useEffect, useState } from 'preact/hooks';
import { Change, question } from '../dialogs.js';
import { html } from '../html.js';
import { messageOf } from '../page/loaded.js';
import { Table } from '../page/table.js';
import { count, shown } from '../words.js';
import { OUTCOMES, tallyText } from './calls.js';

/** @import { Overview, Step, Steps } from './calls.js' */
/**
 * @typedef {{title: string, act: string, overview?: Overview, plan: (after: string) => Promise<Steps>,
 *   send: () => Promise<unknown>}} Asked
 */

const EXAMPLES = 100;

/** @param {{steps: Step[]}} props */
export const StepTable = ({ steps }) => steps.length > 0 && html`
  <div class="restore-steps" tabindex="0" role="region" aria-label="Changes">
    <${Table} label="Changes" columns=${[['File'], ['Change']]} rows=${steps.map(({ name, outcome, reason }) =>
      [shown(name), OUTCOMES[outcome] + (reason && `: ${shown(reason)}`)])} /></div>`;

/** @param {Asked['plan']} plan */
function usePlan(plan) {
  const [seen, set] = useState({ text: 'Counting', first: /** @type {Step[]} */ ([]) });
  useEffect(() => {
    let isOpen = true;
    const read = async () => {
      const tally = /** @type {Record<string, number>} */ ({}), first = /** @type {Step[]} */ ([]);
      let after = '', names = 0;
      do {
        const page = await plan(after);
        for (const { outcome } of page.steps) tally[outcome] = (tally[outcome] ?? 0) + 1;
        first.push(...page.steps.slice(0, EXAMPLES - first.length));
        names += page.examined;
        after = page.next ?? '';
        set({ text: `${after ? 'So far' : 'Plan'}: ${tallyText(tally)}, of ${count(names, 'name')}.`, first });
      } while (after && isOpen);
    };
    read().catch(fault => set({ text: `There is no plan: ${messageOf(fault)}`, first: [] }));
    return () => { isOpen = false; };
  }, []);
  return seen;
}

/** @param {Asked & {close: Function}} props */
function Plan({ plan, overview, ...change }) {
  const { text, first } = usePlan(plan);
  return html`<${Change} ...${change}><p role="status"><b>${text}</b></p>
    <${StepTable} steps=${first} />
    <p class="soft">${first.length === EXAMPLES && `These are the first ${EXAMPLES}. `}No version is removed: a hidden
      ${' '}file gets a delete marker. You can undo this for 30 days.
      ${overview?.lifecycle === 'active' && ' The lifecycle rules pause until you resume them.'}</p><//>`;
}

/** @param {Asked} asked */
export const askWithPlan = asked =>
  question((/** @type {object} */ props) => html`<${Plan} ...${asked} ...${props} />`);
