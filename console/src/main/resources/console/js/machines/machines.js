// @ts-check
// Chooses the page for #/cluster/machines/<address>/<disk>?p=<task>.
import { useRef } from 'preact/hooks';
import { listDisks, listMachines } from '../page/operations.js';
import { html } from '../html.js';
import { Loaded } from '../page/loaded.js';
import { shown } from '../words.js';
import { AddDisk, AddMachine } from './add.js';
import { DiskPage, MachineList, MachinePage } from './details.js';
import { bareMachine, bayOf, hasLeft, hostOf, isLeaving, machinesOf, nameOf } from './model.js';
import { Blind, capital, linkTo, NotKnown, OutOfDate, Say } from './parts.js';
import { Move } from './plan.js';
import { Keep, Remove, Swap } from './remove.js';
import { ReplaceDisk } from './replace.js';
import { usePolled } from './status.js';

/**
 * @import {Overview, Subject} from './model.js'
 * @import {Context} from './add.js'
 */

/** @param {Context} context */
const Apply = ({ cluster }) => html`<${Say} title="Change of machines and disks" /><${Move} cluster=${cluster} />`;

/** @param {Subject} subject */
const Unknown = subject => html`<${Say} title=${`The cluster has no ${nameOf(subject)}.`} />`;

const OF_BOTH = { remove: Remove, swap: Swap, keep: Keep };
const OF_CLUSTER = new Map(Object.entries({ add: AddMachine, apply: Apply }));
const OF_MACHINE = new Map(Object.entries({ ...OF_BOTH, add: AddDisk }));
const OF_DISK = new Map(Object.entries({ ...OF_BOTH, replace: ReplaceDisk }));

/**
 * Once its removal has begun, a replacement has only the steps of that removal left.
 * @type {(subject: Subject, task: string, wasSeen: boolean) => Function}
 */
function pageOf(subject, task, wasSeen) {
  const isRemoval = ['remove', 'swap', 'replace'].includes(task);
  if (hasLeft(subject)) return isRemoval || wasSeen ? Remove : Unknown;
  if (isRemoval && isLeaving(subject)) return Remove;
  return subject.disk ? OF_DISK.get(task) ?? DiskPage : OF_MACHINE.get(task) ?? MachinePage;
}

/** @param {{children?: unknown}} props */
const Trail = ({ children }) =>
  html`<nav class="trail" aria-label="Path"><a href=${linkTo({})}>All machines</a>${children}</nav>`;

/** @param {Context} context */
function OfMachine({ cluster, place }) {
  const [given, name] = place.folder.split('/'), task = place.path ?? '';
  const known = cluster.machines.find(one => one.address === given || hostOf(one.address) === given);
  const machine = known ?? bareMachine(cluster.status, given), { address } = machine;
  const disk = name ? machine.disks.find(one => one.name === name) ?? { name, devices: [] } : undefined;
  const state = usePolled(async () => (known ? listDisks(address) : { answers: false, disks: [] }), 2, [!known]);
  // Tells what has left from what has never been there.
  const seen = useRef(new Set()).current;
  /** @param {Subject['local']} local */
  const page = local => {
    const subject = { cluster, place, machine, disk, local };
    if (!hasLeft(subject) || bayOf(subject)) seen.add(name);
    return html`<${pageOf(subject, task, seen.has(name))} key=${name} ...${subject} wasSeen=${seen.has(name)} />`;
  };
  return html`<${Trail}>${known && (disk || task) && html`<a href=${linkTo({ machine })}>${machine.name}</a>`}
      ${disk && task && machine.disks.includes(disk) && html`<a href=${linkTo({ machine, disk })}>${shown(name)}</a>`}
    <//>${!state.value && html`<${Say} title=${capital(nameOf({ machine, disk }))} />`}
    <${Loaded} state=${state} what="the machine’s disks">${page}<//>`;
}

/** @param {{place: Subject['place'], status?: import('./status.js').Status, fault: string}} props */
export function Machines({ place, status, fault }) {
  const state = usePolled(listMachines, 1);
  if (!status || !state.value) return html`<${NotKnown} fault=${fault || state.fault} />`;
  /** @param {Overview} overview */
  const page = overview => {
    const cluster = { ...overview, status, machines: machinesOf(status, overview.record), reload: state.reload };
    const [address] = place.folder.split('/'), Task = OF_CLUSTER.get(place.path ?? '');
    return address ? html`<${OfMachine} key=${address} cluster=${cluster} place=${place} />`
      : html`${Task && html`<${Trail} />`}<${Task ?? MachineList} cluster=${cluster} place=${place} />`;
  };
  return html`<div>
    ${!state.fault && html`<${OutOfDate} fault=${fault} />`}
    ${state.fault && html`<p class="wrong"><b>This page is out of date.</b></p><${Blind} />`}
    <${Loaded} state=${state} what="machines">${page}<//></div>`;
}
