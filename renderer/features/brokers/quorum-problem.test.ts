import { describe, expect, it } from 'vitest'
import { AppError } from '#contract/errors'
import type { LocalNode } from '#contract/kafka/local-cluster'
import { fakeLocalNode } from '../../testing/fake-local-node.ts'
import { quorumProblem } from './quorum-problem.ts'

const controller = (id: number, state: LocalNode['state'] = 'running'): LocalNode =>
  fakeLocalNode(id, { role: 'controller', state })

describe('quorumProblem', () => {
  it('reports that the quorum has no leader if the only controller is down', () => {
    expect(quorumProblem([controller(101, 'stopped')], null)).toBe(
      'Controller 101 is down: the quorum has no leader.',
    )
    expect(quorumProblem([controller(101, 'frozen')], null)).toContain('no leader')
  })

  it('returns null only if a majority of the controllers is running', () => {
    const controllers = [controller(101, 'stopped'), controller(102), controller(103)]
    expect(quorumProblem(controllers, null)).toBeNull()
    expect(
      quorumProblem([controller(101, 'failed'), ...controllers.slice(1), controller(104, 'stopped')], null),
    ).toBe('Controllers 101, 104 are down: the quorum has no leader.')
  })

  it('returns the error of the last request if no controller is known to be down', () => {
    expect(quorumProblem([], new AppError('timeout', 'The controller does not respond.'))).toBe(
      'The controller does not respond.',
    )
    expect(quorumProblem([], null)).toBeNull()
  })
})
