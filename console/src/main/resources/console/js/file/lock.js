// @ts-check
// Object Lock: the retention and the legal hold of a version.
import { useState } from 'preact/hooks';
import { Change } from '../dialogs.js';
import { html } from '../html.js';
import { confirmed } from '../page/confirm.js';
import { Choice, Field } from '../page/controls.js';
import { useLoaded } from '../page/loaded.js';
import { open } from '../page/open.js';
import { s3 } from '../s3/client.js';
import { element, parse, textOf, write } from '../s3/xml.js';
import { exactly } from '../words.js';
import { Check, Fact, inFuture, localTime } from './controls.js';
import { partOf } from './model.js';

/** @import { Asked, StoredFile } from './model.js' */
/** @typedef {{mode: string, until: Date} | null} Retention null if there is none, or if it is over */

const DAY = 86_400_000;
/** @type {Record<string, [name: string, about: string]>} */
const MODES = {
  '': ['None', 'This version can be deleted, unless it has a legal hold.'],
  GOVERNANCE: ['Governance', 'Until then, only users with the right to bypass governance can delete this version.'],
  COMPLIANCE: ['Compliance', 'Until then, nobody can delete this version or shorten the time, not even an operator.'],
};

/** @type {(file: StoredFile, part: string) => ReturnType<typeof s3>} */
const read = (file, part) =>
  s3('GET', partOf(file, part), { absent: ['NoSuchObjectLockConfiguration', 'InvalidRequest'] });

/** @type {(file: StoredFile) => Promise<Retention>} */
async function retentionOf(file) {
  const response = await read(file, 'retention');
  if (!response) return null;
  const found = parse(response.text), until = new Date(textOf(found, 'RetainUntilDate'));
  return until > new Date(response.headers.get('date') ?? Date.now()) ? { mode: textOf(found, 'Mode'), until } : null;
}

/** @param {Asked & {file: StoredFile, old: Retention}} props */
function EditRetention({ close, file, old }) {
  const [mode, setMode] = useState(old?.mode ?? 'GOVERNANCE');
  const [time, setTime] = useState(localTime(old?.until ?? new Date(Date.now() + DAY)));
  const [bypass, setBypass] = useState(false), [isSure, setSure] = useState(false);
  // The field has no seconds, and must not shorten the retention by them.
  const kept = old && time === localTime(old.until) ? old.until : undefined;
  const needsBypass = old?.mode === 'GOVERNANCE' && (mode !== old.mode || (kept ?? new Date(time)) < old.until);
  const send = () => {
    if (needsBypass && !bypass) throw new Error('To shorten, end or replace this retention, tick Bypass.');
    const wanted = mode
      ? [element('Mode', mode), element('RetainUntilDate', (kept ?? inFuture(time)).toISOString())] : [];
    return s3('PUT', partOf(file, 'retention'), {
      body: write(element('Retention', wanted)),
      headers: needsBypass ? { 'x-amz-bypass-governance-retention': 'true' } : {},
    });
  };
  const modes = Object.entries(MODES).map(([value, [name]]) => [value, name])
    .filter(([value]) => old?.mode !== 'COMPLIANCE' || value === old.mode);
  return html`<${Change} close=${close} title="Retention" act="Save retention" send=${send}>
    <${Choice} label="Mode" value=${mode} set=${setMode} options=${modes} />
    ${mode && html`<${Field} label="Retain until" type="datetime-local" max="9999-12-30T00:00" required
      value=${time} set=${setTime} />`}
    <p aria-live="polite">${MODES[mode][1]}</p>
    ${needsBypass && html`<${Check} label="Bypass the present governance retention" on=${bypass} set=${setBypass} />`}
    ${mode === 'COMPLIANCE'
      && html`<${Check} label="I know that this cannot be undone" required on=${isSure} set=${setSure} />`}<//>`;
}

/** @param {{file: StoredFile}} props */
export function Lock({ file }) {
  const retention = useLoaded(() => retentionOf(file));
  const hold = useLoaded(async () => {
    const response = await read(file, 'legal-hold');
    return response !== null && textOf(parse(response.text), 'Status') === 'ON';
  });
  /** @param {boolean} isOn */
  const turn = isOn => confirmed({
    title: 'Legal hold',
    text: isOn ? 'Without the hold, users and lifecycle rules can delete this version, unless it has a retention.'
      : 'Nobody can delete this version until the hold is released. It has no end date.',
    act: isOn ? 'Release the hold' : 'Place the hold',
    send: () => s3('PUT', partOf(file, 'legal-hold'),
      { body: write(element('LegalHold', [element('Status', isOn ? 'OFF' : 'ON')])) }),
  });
  const retain = async () => open(EditRetention, { file, old: await retentionOf(file) });
  /** @param {Retention} now */
  const inWords = now => (now ? `${MODES[now.mode][0]}, until ${exactly(now.until)}` : 'none');
  return html`<${Fact} title="Retention" kind="lock" state=${retention} change=${retain}>${inWords}<//>
    <${Fact} title="Legal hold" kind="lock" state=${hold} change=${turn}>
      ${(/** @type {boolean} */ on) => (on ? 'on' : 'off')}<//>`;
}
