import { keepPreviousData, useQuery } from '@tanstack/react-query'
import type { PayloadInput } from '#contract/producing'
import { useClient } from '../../../bridge/client-context.tsx'
import { useConnectionId } from '../../../domain/connection-context.tsx'
import { connectionKey } from '../../../domain/queries.ts'
import { SelectField } from '../../../ui/select-field.tsx'

/** Maximum number of partitions in a list without a search field. */
const MAX_LISTED = 12

/** The partition preview is skipped for keys longer than this. */
const MAX_KEY_CHARACTERS = 100_000

export interface PartitionSelectProps {
  readonly topic: string
  readonly partitionCount: number
  /** The key that will be sent. */
  readonly keyInput: PayloadInput
  /** The target partition, or null to let the partitioner choose. */
  readonly value: number | null
  readonly onChange: (partition: number | null) => void
}

/**
 * Selects the partition of the record: by the key, or a fixed partition. Shows the partition of the key while the user
 * types.
 */
export function PartitionSelect(props: PartitionSelectProps) {
  const { partitionCount, value, onChange } = props
  const keyPartition = usePartitionOfKey(props)
  const byKey =
    props.keyInput.type === 'null'
      ? 'Any partition'
      : `By key hash${typeof keyPartition === 'number' ? ` → partition ${keyPartition}` : ''}`
  return (
    <SelectField
      ariaLabel="Partition"
      width={190}
      isSearchable={partitionCount > MAX_LISTED}
      value={value === null ? 'key' : String(value)}
      options={[
        { value: 'key', label: byKey },
        ...Array.from({ length: partitionCount }, (_, partition) => ({
          value: String(partition),
          label: `Partition ${partition}`,
        })),
      ]}
      onChange={(next) => onChange(next === 'key' ? null : Number(next))}
    />
  )
}

function usePartitionOfKey({
  topic,
  partitionCount,
  keyInput,
  value,
}: PartitionSelectProps): number | null | undefined {
  const client = useClient()
  const connectionId = useConnectionId()
  const characters = keyInput.type === 'text' ? keyInput.text.length : 0
  const { data } = useQuery({
    queryKey: [...connectionKey(connectionId), 'partition-of-key', topic, partitionCount, keyInput],
    queryFn: ({ signal }) =>
      client.producing.partitionsOf({ connectionId, topic, keys: [keyInput] }, { signal }),
    enabled: value === null && keyInput.type !== 'null' && characters <= MAX_KEY_CHARACTERS,
    placeholderData: keepPreviousData,
    staleTime: Number.POSITIVE_INFINITY,
    gcTime: 10_000,
    retry: false,
  })
  return data?.[0]
}
