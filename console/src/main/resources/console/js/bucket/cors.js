// @ts-check
// CORS: the rules of the S3 API, and the one rule that three headers of the Swift API make.
import { html } from '../html.js';
import { all, element, textOf } from '../s3/xml.js';
import { shown } from '../words.js';
import { asOptions, binder, Checks, Field, Items, Lines, Whole } from './controls.js';
import { elements, getDocument, headerValues, post, putDocument, same, textsOf } from './stored.js';

/** @import { XmlNode } from '../s3/xml.js' */
/** @typedef {ReturnType<typeof fromXml>} Rule */

export const CORS_HEADERS = ['allow-origin', 'expose-headers', 'max-age']
  .map(name => 'x-container-meta-access-control-' + name);
const [ORIGINS, EXPOSED, MAX_AGE] = CORS_HEADERS;
const METHODS = asOptions(['GET', 'HEAD', 'PUT', 'POST', 'DELETE']);

/** @type {Rule} */
const BLANK = { id: '', origins: [], methods: ['GET', 'HEAD'], headers: ['*'], exposed: ['ETag'], maxAge: '' };

/** @param {XmlNode} rule */
const fromXml = rule => ({
  id: textOf(rule, 'ID'),
  origins: textsOf(rule, 'AllowedOrigin'),
  methods: textsOf(rule, 'AllowedMethod'),
  headers: textsOf(rule, 'AllowedHeader'),
  exposed: textsOf(rule, 'ExposeHeader'),
  maxAge: textOf(rule, 'MaxAgeSeconds'),
});

/** Neither an origin nor the name of a header has a comma or a space. @param {string[]} lines */
const wordsOf = lines => lines.flatMap(line => line.split(/[\s,]+/)).filter(Boolean);

/** An address as browsers send it in `Origin`, with which the server compares it. @param {string} text */
function originOf(text) {
  const [, scheme, host, port = ''] = /^([a-z*][a-z0-9+.*-]*):\/\/([^/?#@]+?)(:[\d*]+)?\/?$/i.exec(text) ?? [];
  if (!scheme && (text === 'null' || /^[^/]*\*[^/]*$/.test(text))) return text;
  if (!scheme) throw new Error(`“${shown(text)}” is no origin. Write it as in https://example.com, without a path.`);
  const origin = `${scheme}://${host}${port}`.toLowerCase();
  return /^https?:[^*]*$/.test(origin) ? URL.parse(origin)?.origin ?? origin : origin;
}

/** @param {Rule} rule */
const toXml = rule => element('CORSRule', [
  rule.id && element('ID', rule.id),
  ...elements('AllowedOrigin', wordsOf(rule.origins).map(originOf)),
  ...elements('AllowedMethod', rule.methods),
  ...elements('AllowedHeader', wordsOf(rule.headers)),
  ...elements('ExposeHeader', wordsOf(rule.exposed)),
  rule.maxAge && element('MaxAgeSeconds', rule.maxAge),
]);

/** @param {{value: Rule, set: (rule: Rule) => void}} props */
function RuleFields({ value, set }) {
  const bind = binder(value, set);
  return html`<div class="side-by-side"><${Field} label="Name" ...${bind('id')} />
      <${Whole} label="Seconds that browsers cache the rule" ...${bind('maxAge')} /></div>
    <${Lines} label="Origins" hint="One in a line, as in https://*.example.com, or *" required ...${bind('origins')} />
    <${Checks} label="Methods" options=${METHODS} ...${bind('methods')} />
    <div class="side-by-side">
      <${Lines} label="Headers that pages may send" hint="One in a line" ...${bind('headers')} />
      <${Lines} label="Headers that pages may read" ...${bind('exposed')} /></div>`;
}

/** @type {import('./section.js').Setting<{rules: Rule[], swift: Record<string, string>}>} */
export const cors = {
  title: 'CORS',
  about: 'Says which websites may use this bucket from their scripts. It gives nobody the right to a file.',
  async read(bucket) {
    const swift = headerValues(bucket, CORS_HEADERS);
    const rules = all(await getDocument(bucket, 'cors', 'NoSuchCORSConfiguration'), 'CORSRule').map(fromXml);
    // The S3 API shows Swift's rule as the last one.
    return { rules: /[^\s,]/.test(swift[ORIGINS]) ? rules.slice(0, -1) : rules, swift };
  },
  summary: ({ rules, swift }) =>
    [...new Set([...rules.flatMap(rule => rule.origins), swift[ORIGINS]])].filter(Boolean).join(', ') || 'No rules',
  Form({ draft, stored, set }) {
    const bind = binder(draft, set), swift = binder(draft.swift, bind('swift').set);
    return html`${Object.values(stored.swift).some(Boolean) && html`<fieldset class="boxed">
        <legend>Rule of the Swift API, for all methods and headers</legend>
        <${Field} label="Origins" hint="With spaces between" ...${swift(ORIGINS)} />
        <div class="side-by-side"><${Field} label="Headers that pages may read" ...${swift(EXPOSED)} />
          <${Field} label="Seconds that browsers cache the rule" ...${swift(MAX_AGE)} /></div></fieldset>`}
      <${Items} label="rule" blank=${BLANK} Item=${RuleFields} ...${bind('rules')} />`;
  },
  async write(bucket, draft, stored) {
    const swift = draft.swift[ORIGINS] === stored.swift[ORIGINS] ? draft.swift
      : { ...draft.swift, [ORIGINS]: wordsOf([draft.swift[ORIGINS]]).map(originOf).join(' ') };
    if (same(draft.rules, stored.rules)) return post(bucket, swift, stored.swift);
    // This removes Swift's headers.
    await putDocument(bucket, 'cors', element('CORSConfiguration', draft.rules.map(toXml)));
    return post(bucket, swift);
  },
};
