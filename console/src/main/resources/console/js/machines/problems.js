// @ts-check
// The warnings of `martlet status`, each with what helps.
import { Fix } from '../fix.js';
import { html, Icon } from '../html.js';
import { managesCluster } from '../page/rights.js';
import { link } from '../place.js';
import { Terminal } from '../terminal.js';
import { shown } from '../words.js';
import { failureOf, hostOf, machinesOf } from './model.js';
import { capital, linkTo } from './parts.js';
import { whatIsAway } from './status.js';

/**
 * @import {Status, Warning} from './status.js'
 * @import {Disk, Machine} from './model.js'
 */

const LEVELS = { CRITICAL: ['critical', 'bad'], WARNING: ['warning', 'warn'], NOTE: ['note', 'note'] };

/** @type {(warning: Warning, machine: Machine, disk?: Disk) => boolean} */
export function isAbout({ about }, machine, disk) {
  const words = about.split(/,? /);
  if (disk) return disk.devices.some(one => words.includes(one.node) && words.includes(one.device));
  return words.some(word => [machine.address, machine.server?.address, hostOf(machine.address)].includes(word));
}

/** @param {Warning} warning */
export const isUnmounted = ({ kind }) => ['DISK_NOT_MOUNTED', 'DISK_EMPTY', 'DISK_MISSING'].includes(kind);

/** @type {(warning: Warning, machine?: Machine, disk?: Disk) => [string, string] | undefined} */
function wayOn(warning, machine, disk) {
  if (warning.command === 'martlet cluster apply') return ['Show the change', linkTo({}, 'apply')];
  if (disk && failureOf(disk) && managesCluster()) {
    return [isUnmounted(warning) ? 'Mount or replace it' : 'Replace this disk', linkTo({ machine, disk }, 'replace')];
  }
  if (managesCluster() && disk?.objects && (disk.objects.state !== 'online' || (disk.objects.disk?.fill ?? 0) >= 0.9)) {
    return ['Try other weights', link({ page: 'cluster', container: 'rings' })];
  }
  if (warning.command) return undefined;
  return machine && [disk ? 'Show the disk' : 'Show the machine', linkTo({ machine, disk })];
}

/** @param {{warning: Warning, machines: Machine[], status: Status}} props */
function Problem({ warning, machines, status }) {
  const { level, about, problem, advice, command } = warning, [style, icon] = LEVELS[level];
  const machine = machines.find(one => isAbout(warning, one));
  const disk = machine?.disks.find(one => isAbout(warning, machine, one));
  const line = command ?? warning.local_command, [name, href] = wayOn(warning, machine, disk) ?? [];
  const hasFailed = machine && disk && failureOf(disk) && level === 'CRITICAL' && warning.local_command;
  const away = whatIsAway(status);
  return html`<li><span class=${'level ' + style}><${Icon} name=${icon} />${capital(style)}</span>
    <div>${hasFailed ? html`<h2>${shown(`Disk ${disk.name} of ${machine.name} is out of service`)}</h2>
        <p>${capital(problem)}.</p>
        <p>${!away ? 'Its data has one replica less until you replace it, bring it back or remove it.'
          : `${away} Keep this disk, and try to bring it back.`}</p>
        ${isUnmounted(warning) && html`<p><b>Mount it first, if it is only unmounted:</b> it keeps its data.</p>`}`
      : html`<h2>${shown(`${about}: ${problem}`)}</h2>${advice !== command && html`<p>${capital(advice)}</p>`}
        ${line && html`<${Terminal} lines=${[line]} />`}`}</div>
    ${href && href !== location.hash && html`<a class="button" href=${href}>${name}</a>`}
    <${Fix} command=${command} /></li>`;
}

/** @param {{status: Status, warnings?: Warning[]}} props */
export function Problems({ status, warnings = status.warnings }) {
  const machines = machinesOf(status, null);
  return warnings.length > 0 && html`<ul class="wrongs">
    ${warnings.map(warning => html`<${Problem} warning=${warning} machines=${machines} status=${status} />`)}</ul>`;
}
