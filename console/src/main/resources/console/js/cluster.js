// The pages about the cluster, for operators.
import { html } from './html.js';
import { Health } from './health.js';
import { Log } from './log.js';
import { useStatus } from './machines/status.js';
import { lazy } from './page/lazy.js';
import { Menu } from './page/menu.js';
import { Where } from './where.js';

const PAGES = [
  ['', 'Health', Health],
  ['charts', 'Charts', lazy(async () => (await import('./charts/charts.js')).Charts, 'charts')],
  ['machines', 'Machines', lazy(async () => (await import('./machines/machines.js')).Machines, 'machines')],
  ['rings', 'Rings', lazy(async () => (await import('./machines/rings.js')).Rings, 'machines')],
  ['jobs', 'Jobs', lazy(async () => (await import('./jobs/jobs.js')).Jobs)],
  ['mirrors', 'Mirrors', lazy(async () => (await import('./jobs/mirrors.js')).Mirrors)],
  ['where', 'Find an object', Where],
  ['log', 'Log', Log],
];

export function Cluster({ place, session }) {
  const { value: status, fault } = useStatus(5);
  return html`<${Menu} label="Cluster" place=${place} pages=${PAGES} session=${session} status=${status} fault=${fault} />`;
}
