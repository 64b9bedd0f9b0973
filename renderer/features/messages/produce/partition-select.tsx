import { keepPreviousData, useQuery } from '@tanstack/react-query'
import type { PayloadInput } from '#contract/kafka/producing'
import { Partitioner, type WritePlan } from '#contract/types/write-plan'
import { useClient } from '../../../bridge/client-context.tsx'
import { connectionKey } from '../../../bridge/contract-requests.ts'
import { useConnectionId } from '../../../domain/connection/connection-context.tsx'
import { SelectField } from '../../../ui/fields/select-field.tsx'
import type { ProduceDraft } from './draft.ts'
import type { TombstoneCheck } from './use-tombstone-check.ts'

/** The dropdown shows a search field if the topic has more partitions than this. */
const MAX_PARTITIONS_WITHOUT_SEARCH = 12

/** For keys longer than this, the plan does not show which partition the key hashes to. */
const MAX_KEY_CHARACTERS = 100_000

/** The clients whose default each partitioner is. */
const CLIENTS: Readonly<Record<Partitioner, string>> = {
  murmur2: 'Java',
  crc32: 'librdkafka',
  fnv1a: 'Sarama',
  'streams-window': 'Kafka Streams',
  'kafkajs-legacy': 'KafkaJS 1',
}

type PartitionChoice = Pick<ProduceDraft, 'partition' | 'partitioner'>

export interface PartitionSelectProps {
  readonly partitionCount: number
  readonly hasKey: boolean
  readonly value: PartitionChoice
  readonly onChange: (choice: PartitionChoice) => void
}

/** Lets the user choose between partitioning by key and a fixed partition. */
export function PartitionSelect({ partitionCount, hasKey, value, onChange }: PartitionSelectProps) {
  const choice = value.partition === null ? (value.partitioner ?? 'key') : String(value.partition)
  return (
    <SelectField
      label="Partition"
      isSearchable={partitionCount > MAX_PARTITIONS_WITHOUT_SEARCH}
      value={choice}
      options={[
        { value: 'key', label: hasKey ? 'By key hash' : 'Any partition' },
        ...Array.from({ length: partitionCount }, (_, partition) => ({
          value: String(partition),
          label: `Partition ${partition}`,
        })),
        ...Partitioner.options.map((name) => ({ value: name, label: `${name} (${CLIENTS[name]})` })),
      ]}
      onChange={(next) =>
        onChange({
          partition: /^\d+$/.test(next) ? Number(next) : null,
          partitioner: Partitioner.options.find((name) => name === next),
        })
      }
    />
  )
}

interface KeyPlace {
  readonly topic: string
  readonly partitionCount: number
  /** The key that will be sent. */
  readonly keyInput: PayloadInput
  readonly plan: WritePlan | undefined
  /** A tombstone goes where its key is stored, which the hash does not tell. */
  readonly tombstone: TombstoneCheck | null
  readonly value: PartitionChoice
}

/** Returns the sentence of the plan that says where the record goes. It follows each keystroke. */
export function usePartitionText(place: KeyPlace): string {
  const { partition, partitioner } = place.value
  const keyPartition = usePartitionForKey(place)
  if (partition !== null) return `Goes to partition ${partition}.`
  if (place.keyInput.type === 'null') return 'The record has no key, so it can go to any partition.'
  // The caveats say where the tombstones go, which can be several partitions.
  if (place.tombstone?.caveats?.length) return ''
  const reason = partitioner === undefined ? '' : ` (${partitioner})`
  return typeof keyPartition === 'number'
    ? `Goes to partition ${keyPartition}, by its key${reason}.`
    : `Goes to the partition of its key${reason}.`
}

function usePartitionForKey({
  topic,
  partitionCount,
  keyInput,
  plan,
  tombstone,
  value,
}: KeyPlace): number | null | undefined {
  const client = useClient()
  const connectionId = useConnectionId()
  const keyLength = keyInput.type === 'text' ? keyInput.text.length : 0
  const { data } = useQuery({
    queryKey: [...connectionKey(connectionId), 'partition-of-key', topic, partitionCount, keyInput, plan],
    queryFn: ({ signal }) =>
      client.producing.partitionsOf({ connectionId, topic, keys: [keyInput], plan }, { signal }),
    enabled:
      !tombstone &&
      plan !== undefined &&
      value.partition === null &&
      keyInput.type !== 'null' &&
      keyLength <= MAX_KEY_CHARACTERS,
    placeholderData: keepPreviousData,
    staleTime: 10_000,
    gcTime: 10_000,
    retry: false,
  })
  return tombstone ? tombstone.partition : data?.[0]
}
