/** Asks the registry about the schemas of files, because only the registry knows whether two texts are the same schema. */
import { findVersion, haveSameFields, MAX_PARALLEL_SUBJECTS, nullIfFailed } from '#broker/client'
import type { SchemaReference } from '#contract/kafka/schemas'
import { inParallel } from '../../runtime/in-parallel.ts'
import type { RegistryReader } from '../decode/index.ts'
import { type ClusterState, type SchemaState, type SchemaStep, toVersionName } from './cluster-state.ts'
import { sortByNeeds } from './diff-states.ts'
import type { ConfigFiles } from './read-files.ts'
import { type LiveCluster, openRegistry } from './read-live-state.ts'

/** A `Schema` of the files. */
interface FileSchema extends SchemaState {
  readonly subject: string
  /** Set for a version that only references need. */
  readonly referencedAs?: number
}

/** What one schema adds to the plan. */
interface Resolution {
  readonly schemas: [string, SchemaState][]
  readonly schemaSteps: [string, SchemaStep][]
  /** The registry cannot check these subjects yet, because the plan adds a version that they reference. */
  readonly uncheckedSubjects: string[]
  readonly problems: string[]
  readonly warnings: string[]
}

type Draft = Pick<SchemaState, 'type' | 'text'> & { readonly references: SchemaReference[] }

/**
 * Returns the steps in the order of their references, which have the version numbers of the registry. A schema that is
 * registered has the text of the latest version.
 */
export async function resolveSchemas(cluster: LiveCluster, files: ConfigFiles, actual: ClusterState) {
  const resolver = new SchemaResolver(cluster, files, actual)
  const whenResolved = new Map<string, Promise<Resolution>>()
  // A schema waits only for schemas that have started before it, so a cycle of references cannot block.
  const resolutions = await inParallel(
    sortSchemas(files),
    MAX_PARALLEL_SUBJECTS,
    ([name, schema, neededNames]) => {
      const needs = neededNames.flatMap((other) => whenResolved.get(other) ?? [])
      const resolution = Promise.all(needs).then(() => resolver.resolve(name, schema))
      whenResolved.set(name, resolution)
      return resolution
    },
  )
  return {
    schemas: new Map(resolutions.flatMap(({ schemas }) => schemas)),
    schemaSteps: resolutions.flatMap(({ schemaSteps }) => schemaSteps),
    uncheckedSubjects: new Set(resolutions.flatMap(({ uncheckedSubjects }) => uncheckedSubjects)),
    problems: resolutions.flatMap(({ problems }) => problems),
    warnings: resolutions.flatMap(({ warnings }) => warnings),
  }
}

/** Puts each schema after those that it references, and after the earlier versions of its subject. */
function sortSchemas({ state, referencedVersions }: ConfigFiles) {
  const versions = referencedVersions.toSorted((a, b) => a.version - b.version)
  const schemas = new Map<string, FileSchema>([
    ...[...state.schema].map(([subject, schema]) => [subject, { ...schema, subject }] as const),
    ...versions.map(
      ({ version, ...schema }) =>
        [
          toVersionName({ ...schema, version }),
          { ...schema, compatibility: null, settings: null, referencedAs: version },
        ] as const,
    ),
  ])
  const listNeeds = ({ subject, references, referencedAs = Number.POSITIVE_INFINITY }: FileSchema) => [
    ...versions.filter((each) => each.subject === subject && each.version < referencedAs).map(toVersionName),
    ...references.map(({ subject: other, version = 0 }) => {
      const name = toVersionName({ subject: other, version })
      return schemas.has(name) ? name : other
    }),
  ]
  return sortByNeeds(schemas, listNeeds).map(([name, schema]) => [name, schema, listNeeds(schema)] as const)
}

class SchemaResolver {
  readonly #cluster: LiveCluster
  readonly #files: ConfigFiles
  readonly #actual: ClusterState['schema']
  /** The number in the registry of each schema, by its name in the files. */
  readonly #versions = new Map<string, { readonly version: number; readonly isPlanned: boolean }>()
  /** For each subject, the referenced versions that the plan adds. */
  readonly #added = new Map<string, { readonly version: number; readonly content: string }[]>()
  /** Many schemas can reference the same subject. */
  readonly #versionNumbers = new Map<string, Promise<readonly number[]>>()

  constructor(cluster: LiveCluster, files: ConfigFiles, actual: ClusterState) {
    this.#cluster = cluster
    this.#files = files
    this.#actual = actual.schema
  }

  async resolve(name: string, schema: FileSchema): Promise<Resolution> {
    const result = { schemas: [], schemaSteps: [], uncheckedSubjects: [], problems: [], warnings: [] }
    await this.#resolveInto(result, name, schema)
    return result
  }

  async #resolveInto(result: Resolution, name: string, schema: FileSchema): Promise<void> {
    const { connectionId, context, services } = this.#cluster
    const { problems, warnings, uncheckedSubjects } = result
    const { subject, referencedAs } = schema
    const place = this.#files.locate('schema', name, ['schema'])
    const { references, isChecked } = await this.#resolveReferences(result, schema, place)
    if (references.length < schema.references.length) return
    if (!isChecked) uncheckedSubjects.push(subject)
    const current = this.#actual.get(subject)
    const draft = { type: schema.type, text: schema.text, references }
    const attachments = { ...(referencedAs === undefined && current?.attachments), ...schema.attachments }
    const findMatch = () => this.#findMatch(schema, { draft, attachments })
    // The registry usually has a referenced version, which then needs no check. The check explains a failed lookup.
    const registered = isChecked && referencedAs !== undefined ? await nullIfFailed(findMatch()) : null
    if (isChecked && registered === null && current?.text !== schema.text) {
      const check = await services.schemas.check({ connectionId, subject, draft }, context)
      if (check.type === 'invalid')
        return void problems.push(`${place}: The schema of ${subject} is not valid. ${check.message}`)
    }
    const match = registered ?? (isChecked ? await findMatch() : null)
    const added = this.#added.get(subject) ?? []
    const content = JSON.stringify([draft, attachments])
    // The registry gives equal schemas one version.
    const twin = added.find((each) => each.content === content)
    const version =
      match?.version ??
      twin?.version ??
      (added.at(-1)?.version ?? (await this.#readLatest(subject, true)) ?? 0) + 1
    this.#versions.set(name, { version, isPlanned: match === null })
    warnings.push(...this.#describeBareNumbers(schema, match === null).map((text) => `${place}: ${text}`))
    if (referencedAs !== undefined) {
      if (match !== null || twin !== undefined) return
      this.#added.set(subject, [...added, { version, content }])
      return this.#addReferenced(result, { ...schema, ...draft, referencedAs }, place)
    }
    if (match !== null && added.length > 0)
      problems.push(
        `${place}: The registry has this schema, but lacks an earlier version of ${subject} that a reference needs. Adding that version now would make it the latest.`,
      )
    else if (match !== null && match.version !== current?.version)
      warnings.push(
        `${place}: This is version ${match.version} of ${subject}, but the latest is ${current?.version}.`,
      )
    const { compatibility, settings } = schema
    const state = { ...draft, attachments, ...(match === null ? {} : current), compatibility, settings }
    result.schemas.push([subject, state])
    result.schemaSteps.push([subject, state])
  }

  get #registry(): RegistryReader {
    return openRegistry(this.#cluster)
  }

  async #readLatest(subject: string, withDeleted: boolean): Promise<number | undefined> {
    const { signal } = this.#cluster.context
    const key = `${withDeleted} ${subject}`
    const numbers =
      this.#versionNumbers.get(key) ?? this.#registry.versionNumbers(subject, { withDeleted, signal })
    this.#versionNumbers.set(key, numbers)
    return (await numbers).at(-1)
  }

  async #resolveReferences(result: Resolution, schema: FileSchema, place: string | null) {
    const references: SchemaReference[] = []
    let isChecked = true
    for (const reference of schema.references) {
      const { subject, version: number } = reference
      const ofFiles = this.#versions.get(
        number === undefined ? subject : toVersionName({ subject, version: number }),
      )
      const version = ofFiles?.version ?? number ?? (await this.#readLatest(subject, false))
      if (version === undefined)
        result.problems.push(`${place}: The referenced subject ${subject} does not exist.`)
      else references.push({ ...reference, version })
      const known = ofFiles ?? this.#versions.get(subject)
      if (known?.isPlanned && known.version === version) isChecked = false
    }
    return { references, isChecked }
  }

  async #findMatch(
    schema: FileSchema,
    { draft, attachments }: { readonly draft: Draft } & Pick<SchemaState, 'attachments'>,
  ) {
    const { subject } = schema
    const current = this.#actual.get(subject)
    if (current?.version === undefined) return null
    const isCurrent =
      haveSameFields(attachments, current.attachments) &&
      JSON.stringify(draft) ===
        JSON.stringify({ type: current.type, text: current.text, references: current.references })
    if (isCurrent) return { version: current.version }
    const { signal } = this.#cluster.context
    const find = (fields: typeof attachments) =>
      findVersion(this.#registry.client, { subject, schema: { ...draft, attachments: fields }, signal })
    // A file that names no rules also matches an older version, whichever rules that has.
    const namesNoRules = Object.keys(schema.attachments).length === 0 && Object.keys(attachments).length > 0
    return (await find(attachments)) ?? (namesNoRules ? find({}) : null)
  }

  /**
   * The versions in the files need not be compatible with each other: the source can have had others between them, or another
   * level. So a new subject has no level until its last version is added. One that exists keeps its protection.
   */
  #addReferenced(
    result: Resolution,
    schema: FileSchema & { readonly referencedAs: number },
    place: string | null,
  ): void {
    const { subject, referencedAs } = schema
    const { state, referencedVersions } = this.#files
    const current = this.#actual.get(subject)
    const latest = state.schema.get(subject)
    const hasLater =
      latest !== undefined ||
      referencedVersions.some((each) => each.subject === subject && each.version > referencedAs)
    if (current !== undefined && latest === undefined)
      result.warnings.push(
        `${place}: ${subject} lacks this version, which a reference needs. It becomes the latest.`,
      )
    const compatibility = latest === undefined ? (current?.compatibility ?? null) : latest.compatibility
    const isRelaxed = current === undefined && hasLater && compatibility !== 'NONE'
    result.schemaSteps.push([
      subject,
      { ...schema, compatibility: isRelaxed ? 'NONE' : compatibility, hasTemporaryLevel: isRelaxed },
    ])
  }

  /** A number means something only in the registry that the files came from. Exports of 0.6.0 and earlier have such references. */
  #describeBareNumbers({ references }: FileSchema, isNew: boolean): string[] {
    return references.flatMap(({ subject, version }) => {
      if (version === undefined || this.#versions.has(toVersionName({ subject, version }))) return []
      return isNew || this.#versions.get(subject)?.version === version
        ? `The reference to version ${version} of ${subject} binds to whichever schema has this number in this registry. If the files come from another registry, export them again.`
        : []
    })
  }
}
