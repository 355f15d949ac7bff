// @ts-check
// Calls the S3 API with the token of the session.
import { ask, inWords, pathOf, Refusal } from '../api.js';
import { md5 } from '../digest.js';
import { shown } from '../words.js';
import { parse, textOf } from './xml.js';

/**
 * @typedef {object} Target
 * @property {string} account
 * @property {string} bucket
 * @property {string} [key]
 * @property {string | Record<string, string | number | undefined>} [query] a string is sent as it is
 */

const EXPLAINED = [400, 403, 404, 405, 409, 411, 412, 413, 416, 500, 501, 503];

export class S3Refusal extends Refusal {
  /**
   * @param {number} status
   * @param {string} code S3's error code; empty if the request did not reach that API, as when it is turned off
   * @param {string} message
   */
  constructor(status, code, message) {
    const saysNothing = /^(Access Denied\.?)?$/.test(message);
    super(status, saysNothing ? inWords(status) : shown(message.replaceAll('\n', ' ')));
    this.code = code;
  }
}

/** @param {Target} target */
export function urlOf({ account, bucket, key, query = '' }) {
  const search = typeof query === 'string' ? query : Object.entries(query)
    .flatMap(([name, value]) => (value === undefined ? [] : `${name}=${encodeURIComponent(value)}`)).join('&');
  return pathOf(account, bucket, key).replace('/v1/', '/s3/') + (search && '?' + search);
}

/** @param {string} body */
async function contentMd5(body) {
  const hex = String(await md5(new Blob([body])));
  return btoa(hex.replace(/../g, byte => String.fromCharCode(parseInt(byte, 16))));
}

/** @type {(response: {status: number, headers: Headers}, text: string) => S3Refusal} */
export function refusalOf({ status, headers }, text) {
  const type = headers.get('content-type') ?? '';
  if (!text || !type.includes('/xml')) return new S3Refusal(status, '', type.includes('/plain') ? text.trim() : '');
  const error = parse(text), message = textOf(error, 'Message');
  // S3's messages leave it to further elements to say which value is wrong.
  const value = ['TagValue', 'TagKey', 'ArgumentValue'].map(name => textOf(error, name)).find(Boolean);
  const which = value && !message.includes(value) ? ` (“${value}”)` : '';
  return new S3Refusal(status, textOf(error, 'Code'), message + which);
}

/**
 * @param {string} method
 * @param {Target} target
 * @param {{headers?: Record<string, string>, body?: string, absent?: string[], signal?: AbortSignal}} options
 * @returns {Promise<{text: string, headers: Headers} | null>} null for an error code in `absent`
 */
export async function s3(method, target, { headers = {}, body, absent = [], signal } = {}) {
  const sent = body ? { 'Content-MD5': await contentMd5(body), ...headers } : headers;
  const response = await ask(method, urlOf(target), { headers: sent, body, signal, expect: EXPLAINED });
  const text = await response.text();
  if (response.ok) return { text, headers: response.headers };
  const refusal = refusalOf(response, text);
  if (absent.includes(refusal.code)) return null;
  throw refusal;
}

/**
 * Gets a document that is always there.
 * @param {Target} target
 * @param {AbortSignal} [signal]
 */
export const documentOf = async (target, signal) => parse((await s3('GET', target, { signal }))?.text ?? '');

/**
 * Gets the document of a change. If the change takes long, its response begins with 200 even if it then fails.
 * @param {string} method
 * @param {Target} target
 * @param {{headers?: Record<string, string>, body?: string, signal?: AbortSignal}} options
 */
export async function resultOf(method, target, options) {
  const result = parse((await s3(method, target, options))?.text ?? ''), code = textOf(result, 'Code');
  if (result.name !== 'Error') return result;
  const mayPass = ['InternalError', 'ServiceUnavailable', 'SlowDown'].includes(code);
  throw new S3Refusal(mayPass ? 503 : 400, code, textOf(result, 'Message'));
}
