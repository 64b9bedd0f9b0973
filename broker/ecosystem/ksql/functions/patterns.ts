/** The functions for regular expressions and URLs. */

import { quoteValue } from '../../../data/index.ts'
import type { JavaRegex } from '../../../data/serde/index.ts'
import { KsqlError } from '../types/ksql-error.ts'
import type { SqlValue } from '../types/sql-type.ts'
import { cachePatterns } from './cache-patterns.ts'
import { defineScalars, type ScalarVariant, strict } from './define.ts'
import { compileLimitedRegex } from './limited-regex.ts'

// Pattern cost: the path, the query and the fragment match any rest, so the host is read once.
const URL_PARTS =
  /^(?:(?<protocol>[a-zA-Z][\w+.-]*):)?(?:\/\/(?:[^/?#@]*@)?(?<host>\[[^\]]*\]|[^/?#:]*)(?::(?<port>\d*))?)?(?<path>[^?#]*)(?:\?(?<query>[^#]*))?(?:#(?<fragment>.*))?$/s

const urlPart = (name: string) => strict('url STRING', 'STRING', (url: string) => readUrlPart(url, name))
const extractor = (returns: string, extract: (regex: JavaRegex, text: string, group: number) => SqlValue) =>
  ['', ', group INTEGER'].map(
    (group): ScalarVariant => ({
      parameters: `pattern STRING, text STRING${group}`,
      returns,
      create: () => {
        const compile = cachePatterns(compileLimitedRegex)
        return (pattern: string, text: string, index: number = 0) =>
          compile(pattern)(text, (regex) => extract(regex, text, index))
      },
    }),
  )
const rewriter = (
  parameters: string,
  returns: string,
  run: (regex: JavaRegex, text: string, other: string) => SqlValue,
): ScalarVariant => ({
  parameters,
  returns,
  create: () => {
    const compile = cachePatterns(compileLimitedRegex)
    return (text: string, pattern: string, other: string) =>
      compile(pattern)(text, (regex) => run(regex, text, other))
  },
})

/** The functions. */
export const PATTERN_FUNCTIONS = [
  ...defineScalars('Regular expressions', {
    REGEXP_EXTRACT: [
      'The first match, or one of its groups.',
      ...extractor('STRING', (regex, text, group) => {
        const match = regex.find(text)
        return match && regex.group(match, group)
      }),
    ],
    REGEXP_EXTRACT_ALL: [
      'All matches, or one group of each.',
      ...extractor('ARRAY<STRING>', (regex, text, group) => {
        const matches = regex.findAll(text)
        return matches.some((match) => group >= match.length)
          ? null
          : matches.map((match) => regex.group(match, group))
      }),
    ],
    REGEXP_REPLACE: [
      'Replaces all matches. `$1` stands for the first group.',
      rewriter('text STRING, pattern STRING, replacement STRING', 'STRING', (regex, text, replacement) =>
        regex.replaceAll(text, replacement),
      ),
    ],
    REGEXP_SPLIT_TO_ARRAY: [
      'The parts between the matches.',
      rewriter('text STRING, pattern STRING', 'ARRAY<STRING>', (regex, text) => {
        const matches = regex
          .findAll(text)
          .filter((match) => match[0] !== '' || (match.index > 0 && match.index < text.length))
        const starts = [0, ...matches.map((match) => match.index + match[0].length)]
        return starts.map((start, index) => text.slice(start, matches[index]?.index))
      }),
    ],
  }),
  ...defineScalars('URLs', {
    URL_DECODE_PARAM: [
      'Decodes a form value.',
      strict('text STRING', 'STRING', (text: string) => decodeURIComponent(text.replaceAll('+', ' '))),
    ],
    URL_ENCODE_PARAM: [
      'Encodes a form value.',
      strict('text STRING', 'STRING', (text: string) =>
        new URLSearchParams([['', text]]).toString().slice(1),
      ),
    ],
    URL_EXTRACT_FRAGMENT: ['The part after `#`.', urlPart('fragment')],
    URL_EXTRACT_HOST: ['The host.', urlPart('host')],
    URL_EXTRACT_PARAMETER: [
      'The first value of a query parameter.',
      strict('url STRING, name STRING', 'STRING', (url: string, name: string) => {
        const pair = readUrlPart(url, 'query')
          ?.split('&')
          .find((part) => part === name || part.startsWith(`${name}=`))
        return pair === undefined || pair === name ? null : pair.slice(name.length + 1)
      }),
    ],
    URL_EXTRACT_PATH: ['The path.', urlPart('path')],
    URL_EXTRACT_PORT: [
      'The port, if the URL names one.',
      strict('url STRING', 'INTEGER', (url: string) => Number(readUrlPart(url, 'port')) | 0 || null),
    ],
    URL_EXTRACT_PROTOCOL: ['The scheme, such as `https`.', urlPart('protocol')],
    URL_EXTRACT_QUERY: ['The part after `?`.', urlPart('query')],
  }),
]

/** `URL` would add defaults and change the letter case, and refuses relative addresses. */
function readUrlPart(url: string, name: string): string | null {
  if (/[\s"<>\\^`{|}]|%(?![\da-f]{2})/i.test(url))
    throw new KsqlError(`${quoteValue(url)} is not a valid URL.`)
  const part = URL_PARTS.exec(url)?.groups?.[name]
  return part === undefined || (part === '' && name === 'host') ? null : decodeURIComponent(part)
}
