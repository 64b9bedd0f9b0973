/** The columns of any table of records. The records choose them; `rank-fields.ts` has the rules. */

import { useMediaQuery } from '@mantine/hooks'
import { useQueries } from '@tanstack/react-query'
import { useCallback, useMemo, useState } from 'react'
import type { SavedView } from '#contract/app/views'
import type { RecordPreview } from '#contract/kafka/messages'
import type { PayloadFormats } from '#contract/payload-formats'
import type { DeclaredField } from '#contract/types/declared-field'
import { pathOfColumn } from '#logic/records/cells'
import { useClient } from '../../../bridge/client-context.tsx'
import { contractQuery } from '../../../bridge/contract-requests.ts'
import { columnZoneLabel } from '../../../lib/format-time.ts'
import { nowMs } from '../../../lib/now.ts'
import { useSettings } from '../../app-state/settings-context.tsx'
import { useConnectionId } from '../../connection/connection-context.tsx'
import { type Highlighter, NO_HIGHLIGHT } from '../highlight.ts'
import { hasRecordsFromOtherDays } from './columns.tsx'
import { FieldCatalog, type FieldPath, type SeenFields } from './field-catalog.ts'
import { tableColumns } from './table-columns.tsx'
import { findNamedPaths, listKeyCopies, listQuietColumns, listTableFields } from './table-fields.ts'

/** How much text is searched for fields in one update. Rows that become visible are searched in any case. */
const MAX_OBSERVED_CHARACTERS = { live: 30_000, running: 200_000, ended: 2_000_000 }

/** No column of a live tail moves, so its keys need room for a counter that gets more digits. */
const LIVE_SPARE_KEY_LENGTH = 3
const MESSAGE_NAME_COUNT = 3
const NONE: readonly never[] = []

export interface RecordColumnsOptions {
  readonly rows: readonly RecordPreview[]
  readonly formats: PayloadFormats
  /** Selects the context of the schema ids. */
  readonly topic?: string | undefined
  /** True if the rows stand for the topic, so that a field which is the same in all of them can be hidden. */
  readonly hidesConstants: boolean
  /** True if each field has a column, in the order of the records. */
  readonly showsAllFields?: boolean | undefined
  /** The rows of an earlier search, while they are shown in place of `rows`. */
  readonly earlierRows?: readonly RecordPreview[] | undefined
  /** Default: `ended`. In a live tail, no column moves. */
  readonly pace?: keyof typeof MAX_OBSERVED_CHARACTERS
  readonly addedFields?: readonly FieldPath[]
  /** The fields that a filter names. */
  readonly namedFields?: readonly FieldPath[]
  readonly savedView?: SavedView | null
  readonly highlight?: Highlighter
  readonly showsAborted?: boolean
}

export function useRecordColumns(options: RecordColumnsOptions) {
  const { rows, formats, hidesConstants, earlierRows, pace, showsAllFields = false } = options
  const { addedFields = NONE, namedFields = NONE, savedView = null } = options
  const { highlight = NO_HIGHLIGHT, showsAborted = false } = options
  const { timeZone } = useSettings().settings
  const { seen, onVisibleRows } = useSeenFields(options)
  const { fields: seenFields, order, keyLength, positionLength, hasKeys } = seen
  const schemas = useDeclaredFields(seen, options.topic)
  const namedPaths = useMemo(() => findNamedPaths(seenFields, namedFields), [seenFields, namedFields])
  const fields = useMemo(() => {
    const savedFields =
      savedView?.columns.flatMap((id) => [pathOfColumn(id) ?? []]).filter((path) => path.length > 0) ?? []
    const known = { fields: seenFields, order: showsAllFields ? NONE : order }
    return listTableFields(known, schemas, [...addedFields, ...savedFields, ...namedPaths])
  }, [seenFields, order, showsAllFields, schemas, addedFields, savedView, namedPaths])
  const shownRows = earlierRows ?? rows
  const hasDates = useStickyFlag(
    useMemo(() => hasRecordsFromOtherDays(shownRows, timeZone, nowMs()), [shownRows, timeZone]),
    pace === 'live',
  )
  // It depends on the window and not on the table, so that opening the inspector moves no column.
  const isNarrow = !useMediaQuery('(min-width: 1600px)', undefined, { getInitialValueInEffect: false })
  const { hasEnoughRows } = seen
  const spareKeyLength = pace === 'live' ? LIVE_SPARE_KEY_LENGTH : 0
  const columns = useMemo(() => {
    const facts = { fields: seenFields, hasEnoughRows, hasKeys, keyLength }
    const keyCopies = showsAllFields ? [] : listKeyCopies(facts)
    const quietIds = listQuietColumns(facts, { addedFields, savedView, hidesConstants, keyCopies })
    const zone = columnZoneLabel(timeZone, nowMs())
    const sizes = { positionLength, keyLength: keyLength + spareKeyLength, isNarrow, hasDates, showsAborted }
    return tableColumns({ ...sizes, fields, timeZone, zone, highlight, formats, keyCopy: keyCopies[0] }).map(
      (column) => (quietIds.has(column.id) ? { ...column, isHiddenByDefault: true } : column),
    )
  }, [
    seenFields,
    hasEnoughRows,
    hasKeys,
    keyLength,
    spareKeyLength,
    showsAllFields,
    addedFields,
    savedView,
    hidesConstants,
    timeZone,
    positionLength,
    isNarrow,
    hasDates,
    showsAborted,
    fields,
    highlight,
    formats,
  ])
  const { isStructured, hasOmittedFields } = seen
  return { columns, fields, namedPaths, schemas, isStructured, hasOmittedFields, onVisibleRows }
}

function useSeenFields(options: RecordColumnsOptions) {
  const { rows, earlierRows, pace = 'ended', addedFields = NONE, namedFields = NONE } = options
  // Another format gives other fields.
  const formatsText = JSON.stringify(options.formats)
  const catalog = useMemo(() => ({ formatsText, fields: new FieldCatalog() }), [formatsText]).fields
  const [visible, setVisible] = useState<{ catalog: FieldCatalog; rows: readonly RecordPreview[] }>({
    catalog,
    rows: NONE,
  })
  const isStale = earlierRows !== undefined
  const onVisibleRows = useCallback(
    (visibleRows: readonly RecordPreview[]) => setVisible({ catalog, rows: isStale ? NONE : visibleRows }),
    [catalog, isStale],
  )
  const wantedFields = useMemo(() => [...addedFields, ...namedFields], [addedFields, namedFields])
  const seenInRows = useMemo(() => {
    const maxCharacters = MAX_OBSERVED_CHARACTERS[pace]
    return catalog.observe(rows, { addedFields: wantedFields, maxCharacters, canWiden: pace !== 'live' })
  }, [catalog, rows, wantedFields, pace])
  const seen = useMemo(() => {
    if (visible.catalog !== catalog) return seenInRows
    const maxCharacters = Number.POSITIVE_INFINITY
    return catalog.observe(visible.rows, { addedFields: wantedFields, maxCharacters, canWiden: false })
  }, [catalog, seenInRows, visible, wantedFields])
  return { seen, onVisibleRows }
}

/** Without its schema, a column has the type of its values. */
function useDeclaredFields(
  { schemaKeys, fields }: SeenFields,
  topic: string | undefined,
): readonly (readonly DeclaredField[])[] {
  // The first names tell which message of a Protobuf schema the records have.
  const names = [...new Set([...fields.values()].flatMap(({ storedPath }) => storedPath?.[0] ?? []))].slice(
    0,
    MESSAGE_NAME_COUNT,
  )
  const client = useClient()
  const connectionId = useConnectionId()
  return useQueries({
    queries: schemaKeys.map((schemaKey) => ({
      ...contractQuery(client, 'messages.fields', { connectionId, schemaKey, names, topic }),
      staleTime: Number.POSITIVE_INFINITY,
      retry: false,
    })),
    combine: listLoadedSchemas,
  })
}

function listLoadedSchemas(
  results: readonly { readonly data: DeclaredField[] | undefined }[],
): DeclaredField[][] {
  return results.flatMap(({ data }) => (data === undefined ? [] : [data]))
}

/** Stays true while `isSticky`, as during a live tail, whose old rows are dropped. */
export function useStickyFlag(isOn: boolean, isSticky: boolean): boolean {
  const [wasOn, setWasOn] = useState(isOn)
  const staysOn = isOn || (wasOn && isSticky)
  if (staysOn !== wasOn) setWasOn(staysOn)
  return staysOn
}
