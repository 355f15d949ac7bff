// Sends requests to the server. Only this module has the token; after a reload, it gets a new one.
import { shown } from './words.js';

const LONGEST_URL = 7000, LONGEST_FORM = 2 ** 21;
const RENEWAL_SECONDS = 300;
let session = null;
let renewal = 0;
const watchers = new Set();
// Tells the other tabs that the cookie has changed.
const tabs = new BroadcastChannel('martlet-session');
tabs.onmessage = () => resume().catch(() => {});

export const who = () => session;
export const onSession = watcher => { watchers.add(watcher); return () => watchers.delete(watcher); };

export class Refusal extends Error {
  constructor(status, message) { super(message); this.status = status; }
}

function enter(given, reason = '') {
  session = given;
  clearInterval(renewal);
  // Long before the token ends, because a laptop may sleep meanwhile, and a provider ends sessions that are idle.
  if (given) renewal = setInterval(() => resume().catch(() => {}), Math.min(RENEWAL_SECONDS, given.seconds + 5) * 1000);
  watchers.forEach(watcher => watcher(given, reason));
  return given;
}

export async function action(method, path, content, again = true) {
  check(content?.path ?? '');
  const headers = { 'X-Martlet-Console': '1' };
  if (session) headers['X-Auth-Token'] = session.token;
  let answer;
  try {
    answer = await fetch('api/' + path, { method, headers, body: content && JSON.stringify(content) });
  } catch {
    throw new Refusal(0, 'The server does not answer.');
  }
  // The session may be over.
  if (again && !path.startsWith('session/') && answer.status === 401) {
    await resume();
    return action(method, path, content, false);
  }
  const told = await answer.json().catch(() => ({}));
  if (!answer.ok) throw new Refusal(answer.status, told.error ?? inWords(answer.status));
  return told;
}

export const offers = () => action('GET', 'samples');
export async function signIn(user, key) {
  const given = await action('POST', 'session/start', { user, key });
  tabs.postMessage('');
  return enter(given);
}
export const shareLink = (path, until, inside) => action('POST', 'links', { path, until, shown: inside });
// When files of a container expire, in seconds since 1970; 0 is never.
export const expiries = async (path, names) => (await action('POST', 'expiries', { path, names })).dates;

// Leaves the page for that of an OpenID provider.
export async function signOn(provider) {
  const { url } = await action('POST', 'session/depart', { provider, page: new URL('.', location).href, place: location.hash });
  location.assign(url);
}

// Finds the session when the page has loaded. Fails only if the cluster cannot look up its user, or if the browser comes
// from a provider and is not let in.
export async function arrive() {
  const query = location.search.slice(1);
  if (!new URLSearchParams(query).has('state')) return resume().catch(fault => { if (fault.status === 503) throw fault; });
  history.replaceState(null, '', '.');
  try {
    const given = await action('POST', 'session/arrive', { query });
    if (given.place) location.hash = given.place;
    tabs.postMessage('');
    return enter(given);
  } catch (fault) {
    // With Back, a user who is signed in comes through the provider once more.
    return resume().catch(() => { throw fault; });
  }
}

// One at a time, in all tabs: a refresh token may work only once, and a late renewal would undo a sign-out.
const inTurn = send => navigator.locks?.request('martlet-session', send) ?? send();

export async function resume() {
  const given = await inTurn(() => action('POST', 'session/resume'));
  if (given.token) return enter(given);
  if (session) enter(null, 'Your session has ended. Sign in again.');
  throw new Refusal(401, inWords(401));
}

// Fails if this browser is still signed in.
export async function signOut() {
  const fault = await inTurn(() => action('POST', 'session/end')).then(() => null, caught => caught);
  // The server takes the cookie away even if it cannot record that. A proxy in front of it does not.
  if (fault && await action('POST', 'session/resume').then(given => given.token, () => true)) throw fault;
  tabs.postMessage('');
  enter(null, fault?.message);
}

// Encodes the slashes in a name, too: otherwise the browser would resolve "a/../b".
export const pathOf = (account, container, object) =>
  '/v1/' + encodeURIComponent(account) + (container === undefined ? '' : '/' + encodeURIComponent(container))
  + (object === undefined ? '' : '/' + encodeURIComponent(object));

// Refuses "." and "..". Browsers resolve them even if they are encoded, so a request for an object ".." would reach its
// container.
export function check(path) {
  if (path.split('?')[0].split('/').some(part => /^(\.|%2e){1,2}$/i.test(part))) {
    throw new Refusal(400, 'Browsers cannot ask for “.” or “..”. Use another client for it.');
  }
}

export const REMEDY = 'An owner of the account can give you the right, or change the bucket policy that denies it.';
export const forbidden = what => new Refusal(403, `You may not ${what}. ${REMEDY}`);

// For `catch`: says what was refused, unless the server has given its own reason.
export const ifForbidden = what => fault => { throw fault.message === inWords(403) ? forbidden(what) : fault; };

export function inWords(status) {
  switch (status) {
    case 0: return 'The server does not answer.';
    case 401: return 'You were signed out.';
    case 403: return forbidden('do this').message;
    case 404: return 'This no longer exists.';
    case 409: return 'The server refuses this, because it conflicts with existing data.';
    case 413: return 'This is more than the quota allows.';
    case 422: return 'The stored content differs from the file.';
    case 429: case 498: return 'These were too many requests. Try again in a moment.';
    case 500: case 502: case 504: return `The server has failed (${status}). Try again in a moment.`;
    case 503: return 'Too few storage servers answer. Try again in a moment.';
    case 507: return 'The disks are full.';
    default: return `The server refuses this (${status}).`;
  }
}

// The header by which the server says that it lacks the key of a file, and its values in words.
export const KEY_PROBLEM = 'x-encryption-problem';
export function keyProblem(value) {
  switch (value) {
    case 'customer-key': return 'The file is encrypted with its uploader’s own key (SSE-C). Only an S3 client with that key can read it.';
    case 'key-unavailable': return 'The encryption key is not available at the moment. If this lasts, ask an operator to check the key manager.';
    case 'key-lost': return 'The encryption key is lost or was destroyed. An operator can find out more.';
    default: return '';
  }
}

// Sends a request to the API. Throws an error with a message if the request fails with a status that is not expected.
/** @type {(method: string, path: string, options?: RequestInit & {expect?: number[]}, again?: boolean) => Promise<Response>} */
export async function ask(method, path, { headers = {}, body, expect = [], signal, redirect } = {}, again = true) {
  check(path);
  // With `no-store`, the browser sends a Cache-Control of its own, which a change would store with the file.
  const cache = method === 'GET' || method === 'HEAD' ? 'no-store' : 'default';
  let answer;
  try {
    answer = await fetch(path.slice(1), { method, body, signal, redirect, cache, headers: { 'X-Auth-Token': session?.token ?? '', ...headers } });
  } catch (fault) {
    if (fault.name === 'AbortError') throw fault;
    throw new Refusal(0, inWords(0));
  }
  if (answer.status === 401 && again && typeof body !== 'object') {
    await resume();
    return ask(method, path, { headers, body, expect, signal, redirect }, false);
  }
  if (!answer.ok && !expect.includes(answer.status)) throw new Refusal(answer.status, await reason(answer) || inWords(answer.status));
  return answer;
}

// The server's own sentence, for refusals that can have many reasons.
async function reason(answer) {
  if (answer.headers.has(KEY_PROBLEM)) return keyProblem(answer.headers.get(KEY_PROBLEM));
  if (![400, 403, 409, 501].includes(answer.status) || !answer.headers.get('content-type')?.startsWith('text/plain')) return '';
  return shown((await answer.text().catch(() => '')).trim());
}

export async function list(path, query, signal) {
  const answer = await ask('GET', `${path}?format=json&${new URLSearchParams(query)}`, { signal });
  return { headers: answer.headers, rows: answer.status === 204 ? [] : await answer.json() };
}

// Gets a URL that the browser can open without a token, to save, show or play a file.
export async function ticket(path) {
  return (await action('POST', 'tickets', { path })).url;
}

// Browsers treat header fields as bytes. The server expects UTF-8 in them.
export const toField = text => String.fromCharCode(...new TextEncoder().encode(text));
export function fromField(value) {
  try {
    return new TextDecoder('utf-8', { fatal: true }).decode(Uint8Array.from(value, c => c.charCodeAt(0)));
  } catch {
    return value;
  }
}

export async function save(path, version) {
  const query = version ? '?version-id=' + encodeURIComponent(version) : '';
  // Of a download, the browser would only say that it has failed.
  await ask('HEAD', path + query);
  saveFrom(await ticket(path) + query);
}

// Saves files and folders of one folder as a ZIP.
export async function saveZip(account, container, folder, names) {
  const { url } = await action('POST', 'tickets', { path: pathOf(account, container, folder), zip: true });
  const query = names.map(name => '&only=' + encodeURIComponent(name.slice(folder.length))).join('');
  if (url.length + query.length > LONGEST_URL) return saveByForm(url, query);
  const { status } = await fetch(url + query, { method: 'HEAD' }).catch(() => ({ status: 0 }));
  if (status === 413) throw new Refusal(413, 'These are more than 100,000 files. Choose fewer, or use a program such as rclone.');
  if (status !== 200) throw new Refusal(status, inWords(status));
  saveFrom(url + query);
}

// The response goes to a new tab, which closes when the download begins, or shows why it cannot.
function saveByForm(action, query) {
  if (String(new URLSearchParams({ query })).length > LONGEST_FORM) throw new Refusal(414, 'These names are too long for one download. Choose their folder, or fewer files.');
  const form = Object.assign(document.createElement('form'), { method: 'POST', action, target: '_blank' });
  form.append(Object.assign(document.createElement('input'), { type: 'hidden', name: 'query', value: query }));
  document.body.append(form);
  form.submit();
  form.remove();
}

function saveFrom(url) {
  const link = document.createElement('a');
  link.href = url;
  link.download = '';
  document.body.append(link);
  link.click();
  link.remove();
}
