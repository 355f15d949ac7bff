// @ts-check
// The keys of the list of files.
import { useLayoutEffect } from 'preact/hooks';
import { Dialog, question } from '../dialogs.js';
import { html } from '../html.js';

const KEYS = [
  ['↑, ↓', 'Choose a file; with Shift, several'],
  ['Ctrl ↑, Ctrl ↓', 'Move without choosing; then Space chooses'],
  ['Ctrl A', 'Choose all'],
  ['Home, End', 'First and last name'],
  ['Enter, Backspace', 'Open, go up'],
  ['Space', 'Large preview of the chosen file; there, ← and → go on'],
  ['Shift F10', 'Menu of what is chosen'],
  ['F2', 'Rename or move'],
  ['Delete, Ctrl Z', 'Delete, undo'],
  ['/', 'Find'],
  ['Ctrl L', 'Go to a path; Tab completes it'],
  ['Escape', 'Close the details, end the search'],
  ['?', 'This list'],
];

export const showShortcuts = () => question((/** @type {import('./model.js').Asked} */ { close }) => html`
  <${Dialog} title="Keyboard shortcuts for files" light close=${close} onSubmit=${close}>
    <dl class="shortcuts">${KEYS.map(([keys, text]) => html`
      <dt>${keys.split(', ').map(key => html`<kbd>${key}</kbd>`)}</dt><dd>${text}</dd>`)}</dl>
    <div class="end"><button>Close</button></div><//>`);

/** Shows them when the user presses `?`. */
export function useShortcuts() {
  useLayoutEffect(() => {
    /** @param {KeyboardEvent} event */
    const pressed = ({ key, target }) => {
      const isTyping = target instanceof Element && target.matches(':read-write, select');
      if (key === '?' && !isTyping && !document.querySelector('dialog[open]')) showShortcuts();
    };
    addEventListener('keydown', pressed);
    return () => removeEventListener('keydown', pressed);
  }, []);
}
