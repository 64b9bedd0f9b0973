/** The in-memory state of the registry, replayed from the `_schemas` topic. */

import {
  DEFAULT_CONTEXT,
  isRetiredSubject,
  normalizeSubject,
  parseSubject,
  type RegistryConfig,
  type RegistryMode,
  type StoredSchema,
} from '../../client/index.ts'
import type { CompatibilityLevel } from '../../model/index.ts'
import { type RegistryEntry } from './registry-entries.ts'
import type { RegistryChange } from './registry-record.ts'

const DEFAULT_COMPATIBILITY_LEVEL: CompatibilityLevel = 'BACKWARD'
/** The settings of this context apply where no others are set. */
const GLOBAL_CONTEXT_KEY = ':.__GLOBAL:'

/**
 * Returns the map key of a subject's context, for looking up the context's config and mode. Returns null for the
 * default context, which uses the global settings.
 */
const contextKeyOf = (subject: string) => {
  const { context } = parseSubject(subject)
  return context === DEFAULT_CONTEXT ? null : `:${context}:`
}

/** The schemas, configs and modes of all subjects. */
export class RegistryState {
  readonly #versionsBySubject = new Map<string, Map<number, StoredSchema>>()
  readonly #configs = new Map<string | null, RegistryConfig>()
  readonly #modes = new Map<string | null, RegistryMode>()
  /** The highest schema id of each context. Includes deleted schemas, because ids are never reused. */
  readonly #maxIdByContext = new Map<string, number>()
  /** All created contexts, including empty ones. */
  readonly #contexts = new Set<string>()
  readonly #entries = new Map<string, RegistryEntry>()
  readonly #changedSubjects = new Set<string>()
  readonly #defaultLevel: CompatibilityLevel

  constructor(defaultLevel = DEFAULT_COMPATIBILITY_LEVEL) {
    this.#defaultLevel = defaultLevel
  }

  entry(key: string): RegistryEntry | undefined {
    return this.#entries.get(key)
  }

  entries<Kind extends keyof RegistryEntry>(kind: Kind): NonNullable<RegistryEntry[Kind]>[] {
    return [...this.#entries.values()].map((entry) => entry[kind] ?? null).filter((value) => value !== null)
  }

  apply(change: RegistryChange): void {
    switch (change.type) {
      case 'context':
        if (change.exists) this.#contexts.add(change.context)
        else this.#contexts.delete(change.context)
        return
      case 'entry':
        setOrDelete(this.#entries, change.key, change.value)
        return
      case 'highestId':
        this.#raiseMaxId(change.context, change.id)
        return
      case 'schema':
        this.#applySchema(change)
        return
      case 'config':
        setOrDelete(this.#configs, change.subject, change.value)
        return
      case 'mode':
        setOrDelete(this.#modes, change.subject, change.value)
        return
      case 'deleteSubject':
        for (const [version, schema] of this.#versionsBySubject.get(change.subject) ?? [])
          if (version <= change.version)
            this.#versionsBySubject.get(change.subject)?.set(version, { ...schema, deleted: true })
    }
  }

  /**
   * Runs a synchronous task that can add versions, and removes them afterwards, so that no request sees a version before its
   * commit. `tryAdd` returns false, and does nothing, for a change that is not an additional version.
   */
  withDraftVersions<Result>(task: (tryAdd: (change: RegistryChange) => boolean) => Result): Result {
    const maxIds = [...this.#maxIdByContext]
    const drafts: Extract<RegistryChange, { type: 'schema' }>[] = []
    try {
      return task((change) => {
        if (change.type !== 'schema' || this.#versionsBySubject.get(change.subject)?.has(change.version))
          return false
        drafts.push(change)
        this.#applySchema(change)
        return true
      })
    } finally {
      for (const draft of drafts) this.#applySchema({ ...draft, value: null })
      this.#maxIdByContext.clear()
      for (const [context, id] of maxIds) this.#maxIdByContext.set(context, id)
    }
  }

  /** Subjects with at least one version, sorted. */
  subjects({ withDeleted }: { readonly withDeleted: boolean }): readonly string[] {
    return [...this.#versionsBySubject.keys()]
      .filter((subject) => !isRetiredSubject(subject) && this.versions(subject, { withDeleted }).length > 0)
      .sort()
  }

  /** Returns the versions of a subject, oldest first. The list is empty for an unknown subject. */
  versions(subject: string, { withDeleted }: { readonly withDeleted: boolean }): readonly StoredSchema[] {
    return [...(this.#versionsBySubject.get(subject)?.values() ?? [])]
      .filter(({ deleted }) => withDeleted || !deleted)
      .sort((a, b) => a.version - b.version)
  }

  /** All versions of all subjects of a context, including soft-deleted versions. */
  *versionsInContext(context: string): Iterable<StoredSchema> {
    for (const [subject, versions] of this.#versionsBySubject)
      if (parseSubject(subject).context === context) yield* versions.values()
  }

  contexts(): readonly string[] {
    const usedContexts = this.subjects({ withDeleted: true }).map((subject) => parseSubject(subject).context)
    return [...new Set([DEFAULT_CONTEXT, ...this.#contexts, ...usedContexts])].sort()
  }

  hasContext(context: string): boolean {
    return context === DEFAULT_CONTEXT || this.#contexts.has(context)
  }

  /** Returns each alias and its target subject. */
  aliases(): ReadonlyMap<string, string> {
    const aliases = new Map<string, string>()
    for (const [subject, { alias }] of this.#configs)
      if (subject !== null && typeof alias === 'string' && alias !== '')
        aliases.set(subject, normalizeSubject(alias))
    return aliases
  }

  /** All versions of all subjects of all contexts, including soft-deleted versions. */
  *allVersions(): Iterable<StoredSchema> {
    for (const versions of this.#versionsBySubject.values()) yield* versions.values()
  }

  /** Returns the subjects that have received a version since the last call. */
  takeChangedSubjects(): string[] {
    const subjects = [...this.#changedSubjects]
    this.#changedSubjects.clear()
    return subjects
  }

  /** Returns the next version number of a subject. */
  nextVersion(subject: string): number {
    return (this.versions(subject, { withDeleted: true }).at(-1)?.version ?? 0) + 1
  }

  nextId(context: string): number {
    return (this.#maxIdByContext.get(context) ?? 0) + 1
  }

  /**
   * Returns the records that must be written with `changes`, so that no id is used again after compaction. A change
   * erases an id from the topic if it deletes a version permanently, or gives the version another id.
   */
  highestIdChanges(changes: readonly RegistryChange[]): readonly RegistryChange[] {
    const contexts = changes.flatMap((change) => {
      if (change.type !== 'schema') return []
      const oldId = this.#versionsBySubject.get(change.subject)?.get(change.version)?.id
      return oldId === undefined || oldId === change.value?.id ? [] : [parseSubject(change.subject).context]
    })
    return [...new Set(contexts)].map((context) => ({
      type: 'highestId',
      context,
      id: this.nextId(context) - 1,
    }))
  }

  /**
   * Returns the config of a subject or context, without inherited values. Pass null for the global config. Returns null
   * if none is set.
   */
  config(subject: string | null): RegistryConfig | null {
    return this.#configs.get(subject) ?? null
  }

  /** Returns the own configs and modes of all subjects and contexts. */
  settings() {
    const withoutGlobal = <Value>(values: ReadonlyMap<string | null, Value>) =>
      [...values].filter(([subject]) => subject !== null)
    return { configs: withoutGlobal(this.#configs), modes: withoutGlobal(this.#modes) }
  }

  /** Returns the subjects and contexts that override the global mode. */
  subjectsWithMode(): readonly string[] {
    return [...this.#modes.keys()].filter((subject) => subject !== null)
  }

  mode(subject: string | null): RegistryMode | null {
    return this.#modes.get(subject) ?? null
  }

  /**
   * Returns the settings that apply to a subject. Subject settings override context settings, which override global
   * settings.
   */
  effectiveConfig(subject: string): RegistryConfig & { readonly compatibilityLevel: CompatibilityLevel } {
    const inheritedConfig = {
      ...this.#configs.get(GLOBAL_CONTEXT_KEY),
      ...this.#configs.get(null),
      ...this.#configs.get(contextKeyOf(subject)),
    }
    const config = { ...inheritedConfig, ...this.#configs.get(subject) }
    return { ...config, compatibilityLevel: config.compatibilityLevel ?? this.#defaultLevel }
  }

  effectiveMode(subject: string): RegistryMode {
    // This mode of the registry or of a context wins over the modes of their subjects.
    if (
      [GLOBAL_CONTEXT_KEY, null, contextKeyOf(subject)].some(
        (scope) => this.#modes.get(scope) === 'READONLY_OVERRIDE',
      )
    )
      return 'READONLY_OVERRIDE'
    return (
      this.#modes.get(subject) ??
      this.#modes.get(contextKeyOf(subject)) ??
      this.#modes.get(null) ??
      this.#modes.get(GLOBAL_CONTEXT_KEY) ??
      'READWRITE'
    )
  }

  #raiseMaxId(context: string, id: number): void {
    this.#maxIdByContext.set(context, Math.max(this.#maxIdByContext.get(context) ?? 0, id))
  }

  #applySchema({ subject, version, value }: Extract<RegistryChange, { type: 'schema' }>): void {
    if (value === null) {
      this.#versionsBySubject.get(subject)?.delete(version)
      return
    }
    this.#raiseMaxId(parseSubject(subject).context, value.id)
    this.#changedSubjects.add(subject)
    const versions = this.#versionsBySubject.get(subject) ?? new Map<number, StoredSchema>()
    this.#versionsBySubject.set(subject, versions.set(version, value))
  }
}

function setOrDelete<Value>(map: Map<string | null, Value>, key: string | null, value: Value | null): void {
  if (value === null) map.delete(key)
  else map.set(key, value)
}
