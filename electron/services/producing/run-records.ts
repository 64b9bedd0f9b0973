/** Creates the records of a produce run from its value and header templates. */
import type { ProducerRecord } from '#broker'
import { createRunKeyInput, generateRunKey } from '#contract/logic/run-keys'
import { fillTemplate, parseTemplate, type TemplateContext } from '#contract/logic/template'
import { type PayloadInput, RUN_HEADER, type RunInput } from '#contract/producing'
import type { PayloadEncoder } from './payload-encoder.ts'

export type RecordFactory = (index: number, nowMs: number) => ProducerRecord

/** Returns a function that creates the record with a given index. Parses the templates once. */
export function createRecordFactory(
  input: Omit<RunInput, 'confirmation'>,
  runId: string,
  encode: PayloadEncoder,
): RecordFactory {
  const { topic, partition, keys, keyPattern, seed, fillsTemplates } = input
  const createValue = createPayloadFactory(input.value, { templateNumber: fillsTemplates ? 1 : null, encode })
  const headers = input.headers.map((header, index) => ({
    key: header.key,
    fill: createPayloadFactory(header.value, { templateNumber: fillsTemplates ? index + 2 : null, encode }),
  }))
  const runHeader = { key: RUN_HEADER, value: Buffer.from(runId) }
  return (index, nowMs) => {
    const key = generateRunKey(keys, { seed, index })
    const context = { seed, index, nowMs, key: key ?? '' }
    return {
      topic,
      partition,
      key: encode(createRunKeyInput(keys, keyPattern, context)),
      value: createValue(context),
      headers: [...headers.map(({ key: name, fill }) => ({ key: name, value: fill(context) })), runHeader],
      timestampMs: nowMs,
    }
  }
}

/**
 * Returns a function that creates the bytes of a value or header for each record. `templateNumber` identifies the
 * template: 1 for the value, and 2 or more for a header (see `parseTemplate`). If `templateNumber` is null,
 * placeholders are not replaced.
 */
function createPayloadFactory(
  input: PayloadInput,
  { templateNumber, encode }: { readonly templateNumber: number | null; readonly encode: PayloadEncoder },
): (context: TemplateContext) => Buffer | null {
  const placeholders =
    input.type === 'text' && templateNumber !== null ? parseTemplate(input.text, templateNumber) : []
  if (input.type !== 'text' || placeholders.length === 0) {
    const bytes = encode(input)
    return () => bytes
  }
  return (context) => encode({ ...input, text: fillTemplate(input.text, placeholders, context) })
}
