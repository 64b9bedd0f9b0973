import { expect, it } from 'vitest'
import type { KafkaClient } from '#broker/client'
import { SilentBrokerError } from '#broker/client/failures'
import { AUTOMATIC_FORMATS } from '#contract/payload-formats'
import { createSimulatedClient } from '../../../testing/simulated-log.ts'
import { planScan, type TopicReadContext } from './plan-scan.ts'

/** Plans a topic whose partition 1 fails while `isSilent` returns true. */
function plan(isSilent: () => boolean, onWait?: TopicReadContext['onWait']) {
  const log = {
    recordCount: 10,
    batchRecords: 10,
    recordAt: () => ({ key: null, value: Buffer.from('{}'), timestampMs: 1 }),
  }
  const { client: healthy } = createSimulatedClient('t', [log, log], { transfer: async () => {} })
  const listOffsets: KafkaClient['admin']['listOffsets'] = async (...args) =>
    (await healthy.admin.listOffsets(...args)).map((result) =>
      result.partition === 1 && isSilent() ? { ...result, error: new SilentBrokerError('Silent.') } : result,
    )
  const linkPace = { adaptLimitMs: () => 0, transferMs: 0, silenceMs: 0 }
  const client = Object.assign({}, healthy, {
    linkPace,
    admin: Object.assign({}, healthy.admin, { listOffsets }),
  })
  const { signal } = new AbortController()
  return planScan(
    { client, topic: 't', topicId: null, formats: AUTOMATIC_FORMATS, signal, onWait },
    { conditions: [] },
  )
}

it('says which partition it waits for, and plans that partition when its broker is back', async () => {
  const reasons: (string | null)[] = []
  const { ranges } = await plan(
    () => reasons.length === 0,
    (reason) => reasons.push(reason),
  )
  expect(reasons).toEqual([expect.stringMatching(/2 minutes.* partition 1 of t/), null])
  expect(ranges.map(({ partition }) => partition)).toEqual([0, 1])
})

it('does not wait if nobody would see the reason', async () => {
  await expect(plan(() => true)).rejects.toThrow('Partition 1 of t cannot be read')
})
