// @ts-check
// Machines and disks, from the cluster's record and the devices of its rings. A disk is one thing here, though it is
// a device in each ring.

/**
 * @import {Device, Placed, Server, Status} from './status.js'
 * @typedef {'staying' | 'draining' | 'lost'} Presence
 * @typedef {{name: string, bytes: number, presence: Presence, in_rings: boolean, share: number}} RecordedDisk
 * @typedef {{name: string, address: string, zone: string, region?: string, presence: Presence,
 *   disks: RecordedDisk[]}} Member
 * @typedef {{by: string, started_millis: number, state: 'RUNNING' | 'DONE' | 'STOPPED', changes: string[],
 *   reasons: string[],
 *   figures: Record<'step' | 'steps' | 'copied' | 'bytes' | 'partitions' | 'seconds_left', number>}} Progress
 * @typedef {{installation: 'TRIAL' | 'BY_HAND' | 'ALONE' | 'MEMBER', cluster_file: string, builders: string | null,
 *   record: {revision: number, machines: Member[], pending: string[]} | null, progress: Progress | null}} Overview
 * @typedef {{name: string, recorded?: RecordedDisk, objects?: Device, devices: Placed[]}} Disk
 * @typedef {{address: string, name: string, recorded?: Member, server?: Server, disks: Disk[]}} Machine
 * @typedef {Overview & {status: Status, machines: Machine[], reload: () => Promise<void>}} Cluster
 * @typedef {{name: string, directory: string, serves: boolean, filled: boolean}} Bay
 * @typedef {object} Subject what a page is about
 * @property {Cluster} cluster
 * @property {Machine} machine also one that has left
 * @property {Disk} [disk] likewise
 * @property {{answers: boolean, disks: Bay[]}} local what the machine itself says now
 * @property {import('../page/menu.js').Place} place
 */

/** @type {Record<string, string>} */
const STATES = {
  low_space: 'nearly full', hung: 'hangs', no_answer: 'does not answer', not_mounted: 'not mounted',
  opening: 'being opened', refused: 'offline', unknown: 'not known',
};
const LEAVING = { draining: 'leaving', lost: 'given up' };

/** @param {Placed} device */
export const works = device => ['online', 'low_space', 'full'].includes(device.state);

/** @param {Placed} device */
export const stateOf = device => STATES[device.state] ?? device.state;

/** @param {string} address */
export const hostOf = address => address.replace(/:\d+$/, '');

/** @type {(a: string, b: string) => number} */
export const inOrder = (a, b) => a.localeCompare(b, 'en', { numeric: true });

/** @param {number} part */
export const percent = part => `${(part * 100).toLocaleString(undefined, { maximumFractionDigits: 1 })}\u00a0%`;

/** @param {Server} server */
const addressesOf = server => server.services.map(one => `${hostOf(server.address)}:${one.split(' ')[1]}`);

/** @type {(status: Status, address: string) => Server | undefined} */
const serverAt = (status, address) => status.nodes.find(one => addressesOf(one).includes(address));

/**
 * The address that stands for the machine of a server: that of the object server in its process, or on its host.
 * @type {(status: Status, address: string) => string}
 */
export function machineAt(status, address) {
  const server = serverAt(status, address), process = server ? addressesOf(server) : [address];
  const all = [...status.devices, ...status.listing_devices];
  return (status.devices.find(one => process.includes(one.node))
    ?? all.find(one => hostOf(one.node) === hostOf(address)))?.node ?? address;
}

/** @type {(status: Status, address: string) => Machine} */
export const bareMachine = (status, address) =>
  ({ address, name: address.replace(/:6200$/, ''), server: serverAt(status, address), disks: [] });

/**
 * In the order of their names. The record is newer than the status, so it decides what there is.
 * @type {(status: Status, record: Overview['record']) => Machine[]}
 */
export function machinesOf(status, record) {
  const all = [...status.devices, ...status.listing_devices];
  const homes = new Map([...new Set(all.map(one => one.node))].map(node => [node, machineAt(status, node)]));
  const addresses = record?.machines.map(one => one.address) ?? [...new Set(homes.values())];
  return addresses.sort(inOrder).map(address => {
    const recorded = record?.machines.find(one => one.address === address);
    const own = all.filter(one => homes.get(one.node) === address);
    const names = recorded?.disks.map(one => one.name) ?? [...new Set(own.map(one => one.device))];
    const disks = names.sort(inOrder).map(name => ({
      name,
      recorded: recorded?.disks.find(one => one.name === name),
      objects: status.devices.find(one => one.node === address && one.device === name),
      devices: own.filter(one => one.device === name),
    }));
    return { ...bareMachine(status, address), recorded, disks };
  });
}

/** @param {Disk} disk */
export const isNew = ({ recorded }) => recorded?.presence === 'staying' && !recorded.in_rings;

/** @param {Machine} machine */
export const hasJoined = machine => machine.disks.length > 0 && machine.disks.every(isNew);

/** The device that shows a disk to be out of service. @param {Disk} disk */
export const failureOf = disk => (disk.objects && disk.objects.state !== 'online' ? [disk.objects] : disk.devices)
  .find(one => !works(one) && !['unknown', 'opening'].includes(one.state));

/** @param {Disk} disk */
export function diskState(disk) {
  const presence = disk.recorded?.presence ?? 'staying', device = failureOf(disk) ?? disk.devices[0];
  if (presence !== 'staying') return LEAVING[presence];
  return isNew(disk) || !device ? 'new' : stateOf(device);
}

/** @param {Machine} machine */
export function machineState(machine) {
  const presence = machine.recorded?.presence ?? 'staying';
  if (presence !== 'staying') return LEAVING[presence];
  if (machine.server?.reachable === false) return 'does not answer';
  return hasJoined(machine) || !machine.server ? 'new' : 'up';
}

/** @param {Subject} subject */
export const bayOf = ({ local, disk }) => local.disks.find(one => one.name === disk?.name);

/** @param {Subject} subject */
export function isDead(subject) {
  const { disk, local } = subject;
  return disk ? !bayOf(subject)?.serves && !(disk.objects && works(disk.objects)) : !local.answers;
}

/** @param {Subject} subject */
export const hasLeft = ({ cluster, machine, disk }) =>
  !(disk ? machine.disks.includes(disk) : cluster.machines.includes(machine));

/** @param {Subject} subject */
export const isLeaving = ({ machine, disk }) => ((disk ?? machine).recorded?.presence ?? 'staying') !== 'staying';

/** @param {Pick<Subject, 'machine' | 'disk'>} subject */
export const nameOf = ({ machine, disk }) =>
  (disk ? `disk ${disk.name} of ${machine.name}` : `machine ${machine.name}`);

/** @param {Status} status */
export const isSettled = status => status.rings.every(ring => ring.settled && !ring.lagging.length);
