import type { AppClient } from '#contract'
import type { ScramUser } from '#contract/users'
import type { FakeContext } from './fake-context.ts'

export function fakeUsers({ cluster, simulateRequest }: FakeContext): AppClient['users'] {
  const users = new Map<string, ScramUser>(
    (cluster.topics.size === 0 ? [] : ['billing', 'checkout', 'deploy']).map((name) => [
      name,
      { name, mechanisms: ['SCRAM-SHA-512'] },
    ]),
  )
  return {
    list: async (_, options) => {
      await simulateRequest(options?.signal)
      return [...users.values()]
    },
  }
}
