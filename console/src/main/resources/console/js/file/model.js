// @ts-check
// What the modules about files have in common.

/**
 * @typedef {{account: string, container: string}} Container
 * @typedef {Container & {folder: string, again: () => void, may: import('../page/rights.js').May}} Context the open
 *   folder; `again` loads it anew
 * @typedef {Container & {name: string, version?: string}} StoredFile without a version, the current one
 * @typedef {{name: string, folder?: boolean, bytes?: number}} Row
 * @typedef {{name: string, bytes: number, last_modified: string, version_id: string, is_latest: boolean}} Version
 * @typedef {{close: (answer?: unknown) => void}} Asked
 */

/** @type {(file: StoredFile, part: string) => import('../s3/client.js').Target} */
export const partOf = ({ account, container, name, version }, part) =>
  ({ account, bucket: container, key: name, query: { [part]: '', versionId: version } });
