// Formats sizes, counts, dates and names for people.
const UNITS = ['bytes', 'KiB', 'MiB', 'GiB', 'TiB', 'PiB'];

export function size(bytes) {
  let unit = 0, n = bytes;
  while (n >= 1023.95 && unit < UNITS.length - 1) { n /= 1024; unit++; }
  return { n: n.toLocaleString(undefined, { maximumFractionDigits: unit ? 1 : 0 }), unit: bytes === 1 ? 'byte' : UNITS[unit] };
}

export const sizeText = bytes => { const s = size(bytes); return `${s.n} ${s.unit}`; };

export const count = (n, one, many = one + 's') => `${n.toLocaleString()} ${n === 1 ? one : many}`;

// Times in listings are UTC, but do not say so.
export const moment = text => new Date(/Z$|GMT$/.test(text) ? text : text + 'Z');

// The console writes every date in this way, in the browser's language and time zone.
function dated(date, seconds) {
  const time = date.toLocaleTimeString(undefined, { hour: '2-digit', minute: '2-digit', second: seconds });
  const days = Math.round((new Date(date).setHours(0, 0, 0, 0) - new Date().setHours(0, 0, 0, 0)) / 86_400_000);
  const day = ['yesterday', 'today', 'tomorrow'][days + 1]
    ?? date.toLocaleDateString(undefined, { day: 'numeric', month: 'short', year: 'numeric' });
  return `${day}, ${time}`;
}

export const when = date => dated(new Date(date));

// With seconds, where they tell versions or log lines apart.
export const exactly = date => dated(new Date(date), '2-digit');

export function lasting(seconds) {
  if (seconds < 90) return 'about a minute';
  if (seconds < 5400) return `about ${Math.round(seconds / 60)} minutes`;
  if (seconds < 129_600) return `about ${Math.round(seconds / 3600)} hours`;
  return `about ${Math.round(seconds / 86_400)} days`;
}

// Names can contain characters that are invisible or reverse the text. They are shown as numbers.
const HIDDEN = /[\u0000-\u001f\u007f-\u009f\u061c\u200b-\u200f\u2028-\u202e\u2060-\u2069\ufeff]/g;
export const shown = name => name.replace(HIDDEN, c => '\\u' + c.charCodeAt(0).toString(16).padStart(4, '0'));

export const lastPart = name => name.slice(name.lastIndexOf('/', name.length - 2) + 1);

// Compares names as the server orders them: by the bytes of UTF-8.
export function byBytes(a, b) {
  let n = 0;
  while (n < a.length && a[n] === b[n]) n++;
  return (a.codePointAt(n) ?? -1) - (b.codePointAt(n) ?? -1);
}

// The common beginning of two names. It never ends within an emoji, which has two places in a string.
export function common(a, b) {
  let n = 0;
  while (n < a.length && a[n] === b[n]) n++;
  return a.slice(0, n).replace(/[\ud800-\udbff]$/, '');
}
