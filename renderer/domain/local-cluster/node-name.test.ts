import { describe, expect, it } from 'vitest'
import type { LocalNode } from '#contract/kafka/local-cluster'
import { downControllersIfQuorumLost } from '#logic/health/down-nodes'
import { fakeLocalNode } from '../../testing/fake-local-node.ts'

describe('downControllersIfQuorumLost', () => {
  const controller = (state: LocalNode['state'], id = 101) => fakeLocalNode(id, { role: 'controller', state })
  const downControllerIds = (...nodes: LocalNode[]) => downControllersIfQuorumLost(nodes).map(({ id }) => id)

  it('returns the only controller if it is down', () => {
    expect(downControllerIds(fakeLocalNode(1), controller('stopped'))).toEqual([101])
    expect(downControllerIds(fakeLocalNode(1), controller('failed'))).toEqual([101])
  })

  it('returns an empty list while the controller runs, even if a broker is down', () => {
    expect(downControllerIds(fakeLocalNode(1, { state: 'stopped' }), controller('running'))).toEqual([])
    expect(downControllerIds()).toEqual([])
  })

  it('returns an empty list while a majority of the controllers runs', () => {
    const [secondController, thirdController] = [controller('running', 102), controller('running', 103)]
    expect(downControllerIds(controller('stopped'), secondController, thirdController)).toEqual([])
    expect(downControllerIds(controller('stopped'), secondController, controller('frozen', 103))).toEqual([
      101, 103,
    ])
  })

  it('returns a combined broker and controller node if it is down', () => {
    expect(
      downControllerIds(fakeLocalNode(1, { role: 'combined', state: 'stopped' }), fakeLocalNode(2)),
    ).toEqual([1])
  })
})
