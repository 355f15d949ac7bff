// A button for a problem that goes with one click. The command stays beside it for those who may not click.
import { useState } from 'preact/hooks';
import { html } from './html.js';
import { pushRings, resumeReplication, steerJob } from './page/operations.js';
import { managesCluster } from './page/rights.js';
import { note } from './dialogs.js';

const FIXES = {
  'martlet repair resume': ['Resume repair', async () => { await resumeReplication(); return 'Repair goes on.'; }],
  'martlet jobs resume repair': ['Resume repair', async () => { await steerJob('resume', { name: 'replication' }); return 'Repair goes on.'; }],
  'martlet ring push': ['Push the rings', async () => {
    const { missing } = await pushRings();
    return missing.length ? `Not all servers have all rings: ${missing.join('; ')}` : 'All servers have the rings now.';
  }],
};

export function Fix({ command }) {
  const [busy, setBusy] = useState(false), [name, act] = FIXES[command] ?? [];
  const fix = async () => {
    setBusy(true);
    const text = await act().catch(fault => fault.message);
    note(text, { seconds: text.length > 60 ? 30 : 6 });
    setBusy(false);
  };
  return name && managesCluster() && html`<button class="button" disabled=${busy} onClick=${fix}>${name}</button>`;
}
