import type { AppClient } from '#contract'
import { AppError } from '#contract/errors'
import { RunInput, type RunStatus } from '#contract/producing'
import { nowMs } from '../lib/now.ts'
import type { FakeContext } from './fake-context.ts'
import { sleep } from './fake-stream.ts'
import { requireTopic } from './fake-topics.ts'

export function fakeProducing({ cluster, simulateRequest }: FakeContext): AppClient['producing'] {
  let runStatus: RunStatus | null = null
  return {
    send: async ({ topic, partition }) => {
      await simulateRequest()
      const targetPartition = requireTopic(cluster, topic).partitions[partition ?? 0]
      if (targetPartition === undefined)
        throw new AppError('not-found', `${topic} has no partition ${partition}.`)
      const offset = targetPartition.endOffset++
      return {
        partition: targetPartition.partition,
        offset,
        timestampMs: nowMs(),
        sizeBytes: 96,
        elapsedMs: 6,
      }
    },
    partitionsOf: async ({ topic, keys }) => {
      await simulateRequest()
      const { partitions } = requireTopic(cluster, topic)
      return keys.map((key) => (key.type === 'text' ? key.text.length % partitions.length : null))
    },
    describeSchema: async () => {
      await simulateRequest()
      return {
        messages: [],
        textSchema: JSON.stringify(PAYMENT_SCHEMA),
        sample: JSON.stringify(SAMPLE_PAYMENT, null, 2),
      }
    },
    checkText: async ({ text }) => {
      await simulateRequest()
      const start = text.indexOf('"orderId": "')
      if (start < 0) return { sizeBytes: text.length, problem: null }
      const message = 'The schema expects long here.'
      return {
        sizeBytes: null,
        problem: { message, start: start + 11, end: text.indexOf('"', start + 12) + 1 },
      }
    },
    startRun: async (input) => {
      await simulateRequest()
      runStatus = { ...createRunStatus(RunInput.parse(input), 0), state: 'running' }
      return { id: runStatus.id, jobId: runStatus.jobId }
    },
    changeRun: async ({ isPaused }) => {
      if (runStatus !== null) runStatus = { ...runStatus, state: isPaused === true ? 'paused' : 'running' }
      return {}
    },
    watchRun: async function* (_input, options) {
      while (options?.signal?.aborted !== true) {
        if (runStatus?.state === 'running')
          runStatus = createRunStatus(
            runStatus.input,
            runStatus.storedCount + runStatus.input.ratePerSecond / 2,
          )
        yield runStatus
        await sleep(500, options?.signal)
      }
    },
  }
}

const SAMPLE_PAYMENT = { orderId: 0, method: 'card', amount: 0 }

const PAYMENT_SCHEMA = {
  type: 'object',
  properties: {
    orderId: { type: 'integer', description: 'The order that was paid. long' },
    method: { enum: ['card', 'invoice'] },
    amount: { type: 'number', description: 'decimal(12, 2)' },
  },
  required: ['orderId'],
}

/** Returns the status of a bulk produce run in which the brokers have acknowledged `storedCount` records. */
function createRunStatus(input: Omit<RunInput, 'confirmation'>, storedCount: number): RunStatus {
  const sampleCount = Math.floor(storedCount / input.ratePerSecond)
  const now = nowMs()
  return {
    id: 'mf3k2x',
    jobId: 'job',
    state: storedCount >= input.total ? 'done' : 'running',
    input,
    startedAtMs: now - sampleCount * 1_000,
    sentCount: storedCount,
    storedCount,
    failedCount: 0,
    storedBytes: storedCount * 180,
    partitionCounts: [0.1, 0.15, 0.19, 0.1, 0.24, 0.22].map((fraction) => Math.round(fraction * storedCount)),
    samples: Array.from({ length: sampleCount }, (_, index) => ({
      atMs: now - (sampleCount - index) * 1_000,
      ratePerSecond: input.ratePerSecond * (index % 7 === 3 ? 0.9 : 1),
      latencyP50Ms: 4,
      latencyP99Ms: index % 7 === 3 ? 60 : 18,
    })),
    latencyP50Ms: 4,
    latencyP99Ms: 18,
    error: null,
  }
}
