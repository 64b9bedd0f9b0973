/**
 * Makes keys, values and type headers as the topic's own producers would, and refuses those that their consumers could not read.
 * A format or a schema that the user has chosen stays.
 */

import { findEnvelope, MASK } from '#broker/data'
import { readText } from '#broker/data/serde'
import type { RecordHeader } from '#broker/protocol'
import { AppError, type Choice } from '#contract/errors'
import type { PayloadInput } from '#contract/kafka/producing'
import type { WritePlan } from '#contract/types/write-plan'
import type { PayloadPart } from '../decode/index.ts'
import { BLIND, describeEncodingGuess, describeFormatGuess, describeTypeGuess } from './describe-plan.ts'
import { type EncodingProblem, tryEncodeText } from './encode-text.ts'
import { wrapKeyField } from './keys/wrap-key-field.ts'
import { encodeText, type PayloadEncoder } from './payload-encoder.ts'
import { isJsonDocument } from './plan-write.ts'
import { storePrintedEnvelope } from './printed-envelope.ts'
import { findSpringTypes, SPRING_HEADERS } from './required-headers.ts'
import type { WriteFindings } from './write-findings.ts'

/** Parsing is slower than writing, so only so many payloads of a write are parsed. Of later JSON, only the brackets are checked. */
const MAX_PARSED_PAYLOADS = 2_000
const MASK_BYTES = Buffer.from(MASK)

/** A record as text or as bytes. */
export interface RecordParts<Payload> {
  readonly key: Payload
  readonly value: Payload
  readonly headers: readonly { readonly key: string; readonly value: Payload }[]
  readonly partition: number | null
}

type TextInput = Extract<PayloadInput, { type: 'text' }>

export class PayloadFitter {
  /** True if a text is written as it is, without headers, so that `fitsAsItIs` and `checkPlaceholder` are all that it needs. */
  readonly isPlain: boolean
  readonly #plan: WritePlan
  readonly #findings: WriteFindings
  #parsedCount = 0

  constructor(plan: WritePlan, findings: WriteFindings) {
    this.#plan = plan
    this.#findings = findings
    this.isPlain =
      !plan.hasEvents &&
      !plan.isBlind &&
      [plan.key, plan.value].every(
        ({ envelope, integerFormat, springTypes }) =>
          envelope === null && integerFormat === null && springTypes.length === 0,
      )
  }

  /** @throws AppError with code `invalid-input` or `refused`. */
  encode(record: RecordParts<PayloadInput>, encode: PayloadEncoder) {
    const { key, value, headers } = this.complete(record)
    for (const input of [key, value, ...headers.map((header) => header.value)])
      if (input.type === 'text') this.checkPlaceholder(input.text)
    return {
      key: this.#encodePart(key, 'key', encode),
      value: this.#encodePart(value, 'value', encode),
      headers: headers.map((header) => ({ key: header.key, value: encode(header.value) })),
    }
  }

  /** Adds the envelopes, the formats of integers, and the type headers. */
  complete(record: RecordParts<PayloadInput>) {
    const headers = [...record.headers]
    const fit = (part: PayloadPart): PayloadInput => {
      const input = record[part]
      if (!isAutomatic(input)) return input
      for (const { key, text } of this.#listMissingHeaders(input.text, part, headers))
        headers.push({ key, value: { type: 'text', text } })
      const result = this.#fit(input, part)
      if ('type' in result) return result
      this.#findings.refuseMisfit(part, result.message)
      return input
    }
    return { key: fit('key'), value: fit('value'), headers }
  }

  /** Encodes the text of a row or a file, if the topic has no schema for it. The caller passes a problem to `refuseMisfit`. */
  encodeText(text: string, part: PayloadPart): Buffer | EncodingProblem {
    const result = this.#fit({ type: 'text', text }, part)
    return 'type' in result ? encodeText(result) : result
  }

  /** Returns the headers for a key or value that is JSON. */
  completeHeaders(
    payload: Buffer,
    part: PayloadPart,
    headers: readonly RecordHeader[],
  ): readonly RecordHeader[] {
    if (this.#plan[part].springTypes.length === 0) return headers
    const missing = this.#listMissingHeaders(payload.toString(), part, headers)
    if (missing.length === 0) return headers
    return [...headers, ...missing.map((header) => ({ key: header.key, value: Buffer.from(header.text) }))]
  }

  /** A fast check of a text for a plain write. If it returns false, `encode` knows the reason. */
  fitsAsItIs(bytes: Buffer, part: PayloadPart, { start = 0, end = bytes.length } = {}): boolean {
    const { kind } = this.#plan[part]
    if (kind === null || start === end) return true
    // In ASCII, each closing bracket is two places behind its opening one.
    const first = bytes[start]
    const hasBrackets = (first === 0x7b || first === 0x5b) && bytes[end - 1] === first + 2
    if (kind === 'json' && hasBrackets && this.#parsedCount >= MAX_PARSED_PAYLOADS) return true
    if (kind === 'schema') return first === 0
    const isParsed = this.#parsedCount++ < MAX_PARSED_PAYLOADS
    if (kind === 'json') return isJsonDocument(bytes.toString('utf8', start, end))
    return !isParsed || typeof readText(bytes.subarray(start, end)) !== 'string'
  }

  /** Refuses a key or value that is written as it is, if it is not of the topic's kind. */
  checkBytes(bytes: Buffer, part: PayloadPart, choices: readonly Choice[] = []): void {
    const lacksEnvelope = this.#plan[part].envelope !== null && bytes.length > 0 && !mayBeEnvelope(bytes)
    if (lacksEnvelope || !this.fitsAsItIs(bytes, part)) this.#findings.refuseMisfit(part, '', choices)
  }

  /** Refuses text that masking has changed. */
  checkPlaceholder(text: string | Buffer): void {
    if (!(typeof text === 'string' ? text.includes(MASK) : text.includes(MASK_BYTES))) return
    const message = `The record contains ${MASK}, which masking shows in place of the real data. To get that data, turn masking off and read the record again.`
    this.#findings.refuseUnless('placeholders', message)
  }

  #encodePart(input: PayloadInput, part: PayloadPart, encode: PayloadEncoder): Buffer | null {
    const { guess } = this.#plan[part]
    const onSeveralTypes = (names: readonly string[]) => this.#findings.refuseSeveralTypes(part, names)
    if (input.type === 'base64') this.checkBytes(Buffer.from(input.base64, 'base64'), part)
    if (input.type !== 'text' || guess === null) return encode(input, onSeveralTypes)
    if ((input.format ?? 'auto') !== guess.format || (input.schema !== undefined) !== guess.hasSchema)
      return encode(input, onSeveralTypes)
    try {
      const bytes = encode(input, onSeveralTypes)
      this.#findings.report(describeFormatGuess(guess, part))
      return bytes
    } catch (error) {
      // A registered schema is a contract with the consumers, whichever way Loupe has found it.
      if (guess.hasSchema || !(error instanceof AppError)) throw error
      this.#findings.refuseMisfit(part, error.message)
      return Buffer.from(input.text)
    }
  }

  #fit(input: TextInput, part: PayloadPart): TextInput | EncodingProblem {
    const plan = this.#plan[part]
    const { envelope, integerFormat } = plan
    const { text } = input
    if (this.#plan.isBlind) this.#findings.report(BLIND)
    if (input.sourceBase64 !== undefined || text === '') return input
    if (mayBeEnvelope(text) && findEnvelope(text) !== null) {
      const stored = storePrintedEnvelope(text, {
        hasNumericDecimals: envelope?.hasNumericDecimals ?? false,
        isChecked: envelope !== null && this.#parsedCount++ < MAX_PARSED_PAYLOADS,
      })
      return Buffer.isBuffer(stored) ? { ...input, text: stored.toString() } : (stored ?? input)
    }
    const isInteger = integerFormat !== null && /^-?\d+$/.test(text)
    if (!isInteger && envelope === null) {
      const isLikeOthers = plan.kind === null || this.fitsAsItIs(Buffer.from(text), part)
      return isLikeOthers ? input : { message: '', start: 0, end: text.length }
    }
    const result = tryEncodeText(
      part === 'key' && envelope !== null ? wrapKeyField(text, envelope.model) : text,
      isInteger ? { format: integerFormat } : { envelope: envelope ?? undefined },
    )
    if (!Buffer.isBuffer(result)) return result
    this.#findings.report(describeEncodingGuess(plan, part))
    return isInteger ? { ...input, format: integerFormat } : { ...input, text: result.toString() }
  }

  #listMissingHeaders(text: string, part: PayloadPart, headers: readonly { readonly key: string }[]) {
    const plan = this.#plan[part]
    // Half of the family from the user and half from the topic would name a class that nobody has.
    if (plan.springTypes.length === 0 || headers.some(({ key }) => SPRING_HEADERS[part].includes(key)))
      return []
    const [type, ...others] = findSpringTypes(plan, text)
    if (type === undefined) this.#findings.refuseMisfit(part, '')
    else if (others.length > 0) {
      const choices = [type, ...others].flatMap(({ headers: [header, more] }) =>
        header && !more
          ? { label: header.text, option: 'header', value: `${header.key}=${header.text}` }
          : [],
      )
      const message = `The consumers of ${this.#plan.topic} need the class of a ${part} in the header ${SPRING_HEADERS[part][0]}, and the topic has several classes.`
      this.#findings.refuseUnless('unreadable', message, choices)
    } else this.#findings.report(describeTypeGuess(type, part))
    return type === undefined || others.length > 0 ? [] : type.headers
  }
}

/** True if a payload starts like Connect's envelope. */
export function mayBeEnvelope(payload: Buffer | string): boolean {
  // Most payloads start with another field, which shows without decoding them.
  if (typeof payload !== 'string' && payload[1] === 0x22 && payload[2] !== 0x73 && payload[2] !== 0x70)
    return false
  const start = typeof payload === 'string' ? payload.slice(0, 40) : payload.toString('latin1', 0, 40)
  return /^\s*\{\s*"(?:schema|payload)"/.test(start)
}

function isAutomatic(input: PayloadInput): input is TextInput {
  return input.type === 'text' && input.format === 'auto' && !input.schema && input.envelope === undefined
}
