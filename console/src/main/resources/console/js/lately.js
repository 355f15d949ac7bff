// Shows what has happened in the last 24 hours: figures as lines, and events.
import { useEffect, useState } from 'preact/hooks';
import { html } from './html.js';
import { lately } from './page/operations.js';
import { link } from './place.js';
import { count, shown, sizeText, when } from './words.js';

const EVERY = 60_000, WIDTH = 240, HEIGHT = 34, FIRST = 10;

// Draws a line from 0 at the bottom to the greatest value at the top. Minutes without a value leave gaps. Where many minutes share a point,
// it shows the greatest of them, so that no peak disappears.
export function line(values) {
  const top = Math.max(1, ...values), each = Math.max(1, values.length / WIDTH), points = [];
  for (let from = 0; from < values.length; from += each) {
    const some = values.slice(Math.floor(from), Math.max(Math.floor(from) + 1, Math.floor(from + each))).filter(value => value !== null);
    points.push(some.length ? Math.max(...some) : null);
  }
  const step = WIDTH / Math.max(1, points.length - 1);
  return points.map((value, i) => (value === null ? '' : `${i && points[i - 1] !== null ? 'L' : 'M'}${(i * step).toFixed(1)} ${(HEIGHT - 1 - value / top * (HEIGHT - 3)).toFixed(1)}`)).join('');
}

const Spark = ({ values }) => html`<svg class="spark" viewBox=${`0 0 ${WIDTH} ${HEIGHT}`} preserveAspectRatio="none" aria-hidden="true"><path d=${line(values)} /></svg>`;

// What each proxy has answered in the last minute.
function Proxies({ proxies }) {
  return html`<div class="scroll" tabindex="0" role="region" aria-label="Proxies"><table class="plain"><thead><tr><th>Proxy</th><th class="num">Requests</th><th class="num">Failed</th><th class="num">Reads within</th></tr></thead>
    <tbody>${proxies.map(({ address, fault, since }) => html`<tr><td>${address}</td>${since
      ? html`<td class="num">${since.requests.toLocaleString()}</td><td class="num">${since.failed.toLocaleString()}</td><td class="num">${since.read_millis === null ? '–' : `${since.read_millis.toLocaleString()} ms`}</td>`
      : html`<td colspan="3" class=${fault ? 'name wrong' : 'name soft'}>${fault ? 'does not answer' : 'reports them only if backend_auth is hmac'}</td>`}</tr>`)}</tbody></table></div>`;
}

function Figures({ requests, failed, read_millis: reads, free_bytes: free, proxies }) {
  const known = free.filter(bytes => bytes !== null), change = known.length ? known.at(-1) - known[0] : 0, read = reads.findLast(millis => millis !== null);
  const errors = failed.slice(-60).reduce((sum, n) => sum + n, 0);
  const telling = proxies.filter(one => one.since).length, to = proxies.length === 1 ? 'this proxy' : telling === proxies.length ? `${telling} proxies` : `${telling} of ${proxies.length} proxies`;
  return html`<dl class="stats"><div><dt>Requests to ${to}</dt><dd>${requests.at(-1).toLocaleString()} <small>in the last minute</small></dd><${Spark} values=${requests} /></div>
    <div><dt>Reads begin within</dt><dd>${read === undefined ? '–' : `${read.toLocaleString()} ms`} <small>${read === undefined ? 'none yet' : 'for 99 of 100'}</small></dd><${Spark} values=${reads} /></div>
    <div><dt>Failed requests</dt><dd>${errors ? html`<a href=${link({ page: 'cluster', container: 'log' })}>${errors.toLocaleString()}</a>` : 0} <small>in the last hour</small></dd><${Spark} values=${failed} /></div>
    <div><dt>Space for clients</dt><dd>${change ? html`${sizeText(Math.abs(change))} <small>${change < 0 ? 'less' : 'more'} since then</small>` : 'unchanged'}</dd><${Spark} values=${free} /></div></dl>${proxies.length > 1 && html`<${Proxies} proxies=${proxies} />`}`;
}

export function Lately() {
  const [known, set] = useState(null), [all, showAll] = useState(false);
  useEffect(() => {
    const look = () => document.hidden || lately().then(set, () => {});
    look();
    const timer = setInterval(look, EVERY);
    return () => clearInterval(timer);
  }, []);
  if (!known) return null;
  const { since, times, events } = known, begin = new Date(times.length ? times[0] * 1000 : since);
  return html`<section class="lately"><h2>Since ${when(begin)}</h2>${times.length > 0 && html`<${Figures} ...${known} />`}
    <p><a href=${link({ page: 'cluster', container: 'charts' })}>Charts, and when the cluster will be full</a></p>
    ${events.length === 0 ? html`<p class="soft">No server, disk or ring has changed.</p>`
      : html`<ol>${(all ? events : events.slice(0, FIRST)).map(({ time, about, text }) => html`<li><time datetime=${time}>${when(new Date(time))}</time><span><b>${shown(about)}</b> ${shown(text)}</span></li>`)}</ol>`}
    ${!all && events.length > FIRST && html`<button class="quiet" onClick=${() => showAll(true)}>Show all ${count(events.length, 'event')}</button>`}</section>`;
}
