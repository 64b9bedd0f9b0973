import { expect, it } from 'vitest'
import type { LocalNode } from '#contract/kafka/local-cluster'
import { fakeLocalNode } from '../../testing/fake-local-node.ts'
import { isStopped } from './is-stopped.ts'

const broker = (state: LocalNode['state']) => fakeLocalNode(1, { state })

it.each([
  ['a stopped cluster', 'stopped', [broker('stopped')], true],
  ['a cluster whose brokers were all killed', 'degraded', [broker('stopped'), broker('stopped')], true],
  ['a cluster with one running broker', 'degraded', [broker('stopped'), broker('running')], false],
  ['a starting cluster', 'starting', [broker('stopped')], false],
] as const)('`isStopped` returns the expected result for %s', (_name, state, nodes, expected) => {
  expect(isStopped({ state, nodes: [...nodes] })).toBe(expected)
})
