/** Keeps the configs and ACLs of copied topics like those of their sources. A failure is only a warning. */
import { describeError } from '../../../../base/index.ts'
import type { ConfigChange } from '../../../../client/index.ts'
import { KafkaError } from '../../../../protocol/index.ts'
import {
  type Acl,
  ALL_OPERATIONS,
  OPERATION,
  PATTERN,
  PERMISSION,
  RESOURCE,
} from '../../../../security/index.ts'
import { readIntervalMs } from './mirror-settings.ts'
import type { Mirror, MirrorSide } from './mirror-sides.ts'
import { planConfigChanges, RETENTION_CONFIG, readConfigs, readSizeLimit } from './remote-topics.ts'

/** A little less than Kafka's default. */
const ASSUMED_LIMIT_BYTES = 1_000_000
/** More than the header of a batch, and the lengths in a record. */
const BATCH_OVERHEAD_BYTES = 100

/** Its methods take the names of the source, and do nothing if their setting is off. */
export class TopicSync {
  readonly #mirror: Mirror
  /** At the last copy of the configs. */
  readonly #sizeLimits = new Map<string, number>()

  constructor(mirror: Mirror) {
    this.#mirror = mirror
  }

  async copyConfigs(topics: readonly string[]): Promise<void> {
    if (topics.length === 0 || readIntervalMs(this.#mirror.settings, 'sync.topic.configs') === null) return
    const limits = await syncTopicConfigs(this.#mirror, topics).catch((error: unknown) =>
      this.#warn('configs', error),
    )
    for (const [topic, limit] of limits ?? []) this.#sizeLimits.set(topic, limit)
  }

  async copyAcls(topics: readonly string[]): Promise<void> {
    if (topics.length === 0 || readIntervalMs(this.#mirror.settings, 'sync.topic.acls') === null) return
    await syncTopicAcls(this.#mirror, topics).catch((error: unknown) => this.#warn('ACLs', error))
  }

  /** A record above the known limit shows that the source has raised it. Returns null if there is nothing to wait for. */
  makeRoom(topic: string, sizeBytes: number): Promise<void> | null {
    const limitBytes = this.#sizeLimits.get(topic) ?? ASSUMED_LIMIT_BYTES
    return sizeBytes + BATCH_OVERHEAD_BYTES > limitBytes ? this.copyConfigs([topic]) : null
  }

  #warn(subject: string, error: unknown): null {
    this.#mirror.context.signal.throwIfAborted()
    this.#mirror.warn(`The ${subject} of the topics are not copied: ${describeError(error)}`)
    return null
  }
}

/** Returns the size limits of the source. A config that the target refuses gets a warning. */
async function syncTopicConfigs(mirror: Mirror, topics: readonly string[]): Promise<[string, number][]> {
  const { names, source, target, warn } = mirror
  const [sourceConfigs, targetConfigs] = await Promise.all([
    readConfigs(mirror, source, topics),
    readConfigs(
      mirror,
      target,
      topics.map((name) => names.toRemoteTopic(name)),
    ),
  ])
  for (const [topic, configs] of sourceConfigs) {
    const name = names.toRemoteTopic(topic)
    const current = targetConfigs.get(name)
    const changes = current === undefined ? [] : planConfigChanges(mirror, configs, current)
    const alter = (list: readonly ConfigChange[]) =>
      target.client.admin.alterConfigs({ type: 'topic', name }, list)
    if (changes.length === 0) continue
    for (const change of changes)
      if (change.operation === 'delete' && RETENTION_CONFIG.test(change.name))
        warn(
          `The mirror removes ${change.name} from ${name}, because the source does not set it. Records can expire earlier. To keep it, add it to config.properties.exclude and set it again.`,
        )
    await alter(changes).catch(async () => {
      for (const change of changes)
        await alter([change]).catch((error: unknown) =>
          warn(
            `The config ${change.name} of ${name} cannot be set on ${target.label}: ${describeError(error)}`,
          ),
        )
    })
  }
  return [...sourceConfigs].map(([topic, configs]) => [topic, readSizeLimit(configs)])
}

/** Adds the ACLs that name a copied topic. As in Java, nobody gets the right to write, and no ACL is removed. */
async function syncTopicAcls({ names, source, target }: Mirror, topics: readonly string[]): Promise<void> {
  const readAcls = ({ client }: MirrorSide) =>
    client.admin.describeAcls().catch((error: unknown) => {
      if (error instanceof KafkaError && error.errorName === 'SECURITY_DISABLED') return null
      throw error
    })
  const topicNames = new Set(topics)
  const wanted = ((await readAcls(source)) ?? []).flatMap((acl): Acl[] => {
    const isAllowed = acl.permissionType === PERMISSION.ALLOW
    const isOfTopic = acl.resourceType === RESOURCE.TOPIC && acl.patternType === PATTERN.LITERAL
    if (!isOfTopic || !topicNames.has(acl.resourceName) || (isAllowed && acl.operation === OPERATION.WRITE))
      return []
    const operation = isAllowed && acl.operation === ALL_OPERATIONS ? OPERATION.READ : acl.operation
    return [{ ...acl, resourceName: names.toRemoteTopic(acl.resourceName), operation }]
  })
  const existing = wanted.length === 0 ? null : await readAcls(target)
  if (existing === null) return
  const existingKeys = new Set(existing.map((acl) => JSON.stringify(acl)))
  const missing = wanted.filter((acl) => !existingKeys.has(JSON.stringify(acl)))
  const errors = missing.length === 0 ? [] : await target.client.admin.createAcls(missing)
  for (const error of errors) if (error !== null) throw error
}
