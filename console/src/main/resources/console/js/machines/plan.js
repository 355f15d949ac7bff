// @ts-check
// `martlet cluster apply` on a page: the plan, the question, and the progress.
import { useEffect } from 'preact/hooks';
import { confirmPlan, planFor } from '../page/operations.js';
import { Change, question } from '../dialogs.js';
import { Fix } from '../fix.js';
import { html } from '../html.js';
import { Loaded, useLoaded } from '../page/loaded.js';
import { managesCluster } from '../page/rights.js';
import { WideTable } from '../page/table.js';
import { Terminal } from '../terminal.js';
import { count, lasting, shown, sizeText, when } from '../words.js';
import { isSettled, percent } from './model.js';
import { capital, command, Facts } from './parts.js';

/**
 * @import {Cluster, Member, Progress} from './model.js'
 * @typedef {{act: 'drain' | 'drop' | 'keep', machine: string, disk: string}} Wish
 * @typedef {{revision: number, changes: string[], obstacles: string[], steps: number, bytes: number, seconds: number,
 *   lost_share: number, meanwhile: string, replicas: number, room_bytes: number, machines: Member[],
 *   erasure: {scheme: string, room_bytes: number}[], failure_of: Record<string, {text: string}>, advice?: string[],
 *   losses?: {kind: string, name: string, failure: {text: string}}[]}} Plan
 * @typedef {{cluster: Cluster, wish?: Wish, onBegun?: () => void}} Props
 */

const AGAIN_MILLIS = 2000;

/** @param {number} seconds */
export const duration = seconds => (seconds < 30 ? 'less than a minute' : lasting(seconds));

/** @param {{lines: string[]}} props */
export const Changes = ({ lines }) =>
  html`<ul class="planned">${lines.map(one => html`<li>${capital(one)}</li>`)}</ul>`;

/** @param {{progress: Progress, status: Cluster['status']}} props */
export function ProgressOf({ progress: { by, started_millis: started, state, changes, figures, reasons }, status }) {
  const pause = status.warnings.find(one => one.kind === 'REPLICATION_PAUSED'), isPaused = state === 'RUNNING' && pause;
  const { step, steps, copied, bytes, partitions, seconds_left: left } = figures;
  const title = { RUNNING: 'The data is moving', DONE: 'The last change is done', STOPPED: 'The change has stopped' };
  return html`<div class="moving"><p role="status"><b class=${state === 'STOPPED' || isPaused ? 'wrong' : ''}>
      ${isPaused ? 'The move waits, because repair is paused' : title[state]}</b>
      <span class="soft"> – begun by ${shown(by)}, ${when(new Date(started))}</span></p>
    <${Changes} lines=${changes} />
    ${state === 'RUNNING' && html`
      <progress aria-label="Copied" max=${Math.max(1, bytes)} value=${copied} />
      <p>${step ? `Step ${step} of ${steps}: ` : 'The servers compare their replicas first. '}${bytes > copied
        ? `${sizeText(copied)} of ${sizeText(bytes)} copied${isPaused ? '' : `, ${duration(left)} left`}.`
        : `${sizeText(copied)} copied.`}
        ${partitions > 0 ? ` ${count(partitions, 'partition')} to go through. ` : ' '}You can close this page.</p>`}
    ${isPaused && html`<div class="end left"><${Fix} command=${pause?.command} /></div>`}
    ${reasons.map(reason => html`<p class="soft">
      ${state === 'RUNNING' ? 'Held up' : 'Reason'}: ${shown(reason.replace(/\s+/g, ' '))}</p>`)}</div>`;
}

/** @param {Plan} plan */
const costOf = plan => ({
  'To copy': `${sizeText(plan.bytes)} in ${count(plan.steps, 'step')}, for all rings`,
  Time: `${duration(plan.seconds)}; longer while clients keep the machines busy`,
  'If one machine stops meanwhile': plan.meanwhile,
});

/** @param {{plan: Plan}} props */
const Forecast = ({ plan }) => html`<${Facts} rows=${{
    ...costOf(plan),
    Afterwards: `${count(plan.replicas, 'replica')}, and room for ${sizeText(plan.room_bytes)} of objects`
      + plan.erasure.map(one => `, or ${sizeText(one.room_bytes)} with erasure coding ${one.scheme}`).join(''),
    ...Object.fromEntries(Object.entries(plan.failure_of)
      .map(([what, one]) => [`If one ${what.replace('_and_', ' is dead and one ')} stops later`, one.text])),
    ...Object.fromEntries((plan.losses ?? []).map(one => [`Without the ${one.kind} ${one.name}`, one.failure.text])),
    ...plan.advice && { 'To bear that': plan.advice.join('; ') },
  }} />
  <details><summary>The disks afterwards</summary>
    <${WideTable} label="The disks afterwards" heads=${['Machine', 'Disk', 'Size', 'Of all objects']}
      rows=${plan.machines.flatMap(machine => machine.disks.map(disk =>
        [machine.name, shown(disk.name), sizeText(disk.bytes), percent(disk.share)]))} /></details>`;

/** @param {Props} props */
function commandsOf({ cluster, wish }) {
  const options = { drain: [], drop: ['--dead'], keep: ['--cancel'] }, apply = command(cluster, 'cluster', 'apply');
  if (!wish) return [apply];
  const disk = wish.disk ? ['--disk', wish.disk] : [];
  return [command(cluster, 'cluster', 'remove', wish.machine, ...disk, ...options[wish.act]), apply];
}

/** @param {Props & {plan: Plan}} props */
function Decision({ cluster, wish, onBegun, plan }) {
  const { revision, changes, obstacles, steps } = plan, blocked = obstacles.length > 0;
  const kept = wish?.act === 'keep' ? [`keep ${wish.disk && `disk ${wish.disk} of `}${wish.machine}`] : [];
  const lines = steps || wish ? [...kept, ...changes] : ['wait until the data of the last step is in its place'];
  const act = blocked ? 'Note it for later' : kept.length ? 'Keep it' : steps ? 'Move the data' : 'Finish the change';
  const fewer = plan.replicas < (cluster.status.capacity.policies[0]?.replicas ?? 0) && html`<p class="wrong">
    Afterwards, each object has only ${count(plan.replicas, 'replica')}. To avoid that, add a disk first.</p>`;
  const send = () => confirmPlan(blocked ? 'mark' : 'apply', { ...wish, revision, changes });
  const confirm = async () => {
    const made = await question((/** @type {{close: Function}} */ { close }) => html`
      <${Change} title="Change the cluster" act=${act} danger=${wish?.act === 'drop'} close=${close} send=${send}>
        <${Changes} lines=${lines} />${fewer}
        ${blocked ? html`<p>No data moves yet.</p>` : steps > 0 && html`<${Facts} rows=${costOf(plan)} />`}<//>`);
    await cluster.reload();
    if (made) onBegun?.();
  };
  const terminal = html`<${Terminal} lines=${commandsOf({ cluster, wish })} />`;
  return html`<${Changes} lines=${lines} />${fewer}${steps > 0 && html`<${Forecast} plan=${plan} />`}
    ${blocked && html`<div class="wrong" role="alert">
      <p><b>No data can move now.</b> This page keeps looking.</p>
      ${obstacles.map(one => html`<p>${capital(one)}</p>`)}</div>`}
    ${plan.lost_share > 0 ? html`<p class="wrong" role="alert">${`${percent(plan.lost_share)} of the data has no other
        replica, and would be lost. The console does not give data up. If you must, run this on a machine:`}</p>
        ${terminal}<p>If too many disks are gone for good to reach the cluster's record, add --force.</p>`
      : html`<div class="end left">
          ${(!blocked || wish) && managesCluster()
            && html`<button class=${blocked ? '' : 'main'} onClick=${confirm}>${act}</button>`}
          </div>
        <details><summary>The same in a terminal</summary>${terminal}</details>`}`;
}

/** @param {Props} props */
function Planned(props) {
  const { cluster: { record, status, progress }, wish } = props, query = String(new URLSearchParams(wish));
  const state = useLoaded(() => planFor(wish), [query, record?.revision]);
  // A machine that has just joined may still be starting.
  useEffect(() => {
    const timer = state.value?.obstacles.length ? setTimeout(state.reload, AGAIN_MILLIS) : 0;
    return () => clearTimeout(timer);
  }, [state.value]);
  const isQuiet = !wish && (progress ? progress.state === 'DONE' : isSettled(status));
  return html`<${Loaded} state=${state} what="a plan">${(/** @type {Plan} */ plan) => (isQuiet && !plan.steps
    ? html`<p>Nothing is pending.</p>` : html`<${Decision} ...${props} plan=${plan}  />`)}<//>`;
}

/** Carries out what is pending, and a wish if there is one. @param {Props} props */
export function Move(props) {
  const { cluster: { progress, record, status }, wish } = props;
  const matters = progress && (progress.state !== 'DONE' || !(wish || record?.pending.length));
  return html`<div class="move">${matters && html`<${ProgressOf} progress=${progress} status=${status} />`}
    ${(wish || progress?.state !== 'RUNNING') && html`<${Planned} ...${props} />`}</div>`;
}
