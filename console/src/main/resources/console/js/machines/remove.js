// @ts-check
// The steps that remove a machine or a disk, with or without a successor.
import { html } from '../html.js';
import { quoted } from '../page/shell.js';
import { Terminal } from '../terminal.js';
import { joining, mounting, Trial } from './add.js';
import { removingByHand } from './by-hand.js';
import { bayOf, hasLeft, isDead, isLeaving, nameOf } from './model.js';
import { Awaited, command, goTo, linkTo, Say, Steps } from './parts.js';
import { Move } from './plan.js';

/**
 * @import {Subject} from './model.js'
 * @import {Step} from './parts.js'
 * @import {Wish} from './plan.js'
 */

/** @type {(subject: Subject, act: Wish['act']) => Wish} */
const wishOf = ({ machine, disk }, act) => ({ act, machine: machine.address, disk: disk?.name ?? '' });

/** @type {(subject: Subject) => Step} */
function leaving(subject) {
  const { cluster, machine, disk } = subject, dead = isDead(subject), presence = (disk ?? machine).recorded?.presence;
  const inRings = (disk ? [disk] : machine.disks).some(one => one.recorded?.in_rings);
  const isOpen = presence === 'staying' || (presence === 'draining' && dead && inRings);
  return {
    title: `Move the data off ${disk ? `disk ${disk.name}` : machine.name}`,
    done: hasLeft(subject),
    result: 'It is not in the cluster any more.',
    body: html`${isOpen && html`<p>${dead ? `It is out of service, so this plan gives it up for good, and copies its
        data from the other replicas. If you can, bring it back instead.`
        : 'It hands over its data, and must keep running until that is done.'}</p>`}
      <${Move} cluster=${cluster} wish=${isOpen ? wishOf(subject, dead ? 'drop' : 'drain') : undefined}
        onBegun=${() => goTo(subject, 'remove')} />
      ${presence !== 'staying' && inRings && html`<p><a href=${linkTo(subject, 'keep')}>Keep it after all</a></p>`}`,
  };
}

/** @type {(subject: Subject) => Step} */
function takingOut(subject) {
  const { cluster, machine, disk, local } = subject, bay = bayOf(subject);
  if (!disk) {
    return {
      title: `Switch off ${machine.name}`,
      body: html`<p>Send it no more clients. If it still runs, as root there:</p>
        <${Terminal} lines=${['systemctl disable --now '
          + (cluster.installation === 'BY_HAND' ? 'martlet-node martlet-proxy' : 'martlet')]} />
        <p>It still has the cluster's secrets. Erase its home and its disks before it is used again.</p>`,
    };
  }
  const directory = quoted(bay?.directory || 'DIRECTORY');
  return {
    title: `Take disk ${disk.name} out`,
    done: local.answers && !bay,
    result: 'The machine has let go of it. Delete its line in /etc/fstab.',
    body: html`<p>As root on ${machine.name}:</p>
      <${Terminal} lines=${[command(cluster, 'disk', 'remove', disk.name), `umount ${directory}`,
        ...(cluster.installation === 'BY_HAND' ? [`rmdir ${directory}`] : [])]} />
      <${Awaited}>the machine has let go of the disk<//>`,
  };
}

/** @param {Subject & {wasSeen: boolean}} subject */
export function Remove(subject) {
  const { cluster, machine, disk } = subject, title = `Remove ${nameOf(subject)}`;
  if (!hasLeft(subject) && (disk ? machine.disks : cluster.machines).length === 1) {
    return html`<${Say} title=${title}>${disk
      ? html`It is the machine's only disk. <a href=${linkTo(subject, 'replace')}>Replace it</a>${
        cluster.machines.length > 1 && html`, or <a href=${linkTo({ machine }, 'remove')}>remove the machine</a>`}.`
      : html`It is the only one. <a href=${linkTo({}, 'add')}>Add a machine</a> first.`}<//>`;
  }
  const steps = cluster.record ? [leaving(subject), takingOut(subject)] : removingByHand(subject);
  if (subject.wasSeen) return html`<${Say} title=${title} /><${Steps} steps=${steps} />`;
  // The cluster forgets a machine that has left. After a reload, its operator still needs the last step.
  return html`<${Say} title=${`The cluster has no ${nameOf(subject)}.`}>
      Check the name. ${disk ? 'It may have been removed already.' : 'If you have just removed it, this is left to do.'}
    <//>${!disk && html`<${Steps} steps=${steps.filter(step => !step.done)} />`}`;
}

/** One plan adds the new one and removes the old one. @param {Subject} subject */
export function Swap(subject) {
  const { cluster, machine, disk } = subject, title = `Replace ${nameOf(subject)}`;
  if (cluster.installation === 'TRIAL') return html`<${Say} title=${title} /><${Trial} />`;
  if (!cluster.record) {
    return html`<${Say} title=${title}>First <a href=${linkTo(disk ? { machine } : {}, 'add')}>add the new one</a>,
      ${' '}then <a href=${linkTo(subject, 'remove')}>remove this one</a>.<//>`;
  }
  return html`<${Say} title=${title}>${disk ? 'The new disk needs a free bay.'
      : 'The new machine needs another address. To reuse this one, remove the machine first.'}<//>
    <${Steps} steps=${[disk ? mounting(subject) : joining(subject), leaving(subject), takingOut(subject)]} />`;
}

/** @param {Subject} subject */
export const Keep = subject => html`<${Say} title=${`Keep ${nameOf(subject)}`}>
    ${isLeaving(subject) ? 'This takes its removal back.' : 'No removal of it is pending.'}<//>
  ${isLeaving(subject) && html`
    <${Move} cluster=${subject.cluster} wish=${wishOf(subject, 'keep')} onBegun=${() => goTo({}, 'apply')} />`}`;
