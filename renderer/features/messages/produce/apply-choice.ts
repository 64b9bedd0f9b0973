import type { Choice } from '#contract/errors'
import { Partitioner } from '#contract/write-plan'
import { EMPTY_PAYLOAD, type ProduceDraft } from './draft.ts'

/** Returns the draft with a choice of a refusal. Returns null for an allowance, which holds for one send and so is no part of it. */
export function applyChoice(draft: ProduceDraft, { option, value }: Choice): ProduceDraft | null {
  if (option === 'partitioner') return { ...draft, partitioner: Partitioner.parse(value) }
  if (option !== 'header') return null
  const [, key = '', text = ''] = /^([^=]*)=(.*)$/s.exec(String(value)) ?? []
  const id = Math.max(0, ...draft.headers.map((header) => header.id)) + 1
  return { ...draft, headers: [...draft.headers, { id, key, value: { ...EMPTY_PAYLOAD, text } }] }
}
