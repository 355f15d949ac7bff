// @ts-check
// Shows which rings the servers have, what other weights of the disks would move, and changes them.
import { useState } from 'preact/hooks';
import { changeRing } from '../page/operations.js';
import { Change, note, question } from '../dialogs.js';
import { Fix } from '../fix.js';
import { html } from '../html.js';
import { Loaded, messageOf, useAction, useLoaded } from '../page/loaded.js';
import { managesCluster } from '../page/rights.js';
import { WideTable } from '../page/table.js';
import { go } from '../place.js';
import { Terminal } from '../terminal.js';
import { count, shown } from '../words.js';
import { diskState, failureOf, isSettled, machinesOf, percent } from './model.js';
import { linkTo, NotKnown, OutOfDate, Say } from './parts.js';
import { Changes } from './plan.js';
import { diskKey, Effect, reweighted, ringsOf } from './ring-plans.js';

/**
 * @import {Status} from './status.js'
 * @import {RingPlan} from './ring-plans.js'
 */

/** @param {Status} status */
function sentence(status) {
  const off = machinesOf(status, null).flatMap(machine => machine.disks).filter(failureOf).length;
  if (status.nodes.some(node => !node.reachable)) return 'Not all servers of the rings answer.';
  if (off) return `The rings give data to ${count(off, 'disk that is', 'disks that are')} out of service.`;
  if (status.rings.some(ring => ring.lagging.length)) return 'Not all servers have the same rings.';
  return isSettled(status) ? 'All servers have the same rings, and no disk has data that belongs elsewhere.'
    : 'Data is moving to its new place.';
}

/** @type {(plans: RingPlan[], status: Status) => string[]} */
function changesOf(plans, status) {
  const all = plans.flatMap(({ ring, devices }) => devices.filter(one => one.weight !== one.new_weight)
    .map(one => ({ ring, text: `disk ${diskKey(status, one)}: ${one.weight} to ${one.new_weight}` })));
  const lines = [...new Set(all.map(one => one.text))]
    .map(text => `${text} (${all.filter(one => one.text === text).map(one => one.ring).join(', ')})`);
  return lines.length ? lines : ['go on with an earlier change, which is not complete'];
}

/** @param {{plans: RingPlan[], status: Status, done: () => void}} props */
function Plan({ plans, status, done }) {
  const obstacle = plans.find(plan => plan.obstacle)?.obstacle, due = plans.filter(plan => plan.moving);
  const silent = status.nodes.filter(node => !node.reachable).map(node => node.address);
  const change = async () => {
    /** @type {string[]} */
    const made = [];
    // After a failure, the button goes on with the rings that are left.
    const send = async () => {
      for (const { ring, weights, version, moving } of due.slice(made.length)) {
        const now = await changeRing({ ring, weights, version, moving }).catch((/** @type {unknown} */ fault) => {
          throw new Error(`${made.join(' ')} Ring ${ring}: ${messageOf(fault)}`);
        });
        const missing = now.missing.length ? ` Without it: ${now.missing.join('; ')}` : '';
        made.push(`The ring ${ring} has version ${now.version} now.${missing}`);
      }
    };
    await question((/** @type {{close: Function}} */ { close }) => html`
      <${Change} title=${due.length > 1 ? `Change ${due.length} rings` : `Change the ring ${due[0].ring}`}
        act="Move the data" close=${close} send=${send}>
        <${Changes} lines=${changesOf(due, status)} /><${Effect} plans=${due} status=${status} />
        <p>The next change has to wait until all data has moved.</p>
        ${silent.length > 0 && html`<p class="wrong">${`These servers do not answer: ${silent.join(', ')}.
          When they are back, run martlet ring push.`}</p>`}<//>`);
    if (!made.length) return;
    note(made.join(' '), { seconds: 14 });
    done();
  };
  return html`<div class="plan" role="status">
    <${Changes} lines=${changesOf(plans, status)} /><${Effect} plans=${plans} status=${status} />
    ${obstacle ? html`<p class="soft">${`The console cannot do it here: ${shown(obstacle)}. Run this where the builder
        files are. It may move a little more or less, because a ring lacks some settings of its builder.`}</p>
        <${Terminal} lines=${plans.flatMap(plan => plan.commands)} />`
      : due.length > 0 && managesCluster() && html`<div class="end left">
        <button class="main" onClick=${change}>Move the data</button>
        </div>`}</div>`;
}

/** A disk shows its weight in its first ring. @param {{rings: RingPlan[], status: Status, done: () => void}} props */
function Weights({ rings, status, done }) {
  const [typed, type] = useState(/** @type {Record<string, string>} */ ({})), { run, busy, fault } = useAction();
  const [planned, set] = useState({ typed, plans: rings.filter(ring => ring.commands.length) });
  const first = new Map(rings.toReversed().flatMap(ring => ring.devices).map(one => [diskKey(status, one), one]));
  const isChanged = Object.entries(typed).some(([key, text]) => Number(text) !== first.get(key)?.weight);
  /** @param {import('./ring-plans.js').RingDevice} device */
  const weightOf = device => {
    const key = diskKey(status, device), was = first.get(key)?.weight ?? 0, now = Number(typed[key] ?? was);
    return was ? device.weight * (now / was) : device.weight || now;
  };
  /** @param {Event} event */
  const submit = event => {
    event.preventDefault();
    run(async () => set({ typed, plans: await reweighted(rings, weightOf) }));
  };
  const plans = planned.typed === typed ? planned.plans : [];
  const rows = machinesOf(status, null).flatMap(machine => machine.disks.flatMap(disk => {
    const key = `${machine.address}/${disk.name}`, device = first.get(key), size = disk.objects?.disk;
    /** @param {{target: HTMLInputElement}} event */
    const input = event => type({ ...typed, [key]: event.target.value });
    return device ? [[
      machine.name,
      html`<a href=${linkTo({ machine, disk })}>${shown(disk.name)}</a>`,
      html`<input type="number" min="0" step="any" required value=${typed[key] ?? device.weight} onInput=${input}
        aria-label=${`Weight of ${disk.name} of ${machine.name}`} />`,
      html`<span class=${failureOf(disk) ? 'wrong' : ''}>${diskState(disk)}</span>`,
      size && percent(size.fill), device.zone, device.copies.toLocaleString(),
    ]] : [];
  }));
  return html`<form onSubmit=${submit}>
      <${WideTable} label="Weights" heads=${['Machine', 'Disk', 'Weight', 'State', 'Full', 'Zone', 'Partitions']}
        rows=${rows} />
      <div class="end left"><button class=${plans.length ? '' : 'main'} disabled=${!isChanged} aria-disabled=${busy}>
        Show what would move</button><span class="wrong" role="alert">${fault}</span></div></form>
    ${plans.length > 0 && html`<${Plan} plans=${plans} status=${status} done=${done} />`}`;
}

/** @param {{names: string[], status: Status}} props */
function Chosen({ names, status }) {
  const state = useLoaded(() => ringsOf(names));
  return html`<${Loaded} state=${state} what="the rings">${(/** @type {RingPlan[]} */ rings) => html`
    <${Weights} key=${rings.map(one => one.version).join()} rings=${rings} status=${status} done=${state.reload} />`}
  <//>`;
}

/** @param {{place: import('../page/menu.js').Place, status?: Status, fault: string}} props */
export function Rings({ place, status, fault }) {
  if (!status) return html`<${NotKnown} fault=${fault} />`;
  const names = status.rings.map(one => one.ring), chosen = names.find(name => name === place.path?.split('/')[0]);
  const { text, done, left } = status.remaining;
  return html`<${OutOfDate} fault=${fault} /><${Say} title=${sentence(status)}>${!isSettled(status) && text}<//>
    ${left > 0 && html`<progress aria-label="Moved" max=${done + left} value=${done} />`}
    <${WideTable} label="Rings" heads=${['Ring', 'Version', 'Data', 'Servers behind']} rows=${status.rings.map(one => [
      one.ring, one.version, one.settled ? 'in its place' : 'moving',
      one.lagging.length ? html`<span class="wrong">${one.lagging.map(lag => lag.node).join(', ')}</span>` : 'none',
    ])} />
    ${status.rings.some(one => one.lagging.length) && html`<${Terminal} lines=${['martlet ring push']} />
      <div class="end left"><${Fix} command="martlet ring push" /></div>`}
    <section class="weights"><h2>Weights of the disks</h2>
      <p class="soft">A disk with twice the weight gets twice the data. ${chosen ? 'The other rings stay as they are.'
        : 'Its weight changes in all rings by the same factor.'} You see a plan first.</p>
      <fieldset><legend>Ring</legend><div class="choice">${[undefined, ...names].map(name => html`<label>
        <input type="radio" name="ring" checked=${name === chosen}
          onChange=${() => go({ page: 'cluster', container: 'rings', path: name })} />${name ?? 'All rings'}</label>`)}
      </div></fieldset>
      <${Chosen} key=${chosen ?? ''} names=${chosen ? [chosen] : names} status=${status} /></section>`;
}
