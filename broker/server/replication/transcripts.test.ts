/**
 * Runs the transcripts in `testdata/*.txt`: scripts of events with their expected output. The transcripts test the
 * replica on broker 1. Brokers 2 and 3 host the other replicas. In the output, `0-2@5` means offsets 0 to 2, written in
 * epoch 5.
 */
import path from 'node:path'
import { assert } from '../../base/assert.ts'
import { ManualClock } from '../../base/clock.ts'
import { KafkaError } from '../../protocol/kafka-error.ts'
import { splitBatches, writeBaseOffset, writePartitionLeaderEpoch } from '../../protocol/record-batch.ts'
import { EARLIEST_TIMESTAMP, LATEST_TIMESTAMP } from '../../protocol/special-timestamps.ts'
import { encodeTestBatch, openTestLog, TEST_TOPIC_ID } from '../../testing/log-fixture.ts'
import { describeTranscripts, EventLine, type RunEvent } from '../../testing/transcripts.ts'
import type { PartitionLog } from '../log/partition-log.ts'
import type { BrokerImage } from '../metadata/brokers.ts'
import { UNASSIGNED_DIRECTORY } from '../metadata/brokers.ts'
import type { PartitionImage } from '../metadata/topics.ts'
import { type IsolationLevel, type IsrProposal, Partition } from './partition.ts'
import { truncateDivergingLog } from './replica-fetcher.ts'

const LOCAL_BROKER_ID = 1
const MAX_LAG_TIME_MS = 30_000

class ReplicaTranscript {
  readonly #clock = new ManualClock()
  readonly #brokers = new Map<number, BrokerImage>()
  #log: PartitionLog | null = null
  #partition: Partition | null = null
  #proposal: IsrProposal | null = null
  /** The output of the current event. */
  #outputLines: string[] = []

  readonly run: RunEvent = (line) => {
    const event = new EventLine(line)
    this.#outputLines = []
    const previousHighWatermark = event.verb === 'start' ? undefined : this.#partition?.highWatermark
    try {
      this.#runEvent(event)
    } catch (error) {
      if (!(error instanceof KafkaError)) throw error
      this.#outputLines.push(error.errorName)
    }
    const newHighWatermark = this.#partition?.highWatermark
    if (previousHighWatermark !== undefined && newHighWatermark !== previousHighWatermark)
      this.#outputLines.push(`high ${newHighWatermark}`)
    return this.#outputLines
  }

  #runEvent(event: EventLine): void {
    switch (event.verb) {
      case 'start':
        return this.#start(event)
      case 'decided':
        return this.#applyPartitionChange(event)
      case 'append': {
        const values = Array.from({ length: event.number('append') }, () => 'v')
        const { firstOffset, lastOffset } = this.#replica.append(encodeTestBatch(values), {
          acks: event.number('acks', 1),
          origin: 'client',
        })
        this.#print(`appended ${firstOffset}-${lastOffset}`)
        return
      }
      case 'fetch':
        this.#replica.handleFollowerFetch({
          brokerId: event.number('by'),
          brokerEpoch: event.number('broker-epoch', event.number('by')),
          fetchOffset: event.number('fetch'),
          logStartOffset: 0,
        })
        return
      case 'refused':
        assert(this.#proposal !== null, 'the leader must propose an ISR before a refused event')
        return this.#replica.handleRejectedIsrProposal(this.#proposal)
      case 'check':
        return this.#replica.shrinkIsr()
      case 'wait':
        this.#clock.advance(event.number('wait'))
        return
      case 'fence':
        return this.#putBroker(event.number('fence'), { isFenced: true })
      case 'register':
        return this.#putBroker(event.number('register'), { brokerEpoch: event.number('epoch') })
      case 'commit':
        return this.#print(
          this.#replica.commitState(event.number('epoch', this.#replica.leaderEpoch), event.number('commit')),
        )
      case 'read':
        return this.#read(event)
      case 'offset':
        return this.#printOffset(event)
      case 'asked':
        this.#replica.checkLeadership(event.number('epoch'))
        return this.#print('fine')
      case 'end':
        return this.#printEpochEnd(event.number('of'))
      case 'received':
        return this.#appendFromLeader(event)
      case 'diverging':
        truncateDivergingLog(this.#replica, { epoch: event.number('epoch'), endOffset: event.number('end') })
        return this.#printLog()
      case 'log':
        return this.#printLog()
      default:
        throw new TypeError(`unknown event "${event.verb}"`)
    }
  }

  /** Handles the event `start leader|follower epoch 5 replicas 1,2,3 [isr 1,2] [min 2] [log 3@4,2@5] [high 3]`. */
  #start(event: EventLine): void {
    this.#brokers.clear()
    const { log } = openTestLog({ clock: this.#clock })
    for (const batchSpec of event.has('log') ? event.text('log').split(',') : []) {
      const [count, epoch] = batchSpec.split('@').map(Number)
      assert(
        count !== undefined && epoch !== undefined,
        'each log entry must have the form count@epoch, for example 3@4',
      )
      log.appendAsLeader(encodeTestBatch(Array.from({ length: count }, () => 'v')), {
        leaderEpoch: epoch,
        origin: 'client',
      })
    }
    log.advanceHighWatermark(event.number('high', 0))
    const image = this.#parsePartitionImage(event, {
      partitionEpoch: 0,
      leaderEpoch: event.number('epoch', 0),
    })
    for (const brokerId of image.replicas) this.#putBroker(brokerId, { brokerEpoch: brokerId })
    this.#log = log
    this.#partition = new Partition({
      topic: 'orders',
      topicId: TEST_TOPIC_ID,
      brokerId: LOCAL_BROKER_ID,
      image,
      log,
      settings: {
        minInSyncReplicas: event.number('min', 1),
        isThrottledAsLeader: false,
        isThrottledAsFollower: false,
      },
      services: {
        clock: this.#clock,
        maxLagTimeMs: () => MAX_LAG_TIME_MS,
        getBroker: (brokerId) => this.#brokers.get(brokerId),
        proposeIsr: (_partition, proposal) => {
          this.#proposal = proposal
          this.#print(`propose isr ${proposal.inSyncReplicas.join(',')}`)
        },
      },
    })
  }

  /**
   * `decided leader|follower [epoch N] [replicas …] [isr …]`: applies a partition change that the controller has
   * committed.
   */
  #applyPartitionChange(event: EventLine): void {
    const { image } = this.#replica
    const isNewLeader = this.#replica.update(
      this.#parsePartitionImage(event, {
        partitionEpoch: image.partitionEpoch + 1,
        leaderEpoch: event.number('epoch', image.leaderEpoch),
        replicas: image.replicas,
        inSyncReplicas: image.inSyncReplicas,
      }),
    )
    if (isNewLeader) this.#print(`leads from ${this.#replica.log.logEndOffset}`)
  }

  #parsePartitionImage(event: EventLine, base: Partial<PartitionImage>): PartitionImage {
    const replicas = event.list('replicas', base.replicas)
    return {
      partition: 0,
      replicas,
      directories: replicas.map(() => UNASSIGNED_DIRECTORY),
      inSyncReplicas: event.list('isr', base.inSyncReplicas ?? replicas),
      removingReplicas: [],
      addingReplicas: [],
      eligibleLeaderReplicas: [],
      lastKnownLeaders: [],
      leaderId: event.has('leader') ? LOCAL_BROKER_ID : LOCAL_BROKER_ID + 1,
      leaderEpoch: base.leaderEpoch ?? 0,
      partitionEpoch: base.partitionEpoch ?? 0,
    }
  }

  /** Handles the event `read 3 [by consumer|committed|follower]`. */
  #read(event: EventLine): void {
    const readerType = event.has('by') ? event.text('by') : 'consumer'
    const isolation: IsolationLevel =
      readerType === 'follower' ? 'logEnd' : readerType === 'committed' ? 'readCommitted' : 'readUncommitted'
    const { records } = this.#replica.read({
      fetchOffset: event.number('read'),
      maxBytes: 1_000_000,
      minOneMessage: true,
      isolation,
    })
    const batches = splitBatches(records, 'strict')
    const [firstBatch] = batches
    const lastBatch = batches.at(-1)
    this.#print(
      firstBatch === undefined || lastBatch === undefined
        ? 'nothing'
        : `${firstBatch.baseOffset}-${lastBatch.lastOffset}`,
    )
  }

  /** Handles the event `offset latest|earliest [by follower]`. */
  #printOffset(event: EventLine): void {
    const timestamp = event.has('latest') ? LATEST_TIMESTAMP : EARLIEST_TIMESTAMP
    const isolation = event.has('follower') ? 'logEnd' : 'readUncommitted'
    this.#print(String(this.#replica.offsetForTimestamp(timestamp, isolation)?.offset))
  }

  #printEpochEnd(epoch: number): void {
    const { leaderEpoch, endOffset } = this.#replica.log.endOffsetForEpoch(epoch)
    this.#print(`epoch ${leaderEpoch} ends at ${endOffset}`)
  }

  /** `received 3 epoch 5 high 2 [start 0]`: the follower appends records from the leader. */
  #appendFromLeader(event: EventLine): void {
    const count = event.number('received')
    const records = count === 0 ? Buffer.alloc(0) : encodeTestBatch(Array.from({ length: count }, () => 'v'))
    if (count > 0) {
      writeBaseOffset(records, 0, this.#replica.log.logEndOffset)
      writePartitionLeaderEpoch(records, 0, event.number('epoch'))
    }
    const hasNewVisibleRecords = this.#replica.appendFromLeader(records, {
      highWatermark: event.number('high'),
      logStartOffset: event.number('start', 0),
    })
    if (hasNewVisibleRecords) this.#print('consumers can read more')
  }

  #printLog(): void {
    const { logStartOffset, logEndOffset } = this.#replica.log
    const { records } = this.#replica.log.read({
      fetchOffset: logStartOffset,
      maxBytes: 1_000_000,
      minOneMessage: true,
      upperBoundOffset: logEndOffset,
    })
    const batchRanges = splitBatches(records, 'strict').map(
      ({ baseOffset, lastOffset, partitionLeaderEpoch }) =>
        `${baseOffset}-${lastOffset}@${partitionLeaderEpoch}`,
    )
    this.#print(`log ${batchRanges.join(' ') || 'empty'} end ${logEndOffset}`)
  }

  #putBroker(brokerId: number, change: Partial<BrokerImage>): void {
    this.#brokers.set(brokerId, {
      brokerId,
      brokerEpoch: brokerId,
      incarnationId: TEST_TOPIC_ID,
      endpoints: [],
      rack: null,
      features: [],
      logDirectoryIds: [],
      isFenced: false,
      isInControlledShutdown: false,
      ...this.#brokers.get(brokerId),
      ...change,
    })
  }

  #print(line: string): void {
    this.#outputLines.push(line)
  }

  get #replica(): Partition {
    assert(this.#partition !== null && this.#log !== null, 'a transcript must begin with a start event')
    return this.#partition
  }
}

describeTranscripts(path.join(import.meta.dirname, 'testdata'), () => new ReplicaTranscript().run)
