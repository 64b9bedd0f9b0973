import { describe, expect, it } from 'vitest'
import { API_HISTORY } from '../base/kafka-releases.ts'
import { DIFFERENCES } from './differences.ts'
import { brokerTable, controllerTable } from './table.ts'

describe('the list of differences from Apache Kafka', () => {
  it('refers only to existing APIs', () => {
    const supportedKeys = new Set([...brokerTable.keys(), ...controllerTable.keys()])
    for (const { key, text } of DIFFERENCES) expect(key === null || supportedKeys.has(key), text).toBe(true)
  })

  it('contains each difference once', () => {
    expect(new Set(DIFFERENCES.map(({ text }) => text)).size).toBe(DIFFERENCES.length)
  })

  it('does not need to list unsupported APIs, because the cluster supports all client APIs', () => {
    expect(API_HISTORY.filter(({ key }) => !brokerTable.has(key))).toEqual([])
  })
})
