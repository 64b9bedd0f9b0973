import { useQuery } from '@tanstack/react-query'
import { type RefObject, useEffect, useEffectEvent } from 'react'
import { namesTopics } from '#logic/records/scan-topics'
import { useClient } from '../../bridge/client-context.tsx'
import { useConnectionId } from '../../domain/connection/connection-context.tsx'
import { readLinkedRecord } from '../../domain/links/read-linked-record.ts'
import { useTabFormats } from '../../domain/records/tab-formats.ts'
import { recordRowKey } from '../../domain/records/table/columns.tsx'
import { HAS_RECORDS_META } from '../../domain/records/use-masking.ts'
import type { DataTableHandle } from '../../ui/data-table/data-table.tsx'
import { setInspectorOpen } from '../../ui/layout/slots.tsx'
import type { MessageBrowserState } from './use-messages.ts'
import type { OpenRecord } from './use-open-record.ts'

/**
 * Selects the record of a link, in place of what the tab had selected. The inspector shows it at once, because a search
 * can find it late, or reach its limit before. Its row becomes active when it is listed.
 */
export function useLinkedRecord(
  { link, endLink, scan, formats, view }: MessageBrowserState,
  { selectedRow, select }: OpenRecord,
  gridRef: RefObject<DataTableHandle | null>,
): void {
  const client = useClient()
  const connectionId = useConnectionId()
  const tabFormats = useTabFormats()
  const isSeveral = namesTopics(scan.input)
  const address = link?.record && {
    connectionId,
    ...link.record,
    formats: isSeveral ? tabFormats.read(link.record.topic) : formats,
    hasUncommitted: view.hasUncommitted,
  }
  // The banner of the link reports a record that cannot be read.
  const { data } = useQuery({
    queryKey: ['linked-row', address],
    queryFn: async ({ signal }) =>
      address
        ? { ...(await readLinkedRecord(client, address, signal)), ...(isSeveral && { topic: address.topic }) }
        : null,
    enabled: Boolean(address),
    meta: HAS_RECORDS_META,
    retry: false,
    gcTime: 0,
  })
  const row = address ? (data ?? null) : null
  const show = useEffectEvent(() => {
    gridRef.current?.deactivate()
    select(row)
    if (row !== null) setInspectorOpen(true)
    if (!address) endLink()
  })
  useEffect(() => {
    if (link !== null) show()
  }, [link, row])
  useEffect(() => {
    if (row === null || selectedRow === null || recordRowKey(selectedRow) !== recordRowKey(row)) return
    const key = recordRowKey(row)
    const isListed = scan.model.rows.some((listed) => recordRowKey(listed) === key)
    if (isListed && gridRef.current?.activate(key)) endLink()
  }, [row, selectedRow, scan.model.rows, gridRef, endLink])
}
