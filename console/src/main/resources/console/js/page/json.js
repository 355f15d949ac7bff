// @ts-check
// Calls the proxy's JSON API, whose refusals say in their text what is wrong.
import { ask, inWords, Refusal } from '../api.js';
import { shown } from '../words.js';

const EXPLAINED = [400, 403, 404, 409, 412, 413, 429, 501, 503];

/**
 * @param {string} method
 * @param {string} path below /api/v1/
 * @param {unknown} [content] a string is sent as it is
 * @param {Record<string, string>} [headers]
 * @returns {Promise<any>} null for an empty response
 */
export function json(method, path, content, headers = {}) {
  const body = typeof content === 'string' ? content : JSON.stringify(content);
  return explained(method, '/api/v1/' + path, { body, headers });
}

/**
 * The same for any path.
 * @type {(method: string, url: string, options: {body?: string, headers: Record<string, string>}) => Promise<any>}
 */
export async function explained(method, url, options) {
  const response = await ask(method, url, { ...options, expect: EXPLAINED });
  const text = (await response.text()).trim();
  if (response.ok) return text ? JSON.parse(text) : null;
  const type = response.headers.get('content-type') ?? '';
  const sentence =
    type.startsWith('application/json') ? JSON.parse(text).message : type.startsWith('text/plain') && text;
  throw new Refusal(response.status, sentence ? shown(sentence.replaceAll('\n', ' ')) : inWords(response.status));
}
