// @ts-check
// Asks before a link, Back or a reload discards what was typed into a form that has its name in `data-unsaved`.
import { useLayoutEffect } from 'preact/hooks';
import { confirmed } from './confirm.js';

const unsaved = () =>
  [...document.querySelectorAll('[data-unsaved]')].map(form => form.getAttribute('data-unsaved'));

export const mayLeave = async () => !unsaved().length || confirmed({
  title: 'Leave this page', text: `Your changes are not saved: ${unsaved().join(', ')}.`, act: 'Discard and leave',
});

/** @param {MouseEvent} event */
async function follow(event) {
  const link = event.target instanceof Element && event.target.closest('a');
  if (!link || event.ctrlKey || event.metaKey || !unsaved().length) return;
  event.preventDefault();
  if (await mayLeave()) location.assign(link.href);
}

/** @param {NavigateEvent} event */
async function traverse(event) {
  if (event.navigationType !== 'traverse' || !event.cancelable || event.info || !unsaved().length) return;
  event.preventDefault();
  if (await mayLeave()) navigation.traverseTo(event.destination.key, { info: 'confirmed' });
}

export function useLeavingQuestion() {
  useLayoutEffect(() => {
    const stop = new AbortController(), { signal } = stop;
    addEventListener('click', follow, { signal });
    globalThis.navigation?.addEventListener('navigate', traverse, { signal });
    addEventListener('beforeunload', event => { if (unsaved().length) event.preventDefault(); }, { signal });
    return () => stop.abort();
  }, []);
}
