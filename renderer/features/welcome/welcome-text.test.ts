import { describe, expect, it } from 'vitest'
import { demoText, introText, summaryText } from './welcome-text.ts'

const clusterSettings = (brokerCount: number, isDemoEnabled: boolean) => ({
  brokerCount,
  demo: { isEnabled: isDemoEnabled },
})

describe('the welcome page', () => {
  it('mentions the number of brokers and the demo data', () => {
    expect(introText(clusterSettings(3, true))).toContain('Three Kafka brokers inside Loupe, with demo data.')
    expect(introText(clusterSettings(2, false))).toContain('Two Kafka brokers inside Loupe, empty.')
    expect(introText(clusterSettings(1, true))).toContain('One Kafka broker inside Loupe')
  })

  it('mentions the demo shop only if it is enabled', () => {
    expect(summaryText(clusterSettings(3, true))).toContain(
      'Three brokers on this machine, with demo data from a small shop',
    )
    expect(summaryText(clusterSettings(2, false))).toBe(
      'Two brokers on this machine, and the tools to inspect them.',
    )
    expect(demoText(clusterSettings(2, false))).toContain('Demo data is off.')
    expect(demoText(clusterSettings(2, true))).toContain('Demo data comes from a small shop')
  })

  it('does not mention a number of brokers before the cluster status is loaded', () => {
    expect(introText(undefined)).toContain('A Kafka cluster inside Loupe.')
    expect(summaryText(undefined)).toContain('A Kafka cluster on this machine')
  })
})
