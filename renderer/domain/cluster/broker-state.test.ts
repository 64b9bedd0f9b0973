import { describe, expect, it } from 'vitest'
import { brokerStatus } from './broker-state.ts'

describe('brokerStatus', () => {
  it('returns `Up` or `Down` if the broker is not a running node of the local cluster', () => {
    expect(brokerStatus({ isFenced: false }).label).toBe('Up')
    expect(brokerStatus({ isFenced: true }).label).toBe('Down')
    expect(brokerStatus({ isFenced: true }, { state: 'stopped', isFenced: false }).label).toBe('Down')
  })

  it('returns `Frozen` or `Fenced` for a node of the local cluster', () => {
    expect(brokerStatus({ isFenced: true }, { state: 'frozen', isFenced: false }).label).toBe('Frozen')
    expect(brokerStatus({ isFenced: true }, { state: 'running', isFenced: true }).label).toBe('Fenced')
  })
})
