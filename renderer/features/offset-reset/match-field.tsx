import { useQueryClient } from '@tanstack/react-query'
import { useCallback, useRef } from 'react'
import { useConnectionId } from '../../domain/connection-context.tsx'
import { sampleFields } from '../../domain/record-filter/field-samples.ts'
import { FilterField } from '../../domain/record-filter/filter-field.tsx'
import { useSettings } from '../../domain/settings-context.tsx'
import { nowMs } from '../../lib/now.ts'
import type { ResetDraft } from './draft.ts'
import { matchProblem } from './match-strategy.ts'
import { shownRecords } from './use-records.ts'
import './match-field.css'

const SEARCH_TEXTS = { newest: null, all: 'The first match in each partition', allCost: '' }

export interface MatchFieldProps {
  readonly draft: ResetDraft
  readonly onChange: (draft: ResetDraft) => void
}

/** The filter that selects the first record to read. It uses the syntax of the message browser. */
export function MatchField({ draft, onChange }: MatchFieldProps) {
  const queries = useQueryClient()
  const connectionId = useConnectionId()
  const { timeZone } = useSettings().settings
  const field = useRef<HTMLDivElement>(null)
  const getSamples = useCallback(
    () => sampleFields(shownRecords(queries, connectionId)),
    [queries, connectionId],
  )
  const problem = matchProblem(draft.match, { timeZone, nowMs: nowMs() })
  return (
    <div ref={field} className="reset-match">
      <FilterField
        {...draft.match}
        getSamples={getSamples}
        texts={SEARCH_TEXTS}
        problem={problem}
        onChange={(change) => {
          const { conditions, isCaseSensitive, predicate } = { ...draft.match, ...change }
          const match = { conditions: [...conditions], isCaseSensitive, predicate }
          onChange({ ...draft, match, moved: [] })
        }}
        onFocusRows={() =>
          field.current?.closest('.page')?.querySelector<HTMLElement>('[data-lane][tabindex="0"]')?.focus()
        }
      />
      {problem !== null && (
        <span className="reset-problem truncate" role="alert" title={problem}>
          {problem}
        </span>
      )}
    </div>
  )
}
