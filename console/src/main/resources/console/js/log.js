// Shows the latest warnings and errors of all servers.
import { useLayoutEffect, useState } from 'preact/hooks';
import { html, Icon } from './html.js';
import { recentLog } from './page/operations.js';
import { Levels } from './levels.js';
import { go, link } from './place.js';
import { count, exactly, shown } from './words.js';

const EVERY = 10_000;
const here = path => ({ page: 'cluster', container: 'log', path });

function sentence({ found, events, silent }, asked) {
  const none = silent.length ? 'None of the servers that answered' : 'No server';
  if (asked) return found ? `${count(found, 'entry has', 'entries have')} this text.` : `${none} remembers this.`;
  if (!found) return `${none} has logged a warning or an error.`;
  return found === events.length ? `${count(found, 'warning or error', 'warnings and errors')} lately.` : `The latest ${events.length.toLocaleString()} of ${found.toLocaleString()} warnings and errors.`;
}

function Entry({ entry: { time, count: times, level, logger, message, error, txn, servers } }) {
  const grave = level === 'error', names = servers.slice(0, 3).join(', ') + (servers.length > 3 ? ` and ${servers.length - 3} more` : '');
  return html`<li><span class=${'level ' + (grave ? 'critical' : 'warning')}><${Icon} name=${grave ? 'bad' : 'warn'} />${grave ? 'Error' : 'Warning'}</span>
    <div><b>${shown(message)}</b>${error && html`<p>${shown(error)}</p>`}
      <p class="small"><time datetime=${time}>${exactly(time)}</time>${times > 1 && html` <strong>${times.toLocaleString()} times</strong>`} · ${shown(names)} · ${shown(logger.slice(logger.lastIndexOf('.') + 1))}
        ${txn && html` · <a href=${link(here(txn))}>${shown(txn)}</a>`}</p></div></li>`;
}

export function Log({ place, status }) {
  const asked = place.path ?? '', [text, type] = useState(asked), [known, set] = useState(null), [wrong, setWrong] = useState('');
  // At once, so that nothing is lost that somebody types already.
  useLayoutEffect(() => {
    let over = false;
    const look = () => document.hidden || recentLog(asked).then(found => { if (!over) { set(found); setWrong(''); } }, fault => over || setWrong(fault.message));
    type(asked);
    look();
    const timer = setInterval(look, EVERY);
    return () => { over = true; clearInterval(timer); };
  }, [asked]);
  const submit = event => { event.preventDefault(); go(here(text.trim())); };
  return html`<div class="say"><h1>${known ? sentence(known, asked) : wrong ? 'The log cannot be read.' : 'Asking all servers'}</h1>
      <p>Each server remembers its last 200 until it restarts, and the last 200 requests that it answered with a server error, other than 501 (not implemented).</p></div>
    <form class="ask" onSubmit=${submit}><label>Transaction id of a request (X-Trans-Id), or another text
      <span class="with"><input type="search" name="text" value=${text} onInput=${event => type(event.target.value)} autocapitalize="off" autocomplete="off" spellcheck=${false} /><button class="main"><${Icon} name="find" />Find</button></span></label></form>
    ${wrong && html`<p class="wrong" role="alert">${wrong}</p>`}
    ${known?.silent.map(one => html`<p class="soft">${one.server} does not tell what it logged: ${shown(one.reason)}.</p>`)}
    ${asked && html`<p class="soft"><a href=${link(here(''))}>Show all</a></p>`}
    ${known?.events.length > 0 && html`<ul class="wrongs logged">${known.events.map(entry => html`<${Entry} entry=${entry} />`)}</ul>`}${status && html`<${Levels} status=${status} />`}`;
}
