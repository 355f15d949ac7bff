// @ts-check
// Copies a text, and says so only if the browser has done it.
import { useState } from 'preact/hooks';

const SHOWN_MILLIS = 2000;

/** @param {string} text which is selected on the page */
async function write(text) {
  try {
    await navigator.clipboard.writeText(text);
    return true;
  } catch {
    // Browsers offer `navigator.clipboard` only to pages with HTTPS.
    return document.execCommand('copy');
  }
}

/**
 * @param {string} text
 * @param {() => void} select selects the text on the page
 * @returns {[result: string, copy: () => Promise<void>]} the result is empty unless this text was just copied
 */
export function useCopy(text, select) {
  const [last, set] = useState({ text: '', result: '' });
  const copy = async () => {
    select();
    const now = { text, result: await write(text) ? 'Copied' : 'Press Ctrl C' };
    set(now);
    setTimeout(() => set(latest => (latest === now ? { text: '', result: '' } : latest)), SHOWN_MILLIS);
  };
  return [last.text === text ? last.result : '', copy];
}
