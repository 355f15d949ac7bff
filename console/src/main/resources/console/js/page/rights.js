// @ts-check
// What the user may do, so that pages offer nothing that the server can only refuse. The server still decides.
import { createContext } from 'preact';
import { useContext } from 'preact/hooks';
import { who } from '../api.js';

/**
 * @typedef {'own' | 'write' | 'delete' | 'abort' | 'tag' | 'acl' | 'lock' | 'delete-versions' | 'delete-bucket'
 *   | 'configure'} Kind a word of `X-Container-Denied`
 * @typedef {(kind: Kind) => boolean} May false for what the user can never do in a bucket
 */

export const managesCluster = () => Boolean(who()?.manages_cluster);

/** @param {string} account its name in URLs */
export const ownsAccount = account => managesCluster() || (Boolean(who()?.owner) && who().account === account);

/** @type {May} */
export const ANYTHING = () => true;

/** @type {(headers: Headers) => May} from the response to a request for a bucket with `details` */
export function rightsIn(headers) {
  const denied = (headers.get('x-container-denied') ?? '').split(',');
  return kind => !denied.includes(kind);
}

/** A copy can go to another bucket, of which a read-only operator has none. @param {May} may */
export const mayCopy = may => may('write') || !who()?.operator || Boolean(who().creates_buckets);

/** Gives the rights in a bucket to the components below it. */
export const BucketRights = createContext(ANYTHING);

export const useMay = () => useContext(BucketRights);
