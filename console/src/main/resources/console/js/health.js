// Shows whether the cluster is well: first the problems, then the disks.
import { useEffect, useRef, useState } from 'preact/hooks';
import { allAccounts } from './page/operations.js';
import { html } from './html.js';
import { Lately } from './lately.js';
import { ErasureCoding } from './machines/erasure.js';
import { stateOf, works } from './machines/model.js';
import { linkTo } from './machines/parts.js';
import { Problems } from './machines/problems.js';
import { link } from './place.js';
import { count, exactly, size, sizeText, when } from './words.js';

const REASONS = 3;

export function sentence({ warnings, devices, nodes, proxies }) {
  const silent = nodes.filter(node => !node.reachable).length, off = devices.filter(device => !works(device) && device.state !== 'unknown').length;
  const away = proxies.filter(proxy => !proxy.reachable).length, grave = warnings.filter(warning => warning.level === 'CRITICAL').length, others = warnings.filter(warning => warning.level === 'WARNING').length;
  if (silent) return `${silent === 1 ? 'One storage server does' : `${silent} storage servers do`} not answer.`;
  if (off) return `${off === 1 ? 'One disk is' : `${off} disks are`} out of service.`;
  if (away) return `${away === 1 ? 'One proxy does' : `${away} proxies do`} not answer.`;
  if (grave) return `${grave === 1 ? 'One thing needs' : `${grave} things need`} you now.`;
  if (others) return `The cluster works. ${others === 1 ? 'One thing needs' : `${others} things need`} looking after.`;
  return warnings.some(warning => warning.kind === 'SHARED_FILE_SYSTEM') ? 'Everything works, but some disks would fail together.' : 'Everything is healthy.';
}

function Disk({ device }) {
  const fill = device.disk ? Math.round(device.disk.fill * 100) : 0;
  const say = `${device.device}: ${stateOf(device)}${device.disk ? `, ${fill} % full` : ''}`;
  return html`<li class=${works(device) ? (fill >= 90 ? 'disk full' : 'disk') : 'disk off'} title=${say}><i style=${{ height: (works(device) ? fill : 0) + '%' }}></i><span class="unseen">${say}</span></li>`;
}

const group = (rows, by) => {
  const groups = new Map();
  for (const row of rows) groups.set(by(row), [...(groups.get(by(row)) ?? []), row]);
  return [...groups];
};

// Names a state once if all disks of a server have it.
function offInWords(off, disks) {
  const states = new Set(off.map(disk => disk.state));
  if (off.length < disks.length || disks.length === 1 || states.size > 1) return off.map(disk => `${disk.device} ${stateOf(disk)}`).join(', ');
  return off[0].state === 'unknown' ? 'does not answer' : `all disks ${stateOf(off[0])}`;
}

function Disks({ devices }) {
  const regions = new Set(devices.map(device => device.region)).size > 1;
  return html`<section><h2>Disks, by how full they are</h2><div class="rack">${group(devices, device => `${regions ? `Region ${device.region}, zone` : 'Zone'} ${device.zone}`).map(([zone, inside]) => html`
    <div class="zone"><h3>${zone}</h3><div class="machines">${group(inside, device => device.node).map(([node, disks]) => {
      const off = disks.filter(disk => !works(disk));
      return html`<div class="machine"><ul class="disks">${disks.map(device => html`<${Disk} device=${device} />`)}</ul><p><a href=${linkTo({ machine: { address: node } })}>${node}</a>${disks.length < 5 && html`<br />${disks.map(disk => disk.device).join(', ')}`}</p>
        ${off.length > 0 && html`<p class="wrong">${offInWords(off, disks)}</p>`}</div>`; })}</div></div>`)}</div>
    <div class="key" aria-hidden="true"><span><i></i>in use</span><span><i class="full"></i>over 90 %</span><span><i class="off"></i>out of service</span></div></section>`;
}

function Table({ devices }) {
  return html`<details><summary>All disks in a table</summary><div class="scroll" tabindex="0" role="region" aria-label="All disks"><table class="plain"><thead><tr><th>Server</th><th>Disk</th><th>State</th><th class="num">Full</th><th class="num">Free</th><th class="num">Records</th><th class="num">Errors</th><th class="num">A sync takes</th></tr></thead>
    <tbody>${devices.map(one => html`<tr><td>${one.node}</td><td><a href=${linkTo({ machine: { address: one.node }, disk: { name: one.device } })}>${one.device}</a></td><td class=${works(one) ? '' : 'wrong'}>${stateOf(one)}${one.reason ? `: ${one.reason}` : ''}</td>
      <td class="num">${one.disk ? `${Math.round(one.disk.fill * 100)} %` : ''}</td><td class="num">${one.disk ? sizeText(one.disk.free_bytes) : ''}</td><td class="num">${one.objects.toLocaleString()}</td><td class="num">${one.errors.toLocaleString()}</td>
      <td class="num">${one.sync_millis === null ? '' : `${one.sync_millis.toFixed(1)} ms`}</td></tr>`)}</tbody></table></div>
    <p class="soft">Records are a disk’s replicas of current objects, earlier versions, parts of uploads and internal records.</p></details>`;
}

// Shows for how many objects all copies are online, and for how many fewer.
function Copies({ policies }) {
  return policies.map(({ name, online }) => {
    const all = online.reduce((sum, n) => sum + n, 0), most = online.length - 1;
    const rows = online.map((n, copies) => [copies, n / all]).filter(([copies, share]) => share || copies === most).reverse();
    return html`${policies.length > 1 && html`<h3>${name}</h3>`}<ul class="copies">${rows.map(([copies, share]) => html`
      <li class=${copies < Math.min(2, most) ? 'bad' : copies < most ? 'few' : ''}><span>${copies === most && most > 1 ? `all ${most} replicas` : copies ? count(copies, 'replica', 'replicas') : 'no replica'}</span>
        <i><b style=${{ width: share * 100 + '%' }}></b></i><span class="num">${(share * 100).toLocaleString(undefined, { maximumFractionDigits: 1 })} %</span></li>`)}</ul>`;
  });
}

// Shows the remaining work until every copy is in its place.
function Replication({ warnings, replication, repairs, outbox, copies, remaining, devices }) {
  // Every pass reports every disk that is away, in words of its own.
  const away = devices.filter(device => !works(device)).length, absent = away > 0 && `${count(away, 'disk that is', 'disks that are')} out of service`;
  const left = replication.reduce((sum, pass) => sum + pass.left, 0), queued = repairs.reduce((sum, one) => sum + one.queued, 0);
  const waiting = [...new Set(replication.flatMap(pass => pass.waiting))], complete = replication.map(pass => pass.last_complete).filter(Boolean).sort();
  return html`<section><h2>Replicas on disks that work</h2><${Copies} policies=${copies.policies} />
    ${warnings.some(one => /^OBJECTS_(LOST|DAMAGED)$/.test(one.kind) && one.level !== 'NOTE') && html`<p class="wrong">These shares leave out damage: see the problems above.</p>`}
    <h2>Repair</h2><p class="moves">${remaining.text}</p>
    ${remaining.eta_seconds !== null && html`<div class="meter" aria-hidden="true"><b style=${{ width: 100 * remaining.done / (remaining.done + remaining.left) + '%' }}></b></div>`}<dl class="facts-list">
    <dt>Being compared</dt><dd>${left ? `${count(left, 'partition')} left in this pass` : 'nothing left in this pass'}</dd>
    <dt>To be repaired</dt><dd>${[queued > 0 && count(queued, 'replica', 'replicas'), absent && `all replicas of ${absent}`].filter(Boolean).join(', and ') || 'none'}</dd>
    <dt>Listings behind</dt><dd>${outbox.due + outbox.queued ? count(outbox.due + outbox.queued, 'update') : 'none'}</dd>
    <dt>All compared</dt><dd>${complete.length === replication.length && complete.length ? when(new Date(complete[0])) : 'not since the start of the servers'}</dd>
    ${waiting.length > 0 && html`<dt>Waits for</dt><dd>${absent || waiting.slice(0, REASONS).join('; ') + (waiting.length > REASONS ? `; and ${waiting.length - REASONS} more` : '')}</dd>`}</dl></section>`;
}

function Space({ capacity, erasure }) {
  const overhead = ({ policy, replicas }) => erasure.filter(one => one.policy === policy).map(one => one.total / one.needed)[0] ?? replicas;
  return html`<dl class="stats">${capacity.policies.map(policy => { const free = policy.usable_bytes === null ? null : size(policy.usable_bytes); return html`
      <div><dt>Space for clients${capacity.policies.length > 1 ? `, ${policy.name}` : ''}</dt><dd>${free ? html`${free.n} ${free.unit} <small>left</small>` : html`at most ${sizeText(capacity.free_bytes / overhead(policy))} <small>on the disks that answer</small>`}</dd></div>
      <div><dt>Stored${capacity.policies.length > 1 ? `, ${policy.name}` : ''}</dt><dd>${sizeText(policy.stored_bytes)} <small>without replicas</small></dd></div>`; })}
    <div><dt>Disks together</dt><dd>${sizeText(capacity.used_bytes)} <small>of ${sizeText(capacity.raw_bytes)} in use</small></dd></div></dl>`;
}

// Disks count versions and parts like objects. Only the accounts know which objects are current.
function Objects({ capacity: { objects }, time }) {
  const [accounts, set] = useState(null), isAsking = useRef(false);
  // With many accounts, the answer takes longer than the next status.
  useEffect(() => {
    if (isAsking.current) return;
    isAsking.current = true;
    allAccounts().then(set, () => set(null)).finally(() => { isAsking.current = false; });
  }, [time]);
  return html`<dl class="stats">
    <div><dt>Current objects</dt><dd>${accounts?.complete ? accounts.objects.toLocaleString() : '–'} <small>as in <a href=${link({ page: 'users', container: 'accounts' })}>Accounts</a></small></dd></div>
    <div><dt>With earlier versions and parts of uploads</dt><dd>${objects.stored.toLocaleString()}</dd></div>
    <div><dt>Internal records</dt><dd>${objects.internal.toLocaleString()} <small>such as users and keys</small></dd></div></dl>`;
}

export function Health({ status, fault }) {
  if (!status) return html`<div class="say"><h1>${fault ? 'The state of the cluster is not known.' : 'Asking all servers'}</h1>${fault && html`<pre class="wrong" role="alert">${fault}</pre>`}</div>`;
  const { devices, nodes, copies } = status;
  return html`<div class="say"><h1>${fault ? 'The state of the cluster is not known.' : `${sentence(status)} ${copies.now}`.replaceAll(' %', '\u00a0%')}</h1>
      ${!fault && html`<p>${[copies.later, ...status.erasure.map(policy => policy.text)].join(' ').trim()}</p>`}
      <p>${fault ? html`The information below is from ${when(new Date(status.time))}. ${fault}` : `${count(nodes.length, 'server')} and ${count(devices.length, 'disk')}, checked ${exactly(status.time)}`}</p></div>
    <${Problems} status=${status} />
    <div class="halves"><${Disks} devices=${devices} /><${Replication} ...${status} /></div><${ErasureCoding} policies=${status.erasure} /><${Space} ...${status} /><${Objects} ...${status} /><${Lately} /><${Table} devices=${devices} />`;
}
