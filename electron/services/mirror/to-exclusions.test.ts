import { expect, it } from 'vitest'
import { MirrorNames } from '#broker/ecosystem/connect/index'
import { toExclusions } from './to-exclusions.ts'

const ALL = { topics: '', groups: '' }

it.each(['exclude', 'blacklist'])('adds topics.%s and its like to the defaults', (suffix) => {
  const settings = Object.fromEntries(
    ['topics', 'groups', 'config.properties'].map((name) => [`${name}.${suffix}`, 'own']),
  )
  const config = { ...settings, ...toExclusions(ALL, settings) }
  const names = new MirrorNames(config)
  const topics = ['orders', 'own', 'db.replica', '_schemas', 'connect-configs', '_loupe-ksql-a']
  expect(topics.filter((topic) => names.copiesTopic(topic))).toEqual(['orders'])
  const groups = ['shop', 'own', 'connect-s3', '_loupe-ksql-a']
  expect(groups.filter((group) => names.copiesGroup(group))).toEqual(['shop'])
  expect(config[`config.properties.${suffix}`]).toMatch(/insync.*,own$/)
})

it('drops a default only if the user selects what it matches and sets the exclusion', () => {
  const spec = { topics: 'orders', groups: 'shop, connect-s3' }
  expect(toExclusions(spec, {})).toEqual({})
  expect(toExclusions(spec, { 'groups.exclude': '' })).toEqual({
    'groups.exclude': 'console-consumer-.*,__.*',
  })
})
