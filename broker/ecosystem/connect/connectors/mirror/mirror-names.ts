/** The naming policies of MirrorMaker 2, and which topics and groups a mirror selects. */
import { type Config, Settings } from '../../settings.ts'
import { IDENTITY_POLICY, SELECTION_SETTINGS } from './mirror-settings.ts'

/** The same on every cluster. */
export const HEARTBEATS_TOPIC = 'heartbeats'
/** On the target of each Loupe mirror. See `loop-guard.ts`. */
export const ROUTES_TOPIC = 'mm2-loupe-routes.internal'

type TopicNames = ReadonlyMap<string, unknown>

/** The names of one mirror. */
export class MirrorNames {
  readonly sourceAlias: string
  readonly targetAlias: string
  /** True if copies keep their names. Otherwise they get the alias of the source as a prefix. */
  readonly isIdentity: boolean
  /** On the target. */
  readonly checkpointsTopic: string
  readonly offsetSyncsTopic: string
  readonly offsetSyncsSide: 'source' | 'target'
  readonly #separator: string
  readonly #internalSeparator: string
  readonly #copiesHeartbeats: boolean
  /** The entries of `topics` that look like a name, and not like a pattern. */
  readonly #namedTopics: readonly string[]
  /** The warnings for the names in `topics` and `groups` that a default exclusion leaves out. */
  readonly exclusionWarnings: readonly string[]
  readonly #matchesTopic: (name: string) => boolean
  readonly #matchesGroup: (name: string) => boolean

  /** Takes the config of one of the three connectors. @throws ConfigError. */
  constructor(config: Config) {
    const settings = new Settings(SELECTION_SETTINGS, config)
    this.sourceAlias = settings.text('source.cluster.alias')
    this.targetAlias = settings.text('target.cluster.alias')
    this.isIdentity = settings.text('replication.policy.class') === IDENTITY_POLICY
    this.#separator = settings.text('replication.policy.separator') || '.'
    const separator = settings.flag('replication.policy.internal.topic.separator.enabled')
      ? this.#separator
      : '.'
    this.#internalSeparator = separator
    this.offsetSyncsSide = settings.text('offset-syncs.topic.location') === 'target' ? 'target' : 'source'
    const otherAlias = this.offsetSyncsSide === 'source' ? this.targetAlias : this.sourceAlias
    this.offsetSyncsTopic = ['mm2-offset-syncs', otherAlias, 'internal'].join(separator)
    this.checkpointsTopic = [this.sourceAlias, 'checkpoints', 'internal'].join(separator)
    this.#copiesHeartbeats = settings.flag('heartbeats.replication.enabled')
    const listNames = (setting: string) => settings.list(setting).filter((entry) => /^[\w.-]+$/.test(entry))
    this.#namedTopics = listNames('topics')
    this.#matchesTopic = createFilter(settings, { include: 'topics', exclude: 'topics' })
    this.#matchesGroup = createFilter(settings, { include: 'groups', exclude: 'groups' })
    const explainExcluded = (setting: string, matches: (name: string) => boolean) =>
      (config[`${setting}.exclude`] ?? config[`${setting}.blacklist`]) === undefined
        ? listNames(setting)
            .filter((name) => !matches(name))
            .map((name) => `${name} is left out, because it matches the default of ${setting}.exclude.`)
        : []
    this.exclusionWarnings = [
      ...explainExcluded('topics', this.#matchesTopic),
      ...explainExcluded('groups', this.#matchesGroup),
    ]
  }

  /** Returns the name on the target. Heartbeats get a prefix with both policies. */
  toRemoteTopic(topic: string): string {
    return this.isIdentity && !topic.endsWith(HEARTBEATS_TOPIC)
      ? topic
      : this.sourceAlias + this.#separator + topic
  }

  /** Returns the name on the source, or null if this mirror would not write to a topic of this name. */
  toSourceTopic(remoteTopic: string): string | null {
    const names = [remoteTopic, remoteTopic.slice(this.sourceAlias.length + this.#separator.length)]
    return names.find((name) => this.toRemoteTopic(name) === remoteTopic && this.copiesTopic(name)) ?? null
  }

  /** False also for internal topics, and for a topic whose prefixes show that it came from the target. */
  copiesTopic(topic: string): boolean {
    if (this.#isInternal(topic) || this.#findNameOnTarget(topic) !== null) return false
    return this.#matchesTopic(topic) || (this.#copiesHeartbeats && this.isHeartbeatsTopic(topic))
  }

  /** True for a copied topic that the user has selected. A name such as `devices.heartbeats` can be one. */
  selectsTopic(topic: string): boolean {
    return topic !== HEARTBEATS_TOPIC && this.#matchesTopic(topic) && this.copiesTopic(topic)
  }

  /** Returns a warning for each selected topic that is left out only because its name looks like that of a copy. */
  explainSkippedTopics(sourceTopics: TopicNames, targetTopics: TopicNames): string[] {
    return [...sourceTopics.keys()].flatMap((topic) => {
      const original = this.#findNameOnTarget(topic)
      if (original === null || !this.#matchesTopic(topic)) return []
      const isExpected =
        targetTopics.has(original) || this.#isInternal(topic) || this.isHeartbeatsTopic(topic)
      return isExpected && !this.#namedTopics.includes(topic)
        ? []
        : `${topic} is not copied, because "${this.targetAlias}${this.#separator}" in its name marks a copy from the target. If it is none, give the target another alias.`
    })
  }

  /**
   * Returns the selected topics that would be left out although nothing shows that they are copies, which prevents a new mirror.
   * A copy has its original on the target, and the mirror that brought it has left its own topics on the source.
   */
  findMistakenCopies(sourceTopics: TopicNames, targetTopics: TopicNames) {
    const separator = this.#separator
    return [...sourceTopics.keys()].flatMap((topic) => {
      const original = this.#findNameOnTarget(topic)
      if (original === null || !this.#matchesTopic(topic)) return []
      if (this.#isInternal(topic) || this.isHeartbeatsTopic(topic)) return []
      // An alias can contain the separator.
      const parts = topic.slice(0, topic.length - original.length - separator.length).split(separator)
      const aliases = parts.map((_, index) => parts.slice(0, index + 1).join(separator))
      const hasMirror =
        aliases.some((alias) => this.#hasRunFrom(alias, sourceTopics)) ||
        (aliases.includes(this.targetAlias) && sourceTopics.has(ROUTES_TOPIC))
      if (hasMirror && targetTopics.has(original)) return []
      return {
        topic,
        text: `${topic} would not be copied, because "${this.targetAlias}${separator}" in its name marks a copy from the target.`,
        fix: 'Give the target another alias to mirror it, or leave it out with the setting topics.exclude.',
      }
    })
  }

  /** Returns a warning for each name in `topics` that the source does not list. */
  explainAbsentTopics(sourceTopics: TopicNames): string[] {
    return this.#namedTopics
      .filter((name) => !sourceTopics.has(name))
      .map((name) => `${this.sourceAlias} lists no topic named ${name}.`)
  }

  /** True if a mirror in the opposite direction has left its checkpoints or heartbeats on the source. */
  hasRunInReverse(sourceTopics: TopicNames): boolean {
    return this.#hasRunFrom(this.targetAlias, sourceTopics)
  }

  copiesGroup(groupId: string): boolean {
    return this.#matchesGroup(groupId)
  }

  /** True also for the copies of the topic. */
  isHeartbeatsTopic(topic: string): boolean {
    return topic === HEARTBEATS_TOPIC || topic.endsWith(this.#separator + HEARTBEATS_TOPIC)
  }

  #hasRunFrom(alias: string, topics: TopicNames): boolean {
    return [
      [alias, 'checkpoints', 'internal'].join(this.#internalSeparator),
      alias + this.#separator + HEARTBEATS_TOPIC,
    ].some((topic) => topics.has(topic))
  }

  /** Returns null unless the prefixes of the topic show that it came from the target. */
  #findNameOnTarget(topic: string): string | null {
    if (this.isIdentity && !topic.endsWith(HEARTBEATS_TOPIC)) return null
    const padded = this.#separator + topic
    const prefix = this.#separator + this.targetAlias + this.#separator
    const index = padded.indexOf(prefix)
    return index < 0 ? null : padded.slice(index + prefix.length)
  }

  #isInternal(topic: string): boolean {
    const separator = this.#internalSeparator
    const isOfMirror = topic.startsWith('mm2') && ['.', separator].some((s) => topic.endsWith(`${s}internal`))
    return (
      isOfMirror || topic.endsWith(`${separator}checkpoints${separator}internal`) || /^(__|\.)/.test(topic)
    )
  }
}

/**
 * Reads the patterns of the setting `include`, and of `EXCLUDE.exclude` or its former name `EXCLUDE.blacklist`.
 * @throws ConfigError.
 */
export function createFilter(
  settings: Settings,
  { include, exclude }: { readonly include?: string; readonly exclude: string },
): (name: string) => boolean {
  const compile = (setting: string) => {
    // An empty list selects nothing, and does not mean the default.
    const sources = settings.config[setting]?.trim() === '' ? [] : settings.list(setting)
    return sources.length === 0 ? null : settings.pattern(setting, sources.join('|'))
  }
  const included = include === undefined ? /^/ : compile(include)
  const formerName = `${exclude}.blacklist`
  const excluded = compile(Object.hasOwn(settings.config, formerName) ? formerName : `${exclude}.exclude`)
  return (name) => included?.test(name) === true && excluded?.test(name) !== true
}
