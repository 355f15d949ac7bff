// @ts-check
// Asks for the state of the cluster again and again, as long as somebody can see the page.
import { useEffect } from 'preact/hooks';
import { clusterStatus } from '../page/operations.js';
import { useLoaded } from '../page/loaded.js';

/**
 * The parts of `martlet status --json` that these pages use.
 * @typedef {{node: string, device: string, state: string, reason: string | null}} Placed
 * @typedef {Placed & {zone: number, objects: number, bytes: number, errors: number, quarantined: number,
 *   waiting: number, queued: number, sync_millis: number | null, last_audit: string | null, last_pass: string | null,
 *   disk: {size_bytes: number, free_bytes: number, fill: number} | null}} Device
 * @typedef {{address: string, services: string[], reachable: boolean, fault: string | null, version: string | null,
 *   uptime_seconds: number | null}} Server
 * @typedef {{kind: string, level: 'CRITICAL' | 'WARNING' | 'NOTE', about: string, problem: string, advice: string,
 *   command: string | null, local_command: string | null}} Warning
 * @typedef {{of: string, count: number, fragments: number, replicas: number, bodies: string, records: string}} Failure
 * @typedef {{policy: number, name: string, scheme: string | null, needed: number, total: number, fewest: number,
 *   text: string, fragments: number, fragment_bytes: number, bodies: number[], repair: {text: string},
 *   failures: Failure[]}} Erasure
 * @typedef {object} Status
 * @property {string} time
 * @property {Warning[]} warnings
 * @property {Server[]} nodes
 * @property {Device[]} devices
 * @property {Placed[]} listing_devices
 * @property {{ring: string, version: number, settled: boolean, lagging: {node: string}[]}[]} rings
 * @property {{now: string, later: string, policies: {online: number[]}[]}} copies
 * @property {{policies: {policy: number, replicas: number, stored_bytes: number, coded_bytes: number}[]}} capacity
 * @property {Erasure[]} erasure
 * @property {{text: string, done: number, left: number}} remaining
 */

/**
 * @template T
 * @param {() => Promise<T>} load
 * @param {number} seconds from a response to the next request
 * @param {unknown[]} deps
 */
export function usePolled(load, seconds, deps = []) {
  const state = useLoaded(load, deps), begun = state.value !== undefined || state.fault !== '';
  useEffect(() => {
    let timer = 0, over = !begun;
    const later = () => {
      if (over) return;
      timer = setTimeout(() => (document.hidden ? later() : state.reload().then(later)), seconds * 1000);
    };
    later();
    return () => { over = true; clearTimeout(timer); };
  }, [begun, seconds]);
  return state;
}

/** Why a disk that is away must be kept; empty if all data can be read without it. @param {Status} status */
export function whatIsAway({ copies, erasure }) {
  if (copies.policies.some(policy => policy.online[0] > 0)) return 'Some objects have no replica online.';
  return erasure.some(policy => policy.fewest < policy.needed) ? 'Some objects have too few fragments online.' : '';
}

/** @type {Set<(status: Status) => void>} */
export const watchers = new Set();

/** @param {number} seconds */
export const useStatus = seconds => usePolled(async () => {
  /** @type {Status} */
  const status = await clusterStatus();
  watchers.forEach(watcher => watcher(status));
  return status;
}, seconds);
