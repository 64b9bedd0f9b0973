/** Creates the records of a run from its templates. */
import type { ProducerRecord } from '#broker'
import { type PayloadInput, RUN_HEADER, type RunInput } from '#contract/producing'
import { runKey } from '#contract/run-keys'
import { fillTemplate, type TemplateContext, templateTags } from '#contract/template'
import type { PayloadEncoder } from './payload-encoder.ts'

export type RunRecords = (index: number, nowMs: number) => ProducerRecord

/** Returns a function that creates the record with a given index. Parses the templates once. */
export function runRecords(
  input: Omit<RunInput, 'confirmation'>,
  id: string,
  encode: PayloadEncoder,
): RunRecords {
  const { topic, partition, keys, seed, fillsTemplates } = input
  const value = createPayloadSource(input.value, { part: fillsTemplates ? 1 : null, encode })
  const headers = input.headers.map((header, index) => ({
    key: header.key,
    fill: createPayloadSource(header.value, { part: fillsTemplates ? index + 2 : null, encode }),
  }))
  const runHeader = { key: RUN_HEADER, value: Buffer.from(id) }
  return (index, nowMs) => {
    const key = runKey(keys, { seed, index })
    const context = { seed, index, nowMs, key: key ?? '' }
    return {
      topic,
      partition,
      key: key === null ? null : Buffer.from(key),
      value: value(context),
      headers: [...headers.map(({ key: name, fill }) => ({ key: name, value: fill(context) })), runHeader],
      timestampMs: nowMs,
    }
  }
}

/**
 * `part` identifies the key, value or header (see `templateTags`). If it is null, template values are not filled in.
 */
function createPayloadSource(
  input: PayloadInput,
  { part, encode }: { readonly part: number | null; readonly encode: PayloadEncoder },
): (context: TemplateContext) => Buffer | null {
  const tags = input.type === 'text' && part !== null ? templateTags(input.text, part) : []
  if (input.type !== 'text' || tags.length === 0) {
    const bytes = encode(input)
    return () => bytes
  }
  return (context) => encode({ ...input, text: fillTemplate(input.text, tags, context) })
}
