import { keepPreviousData, useQuery } from '@tanstack/react-query'
import type { PayloadInput } from '#contract/producing'
import { useClient } from '../../../bridge/client-context.tsx'
import { connectionKey } from '../../../bridge/contract-requests.ts'
import { useConnectionId } from '../../../domain/connection/connection-context.tsx'
import { SelectField } from '../../../ui/select-field.tsx'

/** The dropdown shows a search field if the topic has more partitions than this. */
const MAX_PARTITIONS_WITHOUT_SEARCH = 12

/** For keys longer than this, the dropdown does not show which partition the key hashes to. */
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
 * Lets the user choose between partitioning by key and a fixed partition. While the user types a key, shows which
 * partition the key hashes to.
 */
export function PartitionSelect(props: PartitionSelectProps) {
  const { partitionCount, value, onChange } = props
  const keyPartition = usePartitionForKey(props)
  const defaultOptionLabel =
    props.keyInput.type === 'null'
      ? 'Any partition'
      : `By key hash${typeof keyPartition === 'number' ? ` → partition ${keyPartition}` : ''}`
  return (
    <SelectField
      ariaLabel="Partition"
      width={190}
      isSearchable={partitionCount > MAX_PARTITIONS_WITHOUT_SEARCH}
      value={value === null ? 'key' : String(value)}
      options={[
        { value: 'key', label: defaultOptionLabel },
        ...Array.from({ length: partitionCount }, (_, partition) => ({
          value: String(partition),
          label: `Partition ${partition}`,
        })),
      ]}
      onChange={(next) => onChange(next === 'key' ? null : Number(next))}
    />
  )
}

function usePartitionForKey({
  topic,
  partitionCount,
  keyInput,
  value,
}: PartitionSelectProps): number | null | undefined {
  const client = useClient()
  const connectionId = useConnectionId()
  const keyLength = keyInput.type === 'text' ? keyInput.text.length : 0
  const { data } = useQuery({
    queryKey: [...connectionKey(connectionId), 'partition-of-key', topic, partitionCount, keyInput],
    queryFn: ({ signal }) =>
      client.producing.partitionsOf({ connectionId, topic, keys: [keyInput] }, { signal }),
    enabled: value === null && keyInput.type !== 'null' && keyLength <= MAX_KEY_CHARACTERS,
    placeholderData: keepPreviousData,
    staleTime: 10_000,
    gcTime: 10_000,
    retry: false,
  })
  return data?.[0]
}
