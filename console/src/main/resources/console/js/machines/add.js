// @ts-check
// The steps that add a machine or a disk. A browser never gets a join token, which leads to the cluster's secrets.
import { html } from '../html.js';
import { quoted } from '../page/shell.js';
import { go } from '../place.js';
import { Terminal } from '../terminal.js';
import { shown } from '../words.js';
import { addingByHand } from './by-hand.js';
import { hasJoined, hostOf, isNew } from './model.js';
import { Awaited, command, goTo, Say, Steps } from './parts.js';
import { Move } from './plan.js';

/**
 * @import {Subject} from './model.js'
 * @import {Step} from './parts.js'
 * @typedef {Pick<Subject, 'cluster' | 'place'>} Context
 */

/** Its text is kept in the URL. @param {{label: string, place: Subject['place'], usual: string}} props */
function Field({ label, place, usual }) {
  /** @param {{target: HTMLInputElement}} event */
  const keep = event => go({ ...place, object: event.target.value }, true);
  return html`<label>${label}<input defaultValue=${place.object} placeholder=${usual} onInput=${keep}
    maxlength="253" autocapitalize="off" spellcheck=${false} /></label>`;
}

/** @param {Context} context */
const Invitation = ({ cluster }) => html`
  <p>Install Martlet on the new machine, and mount its disks under /srv/martlet.</p>
  <p>${cluster.installation === 'ALONE'
    ? `Then run this as root on the machine that serves now. It keeps its data, and gets TLS, which needs a restart.`
    : 'Then run this as root on any machine of the cluster:'}</p>
  <${Terminal} lines=${[command(cluster, 'cluster', cluster.installation === 'ALONE' ? 'init' : 'invite')]} />
  <p>It prints a line that begins with <span class="mono">martlet cluster join</span>. Run that on the new machine.</p>
  <p class="soft">The console cannot show that line: its token gives access to the cluster's secrets.</p>`;

/** @param {Context} context */
const Preparation = ({ place }) => html`<${Field} label="Address of the new machine" place=${place} usual="ADDRESS" />
  <p>Install it like the others, with their cluster.toml and, with TLS, a certificate. Mount its disks. Then,
    ${' '}as root there:</p>
  <${Terminal} lines=${['runuser -u martlet -- martlet ring pull',
    'runuser -u martlet -- martlet init-device /srv/martlet/*',
    'systemctl enable --now martlet-node martlet-proxy']} />`;

/** @type {(context: Context) => Step} */
export function joining({ cluster, place }) {
  const joined = cluster.machines.filter(hasJoined).map(one => one.name);
  return {
    title: 'Join the new machine',
    done: joined.length > 0,
    result: `Joined: ${joined.join(', ')}. If more are to come, join them now, so that no data moves twice.`,
    body: html`${cluster.installation === 'BY_HAND' ? html`<${Preparation} place=${place} />
        <p>Then, on a machine of the cluster:</p>
        <${Terminal} lines=${[command(cluster, 'cluster', 'adopt', '--machine', place.object ?? 'ADDRESS')]} />`
      : html`<${Invitation} cluster=${cluster} />`}<${Awaited}>the machine has joined<//>`,
  };
}

/** Beside the other disks. @param {Subject} subject */
function freePlace({ machine, local }) {
  let number = machine.disks.length + 1;
  while (machine.disks.some(one => one.name === `d${number}`)) number++;
  return `${local.disks[0]?.directory.replace(/[^/]*$/, '') || '/srv/martlet/'}d${number}`;
}

/** @type {(subject: Subject, added?: string[]) => Step} */
export function mounting(subject, added = subject.machine.disks.filter(isNew).map(one => one.name)) {
  const { cluster, machine, place } = subject, usual = freePlace(subject), directory = place.object ?? usual;
  return {
    title: `Mount the new disk on ${machine.name}`,
    done: added.length > 0,
    result: shown(`The machine has ${added.join(', ')} now.`),
    body: html`<${Field} label="Directory of the new disk" place=${place} usual=${usual} />
      <p>Format the disk, for example with mkfs.xfs, and give it a line in /etc/fstab. Then, as root there:</p>
      <${Terminal} lines=${[`mount --mkdir ${quoted(directory)}`, command(cluster, 'disk', 'add', directory)]} />
      <${Awaited}>the machine has the disk<//>`,
  };
}

/** @type {(context: Context) => Step} */
const moving = ({ cluster }) =>
  ({ title: 'Move data to it', body: html`<${Move} cluster=${cluster} onBegun=${() => goTo({}, 'apply')} />` });

export const Trial = () => html`<div class="move">
  <p>This is the cluster of <span class="mono">martlet up</span>, for trying. It takes no further machine or disk.</p>
  <p>This starts a server that can grow:</p><${Terminal} lines=${['martlet serve /srv/martlet/d1']} /></div>`;

/** @type {(context: Context) => Step[]} */
function machineByHand({ cluster, place }) {
  const host = place.object ?? '', like = cluster.machines[0];
  return addingByHand({ cluster, like, host, names: like.disks.map(one => one.name) },
    cluster.machines.some(one => hostOf(one.address) === host), html`<${Preparation} place=${place} />`);
}

/** @type {(subject: Subject) => Step[]} */
function diskByHand(subject) {
  const { cluster, machine, local, place } = subject, known = machine.disks.map(one => one.name);
  const spare = local.disks.filter(one => one.serves && !known.includes(one.name));
  const chosen = spare.length ? spare : local.disks.filter(one => one.directory === place.object);
  // Once the rings have it, only the URL says which disk was new.
  if (spare[0]?.directory && spare[0].directory !== place.object) {
    queueMicrotask(() => go({ ...place, object: spare[0].directory }, true));
  }
  const names = chosen.map(one => one.name);
  return [mounting(subject, names), ...addingByHand({ cluster, like: machine, names }, !spare.length)];
}

/** @param {Context} context */
export const AddMachine = context => html`<${Say} title="Add a machine" />
  ${context.cluster.installation === 'TRIAL' ? html`<${Trial} />` : html`
    <${Steps} steps=${context.cluster.record ? [joining(context), moving(context)] : machineByHand(context)} />`}`;

/** @param {Subject} subject */
export const AddDisk = subject => html`<${Say} title=${`Add a disk to ${subject.machine.name}`} />
  ${subject.cluster.installation === 'TRIAL' ? html`<${Trial} />` : html`
    <${Steps} steps=${subject.cluster.record ? [mounting(subject), moving(subject)] : diskByHand(subject)} />`}`;
