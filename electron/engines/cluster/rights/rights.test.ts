import { expect, it } from 'vitest'
import type { KafkaClient } from '#broker/client'
import { describeAcls } from '#broker/protocol/generated/describe-acls'
import { KafkaError } from '#broker/protocol/kafka-error'
import { systemRuntime } from '#broker/system'
import { Rights } from './rights.ts'

it('notices an authorizer that a restart has enabled, as soon as an answer loses a topic', async () => {
  let nowMs = 1_000_000
  let error = new KafkaError('SECURITY_DISABLED')
  const send = async (api: unknown) =>
    api === describeAcls
      ? { errorCode: error.code, resources: [] }
      : { errorCode: 0, clusterAuthorizedOperations: -1 }
  // The cast is safe, because these are the only two requests before the verdict.
  const client = { send } as unknown as KafkaClient
  const rights = new Rights(client, { ...systemRuntime.clock, nowMs: () => nowMs })
  rights.noteAnswer('topics', 'billing', ['rates', 'invoices'])
  expect(await rights.checkList('topics')).toBe(false)
  error = new KafkaError('CLUSTER_AUTHORIZATION_FAILED')
  nowMs += 1_000
  rights.noteAnswer('topics', 'billing', ['rates'])
  expect(await rights.checkList('topics')).toBe(true)
})
