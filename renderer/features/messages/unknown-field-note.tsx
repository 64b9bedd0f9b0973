/** Reports a field of the filter that no record has, and offers the nearest name, or another search that finds a record. */

import { useQuery } from '@tanstack/react-query'
import type { TopicsScan } from '#contract/kafka/messages'
import type { Comparison, Condition } from '#contract/types/condition'
import type { FilterTarget } from '#contract/types/record-filter'
import { targetText, textCondition } from '#logic/filter/condition'
import { findNearMatch, isKeyEquality } from '#logic/records/near-matches'
import { SEARCH_READ_LIMIT } from '#logic/records/scan-request'
import { checkField, listUnprovenTargets, type UnknownField } from '#logic/records/unknown-fields'
import { useClient } from '../../bridge/client-context.tsx'
import { connectionKey } from '../../bridge/contract-requests.ts'
import { Button } from '../../ui/button.tsx'
import { Notice } from '../../ui/notice.tsx'
import type { Scan } from './scan/use-scan.ts'

const RESULT_TTL_MS = 10_000

export interface UnknownFieldNotesProps {
  readonly scan: Scan
  readonly conditions: readonly Condition[]
  readonly onChange: (change: { conditions?: readonly Condition[]; isCaseSensitive?: boolean }) => void
}

export function UnknownFieldNotes({
  scan: { input, model, state, error },
  conditions,
  onChange,
}: UnknownFieldNotesProps) {
  if (input === null) return null
  const isSettled =
    state !== 'running' || input.from.type === 'live' || model.scannedRecords > SEARCH_READ_LIMIT
  const rename = (oldTarget: FilterTarget, target: FilterTarget) => {
    const renameIn = <Part extends Comparison>(part: Part): Part =>
      targetText(part.target) === targetText(oldTarget) ? { ...part, target } : part
    onChange({
      conditions: conditions.map((condition) => ({
        ...renameIn(condition),
        ...(condition.or && { or: condition.or.map(renameIn) }),
      })),
    })
  }
  const type = (['time', 'offset', 'partition'] as const).find(
    (name) => name === error?.detail['shadowedName'],
  )
  if (type !== undefined) {
    const targets: FilterTarget[] = [
      { type: 'field', path: [type] },
      { type, isExplicit: true },
    ]
    return (
      <Notice tone="neutral" role="status">
        {targets.map((target) => (
          <Button key={target.type} isSmall onClick={() => rename({ type }, target)}>
            Use {targetText(target)}
          </Button>
        ))}
      </Notice>
    )
  }
  if (state === 'failed') return null
  const hasMatch = model.matchedRecords > 0
  return (
    <>
      {(isSettled ? listUnprovenTargets(input.filters, hasMatch) : []).map((target) => (
        <UnknownFieldNote
          key={targetText(target)}
          input={input}
          target={target}
          onRename={(nearest) => rename(target, nearest)}
        />
      ))}
      {state === 'ended' && !hasMatch && <NearMatchNote {...{ input, conditions, onChange }} />}
    </>
  )
}

function NearMatchNote(props: Omit<UnknownFieldNotesProps, 'scan'> & { readonly input: TopicsScan }) {
  const { input, conditions, onChange } = props
  const client = useClient()
  const { data } = useQuery({
    queryKey: [...connectionKey(input.connectionId), 'near-match', input],
    queryFn: ({ signal }) => findNearMatch(client.messages.scan, { input, signal }),
    staleTime: RESULT_TTL_MS,
    retry: false,
  })
  if (data === undefined || data === null) return null
  const correct = (condition: Condition, index: number): Condition | readonly Condition[] => {
    if (data.type === 'condition') return index === data.index ? data.conditions : condition
    if (data.type === 'text') return condition.typedText === data.text ? textCondition(data.text) : condition
    return data.key !== null && isKeyEquality(condition) ? { ...condition, value: data.key } : condition
  }
  const caseAction = data.type === 'case' && data.key !== null ? 'Use this key' : 'Ignore letter case'
  const actions = { text: 'Search for the text', condition: 'Use this condition', case: caseAction }
  return (
    <Lead
      note={data.note}
      action={actions[data.type]}
      onAct={() =>
        onChange({
          conditions: conditions.flatMap(correct),
          ...(data.type === 'case' && { isCaseSensitive: false }),
        })
      }
    />
  )
}

function UnknownFieldNote(props: {
  readonly input: TopicsScan
  readonly target: UnknownField['target']
  readonly onRename: (target: FilterTarget) => void
}) {
  const { input, target, onRename } = props
  const client = useClient()
  const { data } = useQuery({
    queryKey: [...connectionKey(input.connectionId), 'unknown-field', input, target],
    queryFn: ({ signal }) => checkField(client.messages.scan, { input, target, signal }),
    staleTime: RESULT_TTL_MS,
    retry: false,
  })
  if (data === undefined || data === null) return null
  const { note, nearest } = data
  return (
    <Lead
      note={note}
      action={nearest && `Use ${targetText(nearest)}`}
      onAct={() => nearest && onRename(nearest)}
    />
  )
}

function Lead(props: { readonly note: string; readonly action: string | null; readonly onAct: () => void }) {
  const { note, action, onAct } = props
  return (
    <Notice tone="neutral" role="status">
      <span className="fill">{note}</span>
      {action !== null && (
        <Button
          isSmall
          onClick={() => {
            onAct()
            document.querySelector<HTMLInputElement>('[data-filter-box] input')?.focus() // the button disappears
          }}
        >
          {action}
        </Button>
      )}
    </Notice>
  )
}
