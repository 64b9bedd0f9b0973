import { setImmediate as nextTurn } from 'node:timers/promises'
import { expect, it } from 'vitest'
import { ManualClock } from '#broker/base/clock'
import { contract } from '#contract'
import type { LocalClusters } from '../services/local-cluster/local-clusters.ts'
import { createStartOrder } from './start-order.ts'

const { signal } = new AbortController()

function launch(coreCount: number) {
  const [clock, events] = [new ManualClock(), new Array<string>()]
  let finishStart = () => {}
  const host = { pendingStart: new Promise<void>((resolve) => (finishStart = resolve)) }
  const clusters = { list: () => [{ id: 'local', host }] } as unknown as LocalClusters // the order reads no more
  const order = createStartOrder(clusters, clock)
  void order.begin({ coreCount }).then(() => events.push('start'))
  const call = (connectionId: string) =>
    order.call(contract.topics.list, { input: { connectionId }, signal }, () => events.push(connectionId))
  return { clock, events, order, call, finishStart }
}

it('starts the cluster after the first page, and holds back only the calls to that cluster', async () => {
  const { events, order, call, finishStart } = launch(2)
  call('local')
  call('remote')
  await nextTurn()
  expect(events).toEqual(['remote'])
  order.call(contract.workspace.watchWhileVisible, { input: {}, signal }, () => {})
  await nextTurn()
  expect(events).toEqual(['remote', 'start'])
  finishStart()
  await nextTurn()
  expect(events).toEqual(['remote', 'start', 'local'])
})

it('never runs a mutation that was cancelled while it waited for the start', async () => {
  const { events, order, finishStart } = launch(2)
  const controller = new AbortController()
  const call = { input: { connectionId: 'local' }, signal: controller.signal }
  const answer = order.call(contract.changes.apply, call, () => events.push('applied'))
  controller.abort('cancelled')
  await expect(answer).rejects.toBe('cancelled')
  finishStart()
  await nextTurn()
  expect(events).toEqual([])
})

it('waits neither for a page nor for a start for ever', async () => {
  const { clock, events, call } = launch(2)
  call('local')
  clock.advance(20_000)
  await nextTurn()
  expect(events).toEqual(['start', 'local'])
})

it('starts the cluster at once with many cores', async () => {
  const { events } = launch(8)
  await nextTurn()
  expect(events).toEqual(['start'])
})
