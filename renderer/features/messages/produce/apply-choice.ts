import type { Choice } from '#contract/errors'
import { Partitioner } from '#contract/types/write-plan'
import { type DraftEncoding, EMPTY_PAYLOAD, type ProduceDraft } from './draft.ts'

/** Returns the draft with a choice of a refusal. Returns null for an allowance, which holds for one send and so is no part of it. */
export function applyChoice(
  draft: ProduceDraft,
  { option, value }: Choice,
  encodings: Readonly<Record<'key' | 'value', DraftEncoding>>,
): ProduceDraft | null {
  for (const part of ['key', 'value'] as const) {
    const { schema } = encodings[part]
    if (option !== `${part}Type` || schema === null || !('id' in schema)) continue
    const { types, ...latest } = schema
    const { id, message } = types?.find(({ name }) => name === value) ?? latest
    const subject = message === null ? String(value) : latest.subject
    return { ...draft, [part]: { ...draft[part], schema: { ...latest, id, message, subject } } }
  }
  if (option === 'partitioner') return { ...draft, partitioner: Partitioner.parse(value) }
  if (option === 'ignoreRule') {
    const ignore = (part: 'key' | 'value') => {
      const { schema } = encodings[part]
      if (schema === null || !('id' in schema)) return draft[part]
      return {
        ...draft[part],
        schema: { ...schema, ignoreRules: [...(schema.ignoreRules ?? []), String(value)] },
      }
    }
    return { ...draft, key: ignore('key'), value: ignore('value') }
  }
  if (option !== 'header') return null
  const [, key = '', text = ''] = /^([^=]*)=(.*)$/s.exec(String(value)) ?? []
  const id = Math.max(0, ...draft.headers.map((header) => header.id)) + 1
  return { ...draft, headers: [...draft.headers, { id, key, value: { ...EMPTY_PAYLOAD, text } }] }
}
