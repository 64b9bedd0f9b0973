/**
 * Masks sensitive parts of a text. Valid JSON stays valid. Values that match no rule do not change. Truncated JSON,
 * such as the preview of a record value, is also supported. Patterns use RE2, so every rule runs in linear time.
 */

import { RE2JS } from 're2js'
import { isSecretSetting, replaceSecretParts } from '../base/config-secrets.ts'
import { describeError } from '../base/logger.ts'
import { MASK } from '../base/mask.ts'
import { quoteJavaTrace, replaceQuotes } from '../base/quoted-text.ts'
import { DataError } from './model/data-error.ts'

/** Names of fields, in which `*` stands for any text, and RE2 patterns of values. */
export interface MaskerRules {
  readonly fields: readonly string[]
  readonly patterns: readonly string[]
}

/** Return what replaces the match of a pattern, and the JSON value of a hidden field. */
type Replacements = Readonly<Record<'text' | 'json', (source: string) => string>>

const FIXED_MASKS: Replacements = { text: () => MASK, json: () => `"${MASK}"` }

/** Replaces a quote in a message. */
const HIDDEN_QUOTE = '[hidden by masking]'

/** Maximum number of field names for which the result of `hidesField` is cached. */
const MAX_CACHED_NAMES = 10_000

/** The default rule `*name` is for people. These headers of a dead letter name Java classes and a connector. */
const CONNECT_NAME_HEADERS = /^__connect\.errors\.(exception\.class|class|connector)\.name$/

/** The message of an exception in a dead letter, from Connect, Streams, Spring or Quarkus. It can quote any field. */
const ERROR_MESSAGE_HEADER = /exception[.-]message$|^__streams\.errors\.message$|^dead-letter-(cause|reason)$/

/** A record of Connect's config topic. It has the passwords that every other view of a connector hides. */
const CONNECTOR_CONFIG = /^\{\s*"properties"\s*:\s*\{/

/** Applies masking rules. */
export class Masker {
  readonly #fields: readonly string[]
  readonly #fieldNamePatterns: readonly RE2JS[]
  readonly #valuePatterns: readonly RE2JS[]
  readonly #replacements: Replacements
  readonly #isHiddenByName = new Map<string, boolean>()

  /** @throws DataError for an invalid pattern. */
  constructor({ fields, patterns }: MaskerRules, replacements = FIXED_MASKS) {
    this.#replacements = replacements
    this.#fields = fields
    this.#fieldNamePatterns = fields.map((field) =>
      compilePattern(
        `(?is)${field
          .split('*')
          .map((part) => RE2JS.quote(part))
          .join('.*')}`,
      ),
    )
    this.#valuePatterns = patterns.map(compilePattern)
  }

  /** Returns true if the whole value of a field with this name is hidden. */
  hidesField(name: string): boolean {
    const isHidden =
      this.#isHiddenByName.get(name) ?? this.#fieldNamePatterns.some((field) => field.matches(name))
    if (this.#isHiddenByName.size < MAX_CACHED_NAMES) this.#isHiddenByName.set(name, isHidden)
    return isHidden
  }

  /** Like `hidesField`, for a name in JSON. Protobuf shows `card_number` as `cardNumber`, and a rule can have either name. */
  hidesProperty(name: string): boolean {
    return (
      this.hidesField(name) || (/[A-Z]/.test(name) && this.hidesField(name.replace(/(?<=.)[A-Z]/g, '_$&')))
    )
  }

  /** Returns true if the whole value of a header with this name is hidden. */
  hidesHeader(name: string): boolean {
    if (!this.hidesField(name)) return this.#fields.length > 0 && ERROR_MESSAGE_HEADER.test(name)
    return (
      !CONNECT_NAME_HEADERS.test(name) ||
      this.#fieldNamePatterns.some(
        (pattern, index) => this.#fields[index] !== '*name' && pattern.matches(name),
      )
    )
  }

  /** Masks JSON or other text. Field rules also apply to JSON that is embedded in a string or in a log line. */
  mask(source: string): string {
    // In JSON, each string is a message of its own.
    return this.#maskText(/^\s*(\[\s*)?[{"]/.test(source) ? source : this.maskQuotes(source))
  }

  /** Hides what a message quotes, and the messages of a Java stack trace, unless it is known to be a visible field. */
  maskQuotes(text: string): string {
    return replaceQuotes(this.#fields.length > 0 ? quoteJavaTrace(text) : text, (value, field) => {
      // Flatten joins the names of nested fields.
      const isHidden =
        field === null
          ? this.#fields.length > 0 || value.endsWith('…')
          : [field, ...field.split(/[._]/)].some((name) => this.hidesField(name))
      const shown = isHidden ? HIDDEN_QUOTE : `"${this.#maskText(value)}"`
      return field === null ? shown : `${shown} in ${field}`
    })
  }

  /** Binary data is hidden completely, because rules cannot find a field in it. */
  maskBytes(bytes: Buffer): Buffer {
    const text = bytes.toString()
    return Buffer.from(/\uFFFD|[^\P{Cc}\t\n\r]/u.test(text) ? MASK : this.mask(text))
  }

  #maskText(text: string): string {
    const jsonStart = text.search(/^\s*(\[\s*[-\d"[{]|")|\{\s*"/)
    if (jsonStart < 0) return this.#maskMatches(text)
    return this.#maskMatches(text.slice(0, jsonStart)) + this.#maskJson(text.slice(jsonStart))
  }

  #maskMatches(text: string): string {
    return this.#valuePatterns.reduce(
      (maskedText, pattern) =>
        pattern.test(maskedText)
          ? pattern.matcher(maskedText).replaceAll((match: string) => this.#replacements.text(match))
          : maskedText,
      text,
    )
  }

  #maskJson(text: string): string {
    let maskedText = ''
    let lastString = ''
    const isConfig = CONNECTOR_CONFIG.test(text)
    for (let start = 0, end = 0; start < text.length; start = end) {
      end = findTokenEnd(text, start)
      const token = text.slice(start, end)
      if (token === ':' && (this.hidesProperty(lastString) || (isConfig && isSecretSetting(lastString)))) {
        end = findValueEnd(text, end)
        maskedText += `:${this.#replacements.json(text.slice(start + 1, end))}`
      } else if (token.startsWith('"')) {
        lastString = decodeJsonString(token)
        const maskedContent = this.mask(
          isConfig ? replaceSecretParts(lastString, false, () => MASK) : lastString,
        )
        maskedText += maskedContent === lastString ? token : JSON.stringify(maskedContent)
      } else {
        const maskedContent = PUNCTUATION.includes(token) ? token : this.#maskMatches(token)
        maskedText += maskedContent === token ? token : JSON.stringify(maskedContent.trim())
      }
    }
    return maskedText
  }
}

const PUNCTUATION = '{}[]:,'

/**
 * Returns the end position of the token at `start`. A token is a punctuation character, a quoted string, or a run of
 * any other characters.
 */
function findTokenEnd(text: string, start: number): number {
  let end = start + 1
  if (PUNCTUATION.includes(text.charAt(start))) return end
  if (text[start] === '"') {
    while (end < text.length && text[end] !== '"') end += text[end] === '\\' ? 2 : 1
    return end + 1
  }
  while (end < text.length && text[end] !== '"' && !PUNCTUATION.includes(text.charAt(end))) end += 1
  return end
}

function findValueEnd(text: string, start: number): number {
  let depth = 0
  for (let index = start; index < text.length; index = findTokenEnd(text, index)) {
    const character = text.charAt(index)
    if (depth === 0 && ',}]'.includes(character)) return index
    if ('{['.includes(character)) depth += 1
    if ('}]'.includes(character)) depth -= 1
  }
  return text.length
}

const ESCAPES: Readonly<Record<string, string>> = { b: '\b', f: '\f', n: '\n', r: '\r', t: '\t' }

/** Decodes a JSON string. Unlike `JSON.parse`, accepts an unterminated string. */
function decodeJsonString(token: string): string {
  return token
    .slice(1, token.endsWith('"') ? -1 : undefined)
    .replace(/\\(u[\da-fA-F]{4}|.)/g, (_, code: string) =>
      code.length > 1 ? String.fromCharCode(Number.parseInt(code.slice(1), 16)) : (ESCAPES[code] ?? code),
    )
}

function compilePattern(pattern: string): RE2JS {
  try {
    return RE2JS.compile(pattern)
  } catch (error) {
    throw new DataError(`The pattern ${pattern} is invalid: ${describeError(error)}`, {
      cause: error,
    })
  }
}
