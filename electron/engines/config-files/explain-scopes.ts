/** Says where a scope selects less than it seems to. Without this, a mistyped scope looks like equal clusters. */
import { formatNames } from '#broker/data'
import type { ObjectScope } from '#contract/kafka/config-files'
import { matchesParts } from './cluster-state.ts'
import type { LiveState } from './read-live-state.ts'

export function explainScopes(scopes: readonly ObjectScope[], states: readonly LiveState[]): string[] {
  return scopes.flatMap(({ kind, pattern }) => {
    if (pattern === '*') return []
    const findMatches = (select: (state: LiveState) => Iterable<string>) =>
      [...new Set(states.flatMap((state) => [...select(state)]))].filter((name) =>
        matchesParts(name, pattern.split('*')),
      )
    const serviceTopics = kind === 'topic' ? findMatches((state) => state.serviceTopics) : []
    if (serviceTopics.length > 0)
      return `Topics with names that a service uses are left out: ${formatNames(serviceTopics)}.`
    const names = findMatches((state) => [
      ...state[kind].keys(),
      ...(kind === 'topic' ? state.refusedTopics : []),
    ])
    return names.length === 0 ? `Nothing was found in the scope ${kind}:${pattern}.` : []
  })
}
