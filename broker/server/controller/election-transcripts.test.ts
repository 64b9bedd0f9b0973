/**
 * Runs the transcripts in `testdata/*.txt`. A transcript lists events for one partition (elections, ISR changes and
 * reassignments), each with the expected partition state.
 */
import path from 'node:path'
import { assert } from '../../base/assert.ts'
import { errorNameOf, KafkaError } from '../../protocol/kafka-error.ts'
import type { MetadataRecord } from '../../protocol/metadata-record.ts'
import { TEST_TOPIC_ID } from '../../testing/log-fixture.ts'
import { describeTranscripts, EventLine, type RunEvent } from '../../testing/transcripts.ts'
import { UNASSIGNED_DIRECTORY } from '../metadata/brokers.ts'
import { ClusterImage, ImageChanges } from '../metadata/cluster-image.ts'
import { CONFIG_RESOURCE } from '../metadata/configs.ts'
import { replay } from '../metadata/replay.ts'
import type { PartitionImage } from '../metadata/topics.ts'
import {
  createElectionPolicy,
  createLeaderEligibilityCheck,
  recordsForAvailableBroker,
  recordsForLostBroker,
  recordsForPreferredLeaders,
  recordsForUncleanBroker,
} from './elections.ts'
import { alterPartitions } from './isr-commands.ts'
import { partitionChangeRecords } from './partition-change.ts'
import { alterReassignments } from './reassignment-commands.ts'

const TOPIC = 'orders'

/** Returns the image of a new cluster that has eligible leader replicas (ELR) enabled. */
function createImageWithElrEnabled(): ClusterImage {
  const image = new ClusterImage()
  image.features.set('eligible.leader.replicas.version', 1)
  return image
}

class ElectionTranscript {
  readonly #image = createImageWithElrEnabled()

  readonly run: RunEvent = (line) => {
    const event = new EventLine(line)
    try {
      return this.#runEvent(event)
    } catch (error) {
      if (!(error instanceof KafkaError)) throw error
      return [error.errorName]
    }
  }

  #runEvent(event: EventLine): string[] {
    switch (event.verb) {
      case 'brokers':
        for (const brokerId of event.list('brokers')) this.#upsertBroker(brokerId, {})
        return []
      case 'partition':
        return this.#createPartition(event)
      case 'config': {
        const resource = { type: CONFIG_RESOURCE.TOPIC, name: TOPIC }
        this.#image.configs.put(resource, event.text('config'), event.text('is'))
        return []
      }
      case 'lost': {
        const brokerId = event.number('lost')
        const records = recordsForLostBroker(this.#image, brokerId, this.#policy)
        this.#upsertBroker(brokerId, { isFenced: true })
        return this.#apply(records)
      }
      case 'crashed': {
        const brokerId = event.number('crashed')
        const records = recordsForUncleanBroker(this.#image, brokerId, this.#policy)
        this.#upsertBroker(brokerId, { isFenced: true })
        return this.#apply(records)
      }
      case 'leaving': {
        const brokerId = event.number('leaving')
        const records = recordsForLostBroker(this.#image, brokerId, this.#policy)
        this.#upsertBroker(brokerId, { isInControlledShutdown: true })
        return this.#apply(records)
      }
      case 'back': {
        const brokerId = event.number('back')
        const previousBrokerEpoch = this.#image.brokers.get(brokerId)?.brokerEpoch ?? 0
        this.#upsertBroker(brokerId, { brokerEpoch: previousBrokerEpoch + 100 })
        return this.#apply(recordsForAvailableBroker(this.#image, brokerId, this.#policy))
      }
      case 'balance':
        return this.#apply(recordsForPreferredLeaders(this.#image, this.#policy))
      case 'elect':
        return this.#elect(event.has('unclean') ? 'unclean' : 'preferred')
      case 'proposed':
        return this.#proposeIsr(event)
      case 'reassign':
        return this.#reassign(event)
      default:
        throw new TypeError(`unknown event "${event.verb}"`)
    }
  }

  #createPartition(event: EventLine): string[] {
    const replicas = event.list('replicas')
    const partition: PartitionImage = {
      partition: 0,
      replicas,
      directories: replicas.map(() => UNASSIGNED_DIRECTORY),
      inSyncReplicas: event.list('isr', replicas),
      removingReplicas: [],
      addingReplicas: [],
      eligibleLeaderReplicas: event.list('elr', []),
      lastKnownLeaders: event.list('last', []),
      leaderId: event.number('leader', replicas[0]),
      leaderEpoch: event.number('epoch', 0),
      partitionEpoch: 0,
    }
    this.#image.topics.put({ name: TOPIC, topicId: TEST_TOPIC_ID, partitions: [partition] })
    const resource = { type: CONFIG_RESOURCE.TOPIC, name: TOPIC }
    this.#image.configs.put(resource, 'min.insync.replicas', String(event.number('min', 1)))
    return []
  }

  #elect(election: 'preferred' | 'unclean'): string[] {
    const topic = this.#image.topics.get(TOPIC)
    assert(topic !== undefined, 'the partition exists')
    return this.#apply(
      partitionChangeRecords({
        topic,
        before: this.#partition,
        election,
        canLead: createLeaderEligibilityCheck(this.#image),
        settings: this.#policy(TOPIC),
      }),
    )
  }

  /** Runs `proposed 1,2 by 1 [epoch N] [partition-epoch N] [broker-epoch-of 2 is N]`. */
  #proposeIsr(event: EventLine): string[] {
    const leaderId = event.number('by')
    const staleBrokerId = event.number('broker-epoch-of', -1)
    const { records, response } = alterPartitions(
      this.#image,
      {
        brokerId: leaderId,
        brokerEpoch: event.number('sender-epoch', this.#image.brokers.get(leaderId)?.brokerEpoch ?? -1),
        topics: [
          {
            topicName: '',
            topicId: TEST_TOPIC_ID,
            partitions: [
              {
                partitionIndex: 0,
                leaderEpoch: event.number('epoch', this.#partition.leaderEpoch),
                newIsr: [],
                newIsrWithEpochs: event.list('proposed').map((brokerId) => ({
                  brokerId,
                  brokerEpoch:
                    brokerId === staleBrokerId
                      ? event.number('is')
                      : (this.#image.brokers.get(brokerId)?.brokerEpoch ?? -1),
                })),
                leaderRecoveryState: 0,
                partitionEpoch: event.number('partition-epoch', this.#partition.partitionEpoch),
              },
            ],
          },
        ],
      } as unknown as Parameters<typeof alterPartitions>[1], // `alterPartitions` does not read the omitted fields.
      this.#policy,
    )
    const errorName = errorNameOf(response[0]?.partitions[0]?.errorCode ?? 0)
    return errorName === 'NONE' ? this.#apply(records) : [errorName]
  }

  /** Runs `reassign to 3,4 [resize]` or `reassign cancel`. */
  #reassign(event: EventLine): string[] {
    const { records, response } = alterReassignments(
      this.#image,
      {
        timeoutMs: 1_000,
        allowReplicationFactorChange: event.has('resize'),
        topics: [
          {
            name: TOPIC,
            partitions: [{ partitionIndex: 0, replicas: event.has('cancel') ? null : [...event.list('to')] }],
          },
        ],
      },
      this.#policy,
    )
    const errorName = errorNameOf(response[0]?.partitions[0]?.errorCode ?? 0)
    return errorName === 'NONE' ? this.#apply(records) : [errorName]
  }

  #apply(records: readonly MetadataRecord[]): string[] {
    if (records.length === 0) return ['unchanged']
    for (const record of records) replay(this.#image, record, new ImageChanges())
    const partition = this.#partition
    const formatIds = (ids: readonly number[]) => (ids.length === 0 ? '-' : ids.join(','))
    const formatIfNotEmpty = (name: string, ids: readonly number[]) =>
      ids.length === 0 ? '' : ` ${name} ${formatIds(ids)}`
    return [
      `leader ${partition.leaderId} epoch ${partition.leaderEpoch} isr ${formatIds(partition.inSyncReplicas)}` +
        ` replicas ${formatIds(partition.replicas)}` +
        formatIfNotEmpty('adding', partition.addingReplicas) +
        formatIfNotEmpty('removing', partition.removingReplicas) +
        formatIfNotEmpty('elr', partition.eligibleLeaderReplicas) +
        formatIfNotEmpty('last', partition.lastKnownLeaders) +
        ` partition-epoch ${partition.partitionEpoch}`,
    ]
  }

  #upsertBroker(
    brokerId: number,
    change: {
      readonly brokerEpoch?: number
      readonly isFenced?: boolean
      readonly isInControlledShutdown?: boolean
    },
  ): void {
    const existingBroker = this.#image.brokers.get(brokerId)
    this.#image.brokers.set(brokerId, {
      brokerId,
      brokerEpoch: change.brokerEpoch ?? existingBroker?.brokerEpoch ?? brokerId,
      incarnationId: TEST_TOPIC_ID,
      endpoints: [],
      rack: null,
      features: [],
      logDirectoryIds: [],
      isFenced: change.isFenced ?? false,
      isInControlledShutdown: change.isInControlledShutdown ?? false,
    })
  }

  get #partition(): PartitionImage {
    const partition = this.#image.topics.get(TOPIC)?.partitions[0]
    assert(partition !== undefined, 'the partition exists')
    return partition
  }

  /** Each event needs a new policy, because a policy caches the topic settings. */
  get #policy() {
    return createElectionPolicy(this.#image, new Map())
  }
}

describeTranscripts(path.join(import.meta.dirname, 'testdata'), () => new ElectionTranscript().run)
