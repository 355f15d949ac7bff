// Shows which disks have an object, a container or an account, and whether that is right.
import { useLayoutEffect, useState } from 'preact/hooks';
import { html, Icon } from './html.js';
import { where } from './page/operations.js';
import { go } from './place.js';
import { shown, sizeText } from './words.js';

const isPlace = one => one.place.role.startsWith('primary');
const isRight = one => (one.newest ?? one.agrees) && one.sound !== false;

// The verdict is that of `martlet where`. The page has no options, and needs no capitals for emphasis.
const forPage = line => shown(line).replace(/(: try --policy\S*|(, and|:) ask all devices \(--all\))\.$/, '.').replace('CANNOT', 'cannot');

export function outcome({ kind, healthy, copies, listings, body, content, verdict, not_found }) {
  if (not_found) return shown(verdict[0]);
  if (content?.trouble || body?.fragments.some(one => fragmentInWords(one)[1])) return forPage(verdict[0]).replace(/(?<=\.) .*/, '');
  const all = [...copies, ...listings], places = all.filter(isPlace), newest = all.find(one => one.newest ?? one.agrees);
  if (!newest) return all.some(one => one.state === 'unknown') ? 'No disk that answers has it.' : 'No disk has it.';
  if (newest.state === 'deleted') return healthy ? 'It is deleted.' : 'It is deleted, but not everywhere yet.';
  const right = places.filter(isRight).length;
  if (right < places.length) return `Only ${right} of ${places.length} replicas ${right === 1 ? 'is' : 'are'} in place and sound.`;
  if (!healthy) return `${places.length === 1 ? 'Its only replica is' : `All ${places.length} replicas are`} right, but not the listings.`;
  if (content) return content.skipped ? 'No damage is known, but the time was too short to read all of it.' : 'Its manifest and all its parts are in place and sound.';
  if (body) return 'Its record and all fragments of its body are in place and sound.';
  if (places.length === 1) return kind === 'object' ? 'Its only replica is in place and sound.' : 'There is one replica of its listing.';
  return kind === 'object' ? `All ${places.length} replicas are in place and sound.` : `All ${places.length} replicas of its listing agree.`;
}

function inWords(one) {
  if (one.state === 'unknown') return ['does not answer', true];
  if (one.sound === false) return ['damaged', true];
  if (one.state === 'live') return isRight(one) ? [one.sound ? 'newest, sound' : 'newest', false] : ['older', true];
  if (one.state === 'deleted') return [isRight(one) ? 'deleted' : 'deleted earlier', !isRight(one)];
  return isPlace(one) ? ['missing', true] : ['nothing', false];
}

function fragmentInWords({ home, index, fault, damage }) {
  if (fault) return ['does not answer', home !== null];
  if (index === null) return home === null ? ['nothing', false] : ['missing', true];
  if (damage.length) return [`${index}, damaged`, true];
  return index === home ? [`${index}, sound`, false] : [`${index}, for another disk`, home !== null];
}

function Fragments({ fragments, fragment_bytes }) {
  return html`<div class="scroll" tabindex="0" role="region" aria-label="Fragments"><table class="plain"><thead><tr><th>Server</th><th>Disk</th><th>Zone</th><th>Role</th><th>Fragment</th><th class="num">Size</th></tr></thead>
    <tbody>${fragments.map(one => { const [state, wrong] = fragmentInWords(one); return html`
      <tr><td>${one.place.node}</td><td>${one.place.device}</td><td>${one.place.zone}</td><td>${one.place.role.replace(/ \d+$/, '')}</td><td class=${wrong ? 'wrong' : ''}>${state}</td>
        <td class="num">${one.index !== null && sizeText(fragment_bytes)}</td></tr>`; })}</tbody></table></div>`;
}

function Copies({ kind, copies, listings, content }) {
  const isObject = kind === 'object';
  return html`<div class="scroll" tabindex="0" role="region" aria-label="Replicas"><table class="plain"><thead><tr><th>Server</th><th>Disk</th><th>Zone</th><th>Role</th><th>${content ? 'Replica of the manifest' : 'Replica'}</th>${!isObject && html`<th class="num">Objects</th>`}<th class="num">Size</th></tr></thead>
    <tbody>${(isObject ? copies : listings).map(one => { const [state, wrong] = inWords(one), has = one.state === 'live'; return html`
      <tr><td>${one.place.node}</td><td>${one.place.device}</td><td>${one.place.zone}</td><td>${one.place.role.replace(/ \d+$/, '')}</td><td class=${wrong ? 'wrong' : ''}>${state}</td>
        ${!isObject && html`<td class="num">${has && one.objects.toLocaleString()}</td>`}<td class="num">${has && sizeText(content?.size ?? (isObject ? one.size : one.bytes) ?? 0)}</td></tr>`; })}</tbody></table></div>`;
}

export function Where({ place }) {
  const asked = place.path ?? '', [path, type] = useState(asked), [found, set] = useState(null), [wrong, setWrong] = useState(''), [turn, again] = useState(0);
  // At once, so that nothing is lost that somebody types already.
  useLayoutEffect(() => {
    let over = false;
    type(asked); set(null); setWrong('');
    if (asked) where(asked).then(report => over || set(report), fault => over || setWrong(fault.message));
    return () => { over = true; };
  }, [asked, turn]);
  const submit = event => {
    event.preventDefault();
    if (path === asked) again(turn + 1); else go({ page: 'cluster', container: 'where', path });
  };
  return html`<div class="say"><h1>${found ? outcome(found) : 'Which disks have an object?'}</h1></div>
    <form class="ask" onSubmit=${submit}><label>Bucket and name of an object; or a bucket, or an account
      <span class="with"><input name="path" value=${path} onInput=${event => type(event.target.value)} placeholder="photos/cat.jpg" autocapitalize="off" autocomplete="off" spellcheck=${false} required /><button class="main"><${Icon} name="find" />Find</button></span></label></form>
    ${wrong && html`<pre class="wrong" role="alert">${wrong}</pre>`}
    ${asked && !found && !wrong && html`<p class="soft late" role="status">Every disk that should have it reads the whole object and compares its checksums. Large objects take a while.</p>`}
    ${found && html`<ul class="verdict">${found.verdict.slice(found.not_found ? 1 : 0).map(line => html`<li>${forPage(line)}</li>`)}</ul>`}
    ${found && !found.not_found && html`<${Copies} ...${found} />
      ${found.body && html`<${Fragments} ...${found.body} />`}
      <p class="soft">Swift’s path is ${shown(found.path)}: partition ${found.partition} of the ring ${found.ring}, version ${found.ring_version}.</p>`}`;
}
