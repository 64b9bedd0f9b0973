/**
 * A model of the cluster, against which the commands of all services run in order. It answers their questions, and records
 * their changes as steps. Evaluating a script cannot wait for the cluster, so a step succeeds unless the cluster has
 * refused it in an earlier evaluation (`run-steps.ts`).
 */
import { assertNever } from '#broker/base'
import type { ConfigChange } from '#broker/client'
import type { Acl } from '#broker/security'
import type { ScramUser } from '#broker/server'
import {
  type Credential,
  EMPTY_STATE,
  nameEntity,
  nameResource,
  type SetupTopic,
  type Step,
  type StoredState,
} from './step.ts'

/** The cluster's reasons, by `identifyStep`. */
export type Refusals = ReadonlyMap<string, string>

/** Includes the position, because the same request can succeed after other steps. */
export function identifyStep(step: Step, index: number): string {
  return JSON.stringify([index, step], (_, value: unknown) => (value instanceof Map ? [...value] : value))
}

export class Setup {
  readonly steps: Step[] = []
  readonly topics: Map<string, SetupTopic>
  /** The cause by the name of each topic that is in doubt, even if it is not created. */
  readonly doubts = new Map<string, string>()
  /** The service that has created each topic. A topic without an entry has stored data. */
  readonly creators = new Map<string, string>()
  /** By service, itself and those that certainly start before it. */
  readonly predecessors = new Map<string, ReadonlySet<string>>()
  /** The stored topics that a doubtful command would have deleted. */
  readonly sparedNames = new Set<string>()
  /** By topic, the settings that a command would have given it if it had not existed. */
  readonly ignoredSettings = new Map<string, Map<string, string>>()
  /** The users of `kafka-storage format`, which are no steps, because they apply only to new data. */
  readonly formatUsers: ScramUser[] = []
  readonly defaults: StoredState['defaults']
  readonly #settingNames: Map<string, readonly string[]>
  readonly #refusals: Refusals
  #credentials: readonly Credential[]
  #acls: ReadonlyMap<string, Acl>

  constructor(state = EMPTY_STATE, refusals: Refusals = new Map()) {
    this.topics = new Map(state.topics.map((topic) => [topic.name, topic]))
    this.defaults = state.defaults
    this.#settingNames = new Map(state.settingNames)
    this.#credentials = state.credentials
    this.#acls = indexAcls(state.acls)
    this.#refusals = refusals
  }

  get credentials(): readonly Credential[] {
    return this.#credentials
  }

  get acls(): readonly Acl[] {
    return [...this.#acls.values()]
  }

  /** `owner` is a result of `nameResource` or `nameEntity`. The configs of a topic are in `topics`. */
  listSettingNames(owner: string): readonly string[] {
    return this.#settingNames.get(owner) ?? []
  }

  /** Returns the reason if the cluster refuses the step, which then has no effect. */
  apply(step: Step): string | null {
    const reason = this.#refusals.get(identifyStep(step, this.steps.length))
    if (reason !== undefined) return reason
    this.steps.push(step)
    this.#replay(step)
    return null
  }

  #replay(step: Step): void {
    switch (step.kind) {
      case 'create-topic':
        this.topics.set(step.topic.name, this.withDefaults(step.topic))
        return
      case 'delete-topic':
        this.topics.delete(step.name)
        this.ignoredSettings.delete(step.name)
        return
      case 'add-partitions':
        return this.#changeTopic(step.name, () => ({ partitionCount: step.totalCount }))
      case 'alter-configs':
        if (step.resource.type !== 'topic')
          return this.#changeSettings(nameResource(step.resource), step.changes)
        for (const { name } of step.changes) this.ignoredSettings.get(step.resource.name)?.delete(name)
        return this.#changeTopic(step.resource.name, ({ configs }) => ({
          configs: changeConfigs(configs, step.changes),
        }))
      case 'alter-quotas':
        return this.#changeSettings(
          nameEntity(step.entity),
          step.changes.map(({ key, value }) => ({ name: key, value })),
        )
      case 'set-password':
      case 'delete-password': {
        const { name, mechanism } = step.user
        const others = this.#credentials.filter((each) => each.name !== name || each.mechanism !== mechanism)
        this.#credentials = step.kind === 'set-password' ? [...others, { name, mechanism }] : others
        return
      }
      case 'add-acls':
        this.#acls = new Map([...this.#acls, ...indexAcls(step.acls)])
        return
      case 'remove-acls': {
        const removedAcls = indexAcls(step.acls)
        this.#acls = new Map([...this.#acls].filter(([key]) => !removedAcls.has(key)))
        return
      }
      default:
        assertNever(step)
    }
  }

  /** Fills in the counts that the topic leaves to the broker. */
  withDefaults(topic: SetupTopic): SetupTopic {
    const resolve = (key: keyof StoredState['defaults']) =>
      topic[key] === -1 ? this.defaults[key] : topic[key]
    return {
      ...topic,
      partitionCount: resolve('partitionCount'),
      replicationFactor: resolve('replicationFactor'),
    }
  }

  #changeTopic(name: string, change: (topic: SetupTopic) => Partial<SetupTopic>): void {
    const topic = this.topics.get(name)
    if (topic !== undefined) this.topics.set(name, { ...topic, ...change(topic) })
  }

  #changeSettings(
    owner: string,
    changes: readonly { readonly name: string; readonly value: unknown }[],
  ): void {
    const names = new Set(this.listSettingNames(owner))
    for (const { name, value } of changes) {
      if (value === null) names.delete(name)
      else names.add(name)
    }
    this.#settingNames.set(owner, [...names])
  }
}

function changeConfigs(configs: ReadonlyMap<string, string>, changes: readonly ConfigChange[]) {
  const result = new Map(configs)
  for (const { name, value } of changes) {
    if (value === null) result.delete(name)
    else result.set(name, value)
  }
  return result
}

function indexAcls(acls: readonly Acl[]): Map<string, Acl> {
  return new Map(acls.map((acl) => [JSON.stringify(acl, Object.keys(acl).toSorted()), acl]))
}
