// Shows how much a server logs, and changes it.
import { useEffect, useState } from 'preact/hooks';
import { html } from './html.js';
import { logLevels, setLogLevel } from './page/operations.js';
import { managesCluster } from './page/rights.js';
import { shown } from './words.js';

const LEVELS = ['off', 'error', 'warn', 'info', 'debug', 'trace'];

function Chosen({ server }) {
  const [known, set] = useState(null), [wrong, setWrong] = useState('');
  const take = asked => asked.then(levels => { set(levels); setWrong(''); }, fault => setWrong(fault.message));
  useEffect(() => { take(logLevels(server)); }, []);
  const submit = event => {
    event.preventDefault();
    const { logger, level } = event.target.elements;
    take(setLogLevel({ server, logger: logger.value.trim(), level: level.value }));
  };
  return html`${known && html`<dl class="facts-list">${Object.entries(known).map(([logger, level]) => html`<dt>${shown(String(level))}</dt><dd>${shown(logger)}</dd>`)}</dl>
      ${managesCluster() && html`<form class="level-of" onSubmit=${submit}><label>Logger<input name="logger" required placeholder="org.martlet.proxyserver" autocapitalize="off" autocomplete="off" spellcheck=${false} /></label>
        <label>Level<select name="level">${LEVELS.map(level => html`<option selected=${level === 'debug'}>${level}</option>`)}<option value="">as the one above</option></select></label><button>Set</button></form>`}`}
    <p class="wrong" role="alert">${wrong}</p>`;
}

export function Levels({ status }) {
  const [open, toggle] = useState(false), servers = [...status.nodes, ...status.proxies].filter(one => one.reachable).map(one => one.address), [server, choose] = useState(servers[0]);
  return html`<details onToggle=${event => toggle(event.target.open)}><summary>How much the servers log</summary>${open && html`<div class="levels">
      <p class="soft">A logger has the level of the one above it, unless it has its own. What you set here lasts until the server restarts or reads its files again.</p>
      <label>Server<select value=${server} onChange=${event => choose(event.target.value)}>${servers.map(one => html`<option>${one}</option>`)}</select></label><${Chosen} key=${server} server=${server} /></div>`}</details>`;
}
