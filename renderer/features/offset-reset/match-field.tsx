import { useQueryClient } from '@tanstack/react-query'
import { useCallback, useRef } from 'react'
import { sampleFields } from '#logic/records/field-samples'
import { useSettings } from '../../domain/app-state/settings-context.tsx'
import { useConnectionId } from '../../domain/connection/connection-context.tsx'
import { FilterField } from '../../domain/record-filter/filter-field.tsx'
import { nowMs } from '../../lib/now.ts'
import type { ResetDraft } from './draft.ts'
import { validateMatchConditions } from './match-strategy.ts'
import { getCachedRecords } from './use-records.ts'
import './match-field.css'

const SEARCH_TEXTS = { newest: null, wholeRange: 'The first match in each partition', wholeRangeCost: '' }

export interface MatchFieldProps {
  readonly draft: ResetDraft
  readonly onChange: (draft: ResetDraft) => void
}

/**
 * Filter field for resetting a group to the first matching record. It uses the same filter syntax as the message
 * browser.
 */
export function MatchField({ draft, onChange }: MatchFieldProps) {
  const queryClient = useQueryClient()
  const connectionId = useConnectionId()
  const { timeZone } = useSettings().settings
  const field = useRef<HTMLDivElement>(null)
  const getSamples = useCallback(
    () => sampleFields(getCachedRecords(queryClient, connectionId)),
    [queryClient, connectionId],
  )
  const problem = validateMatchConditions(draft.match, { timeZone, nowMs: nowMs() })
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
          field.current
            ?.closest('.page')
            ?.querySelector<HTMLElement>('[data-timeline][tabindex="0"]')
            ?.focus()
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
