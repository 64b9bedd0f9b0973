/** Converts a draft to a record: fills in template values, and checks the key, value and headers. */

import type { PayloadInput, ProduceInput } from '#contract/producing'
import { fillTemplate, type TemplateContext, templateTags } from '#contract/template'
import { MAX_VALUE_BYTES } from '#contract/values'
import { formatBytes } from '../../../lib/format-bytes.ts'
import { base64OfBytes, bytesOfHex, utf8Size } from './bytes.ts'
import { encodingOf, type PayloadDraft, type ProduceDraft } from './draft.ts'
import { jsonProblem } from './json-problem.ts'

/** A record without its topic and partition. */
export type PreparedRecord = Pick<
  ProduceInput,
  'partition' | 'key' | 'value' | 'headers' | 'timestampMs' | 'compression'
>

export interface PreparedPayload {
  readonly input: PayloadInput
  /** Size in bytes; -1 for null. */
  readonly sizeBytes: number
}

export interface Problem {
  /** `key`, `value` or the index of a header. */
  readonly part: 'key' | 'value' | number
  readonly message: string
  /** True if the only problem is invalid JSON. The value can then be sent as text. */
  readonly canSendAsText: boolean
}

export interface Preparation {
  readonly record: PreparedRecord
  readonly key: PreparedPayload
  readonly value: PreparedPayload
  /** Total size of the key, the value and the headers, including header names. */
  readonly sizeBytes: number
  readonly problems: readonly Problem[]
}

export type TemplateValues = Pick<TemplateContext, 'seed' | 'nowMs'>

/**
 * Prepares a draft. The same seed and time always produce the same record, so the preview matches what is sent.
 */
export function prepareRecord(draft: ProduceDraft, values: TemplateValues): Preparation {
  const { fillsTemplates, sentCount } = draft
  const problems: Problem[] = []
  const prepare = (payload: PayloadDraft, part: Problem['part'], context: TemplateContext) => {
    const partIndex = part === 'key' ? 0 : part === 'value' ? 1 : part + 2
    const result = preparePayload(payload, { part: partIndex, context: fillsTemplates ? context : null })
    if (result.problem !== null) problems.push({ part, message: result.problem, canSendAsText: false })
    return result
  }
  const context = { ...values, index: sentCount, key: '' }
  // A blank key is null, so that records without a key are distributed over the partitions. The `empty` mode sends an
  // empty key.
  const isKeyBlank = draft.key.mode === 'text' && draft.key.text === ''
  const key = prepare(isKeyBlank ? { ...draft.key, mode: 'null' } : draft.key, 'key', context)
  const keyText = key.input.type === 'text' ? key.input.text : ''
  const value = prepare(draft.value, 'value', { ...context, key: keyText })
  const hasSchema = value.input.type === 'text' && value.input.schema !== undefined
  if (value.problem === null && value.input.type === 'text') {
    const problem = jsonProblem(value.input.text)
    if (problem !== null)
      problems.push({
        part: 'value',
        message: `The value is not valid JSON. Line ${problem.line}: ${problem.message}.`,
        canSendAsText: !hasSchema,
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

/** Returns the content of a payload before template values are filled in. */
export function templateInput(draft: PayloadDraft): PayloadInput {
  return preparePayload(draft, { part: 1, context: null }).input
}

function preparePayload(
  draft: PayloadDraft,
  { part, context }: { readonly part: number; readonly context: TemplateContext | null },
): PreparedPayload & { readonly problem: string | null } {
  switch (draft.mode) {
    case 'null':
      return { input: { type: 'null' }, sizeBytes: -1, problem: null }
    case 'empty':
      return NO_BYTES
    case 'file':
      return fileInput(draft)
    case 'hex': {
      const bytes = bytesOfHex(draft.hex)
      if (typeof bytes === 'string') return { ...NO_BYTES, problem: bytes }
      return {
        input: { type: 'base64', base64: base64OfBytes(bytes) },
        sizeBytes: bytes.length,
        problem: null,
      }
    }
    case 'text': {
      const tags = context === null ? [] : templateTags(draft.text, part)
      const text = context === null ? draft.text : fillTemplate(draft.text, tags, context)
      if (text === '') return NO_BYTES
      const problem = tags.find((tag) => tag.problem !== null)?.problem ?? null
      const schema = draft.schema ? { schema: encodingOf(draft.schema) } : {}
      return { input: { type: 'text', text, ...schema }, sizeBytes: utf8Size(text), problem }
    }
  }
}

const NO_BYTES = { input: { type: 'empty' }, sizeBytes: 0, problem: null } as const

function fileInput({ file }: PayloadDraft): PreparedPayload & { readonly problem: string | null } {
  if (file === null) return { ...NO_BYTES, problem: 'Choose a file.' }
  const problem =
    file.sizeBytes > MAX_VALUE_BYTES
      ? `${file.name} has ${formatBytes(file.sizeBytes)}. The limit is ${formatBytes(MAX_VALUE_BYTES)}.`
      : null
  return { input: { type: 'base64', base64: file.base64 }, sizeBytes: file.sizeBytes, problem }
}
