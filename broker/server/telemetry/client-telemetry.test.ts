import { describe, expect, it } from 'vitest'
import { compress } from '../../protocol/compression/codec.ts'
import { KafkaError } from '../../protocol/kafka-error.ts'
import { ZERO_UUID } from '../../protocol/reader.ts'
import { ClientTelemetry, type TelemetryPush } from './client-telemetry.ts'

const CLIENT = {
  clientId: 'shop',
  softwareName: 'apache-kafka-java',
  softwareVersion: '4.2.0',
  sourceAddress: '127.0.0.1',
  sourcePort: 50_000,
}
const INSTANCE_ID = 'AAECAwQFBgcICQoLDA0ODw'
const ALL_METRICS = { metrics: '*', 'interval.ms': '1000' }
const ZSTD = 4

function setUpTelemetry(...subscriptions: Record<string, string>[]) {
  const state = { nowMs: 0, subscriptions, createdIdCount: 0 }
  const telemetry = new ClientTelemetry({
    clock: { monotonicMs: () => state.nowMs },
    newId: () => `instance-${(state.createdIdCount += 1)}-AAAAAAAAAAAA`,
    subscriptions: () => state.subscriptions.map((configs) => new Map(Object.entries(configs))),
    maxBytes: () => 1_000,
  })
  const push = (subscriptionId: number, overrides: Partial<TelemetryPush> = {}) =>
    telemetry.push(
      {
        clientInstanceId: INSTANCE_ID,
        subscriptionId,
        terminating: false,
        compressionType: 0,
        metrics: Buffer.from('metrics'),
        ...overrides,
      },
      CLIENT,
    )
  return { state, telemetry, push }
}

function thrownErrorName(call: () => unknown): string {
  try {
    call()
  } catch (error) {
    if (error instanceof KafkaError) return error.errorName
    throw error
  }
  return 'NONE'
}

describe('ClientTelemetry.subscribe', () => {
  it('requests no metrics and returns a push interval of five minutes if no subscription is configured', () => {
    const { telemetry } = setUpTelemetry()
    expect(telemetry.subscribe(INSTANCE_ID, CLIENT)).toMatchObject({
      clientInstanceId: INSTANCE_ID,
      pushIntervalMs: 300_000,
      requestedMetrics: [],
      acceptedCompressionTypes: [4, 3, 1, 2],
      telemetryMaxBytes: 1_000,
      deltaTemporality: true,
    })
  })

  it('creates a client instance id for a client without an id', () => {
    const { telemetry } = setUpTelemetry()
    expect(telemetry.subscribe(ZERO_UUID, CLIENT).clientInstanceId).toBe('instance-1-AAAAAAAAAAAA')
  })

  it('combines all matching subscriptions and uses the shortest interval', () => {
    const { telemetry } = setUpTelemetry(
      { metrics: 'org.apache.kafka.producer.', 'interval.ms': '60000' },
      {
        metrics: 'org.apache.kafka.consumer.',
        'interval.ms': '30000',
        match: 'client_id=sh.p,client_software_version=4\\..*',
      },
      { metrics: 'other', 'interval.ms': '100', match: 'client_id=sho' },
    )
    expect(telemetry.subscribe(INSTANCE_ID, CLIENT)).toMatchObject({
      pushIntervalMs: 30_000,
      requestedMetrics: ['org.apache.kafka.consumer.', 'org.apache.kafka.producer.'],
    })
  })

  it('returns only `*` if a subscription selects all metrics', () => {
    const { telemetry } = setUpTelemetry(ALL_METRICS)
    expect(telemetry.subscribe(INSTANCE_ID, CLIENT).requestedMetrics).toEqual(['*'])
  })

  it('rejects a second request before the end of the push interval', () => {
    const { telemetry, state } = setUpTelemetry(ALL_METRICS)
    telemetry.subscribe(INSTANCE_ID, CLIENT)
    expect(thrownErrorName(() => telemetry.subscribe(INSTANCE_ID, CLIENT))).toBe('THROTTLING_QUOTA_EXCEEDED')
    state.nowMs = 1_000
    expect(thrownErrorName(() => telemetry.subscribe(INSTANCE_ID, CLIENT))).toBe('NONE')
  })
})

describe('ClientTelemetry.push', () => {
  it('accepts one push per interval, with or without compression', () => {
    const { telemetry, state, push } = setUpTelemetry(ALL_METRICS)
    const { subscriptionId } = telemetry.subscribe(INSTANCE_ID, CLIENT)
    push(subscriptionId)
    expect(thrownErrorName(() => push(subscriptionId))).toBe('THROTTLING_QUOTA_EXCEEDED')
    state.nowMs = 1_000
    push(subscriptionId, { compressionType: ZSTD, metrics: compress('zstd', Buffer.from('metrics')) })
  })

  it('accepts a push before the end of the interval if the client is terminating', () => {
    const { telemetry, state, push } = setUpTelemetry(ALL_METRICS)
    const { subscriptionId } = telemetry.subscribe(INSTANCE_ID, CLIENT)
    push(subscriptionId)
    push(subscriptionId, { terminating: true })
    state.nowMs = 5_000
    expect(thrownErrorName(() => push(subscriptionId))).toBe('INVALID_REQUEST')
  })

  it('rejects a push for an outdated subscription, and lets the client request the new subscription immediately', () => {
    const { telemetry, state, push } = setUpTelemetry(ALL_METRICS)
    const { subscriptionId } = telemetry.subscribe(INSTANCE_ID, CLIENT)
    state.subscriptions = [{ metrics: 'less', 'interval.ms': '1000' }]
    expect(thrownErrorName(() => push(subscriptionId))).toBe('UNKNOWN_SUBSCRIPTION_ID')
    expect(telemetry.subscribe(INSTANCE_ID, CLIENT).requestedMetrics).toEqual(['less'])
  })

  it('rejects an invalid push with a specific error', () => {
    const pushErrorName = (overrides: Partial<TelemetryPush>) => {
      const { telemetry, push } = setUpTelemetry(ALL_METRICS)
      const { subscriptionId } = telemetry.subscribe(INSTANCE_ID, CLIENT)
      return thrownErrorName(() => push(subscriptionId, overrides))
    }
    expect(pushErrorName({ clientInstanceId: ZERO_UUID })).toBe('INVALID_REQUEST')
    expect(pushErrorName({ compressionType: 9 })).toBe('UNSUPPORTED_COMPRESSION_TYPE')
    expect(pushErrorName({ metrics: Buffer.alloc(1_001) })).toBe('TELEMETRY_TOO_LARGE')
    expect(pushErrorName({ compressionType: ZSTD, metrics: Buffer.from('no frame') })).toBe('INVALID_RECORD')
  })

  it('accepts a push from a client that was evicted from the instance cache', () => {
    const { telemetry, push } = setUpTelemetry(ALL_METRICS)
    const { subscriptionId } = telemetry.subscribe(INSTANCE_ID, CLIENT)
    for (let index = 0; index < 16_384; index += 1) telemetry.subscribe(`other-${index}`, CLIENT)
    expect(thrownErrorName(() => push(subscriptionId))).toBe('NONE')
  })
})
