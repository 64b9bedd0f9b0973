import { describe, expect, it } from 'vitest'
import { API_HISTORY } from '../../model/kafka-releases.ts'
import { DIFFERENCES } from './differences.ts'
import { brokerHandlerTable, controllerHandlerTable } from './table.ts'

describe('the list of differences from Apache Kafka', () => {
  it('refers only to existing APIs', () => {
    const supportedKeys = new Set([...brokerHandlerTable.keys(), ...controllerHandlerTable.keys()])
    for (const { apiKey, text } of DIFFERENCES)
      expect(apiKey === null || supportedKeys.has(apiKey), text).toBe(true)
  })

  it('contains each difference once', () => {
    expect(new Set(DIFFERENCES.map(({ text }) => text)).size).toBe(DIFFERENCES.length)
  })

  it('is complete without a list of unsupported APIs, because the broker has a handler for every client API', () => {
    expect(API_HISTORY.filter(({ key }) => !brokerHandlerTable.has(key))).toEqual([])
  })
})
