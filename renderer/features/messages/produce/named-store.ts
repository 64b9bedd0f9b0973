/** Stores the sent records to which the user has given a name, per topic. Unlike the history, it drops none by itself. */
import { useState } from 'react'
import { z } from 'zod'
import type { ConnectionId } from '#contract/values'
import { readStored, writeStored } from '../../../lib/local-store.ts'
import { StoredRecord } from './sent-store.ts'

export const MAX_NAME_CHARACTERS = 80

/** Maximum number of named records of a topic. */
export const MAX_NAMED_RECORDS = 50

/** Maximum size of the named records of a topic, because each change rewrites them all. */
const MAX_STORED_CHARACTERS = 2_000_000

const NamedRecord = z.object({ name: z.string(), sizeBytes: z.number(), record: StoredRecord })
export type NamedRecord = z.infer<typeof NamedRecord>

const StoredNames = z.object({ version: z.literal(1), records: z.array(NamedRecord) })

export interface NamedRecords {
  /** Sorted by name. */
  readonly records: readonly NamedRecord[]
  /** Returns the reason why the record cannot be kept, or null. */
  readonly add: (record: NamedRecord) => string | null
  readonly remove: (name: string) => void
}

export function useNamedRecords(connectionId: ConnectionId, topic: string): NamedRecords {
  const storageKey = `produce.named.${connectionId}/${topic}`
  const [state, setState] = useState(() => ({ storageKey, records: readNamedRecords(storageKey) }))
  const refresh = () => setState({ storageKey, records: readNamedRecords(storageKey) })
  if (state.storageKey !== storageKey) refresh()
  return {
    records: state.records ?? [],
    add: (record) => {
      const problem = addNamedRecord(storageKey, record)
      refresh()
      return problem
    },
    remove: (name) => {
      const records = readNamedRecords(storageKey)?.filter((each) => each.name !== name)
      if (records !== undefined)
        writeStored(storageKey, records.length === 0 ? undefined : { version: 1, records })
      refresh()
    },
  }
}

/** Returns the reason why the record cannot be kept, or null. It reads first, because another window can add records. */
export function addNamedRecord(storageKey: string, record: NamedRecord): string | null {
  const otherRecords = readNamedRecords(storageKey)
  if (otherRecords === null)
    return 'The named records of this topic cannot be read. A newer version of Loupe may have saved them.'
  if (record.name === '') return 'Enter a name.'
  if (otherRecords.some(({ name }) => name === record.name)) return 'Another record has this name.'
  if (otherRecords.length >= MAX_NAMED_RECORDS)
    return `A topic can have at most ${MAX_NAMED_RECORDS} named records. Remove one first.`
  const records = [...otherRecords, record].sort((a, b) => a.name.localeCompare(b.name))
  if (record.sizeBytes > MAX_STORED_CHARACTERS || JSON.stringify(records).length > MAX_STORED_CHARACTERS)
    return `The named records of a topic can contain at most ${MAX_STORED_CHARACTERS / 1_000_000} million characters in total.`
  writeStored(storageKey, { version: 1, records })
  return null
}

/** Returns null for a stored value that this version does not know, and must therefore not overwrite. */
export function readNamedRecords(storageKey: string): readonly NamedRecord[] | null {
  const stored = readStored(storageKey, (value) => StoredNames.safeParse(value))
  return stored === null ? [] : (stored.data?.records ?? null)
}
