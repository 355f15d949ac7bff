// @ts-check
// The steps for a cluster without a record, whose rings operators change with `martlet ring-builder`.
import { html } from '../html.js';
import { Loaded, useLoaded } from '../page/loaded.js';
import { quoted } from '../page/shell.js';
import { Terminal } from '../terminal.js';
import { bayOf, hasLeft, hostOf, isSettled, machineAt } from './model.js';
import { Awaited, command } from './parts.js';
import { Effect, reweighted, ringsOf, useRings } from './ring-plans.js';

/**
 * @import {Cluster, Machine, Subject} from './model.js'
 * @import {Step} from './parts.js'
 * @import {RingDevice, RingPlan} from './ring-plans.js'
 * @typedef {{cluster: Cluster, like: Machine, names: string[], host?: string}} Addition `host` is of a new machine
 */

/** @param {RingDevice} device */
const spelled = ({ region, zone, node, device }) => quoted(`r${region}z${zone}-${node}/${device}`);

/** @param {{cluster: Cluster, rings: RingPlan[], edits: (ring: RingPlan) => string[]}} props */
function Commands({ cluster, rings, edits }) {
  const changed = rings.filter(ring => edits(ring).length);
  /** @param {(ring: RingPlan) => string[]} words */
  const each = words =>
    changed.flatMap(ring => words(ring).map(rest => `martlet ring-builder ${ring.ring}.builder ${rest}`));
  return html`<p>The rings of this cluster are made by hand. Change the builder files, in their directory:</p>
    <${Terminal} lines=${[...(cluster.builders ? [`cd ${quoted(cluster.builders)}`] : []), ...each(edits)]} />
    <p>Then make the new rings, and send them. The data moves from then on.</p>
    <${Terminal} lines=${[...each(() => ['rebalance']),
      command(cluster, 'ring', 'push', ...changed.map(ring => `${ring.ring}.ring.gz`))]} />
    <${Awaited}>the servers have the new rings<//>`;
}

/** @type {(cluster: Cluster) => Step} */
const settling = ({ status }) =>
  ({ title: 'Wait until the data has moved', done: isSettled(status), body: html`<p>${status.remaining.text}</p>` });

/** @param {Addition} addition */
function Adding({ cluster, like, names, host }) {
  /** @param {RingPlan} ring */
  const edits = ({ devices }) => {
    const model = devices.find(one => machineAt(cluster.status, one.node) === like.address);
    if (!model) return [];
    const zone = host ? Math.max(...devices.map(one => one.zone)) + 1 : model.zone;
    const node = host ? host + model.node.slice(hostOf(model.node).length) : model.node;
    return [...names.map(device => `add ${spelled({ ...model, zone, node, device })} ${model.weight}`), 'plan'];
  };
  return html`<p>${`The next lines assume disks as on ${like.name}. For others, change the names and weights.`}</p>
    <${Loaded} state=${useRings(cluster.status)} what="the rings">
      ${(/** @type {RingPlan[]} */ rings) => html`<${Commands} cluster=${cluster} rings=${rings} edits=${edits} />`}
    <//>`;
}

/** @type {(addition: Addition, inRings: boolean, preparation?: unknown) => Step[]} */
export const addingByHand = (addition, inRings, preparation) => [
  {
    title: 'Put it into all rings',
    done: inRings,
    body: html`${preparation}${addition.host === '' ? html`<p>Enter its address above to get the next lines.</p>`
      : html`<${Adding} ...${addition} />`}`,
  },
  settling(addition.cluster),
];

/** @param {Subject} subject */
function Removing({ cluster, machine, disk }) {
  const { status } = cluster;
  /** @param {RingDevice} one */
  const leaves = one => machineAt(status, one.node) === machine.address && (!disk || one.device === disk.name);
  const state = useLoaded(async () => {
    const rings = await ringsOf(status.rings.map(one => one.ring));
    return { rings, plans: await reweighted(rings, one => (leaves(one) ? 0 : one.weight)) };
  });
  /** @param {RingPlan} ring */
  const edits = ring => ring.devices.filter(leaves).map(one => `remove --yes ${spelled(one)}`);
  return html`<${Loaded} state=${state} what="a plan">
    ${(/** @type {Record<string, RingPlan[]>} */ { rings, plans }) => html`
      ${plans.some(plan => plan.later)
        ? html`<p class="wrong">${`A removal moves all its replicas at once, also several of one partition, and those
            that have just moved. It is safer to lower its weights to 0 first, under Rings.`}</p>`
        : html`<${Effect} plans=${plans} status=${status} />`}
      <${Commands} cluster=${cluster} rings=${rings} edits=${edits} />`}<//>`;
}

/** @type {(subject: Subject) => Step[]} */
export function removingByHand(subject) {
  const { cluster, machine, disk, local } = subject;
  const last = disk ? {
    title: 'Close the disk',
    done: local.answers && !bayOf(subject)?.serves,
    result: 'You can unmount it, and delete its directory.',
    body: html`<p>On ${machine.name}:</p><${Terminal} lines=${[command(cluster, 'disk', 'close', disk.name)]} />`,
  } : {
    title: 'Switch it off',
    body: html`<p>The console no longer asks this machine. If it still runs, stop it only after this has returned:</p>
      <${Terminal} lines=${[command(cluster, 'ring', 'wait', '--server', machine.address)]} />`,
  };
  return [
    { title: 'Take it out of all rings', done: hasLeft(subject), body: html`<${Removing} ...${subject} />` },
    settling(cluster),
    last,
  ];
}
