import { useQueryClient } from '@tanstack/react-query'
import { useCallback } from 'react'
import { getClientConfigFolder } from '#contract/app/connections'
import { MAX_LOADED_HEADERS, type RecordDetail, type RecordPreview } from '#contract/kafka/messages'
import type { PayloadFormats } from '#contract/payload-formats'
import { recordAsCsv, recordAsJson } from '#logic/records/record-text'
import { useClient } from '../../bridge/client-context.tsx'
import { useConnection } from '../../domain/connection/connection-context.tsx'
import { useCopyLink } from '../../domain/links/copy-link.tsx'
import { useTabFormats } from '../../domain/records/tab-formats.ts'
import { toRecordIdentity } from '../../domain/records/use-record.ts'
import { forOwnShell } from '../../domain/values/shell-text.ts'
import { copyText } from '../../lib/clipboard.ts'
import { useCurrentPage } from '../../navigation/navigation.tsx'
import { routes } from '../../navigation/routes.ts'
import type { MenuEntry } from '../../ui/menu.tsx'
import { kcatCommand, toTextRecord } from './copy-record.ts'
import { recordQuery } from './inspector/record-query.ts'

export type CopyAs = (row: RecordPreview, format: 'json' | 'csv' | 'rawCsv' | 'kcat' | 'link') => void

/** Why a record with more than `MAX_LOADED_HEADERS` headers cannot be copied. */
export const TOO_MANY_HEADERS_REASON = 'The record has too many headers to copy. Export it instead.'

/** The menu entries that copy a complete record. */
export function copyAsEntries(row: RecordPreview, copyAs: CopyAs): readonly MenuEntry[] {
  const disabledReason = row.headerCount > MAX_LOADED_HEADERS ? TOO_MANY_HEADERS_REASON : null
  return [
    { id: 'copy-json', label: 'Copy as JSON', disabledReason, onSelect: () => copyAs(row, 'json') },
    { id: 'copy-csv', label: 'Copy as CSV', disabledReason, onSelect: () => copyAs(row, 'csv') },
    { id: 'copy-raw-csv', label: 'Copy as raw CSV', disabledReason, onSelect: () => copyAs(row, 'rawCsv') },
    { id: 'copy-kcat', label: 'Copy kcat command', onSelect: () => copyAs(row, 'kcat') },
    { id: 'copy-link', label: 'Copy link', onSelect: () => copyAs(row, 'link') },
  ]
}

function useAddressOf(topic: string, formats: PayloadFormats) {
  const { findRowSource } = useTabFormats()
  return useCallback(
    (row: RecordPreview) => ({ ...findRowSource(row, { topic, formats }), ...toRecordIdentity(row) }),
    [findRowSource, topic, formats],
  )
}

/** Returns a function that loads the record of a row, which contains only the beginning of the key and value. */
export function useWholeRecord(topic: string, formats: PayloadFormats) {
  const client = useClient()
  const queryClient = useQueryClient()
  const { id } = useConnection()
  const toAddress = useAddressOf(topic, formats)
  return useCallback(
    (row: RecordPreview, onLoaded: (record: RecordDetail) => void) =>
      void queryClient
        .fetchQuery(recordQuery(client, id, toAddress(row)))
        // Ignore the error here, because the record inspector already displays it.
        .then(onLoaded, () => {}),
    [client, queryClient, id, toAddress],
  )
}

/** Returns a function that copies a complete record. */
export function useCopyAs(topic: string, formats: PayloadFormats): CopyAs {
  const withRecord = useWholeRecord(topic, formats)
  const { id, profile } = useConnection()
  const { bootstrapServers = '', schemaRegistry = null } = profile ?? {}
  const copyLink = useCopyLink()
  const toAddress = useAddressOf(topic, formats)
  const { path, params } = useCurrentPage()
  const pageTopic = params['topic'] ?? topic
  const securityFolder = getClientConfigFolder(profile)
  return useCallback(
    (row, format) => {
      const address = toAddress(row)
      if (format === 'link') return copyLink({ target: routes.topic(id, pageTopic), path, record: row })
      if (format === 'kcat') {
        const copy = (record: Parameters<typeof kcatCommand>[1]) =>
          void copyText(
            forOwnShell(kcatCommand({ bootstrapServers, schemaRegistry }, record, securityFolder)),
          )
        // A row does not tell the type of its schemas.
        return (row.key.schemaKey ?? row.value.schemaKey) === undefined
          ? copy(address)
          : withRecord(row, copy)
      }
      withRecord(row, (detail) => {
        const record = toTextRecord(detail)
        void copyText(
          format === 'json'
            ? recordAsJson(record)
            : recordAsCsv(record, format === 'csv' ? 'spreadsheet' : 'raw'),
        )
      })
    },
    [withRecord, id, copyLink, path, pageTopic, bootstrapServers, schemaRegistry, securityFolder, toAddress],
  )
}
