import type { Connector } from '#contract/kafka/connect'

/** Describes the topics that a config names. A transform can send the records of a source elsewhere. */
export function describeTopics({ type, config }: Pick<Connector, 'type' | 'config'>): string {
  const router = config['transforms']
    ?.split(',')
    .find((alias) => /Rout|Topic/.test(config[`transforms.${alias.trim()}.type`] ?? ''))
  if (type === 'source' && router !== undefined) return `set by the transform ${router.trim()}`
  const prefix = config['topic.prefix'] && `${config['topic.prefix']}*`
  return (
    config['topics'] ?? config['topics.regex'] ?? config['topic'] ?? prefix ?? config['kafka.topic'] ?? ''
  )
}
