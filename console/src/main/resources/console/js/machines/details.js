// @ts-check
// The list of machines, and the pages of one machine and one disk.
import { html } from '../html.js';
import { managesCluster } from '../page/rights.js';
import { WideTable } from '../page/table.js';
import { count, lasting, shown, sizeText, when } from '../words.js';
import { LastSteps, LeftDisks } from './last-steps.js';
import { bayOf, diskState, failureOf, isLeaving, machineState, nameOf, percent } from './model.js';
import { capital, Facts, linkTo, Say } from './parts.js';
import { Changes, ProgressOf } from './plan.js';
import { isAbout, Problems } from './problems.js';

/** @import {Cluster, Disk, Machine, Subject} from './model.js' */

/** @param {Machine} machine */
const zoneOf = ({ recorded, disks }) => (recorded
  ? (recorded.region ? `${recorded.region}/` : '') + (recorded.zone || 'its own')
  : [...new Set(disks.flatMap(disk => disk.objects?.zone ?? []))].join(', '));

/** @param {Disk} disk */
const sizeOf = disk => {
  const bytes = disk.objects?.disk?.size_bytes ?? disk.recorded?.bytes;
  return bytes && sizeText(bytes);
};

/** @param {Disk[]} disks */
const fullest = disks => {
  const fills = disks.flatMap(disk => disk.objects?.disk?.fill ?? []);
  return fills.length > 0 && percent(Math.max(...fills));
};

/** @param {Disk} disk */
const diskMark = disk => html`<span class=${failureOf(disk) ? 'wrong' : ''}>${diskState(disk)}</span>`;

/** @param {Machine} machine */
const machineMark = machine =>
  html`<span class=${machine.server?.reachable === false ? 'wrong' : ''}>${machineState(machine)}</span>`;

/** @param {{links: Record<string, string>}} props */
const Tasks = ({ links }) => managesCluster() && html`<div class="acts tasks">
  ${Object.entries(links).map(([name, href]) => html`<a class="button" href=${href}>${name}</a>`)}</div>`;

/** @param {{cluster: Cluster}} props */
function Pending({ cluster: { record, progress, status } }) {
  const pending = record?.pending ?? [], isOpen = progress && progress.state !== 'DONE';
  return (isOpen || pending.length > 0) && html`<div class="move">
    ${isOpen ? html`<${ProgressOf} progress=${progress} status=${status} />`
      : html`<div class="moving"><p><b>Waits to be applied</b></p><${Changes} lines=${pending} /></div>`}
    ${progress?.state !== 'RUNNING' && html`<p><a class="button" href=${linkTo({}, 'apply')}>Show the plan</a></p>`}
  </div>`;
}

/** @param {{cluster: Cluster}} props */
export function MachineList({ cluster }) {
  const { machines, status: { copies } } = cluster, disks = machines.flatMap(machine => machine.disks);
  return html`<${Say} title=${`${count(machines.length, 'machine')} with ${count(disks.length, 'disk')}`}>
      ${copies.now} ${copies.later}<//>
    <${Pending} cluster=${cluster} /><${LastSteps} cluster=${cluster} />
    <${Tasks} links=${{ 'Add a machine': linkTo({}, 'add') }} />
    <${WideTable} label="Machines" heads=${['Machine', 'State', 'Disks', 'Fullest', 'Zone', 'Version']}
      rows=${machines.map(machine => [
        html`<a href=${linkTo({ machine })}>${machine.name}</a>`,
        machineMark(machine),
        html`<span class="bays">${machine.disks.map(disk => html`<a href=${linkTo({ machine, disk })}>
          ${shown(disk.name)}${diskState(disk) !== 'online' && html` (${diskMark(disk)})`}</a>`)}</span>`,
        fullest(machine.disks), zoneOf(machine), machine.server?.version,
      ])} />`;
}

/** @param {Subject} subject */
function Heading(subject) {
  const { cluster, machine, disk } = subject, { status } = cluster;
  return html`<${Say} title=${capital(nameOf(subject))} />
    <${Problems} status=${status} warnings=${status.warnings.filter(one => isAbout(one, machine, disk))} />
    <${Pending} cluster=${cluster} />`;
}

/** @param {Subject} subject */
export function MachinePage(subject) {
  const { machine } = subject, { server } = machine, uptime = server?.uptime_seconds;
  return html`<${Heading} ...${subject} />
    <${LeftDisks} machine=${machine} bays=${subject.cluster.record ? subject.local.disks : []} />
    <${Facts} rows=${{
      State: machineMark(machine),
      Zone: zoneOf(machine),
      Version: server?.version,
      'Running for': typeof uptime === 'number' && lasting(uptime),
      Ports: server?.services.join(', '),
    }} />
    <${Tasks} links=${{
      'Add a disk': linkTo(subject, 'add'),
      ...!isLeaving(subject) && { 'Replace this machine': linkTo(subject, 'swap') },
      [isLeaving(subject) ? 'Follow or undo its removal' : 'Remove this machine']: linkTo(subject, 'remove'),
    }} />
    <${WideTable} label="Disks" heads=${['Disk', 'State', 'Size', 'Full', 'Records', 'Directory']}
      rows=${machine.disks.map(disk => [
        html`<a href=${linkTo({ machine, disk })}>${shown(disk.name)}</a>`,
        diskMark(disk), sizeOf(disk), fullest([disk]), counted(disk)?.objects.toLocaleString(),
        shown(bayOf({ ...subject, disk })?.directory ?? ''),
      ])} />`;
}

/** A disk that is out of reach reports zeros. @param {Disk} disk */
const counted = disk => (failureOf(disk) || disk.objects?.state === 'unknown' ? undefined : disk.objects);

/** @param {import('./status.js').Device} device */
const figuresOf = device => ({
  Stores: `${sizeText(device.bytes)} in ${count(device.objects, 'record')}: objects, versions, parts and internal ones`,
  'Since the server started': `${count(device.errors, 'error')}, ${count(device.quarantined, 'damaged object')}`,
  Queue: `${count(device.waiting, 'request')}, ${count(device.queued, 'change')}`,
  'A sync takes': device.sync_millis !== null && `${device.sync_millis.toFixed(1)} ms`,
  'Compared with its peers': device.last_pass ? when(new Date(device.last_pass)) : 'not yet',
  'All checksums verified': device.last_audit ? when(new Date(device.last_audit)) : 'not yet',
});

/** @param {Required<Subject>} subject */
export function DiskPage(subject) {
  const { disk } = subject, bay = bayOf(subject), device = counted(disk), space = device?.disk;
  return html`<${Heading} ...${subject} />
    <${Facts} rows=${{
      State: html`${diskMark(disk)}${bay?.serves && !bay.filled && ', being filled'}`,
      Directory: shown(bay?.directory ?? ''),
      Size: sizeOf(disk),
      Full: space && `${percent(space.fill)}, ${sizeText(space.free_bytes)} free`,
      Share: disk.recorded && `a replica of ${percent(disk.recorded.share)} of all objects`,
      ...device && figuresOf(device),
    }} />
    <${Tasks} links=${{
      ...!failureOf(disk) && !isLeaving(subject) && { 'Replace this disk': linkTo(subject, 'replace') },
      [isLeaving(subject) ? 'Follow or undo its removal' : 'Remove this disk']: linkTo(subject, 'remove'),
    }} />`;
}
