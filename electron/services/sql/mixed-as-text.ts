import type { TopicSource } from './engine-contract.ts'

/** Returns the source in which a field that is only sometimes a list stays text. Its columns have other types, so it needs a snapshot of its own. */
export function withMixedAsText(source: TopicSource): TopicSource {
  return { ...source, isMixedAsText: true, key: `${source.key} text` }
}
