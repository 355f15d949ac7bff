// @ts-check
// The admin API's operations on the cluster.
import { resume } from '../api.js';
import { json } from './json.js';

/** @typedef {Record<string, any>} Fields */

/** The pages have empty texts for what is absent. @param {Fields} fields */
const given = fields => Object.fromEntries(Object.entries(fields).filter(([, value]) => (value ?? '') !== ''));
/** @param {string} path @param {Fields} query */
const get = (path, query) => json('GET', `${path}?${new URLSearchParams(given(query))}`);
/** @param {string} path @param {Fields} fields */
const post = async (path, fields = {}) => await json('POST', path, given(fields)) ?? {};

export const clusterStatus = () => json('GET', 'cluster/status').catch(async fault => {
  // If it is the user who cannot be looked up, this throws what tells people the way out.
  if (fault.status === 503) await resume();
  throw fault;
});
export const lately = () => json('GET', 'cluster/history');
export const allAccounts = () => json('GET', 'usage');
export const someAccounts = () => get('usage', { sample: true });
/** @param {string} path */
export const where = path => get('cluster/where', { path });

/** @param {string} text */
export const recentLog = text => get('cluster/log', { text });
/** @param {string} server */
export const logLevels = server => get('cluster/log-levels', { server });
/** @param {Fields} order */
export const setLogLevel = order => post('cluster/log-levels', order);

export const listJobs = () => json('GET', 'jobs');
/** @param {string} act @param {Fields} order */
export const steerJob = (act, order) => post('jobs/' + act, order);
export const resumeReplication = () => post('cluster/resume-replication');

export const listMachines = () => json('GET', 'cluster/machines');
/** @param {string} machine */
export const listDisks = machine => get('cluster/disks', { machine });
/** @param {Fields} wish */
export const planFor = (wish = {}) => get('cluster/plan', wish);
/** @param {'mark' | 'apply'} act @param {Fields} order */
export const confirmPlan = (act, order) => post('cluster/' + act, order);

/** @param {string} name @param {string[]} weights */
export const ring = (name, weights) =>
  json('GET', 'cluster/ring?' + new URLSearchParams([['ring', name], ...weights.map(one => ['weights', one])]));
/** @param {Fields} order */
export const changeRing = order => post('cluster/ring', order);
export const pushRings = () => post('cluster/push-rings');
