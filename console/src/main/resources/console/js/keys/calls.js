// @ts-check
// The API of access keys.
import { json } from '../page/json.js';

/**
 * @typedef {object} Key
 * @property {string} access_key_id
 * @property {string} user
 * @property {string} description
 * @property {boolean} [admin]
 * @property {string} created
 * @property {string | null} expires
 * @property {boolean} read_only
 * @property {string} [policy]
 * @property {string[]} [warnings]
 * @property {string | null} [last_used]
 * @property {boolean} [ended]
 * @property {boolean} [disabled]
 * @property {boolean} [user_disabled]
 * @property {boolean} [unreadable]
 *
 * @typedef {Key & {secret_access_key: string}} NewKey
 * @typedef {{keys: Key[], next?: string, max_life_seconds?: number}} Page
 * @typedef {{auth: string, s3?: string, region?: string}} Endpoints
 * @typedef {{user: string, operator: boolean, manages_cluster: boolean, owner: boolean, creates_buckets: boolean,
 *   external: boolean, endpoints: Endpoints}} Session
 */

/**
 * @param {string} of `account:user`, an account, or nothing for all accounts
 * @param {string} after
 * @returns {Promise<Page>}
 */
export const listKeys = (of, after) => json('GET', 'keys?' + new URLSearchParams({ of, after, limit: '200' }));

/** @type {(wanted: Partial<Key>) => Promise<NewKey>} */
export const createKey = wanted => json('POST', 'keys', wanted);

/** @param {Key} key */
export const revokeKey = key => json('DELETE', 'keys/' + encodeURIComponent(key.access_key_id));

/** Disables a key, or enables one that is disabled. @param {Key} key */
export const switchKey = key =>
  json('POST', `keys/${encodeURIComponent(key.access_key_id)}/${key.disabled ? 'enable' : 'disable'}`);
