// @ts-check
// Leads back to the last step of a removal, which is done by hand after the data has moved.
import { html } from '../html.js';
import { useLoaded } from '../page/loaded.js';
import { listDisks } from '../page/operations.js';
import { shown } from '../words.js';
import { linkTo } from './parts.js';

/** @import {Bay, Cluster, Machine} from './model.js' */

/** The disks that a machine still has although they have left. @param {{machine: Machine, bays: Bay[]}} props */
export const LeftDisks = ({ machine, bays }) => bays.filter(bay => machine.disks.every(disk => disk.name !== bay.name))
  .map(disk => html`<p class="move" key=${disk.name}>
    ${shown(`Disk ${disk.name} of ${machine.name} is not in the cluster, but the machine still has it. `)}
    <a href=${linkTo({ machine, disk }, 'remove')}>Take it out</a></p>`);

/** @param {{machine: Machine, revision?: number}} props */
function OfMachine({ machine, revision }) {
  const { value } = useLoaded(() => listDisks(machine.address), [revision]);
  return html`<${LeftDisks} machine=${machine} bays=${value?.disks ?? []} />`;
}

/** What the last change has left to do. @param {{cluster: Cluster}} props */
export function LastSteps({ cluster: { progress, machines, record } }) {
  const changes = progress?.state === 'DONE' ? progress.changes : [];
  const gone = changes.flatMap(line => /(?:remove|drop dead) machine ([^\s,]+)/.exec(line)?.[1] ?? [])
    .filter(name => machines.every(machine => machine.name !== name));
  const touched = machines.filter(machine => changes.some(line => line.split(/[\s,]+/).includes(machine.name)));
  return html`${touched.map(machine =>
    html`<${OfMachine} key=${machine.address} machine=${machine} revision=${record?.revision} />`)}
    ${gone.map(address => html`<p class="move">${shown(`Machine ${address} has left the cluster. `)}
      <a href=${linkTo({ machine: { address } }, 'remove')}>Switch it off</a>, unless you have done that.</p>`)}`;
}
