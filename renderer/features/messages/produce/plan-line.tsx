import type { ReactNode } from 'react'
import { MASK } from '#broker/data'
import type { Caveat } from '#contract/caveat'
import type { PayloadInput } from '#contract/kafka/producing'
import { LinkButton } from '../../../ui/button.tsx'
import type { PayloadDraft, ProduceDraft } from './draft.ts'
import { looksLikeJson } from './json-problem.ts'
import type { ShownPlan } from './payload-schema.ts'
import { restoreLayout } from './restore-layout.ts'

export interface PlanLineProps {
  readonly shownPlan: ShownPlan
  readonly draft: ProduceDraft
  /** False if the records have no key, so that nothing about keys is said. */
  readonly hasKey: boolean
  readonly onChange: (draft: ProduceDraft) => void
}

/** Returns the guesses of the plan that the draft has not replaced by a choice. */
export function listOpenGuesses({ shownPlan, draft, hasKey }: Omit<PlanLineProps, 'onChange'>): Caveat[] {
  const isOpen = ({ mode, format, schema, envelope }: PayloadDraft) =>
    mode === 'text' && format === undefined && schema === undefined && envelope === undefined
  const isPlaced = hasKey && draft.partition === null && draft.partitioner === undefined
  return shownPlan.guesses.filter(({ code }) => {
    if (code === 'guessed-value') return isOpen(draft.value)
    if (code === 'guessed-key') return hasKey && isOpen(draft.key)
    return isPlaced || shownPlan.plan?.isBlind === true
  })
}

/** Says beside Send what will happen: the children, and what Loupe adds to the typed record. */
export function PlanLine(props: PlanLineProps & { readonly children?: ReactNode }) {
  const { draft, onChange } = props
  const guesses = listOpenGuesses(props)
  const has = (code: Caveat['code']) => guesses.some((guess) => guess.code === code)
  const asText = (payload: PayloadDraft): PayloadDraft => ({ ...payload, format: 'text', schema: null })
  const turnOff = () =>
    onChange({
      ...draft,
      ...(has('guessed-key') && { key: asText(draft.key) }),
      ...(has('guessed-value') && { value: asText(draft.value) }),
      ...(has('guessed-partitioner') && { partitioner: 'murmur2' }),
    })
  return (
    <p className="produce-plan" role="note">
      {props.children}{' '}
      {guesses.map(({ message, effect }) => (
        <span key={message} className={effect === 'advice' ? undefined : 'produce-doubt'}>
          {message}{' '}
        </span>
      ))}
      {guesses.some(({ code }) => code.startsWith('guessed')) && (
        <LinkButton onClick={turnOff}>Turn off</LinkButton>
      )}
    </p>
  )
}

/** Says what becomes of the bytes of a copied value. */
export function describeCopiedBytes(value: PayloadDraft, input: PayloadInput): string {
  if (value.source === undefined || input.type !== 'text' || input.text.includes(MASK)) return ''
  const isEncoded = (input.schema ?? input.format ?? input.envelope) !== undefined
  if (
    input.sourceBase64 !== undefined ||
    (!isEncoded && value.source.bytes === undefined && input.text === value.source.text)
  )
    return 'The value keeps its bytes.'
  if (isEncoded || value.source.bytes !== undefined) return 'The value is re-encoded.'
  return restoreLayout(value).edits === null && looksLikeJson(value.source.text)
    ? ''
    : 'All other bytes are unchanged.'
}
