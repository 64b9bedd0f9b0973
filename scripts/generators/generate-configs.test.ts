import { describe, expect, it } from 'vitest'
import { brokerConfigs } from '../../broker/server/config/broker-configs.ts'
import { clientMetricsConfigs } from '../../broker/server/config/client-metrics-configs.ts'
import { groupConfigs } from '../../broker/server/config/group-configs.ts'
import { topicConfigs } from '../../broker/server/config/topic-configs.ts'
import { generateConfigReference } from './generate-configs.ts'

describe('the config reference', () => {
  const page = generateConfigReference()

  it('names every config', () => {
    const names = [topicConfigs, groupConfigs, clientMetricsConfigs, brokerConfigs].flatMap((catalogue) => [
      ...catalogue.keys(),
    ])
    expect(names.filter((name) => !page.includes(`\`${name}\``))).toEqual([])
  })

  it('describes a config only if it differs from that of Kafka', () => {
    expect(page).toContain('| `confluent.value.schema.validation` | `false` |')
    expect(page).toContain('| `remote.log.storage.system.enable` | `true` |')
    expect(page).not.toContain('| `retention.ms` |')
  })

  it('lists the configs without effect separately', () => {
    expect(page).toMatch(/^\*\*Accepted, but without effect:.*`num\.io\.threads`/m)
    expect(page).not.toMatch(/^\*\*Supported.*`num\.io\.threads`/m)
  })
})
