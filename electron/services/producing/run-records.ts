/** Creates the records of a produce run from its value and header templates. */
import type { ProducerRecord } from '#broker/client'
import { type PayloadInput, RUN_HEADER, type RunInput } from '#contract/kafka/producing'
import { createRunKeyInput, generateRunKey } from '#logic/producing/run-keys'
import { fillTemplate, parseTemplate, type TemplateContext } from '#logic/producing/template'
import { type Fitted, type PayloadEncoder, placeRecord, type TopicFitter } from '../../engines/write/index.ts'

export type RecordFactory = (index: number, nowMs: number) => ProducerRecord & Fitted

/** Returns a function that creates the record with a given index. Parses the templates once. */
export function createRecordFactory(
  input: Omit<RunInput, 'confirmation'>,
  runId: string,
  { encode, fitter }: { readonly encode: PayloadEncoder; readonly fitter: TopicFitter },
): RecordFactory {
  const { topic, partition, keys, keyPattern, seed, fillsTemplates } = input
  const createValue = createPayloadFactory(input.value, fillsTemplates ? 1 : null)
  const headers = input.headers.map((header, index) => ({
    key: header.key,
    fill: createPayloadFactory(header.value, fillsTemplates ? index + 2 : null),
  }))
  const runHeader = { key: RUN_HEADER, value: { type: 'text', text: runId } } as const
  // A payload without placeholders is the same object for every record, and is encoded once.
  const fixedInputs = new Set([input.value, ...input.headers.map(({ value }) => value), runHeader.value])
  const fixedBytes = new Map<PayloadInput, Buffer | null>()
  const encodeOnce: PayloadEncoder = (payload) => {
    if (!fixedInputs.has(payload)) return encode(payload)
    if (!fixedBytes.has(payload)) fixedBytes.set(payload, encode(payload))
    return fixedBytes.get(payload) ?? null
  }
  return (index, nowMs) => {
    const key = generateRunKey(keys, { seed, index })
    const context = { seed, index, nowMs, key: key ?? '' }
    const record = {
      partition,
      key: createRunKeyInput(keys, keyPattern, context),
      value: createValue(context),
      headers: [...headers.map(({ key: name, fill }) => ({ key: name, value: fill(context) })), runHeader],
    }
    const parts = fitter.fit(fitter.payloads.encode(record, encodeOnce), {
      origin: 'encoded',
      timestampMs: null,
    })
    return { topic, ...parts, partition: placeRecord(fitter, { ...parts, partition }), timestampMs: nowMs }
  }
}

/**
 * Returns a function that fills in a value or header for each record. `templateNumber` identifies the
 * template: 1 for the value, and 2 or more for a header (see `parseTemplate`). If `templateNumber` is null,
 * placeholders are not replaced.
 */
function createPayloadFactory(
  input: PayloadInput,
  templateNumber: number | null,
): (context: TemplateContext) => PayloadInput {
  const placeholders =
    input.type === 'text' && templateNumber !== null ? parseTemplate(input.text, templateNumber) : []
  if (input.type !== 'text' || placeholders.length === 0) return () => input
  return (context) => ({
    ...input,
    text: fillTemplate(input.text, placeholders, context),
    sourceBase64: undefined,
  })
}
