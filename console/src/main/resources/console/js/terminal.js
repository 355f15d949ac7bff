// Shows commands for a terminal, with a button that copies them.
import { useRef } from 'preact/hooks';
import { html, Icon } from './html.js';
import { useCopy } from './page/clipboard.js';

export function Terminal({ lines }) {
  const text = useRef(), [result, copy] = useCopy(lines.join('\n') + '\n', () => getSelection().selectAllChildren(text.current));
  return html`<div class="terminal"><pre class="mono" ref=${text}>${lines.join('\n')}</pre><button class="quiet" onClick=${copy}><${Icon} name="copy" />${result || 'Copy'}</button></div>`;
}
