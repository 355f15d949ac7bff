// @ts-check
// What other weights would do to the rings, for all of them together.
import { ring as ask } from '../page/operations.js';
import { html } from '../html.js';
import { useLoaded } from '../page/loaded.js';
import { lasting, sizeText } from '../words.js';
import { machineAt, percent } from './model.js';
import { Facts } from './parts.js';
import { duration } from './plan.js';

/**
 * @import {Status} from './status.js'
 * @typedef {{id: number, node: string, device: string, region: number, zone: number, weight: number,
 *   new_weight: number, copies: number, planned: number}} RingDevice
 * @typedef {{ring: string, version: number, partitions: number, copies: number, moving: number, later: number,
 *   wait_seconds: number, dispersion: number, planned_dispersion: number, devices: RingDevice[], commands: string[],
 *   bytes_per_second: number, obstacle: string | null, cost: {busiest: number, outage: string} | null,
 *   weights: string[]}} RingPlan
 */

/** @type {Promise<unknown>} */
let queue = Promise.resolve();

/** The server makes one plan at a time. @type {(name: string, weights: string[]) => Promise<RingPlan>} */
function planOf(name, weights) {
  const plan = queue.then(async () => ({ ...await ask(name, weights), weights }));
  queue = plan.catch(() => {});
  return plan;
}

/** The rings as they are, those of objects first. @type {(names: string[]) => Promise<RingPlan[]>} */
export const ringsOf = names => Promise.all(names
  .toSorted((a, b) => Number(b.startsWith('object')) - Number(a.startsWith('object'))).map(name => planOf(name, [])));

/** @param {Status} status */
export const useRings = status => useLoaded(() => ringsOf(status.rings.map(one => one.ring)));

/** @type {(rings: RingPlan[], weightOf: (device: RingDevice) => number) => Promise<RingPlan[]>} */
export const reweighted = (rings, weightOf) => Promise.all(rings.flatMap(({ ring, devices }) => {
  const changed = devices.filter(one => weightOf(one) !== one.weight);
  return changed.length ? [planOf(ring, changed.map(one => `${one.id}:${Number(weightOf(one).toFixed(6))}`))] : [];
}));

/** The same for the devices of one disk. @type {(status: Status, device: RingDevice) => string} */
export const diskKey = (status, { node, device }) => `${machineAt(status, node)}/${device}`;

/** Only the servers of objects tell how much they store. @type {(plan: RingPlan, status: Status) => number} */
function partitionBytes({ ring, partitions }, { capacity, erasure }) {
  const [, kind, index = '0'] = /^(object|fragments)(?:-(\d+))?$/.exec(ring) ?? [];
  const policy = capacity.policies.find(one => kind && one.policy === +index);
  const coded = erasure.find(one => one.scheme && one.policy === +index);
  if (!policy || !coded) return (policy?.stored_bytes ?? 0) / partitions;
  const bytes = kind === 'object' ? policy.stored_bytes - policy.coded_bytes : policy.coded_bytes / coded.needed;
  return bytes / partitions;
}

/** @type {(plans: RingPlan[], part: (plan: RingPlan) => number) => number} */
const sum = (plans, part) => plans.reduce((all, plan) => all + part(plan), 0);

/** The bytes that belong on a disk. @type {(rings: RingPlan[], status: Status, key: string, then?: true) => number} */
export const shareOf = (rings, status, key, then) => sum(rings, ring => partitionBytes(ring, status)
  * (ring.devices.find(one => `${one.node}/${one.device}` === key)?.[then ? 'planned' : 'copies'] ?? 0));

/** @type {(plans: RingPlan[], status: Status) => string | false} */
function fullest(plans, status) {
  const fills = status.devices.flatMap(({ node, device, disk }) => {
    const key = `${node}/${device}`, more = shareOf(plans, status, key, true) - shareOf(plans, status, key);
    return disk ? [[disk.fill, disk.fill + more / disk.size_bytes]] : [];
  });
  const [now, then] = [0, 1].map(at => percent(Math.max(...fills.map(fill => fill[at]))));
  return fills.length > 0 && (now === then ? `stays ${now} full` : `goes from ${now} to ${then}`);
}

/** @param {{plans: RingPlan[], status: Status}} props */
export function Effect({ plans, status }) {
  const moving = plans.filter(plan => plan.moving), waits = plans.some(plan => plan.later);
  if (!moving.length) {
    return html`<p>${waits ? `Nothing can move now, because these partitions moved a short while ago. They can move
      again in ${lasting(Math.max(...plans.map(plan => plan.wait_seconds)))}.` : 'This moves nothing.'}</p>`;
  }
  const bytes = sum(plans, plan => plan.moving * partitionBytes(plan, status));
  const seconds = sum(plans, plan => (plan.cost?.busiest ?? 0) * partitionBytes(plan, status) / plan.bytes_per_second);
  const close = plans.find(plan => plan.planned_dispersion > plan.dispersion + 0.05);
  const outages = [...new Set(moving.map(plan => plan.cost?.outage))];
  return html`<${Facts} rows=${{
    'Replicas that move': plans.map(plan => `${plan.ring}: ${percent(plan.moving / plan.copies)}`).join(', '),
    'To copy': bytes > 0 && `about ${sizeText(bytes)}`,
    Time: `${duration(seconds)}, and the time for listings; longer while clients keep the machines busy`,
    Later: waits && 'The rest needs another change: of each partition, one replica moves at a time.',
    'The fullest disk': bytes > 0 && fullest(plans, status),
    Meanwhile: `${status.copies.now} ${status.copies.later}`,
    'If one machine stops later': outages.length === 1 ? outages[0]
      : moving.map(plan => html`<p>${plan.ring}: ${plan.cost?.outage}</p>`),
    Dispersion: close && `${percent(close.planned_dispersion / 100)} of the replicas will be closer together than they
      could be, because the other disks have too little weight.`,
  }} />`;
}
