/** Stops a task before it writes a schema id that can mean another schema on the target. */
import { RegistryClient } from '../../../../client/index.ts'
import { RetriableError } from '../../errors.ts'
import { MirrorRefusal, withoutAllowed } from './mirror-problem.ts'
import type { Mirror } from './mirror-sides.ts'
import {
  compareSchemaIds,
  describeMissingId,
  type Registries,
  readRegistrySettings,
  TopicSchemaIds,
} from './schema-ids.ts'

/** Checks the ids of one task. */
export class SchemaIdCheck {
  readonly #mirror: Mirror
  readonly #topics = new Map<string, { readonly found: TopicSchemaIds; checkedCount: number }>()
  /** Null if nothing is compared. */
  #registries: Registries | null

  constructor(mirror: Mirror) {
    const { settings, context } = mirror
    const [source, target] = (['source', 'target'] as const).map(
      (side) =>
        readRegistrySettings(settings.config, side) ??
        (mirror[side].client === context.kafka.own ? context.schemaRegistry : null),
    )
    const open = (endpoint: typeof source) => (endpoint ? new RegistryClient(context, endpoint) : null)
    this.#mirror = mirror
    this.#registries =
      source && source.url === target?.url ? null : { source: open(source), target: open(target) }
  }

  /** Returns the collector for the records of a topic. */
  idsOf(topic: string): TopicSchemaIds {
    const entry = this.#topics.get(topic) ?? { found: new TopicSchemaIds(), checkedCount: 0 }
    this.#topics.set(topic, entry)
    return entry.found
  }

  /** Checks the new ids of a topic. @throws MirrorRefusal, or RetriableError while a registry fails. */
  async settle(topic: string): Promise<void> {
    const { names, settings, warn } = this.#mirror
    const [entry, registries] = [this.#topics.get(topic), this.#registries]
    if (entry === undefined || registries === null || names.isHeartbeatsTopic(topic)) return
    const { ids, seemsToHaveIds } = entry.found
    if (registries.source === null ? !seemsToHaveIds : ids.size === entry.checkedCount) return
    const { problems, missingIds, hasFailed } = await compareSchemaIds(registries, {
      uses: new Map([...ids].slice(entry.checkedCount).map((id) => [id, topic])),
      likelyTopics: [topic],
    })
    entry.checkedCount = ids.size
    const refused = withoutAllowed(settings.config, problems)
    if (refused.length > 0) {
      const refusal = new MirrorRefusal(refused)
      throw hasFailed ? new RetriableError(refusal.message) : refusal
    }
    for (const text of [...problems.map(({ text }) => text), ...missingIds.map(describeMissingId)]) warn(text)
    // The timeouts of a registry must not delay a mirror that may run unchecked.
    if (hasFailed || registries.source === null) this.#registries = null
  }
}
