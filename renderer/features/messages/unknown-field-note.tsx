/** Reports a field of the filter that no record has. A typing error would otherwise look like a valid answer. */

import { useQuery } from '@tanstack/react-query'
import type { AppClient } from '#contract'
import { compileFieldPredicate } from '#contract/logic/field-path'
import { alternativesOf, type Condition, pathText } from '#contract/logic/filter/condition'
import { plural } from '#contract/logic/format-number'
import type { RecordPreview, ScanInput } from '#contract/messages'
import { useClient } from '../../bridge/client-context.tsx'
import { connectionKey } from '../../bridge/contract-requests.ts'
import { findNearestField, sampleFields } from '../../domain/record-filter/field-samples.ts'
import { Button } from '../../ui/button.tsx'
import { Notice } from '../../ui/notice.tsx'
import { SEARCH_READ_LIMIT } from './scan/scan-request.ts'
import type { Scan } from './scan/use-scan.ts'

/** Number of records in which similar field names are sought. */
const SAMPLE_RECORD_COUNT = 200

/** Maximum number of fields that are checked. Each check reads records. */
const MAX_CHECKED_FIELDS = 8
const RESULT_TTL_MS = 10_000

export interface UnknownFieldNotesProps {
  readonly scan: Scan
  readonly conditions: readonly Condition[]
  readonly onChange: (conditions: readonly Condition[]) => void
}

export function UnknownFieldNotes({
  scan: { input, model, state },
  conditions,
  onChange,
}: UnknownFieldNotesProps) {
  if (input === null || state === 'failed') return null
  // A match proves that the field exists, unless the condition is negated or has an alternative.
  const paths = conditions
    .filter(({ isNegated, or }) => isNegated || or !== undefined || model.matchedRecords === 0)
    .flatMap(alternativesOf)
    .flatMap(({ target }) => (target.type === 'field' ? [target.path] : []))
  const isSettled =
    state !== 'running' || input.from.type === 'live' || model.scannedRecords > SEARCH_READ_LIMIT
  const rename = (oldPath: readonly string[], path: readonly string[]) => {
    const renameIn = <Part extends Pick<Condition, 'target'>>(part: Part): Part =>
      part.target.type === 'field' && pathText(part.target.path) === pathText(oldPath)
        ? { ...part, target: { type: 'field', path } }
        : part
    onChange(
      conditions.map((condition) => ({
        ...renameIn(condition),
        ...(condition.or && { or: condition.or.map(renameIn) }),
      })),
    )
  }
  return [...new Map(paths.map((path) => [pathText(path), path]))]
    .slice(0, isSettled ? MAX_CHECKED_FIELDS : 0)
    .map(([name, path]) => (
      <UnknownFieldNote key={name} input={input} path={path} onRename={(newPath) => rename(path, newPath)} />
    ))
}

function UnknownFieldNote(props: {
  readonly input: ScanInput
  readonly path: string[]
  readonly onRename: (path: readonly string[]) => void
}) {
  const { input, path, onRename } = props
  const client = useClient()
  const { data } = useQuery({
    queryKey: [...connectionKey(input.connectionId), 'unknown-field', input, path],
    queryFn: ({ signal }) => checkField(client, { input, path, signal }),
    staleTime: RESULT_TTL_MS,
    retry: false,
  })
  if (data === undefined || data === null) return null
  const { checkedCount, isWholeRange, isInKeys, nearestPath } = data
  const subject = isWholeRange ? 'No record' : `None of the newest ${plural(checkedCount, 'record')}`
  return (
    <Notice tone="neutral" role="status">
      <span className="fill">
        {subject} has the field <span className="mono">{pathText(path)}</span>.
        {isInKeys && ` The keys have it: use key.${pathText(path)}.`}
        {nearestPath !== null && ` Did you mean ${pathText(nearestPath)}?`}
      </span>
      {nearestPath !== null && (
        <Button
          isSmall
          onClick={() => {
            onRename(nearestPath)
            document.querySelector<HTMLInputElement>('[data-filter-box] input')?.focus() // the button disappears
          }}
        >
          Use {pathText(nearestPath)}
        </Button>
      )}
    </Notice>
  )
}

/** Returns null if a record has the field, or if the records could not all be checked. */
async function checkField(
  client: AppClient,
  {
    input,
    path,
    signal,
  }: { readonly input: ScanInput; readonly path: string[]; readonly signal: AbortSignal },
) {
  const from = input.from.type === 'live' ? ({ type: 'earliest' } as const) : input.from
  const read = async (overrides: Partial<ScanInput>) => {
    const rows: RecordPreview[] = []
    const result = { rows, checkedCount: 0, isWholeRange: false, hasGaps: false }
    const scanInput: ScanInput = { ...input, from, order: 'newest', predicate: '', filters: [], ...overrides }
    for await (const event of client.messages.scan(scanInput, { signal })) {
      if (event.type === 'records') rows.push(...event.records)
      else if (event.type === 'done') result.isWholeRange = event.reason === 'end'
      else {
        result.checkedCount = event.scannedRecords
        result.hasGaps = event.undecoded !== null || event.partitions.some(({ error }) => error !== null)
      }
    }
    return result
  }
  const isCaseSensitive = input.filters.some(
    (filter) => filter.target.type === 'field' && filter.isCaseSensitive,
  )
  const { rows, checkedCount, isWholeRange, hasGaps } = await read({
    filters: [
      { target: { type: 'field', path }, operator: 'exists', value: '', isNegated: false, isCaseSensitive },
    ],
    limit: 1,
    readLimit: SEARCH_READ_LIMIT,
  })
  if (rows.length > 0 || checkedCount === 0 || hasGaps) return null
  const sample = (await read({ limit: SAMPLE_RECORD_COUNT, readLimit: null })).rows
  const { inDocument } = compileFieldPredicate(path, { operator: 'exists', value: '', isCaseSensitive })
  const isInKeys = sample.some(({ key }) => key.kind === 'json' && !key.isTruncated && inDocument(key.text))
  const nearestPath = isInKeys ? null : findNearestField(path, sampleFields(sample))
  return { checkedCount, isWholeRange, isInKeys, nearestPath }
}
