/**
 * Converts the content of the Produce panel (the draft) to a record: expands `{{…}}` placeholders, and validates the
 * key, value and headers.
 */

import { formatBytes } from '#broker/data'
import type { PayloadInput, ProduceInput } from '#contract/kafka/producing'
import { MAX_VALUE_BYTES } from '#contract/values'
import { fillTemplate, parseTemplate, type TemplateContext } from '#logic/producing/template'
import { parseHex, utf8Size } from '../../../lib/bytes.ts'
import { parseJson } from '../../../lib/json-lossless.ts'
import { identifyEncoding, type PayloadDraft, type ProduceDraft, toEncodingInput } from './draft.ts'
import { findJsonProblem, looksLikeJson, MAX_COPIED_CHARACTERS, withoutMark } from './json-problem.ts'
import { isJsonFormat } from './payload-format.ts'
import { restoreLayout } from './restore-layout.ts'

/** A record that is ready to send. It does not include the connection or the topic. */
export type PreparedRecord = Pick<
  ProduceInput,
  'partition' | 'key' | 'value' | 'headers' | 'timestampMs' | 'compression'
>

export interface PreparedPayload {
  readonly input: PayloadInput
  /** Size in bytes, or -1 if the payload is null. */
  readonly sizeBytes: number
}

export interface Problem {
  /** The invalid part of the record: its name, or the index of a header. */
  readonly part: 'key' | 'value' | 'timestamp' | number
  readonly message: string
  /** True if the problem is invalid JSON in a value that has no schema. The value can then be sent as plain text. */
  readonly canSendAsText: boolean
}

export interface PrepareResult {
  readonly record: PreparedRecord
  readonly key: PreparedPayload
  readonly value: PreparedPayload
  /** Total size of the key, the value and the headers, including header names. */
  readonly sizeBytes: number
  readonly problems: readonly Problem[]
}

export type TemplateValues = Pick<TemplateContext, 'seed' | 'nowMs'>

/**
 * Builds and validates the record for a draft. The same seed and time always produce the same record, so the preview
 * matches what is sent.
 */
export function prepareRecord(draft: ProduceDraft, templateValues: TemplateValues): PrepareResult {
  const { fillsTemplates, sentCount } = draft
  const problems: Problem[] = []
  const prepare = (payload: PayloadDraft, part: 'key' | 'value' | number, context: TemplateContext) => {
    const partIndex = part === 'key' ? 0 : part === 'value' ? 1 : part + 2
    const preparedPayload = preparePayload(payload, {
      partIndex,
      context: fillsTemplates ? context : null,
    })
    if (preparedPayload.problem !== null)
      problems.push({ part, message: preparedPayload.problem, canSendAsText: false })
    return preparedPayload
  }
  const context = { ...templateValues, index: sentCount, key: '' }
  // A blank key is sent as null, so that records without a key are distributed over the partitions. The `empty` mode
  // sends an empty key.
  const isKeyBlank = draft.key.mode === 'text' && draft.key.text === ''
  const key = prepare(isKeyBlank ? { ...draft.key, mode: 'null' } : draft.key, 'key', context)
  const keyText = key.input.type === 'text' ? key.input.text : ''
  const value = prepare(draft.value, 'value', { ...context, key: keyText })
  const { schema, format } = toEncodingInput(draft.value)
  const hasSchema = draft.value.mode === 'text' && (schema !== undefined || isJsonFormat(format))
  if (hasSchema && value.input.type === 'empty') {
    const message = 'The value is blank. Enter a value, or choose Empty or Null.'
    problems.push({ part: 'value', message, canSendAsText: false })
  }
  if (value.problem === null && value.input.type === 'text') {
    const problem = findJsonProblem(
      withoutMark(value.input.text),
      draft.value.source && MAX_COPIED_CHARACTERS,
    )
    if (problem !== null)
      problems.push({
        part: 'value',
        message: `The value is not valid JSON. Line ${problem.line}: ${problem.message}`,
        canSendAsText: !hasSchema,
      })
    // A copy has the format of its record, so the service does not compare it with the topic.
    const source = hasSchema || draft.value.envelope !== undefined ? '' : (draft.value.source?.text ?? '')
    if (!looksLikeJson(withoutMark(value.input.text)) && looksLikeJson(source) && parseJson(source).isOk)
      problems.push({
        part: 'value',
        message: 'The copied value was JSON, but this is not.',
        canSendAsText: true,
      })
  }
  const headers = draft.headers.map((header, index) => {
    if (header.key === '')
      problems.push({ part: index, message: `Header ${index + 1} needs a name.`, canSendAsText: false })
    return { key: header.key, ...prepare(header.value, index, { ...context, key: keyText }) }
  })
  const sizeBytes = [key, value, ...headers].reduce((sum, part) => sum + Math.max(0, part.sizeBytes), 0)
  return {
    record: {
      partition: draft.partition,
      key: key.input,
      value: value.input,
      headers: headers.map((header) => ({ key: header.key, value: header.input })),
      timestampMs: null,
      compression: draft.compression,
    },
    key,
    value,
    sizeBytes: sizeBytes + headers.reduce((sum, header) => sum + utf8Size(header.key), 0),
    problems,
  }
}

/** Returns the content of a payload without expanding its `{{…}}` placeholders. */
export function toUnexpandedInput(draft: PayloadDraft): PayloadInput {
  return preparePayload(draft, { partIndex: 1, context: null }).input
}

function preparePayload(
  draft: PayloadDraft,
  { partIndex, context }: { readonly partIndex: number; readonly context: TemplateContext | null },
): PreparedPayload & { readonly problem: string | null } {
  switch (draft.mode) {
    case 'null':
      return { input: { type: 'null' }, sizeBytes: -1, problem: null }
    case 'empty':
      return NO_BYTES
    case 'file':
      return prepareFilePayload(draft)
    case 'hex': {
      const bytesOrError = parseHex(draft.hex)
      if (typeof bytesOrError === 'string') return { ...NO_BYTES, problem: bytesOrError }
      return {
        input: { type: 'base64', base64: bytesOrError.toBase64() },
        sizeBytes: bytesOrError.length,
        problem: null,
      }
    }
    case 'text': {
      const template = restoreLayout(draft).text
      const expressions = context === null ? [] : parseTemplate(template, partIndex)
      const text = context === null ? template : fillTemplate(template, expressions, context)
      if (text === '') return NO_BYTES
      const problem = expressions.find((expression) => expression.problem !== null)?.problem ?? null
      const envelope = draft.envelope === undefined ? {} : { envelope: draft.envelope }
      const bytes = draft.source?.bytes
      const base64 = bytes !== undefined && bytes.encoding === identifyEncoding(draft) ? bytes.base64 : null
      const sourceBase64 = text === draft.source?.text ? base64 : null
      // The original has what the text does not show: unknown fields, and whether a field of bytes held a text.
      const needsOriginal = draft.source?.loss !== undefined || draft.schema !== null
      return {
        input: {
          type: 'text',
          text,
          ...toEncodingInput(draft),
          ...envelope,
          ...(sourceBase64 !== null && { sourceBase64 }),
          ...(sourceBase64 === null && base64 && needsOriginal && { originalBase64: base64 }),
        },
        sizeBytes:
          sourceBase64 === null
            ? utf8Size(text) + sizeAroundPayload(draft)
            : Uint8Array.fromBase64(sourceBase64).length,
        problem,
      }
    }
  }
}

/** The bytes that Connect's envelope adds. An edited decimal or time can differ by a few, because its text is converted. */
function sizeAroundPayload({ envelope, source }: PayloadDraft): number {
  return envelope === undefined || source === undefined ? 0 : utf8Size(envelope) - utf8Size(source.text)
}

const NO_BYTES = { input: { type: 'empty' }, sizeBytes: 0, problem: null } as const

function prepareFilePayload({ file }: PayloadDraft): PreparedPayload & { readonly problem: string | null } {
  if (file === null) return { ...NO_BYTES, problem: 'Choose a file.' }
  const problem =
    file.sizeBytes > MAX_VALUE_BYTES
      ? `The size of ${file.name} is ${formatBytes(file.sizeBytes)}. The limit is ${formatBytes(MAX_VALUE_BYTES)}.`
      : null
  return { input: { type: 'base64', base64: file.base64 }, sizeBytes: file.sizeBytes, problem }
}
