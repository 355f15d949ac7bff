// @ts-check
// The operations on a bucket's past, and their results in words.
import { json } from '../page/json.js';

/**
 * @typedef {{account: string, bucket: string}} Target
 * @typedef {{name: string, outcome: string, reason: string}} Step
 * @typedef {{steps: Step[], examined: number, next?: string}} Steps
 * @typedef {{to: string, prefix: string, undoes: number | null, user: string}} Order
 * @typedef {{number: number, order: Order, state: string, begun: string, ended: string | null, note: string,
 *   progress: {tally: Record<string, number>}}} Restore
 * @typedef {{restores: Restore[], lifecycle: string, removals_known_since: string}} Overview
 */

/** @type {(target: Target, path: string, query?: Record<string, string>) => string} */
const url = ({ account, bucket }, path, query) =>
  `buckets/${path}?${new URLSearchParams({ account, bucket, ...query })}`;

/** @type {(target: Target, path: string, query?: Record<string, string>) => Promise<any>} */
export const get = (target, path, query) => json('GET', url(target, path, query));

/** @type {(target: Target, path: string, content?: object) => Promise<any>} */
export const post = (target, path, content) => json('POST', url(target, path), content);

/** @type {Record<string, string>} */
export const OUTCOMES = {
  reverted: 'reverted',
  undeleted: 'undeleted',
  hidden: 'hidden',
  gone: 'left (the version was removed)',
  changed: 'left (changed since)',
  failed: 'failed',
};

/** @param {Record<string, number>} tally */
export const tallyText = tally => Object.entries(OUTCOMES).filter(([outcome]) => tally[outcome] > 0)
  .map(([outcome, words]) => `${tally[outcome].toLocaleString()} ${words}`).join(', ') || 'no change';
