// Shows the progress of the uploads.
import { useEffect, useRef, useState } from 'preact/hooks';
import { html, Icon } from './html.js';
import { Dialog } from './dialogs.js';
import { uploads } from './uploads.js';
import { count, lasting, lastPart, shown, size, sizeText } from './words.js';

// What is known about files whose names are taken, for one and for several.
const CLASHES = {
  different: ['Its content is different', 'Their content is different'],
  unknown: ['It has the same size; its content was not compared', 'They have the same sizes; their content was not compared'],
  twice: ['Another file of that name is being uploaded', 'Other files of these names are being uploaded'],
};

export function Clash({ close, jobs }) {
  const [how, set] = useState('replace'), n = jobs.length, [{ name, clash }] = jobs;
  const choice = (value, text) => html`<label><input type="radio" name="how" checked=${how === value} onChange=${() => set(value)} />${text}</label>`;
  const legend = jobs.every(job => job.clash === clash) ? CLASHES[clash][n === 1 ? 0 : 1] : 'Their content may be different';
  return html`<${Dialog} title=${n === 1 ? `${shown(lastPart(name))} exists already` : `${count(n, 'file')} exist already`} close=${() => close('skip')} onSubmit=${() => close(how)}>
    <fieldset><legend>${legend}</legend><div class="choice">${choice('replace', n === 1 ? 'Replace it' : 'Replace them')}${choice('both', 'Keep both')}${choice('skip', n === 1 ? 'Skip it' : 'Skip them')}</div></fieldset>
    <div class="end"><button class="main">Go on</button></div></${Dialog}>`;
}

const Segments = ({ job }) => {
  const done = job.file.size ? job.sent / job.file.size : 0;
  return html`<span class="segments" role="progressbar" aria-label=${shown(lastPart(job.name))} aria-valuenow=${Math.round(done * 100)} aria-valuemin="0" aria-valuemax="100">
    ${Array.from({ length: 24 }, (_, i) => html`<i class=${i < Math.floor(done * 24) ? 'done' : job.state === 'failed' && i === Math.floor(done * 24) ? 'bad' : ''}></i>`)}</span>`;
};

const of = (some, all) => (size(some).unit === size(all).unit ? `${size(some).n} of ${sizeText(all)}` : `${sizeText(some)} of ${sizeText(all)}`);

export function Dock() {
  const [state, set] = useState(uploads.state), said = useRef(-1);
  useEffect(() => uploads.watch(() => set(uploads.state())), []);
  const { open, total, closed, paused, trouble, failed, shown: rows, sent, bytes, left } = state;
  // Screen readers announce each quarter, not each byte.
  const quarter = bytes ? Math.floor((sent / bytes) * 4) : 0;
  if (open) said.current = quarter;
  if (!total && !closed.same && !closed.skipped) return null;
  const skipped = [closed.same && `${count(closed.same, 'file')} skipped: already stored.`, closed.skipped && `${count(closed.skipped, 'file')} not uploaded, as you chose.`].filter(Boolean).join(' ');
  const title = open ? `${paused ? 'Paused' : 'Uploading'}, ${closed.files.toLocaleString()} of ${total.toLocaleString()} done`
    : failed ? `${count(failed, 'file')} could not be uploaded` : closed.files ? `${count(closed.files, 'file')} arrived and verified` : 'Nothing was uploaded';
  return html`<section class="dock" aria-label="Uploads"><header><strong>${title}</strong>
      <span class="soft">${open ? `${of(sent, bytes)}${left !== null && !paused ? `, ${lasting(left)} left` : ''}` : skipped}</span><span class="gap"></span>
      ${open > 0 ? html`<button class="quiet" onClick=${paused ? uploads.goOn : uploads.pause}><${Icon} name=${paused ? 'play' : 'pause'} />${paused ? 'Go on' : 'Pause all'}</button>`
        : html`<button class="quiet" onClick=${uploads.clear}>Close</button>`}</header>
    <span class="unseen" role="status">${open ? `${quarter * 25} percent uploaded` : title}</span>
    ${trouble ? html`<p role="alert"><span class="wrong">${trouble}</span> The uploads continue automatically.</p>` : rows.length > 0 && html`<ul>${rows.map(job => html`<li key=${job.name}><span title=${shown(job.name)}>${shown(lastPart(job.name))}</span><${Segments} job=${job} />
      <span class="num">${job.reason ? html`<span class="wrong">${job.reason}</span> ${job.state === 'failed' ? html`<button class="text" onClick=${() => uploads.again(job)}>Try again</button>` : html`<span class="soft">Continues automatically.</span>`}`
        : html`<span class="soft">${of(job.sent, job.file.size)}</span>`} <button class="text" onClick=${() => uploads.drop(job)} aria-label=${'Do not upload ' + shown(job.name)}>Stop</button></span></li>`)}</ul>`}</section>`;
}
