// @ts-check
// Says that a restore has paused a bucket's lifecycle rules, and resumes them.
import { html } from '../html.js';
import { confirmed } from '../page/confirm.js';
import { useLoaded } from '../page/loaded.js';
import { useMay } from '../page/rights.js';
import { get, post } from './calls.js';

/** @import { Overview, Target } from './calls.js' */

/** @param {{target: Target, state: import('../page/loaded.js').State<Overview>}} props */
export function PausedRules({ target, state }) {
  const may = useMay();
  const resume = () => confirmed({
    title: 'Resume the lifecycle rules',
    text: 'Restored files have their old dates, so a rule may delete them again. It may also remove the versions '
      + 'that an undo needs.',
    act: 'Resume',
    send: () => post(target, 'resume-lifecycle').then(state.reload),
  });
  return state.value?.lifecycle === 'paused' && html`<p role="status">
    <b>A restore has paused the lifecycle rules.</b> They apply again when you resume or change them.${' '}
    ${may('configure') && html`<button type="button" onClick=${resume}>Resume the rules</button>`}</p>`;
}

/** For the settings, whose user may lack the right to know. @param {{bucket: Target}} props */
export function RulesNotice({ bucket }) {
  return html`<${PausedRules} target=${bucket} state=${useLoaded(() => get(bucket, 'restores'), [bucket])} />`;
}
