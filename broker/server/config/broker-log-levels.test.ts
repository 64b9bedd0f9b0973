import { describe, expect, it } from 'vitest'
import { createLogger } from '../../base/logger.ts'
import { CONFIG_OPERATIONS } from './alter.ts'
import { BrokerLogLevels } from './broker-log-levels.ts'

const { SET, DELETE, APPEND } = CONFIG_OPERATIONS

function createNode() {
  const sources: string[] = []
  const logger = createLogger({
    source: 'broker-1',
    level: 'warn',
    nowMs: () => 0,
    sink: ({ source }) => sources.push(source),
  })
  const modules = ['requests', 'groups', 'replicas'].map((name) => logger.child(name))
  const levels = new BrokerLogLevels(logger.levels)
  const alter = (changes: (readonly [string, string | null, number?])[], validateOnly = false) =>
    levels.alter(
      changes.map(([name, value, configOperation = SET]) => ({ name, value, configOperation })),
      { validateOnly },
    )
  const debuggingModules = () => {
    for (const module of modules) module.debug('test')
    return sources.splice(0).map((source) => source.slice('broker-1/'.length))
  }
  return { alter, debuggingModules }
}

describe('BrokerLogLevels', () => {
  it('applies a level to the children of a logger that have none of their own', () => {
    const { alter, debuggingModules } = createNode()
    alter([['root', 'DEBUG']], true)
    expect(debuggingModules()).toEqual([])
    alter([['kafka', 'TRACE']])
    expect(debuggingModules()).toEqual(['requests', 'replicas'])
    alter([
      ['root', 'DEBUG'],
      ['state.change.logger', 'ERROR'],
    ])
    expect(debuggingModules()).toEqual(['requests', 'groups'])
    alter([['state.change.logger', null, DELETE]])
    expect(debuggingModules()).toEqual(['requests', 'groups', 'replicas'])
  })

  it.each([
    [['nope', 'INFO'], 'INVALID_CONFIG'],
    [['root', 'info'], 'INVALID_CONFIG'],
    [['root', null, DELETE], 'INVALID_REQUEST'],
    [['root', 'INFO', APPEND], 'INVALID_REQUEST'],
  ] as const)('changes nothing if the request also contains %j', (change, errorName) => {
    const { alter, debuggingModules } = createNode()
    expect(() => alter([['kafka', 'DEBUG'], change])).toThrow(expect.objectContaining({ errorName }))
    expect(debuggingModules()).toEqual([])
  })
})
