import type { Caveat } from '#contract/caveat'
import { Button } from '../../../ui/button.tsx'
import { Notice } from '../../../ui/notice.tsx'
import type { PayloadDraft, ProduceDraft } from './draft.ts'
import type { ShownPlan } from './payload-schema.ts'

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

/** Says in one line what Loupe adds to the typed record, before it is sent. An ordinary topic has no such line. */
export function PlanLine(props: PlanLineProps) {
  const { draft, onChange } = props
  const guesses = listOpenGuesses(props)
  if (guesses.length === 0) return null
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
    <Notice role="note" tone={guesses.every(({ effect }) => effect === 'advice') ? 'neutral' : 'notice'}>
      <span className="fill">{guesses.map(({ message }) => message).join(' ')}</span>
      {guesses.some(({ code }) => code.startsWith('guessed')) && (
        <Button isSmall onClick={turnOff}>
          Turn off
        </Button>
      )}
    </Notice>
  )
}
