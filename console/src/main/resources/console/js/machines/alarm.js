// @ts-check
// Tells operators on every page that the cluster needs them.
import { useLayoutEffect, useState } from 'preact/hooks';
import { html, Icon } from '../html.js';
import { link } from '../place.js';
import { useStatus, watchers } from './status.js';

export function Alarm() {
  const [critical, set] = useState(0), [isLost, setLost] = useState(false);
  // While it gets no status, it asks sooner, so that the alarm does not outlast its cause.
  const { fault } = useStatus(isLost ? 5 : 30);
  useLayoutEffect(() => setLost(fault !== ''), [fault]);
  // The cluster's pages ask more often.
  useLayoutEffect(() => {
    /** @param {import('./status.js').Status} status */
    const watcher = status => set(status.warnings.filter(one => one.level === 'CRITICAL').length);
    watchers.add(watcher);
    return () => watchers.delete(watcher);
  }, []);
  return (critical > 0 || fault) && html`<a class="button alarm" style=${{ color: 'var(--throat)' }}
    href=${link({ page: 'cluster' })}><${Icon} name="bad" />${fault ? 'No status' : `${critical} critical`}</a>`;
}
