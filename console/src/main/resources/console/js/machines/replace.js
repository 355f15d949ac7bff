// @ts-check
// The steps that put an empty disk in the place of a dead one. No ring changes.
import { html } from '../html.js';
import { quoted } from '../page/shell.js';
import { Terminal } from '../terminal.js';
import { sizeText } from '../words.js';
import { bayOf, nameOf } from './model.js';
import { Awaited, command, Facts, linkTo, Say, Steps } from './parts.js';
import { duration } from './plan.js';
import { isAbout, isUnmounted } from './problems.js';
import { shareOf, useRings } from './ring-plans.js';
import { whatIsAway } from './status.js';

/** @typedef {Required<import('./model.js').Subject>} Subject */

/** Of the policy with the fewest. @param {Subject} subject */
const replicasOf = ({ cluster }) => Math.min(...cluster.status.capacity.policies.map(policy => policy.replicas));

/** @param {Subject} subject */
const hasPeers = subject => replicasOf(subject) >= 2;

const Irreplaceable = () =>
  html`<p class="wrong">Objects with a single replica are lost when an empty disk takes the place of theirs.</p>`;

/** @param {Subject} subject */
function Cost({ cluster: { status }, machine, disk }) {
  const { value: rings } = useRings(status);
  const bytes = rings && shareOf(rings, status, `${machine.address}/${disk.name}`);
  return html`<${Facts} rows=${{
    'To copy': bytes !== undefined && `about ${sizeText(bytes)}, from the other replicas`,
    Time: rings && `${duration((bytes ?? 0) / rings[0].bytes_per_second)} at the speed of one machine`,
    'Until then': 'Its data has one replica less. Stop no machine: requests could fail.',
  }} />`;
}

/** @param {Subject} subject */
function Exchange(subject) {
  const { cluster, machine, disk } = subject, place = bayOf(subject)?.directory || 'DIRECTORY', path = quoted(place);
  const replace = command(cluster, 'disk', 'replace', disk.name), close = command(cluster, 'disk', 'close', disk.name);
  const isAway = cluster.installation !== 'TRIAL'
    && cluster.status.warnings.some(one => isUnmounted(one) && isAbout(one, machine, disk));
  return html`${whatIsAway(cluster.status) && html`<p class="wrong">
      ${whatIsAway(cluster.status)} Keep the old disk: they may be lost without it.</p>`}
    ${isAway && html`<p><b>If the disk is only unmounted, mount it.</b> It keeps its data, and gets what it has missed.
        ${' '}As root on ${machine.name}:</p>
      <${Terminal} lines=${[`mount ${path}`, command(cluster, 'disk', 'add', place)]} />
      <p>If it is broken or gone, replace it:</p>`}
    ${cluster.installation === 'TRIAL' ? html`<p>The disks of martlet up are directories. Where it runs:</p>
        <${Terminal} lines=${[close, `[ ! -e ${path} ] || mv ${path} "$(mktemp -d)"`, `mkdir ${path}`, replace]} />`
      : html`<p>As root on ${machine.name}, let go of the old disk:</p>
        <${Terminal} lines=${[close, `umount ${path}`]} />
        <p>Swap the disks. Format the new one, for example with mkfs.xfs, and put it into /etc/fstab. Then:</p>
        <${Terminal} lines=${[`mount ${path}`, replace]} />`}
    <${Awaited}>the disk is online<//>
    <details><summary>If the old disk is sound, or there is no new one</summary>
      <p>Mount a sound disk again, and run this. It keeps its data, and gets what it has missed.</p>
      <${Terminal} lines=${[command(cluster, 'disk', 'add', place)]} />
      <p>Without a new disk, <a href=${linkTo(subject, 'remove')}>remove this one</a>.</p></details>`;
}

/** For a disk that works. Without a majority, the page may get no news. @param {Subject} subject */
function WithoutFreeBay(subject) {
  const { cluster, machine, disk } = subject, close = command(cluster, 'disk', 'close', disk.name);
  if (replicasOf(subject) >= 3) {
    return html`<p>Without a free bay, close the disk on ${machine.name}. This page then shows the next steps.</p>
      <${Terminal} lines=${[close]} />`;
  }
  return html`<p>Without a free bay, close the disk on ${machine.name}.${' '}
      <b class="wrong">With two replicas, requests fail until the new disk is online.</b></p>
    <${Terminal} lines=${[close + ' --force']} />
    <p>Unmount it, and keep it until the new disk is filled. Mount that in its place. Then:</p>
    <${Terminal} lines=${[command(cluster, 'disk', 'replace', disk.name)]} />`;
}

/** @param {Subject} subject */
export function ReplaceDisk(subject) {
  const { cluster, machine, disk, local } = subject, bay = bayOf(subject), title = `Replace ${nameOf(subject)}`;
  if (!local.answers) {
    return html`<${Say} title=${title}>Its machine does not answer. Start it, or${' '}
      <a href=${linkTo({ machine }, 'swap')}>replace the machine</a>.<//>`;
  }
  if (bay?.serves && bay.filled) {
    return html`<${Say} title=${title} /><div class="move">
      <p class="good" role="status"><b>The disk is online${hasPeers(subject) && ', and has all its data'}.</b></p>
      ${!!cluster.record?.pending.length && html`<p><a href=${linkTo({}, 'apply')}>A change is pending</a>.</p>`}
      <p>To replace a disk that works, <a href=${linkTo(subject, 'swap')}>add the new one first</a>.
        ${' '}Then no replica is missing at any time.</p>
      <${hasPeers(subject) ? WithoutFreeBay : Irreplaceable} ...${subject} /></div>`;
  }
  return html`<${Say} title=${title}>The new disk keeps the name, so no ring changes.<//>
    <${hasPeers(subject) ? Cost : Irreplaceable} ...${subject} />
    <${Steps} steps=${[
      { title: 'Put an empty disk in its place', done: bay?.serves, body: html`<${Exchange} ...${subject} />` },
      { title: 'Wait until it is filled', body: html`<p>It has ${sizeText(disk.objects?.bytes ?? 0)} so far.</p>` },
    ]} />`;
}
