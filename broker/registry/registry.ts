/** The operations of the registry on subjects and schemas, with the rules of Confluent's registry. */
import { type CompareSchemas, checkCompatibility, type VersionProblem } from './check-compatibility.ts'
import type { ParsedSchema } from './formats/schema-format.ts'
import { RegistryError, unknownSubject } from './registry-error.ts'
import type { RegistryChange } from './registry-record.ts'
import type { RegistryState } from './registry-state.ts'
import {
  type Reference,
  type RegistryConfig,
  SCHEMA_TYPES,
  type SchemaInput,
  type StoredSchema,
} from './registry-types.ts'
import { hasProperties, withConfiguredExtras } from './schema-extras.ts'
import { guidOf } from './schema-guid.ts'
import type { SchemaLog } from './schema-log.ts'
import { SchemaParser, type SchemaSource } from './schema-parser.ts'
import { parseSubject, qualifyReferences, qualifySubject } from './subject-name.ts'

/** A version number. `latest` and `-1` select the latest version. */
export type VersionText = string

const LATEST: readonly VersionText[] = ['latest', '-1']

type SchemaIdentity = Pick<ParsedSchema, 'identity' | 'normalizedIdentity'>

export class Registry {
  readonly #log: SchemaLog
  readonly #parser: SchemaParser
  /**
   * Caches schema identities, because parsing all schemas for each registration would take seconds. Null for a schema
   * that this registry cannot parse.
   */
  readonly #identities = new WeakMap<StoredSchema, SchemaIdentity | null>()

  constructor(log: SchemaLog) {
    this.#log = log
    this.#parser = new SchemaParser(log.state)
  }

  get state(): RegistryState {
    return this.#log.state
  }

  clusterId(): Promise<string | null> {
    return this.#log.clusterId()
  }

  /**
   * Adds a version to a subject. If the subject already has the same schema, returns the existing version.
   * @throws RegistryError 42201, 409, 42205, 42207, 42208.
   */
  register(
    subject: string,
    source: SchemaInput,
    { normalize }: { readonly normalize: boolean },
  ): Promise<StoredSchema> {
    checkSubjectName(subject)
    return this.#log.write((state) => {
      const mode = state.effectiveMode(subject)
      const config = state.effectiveConfig(subject)
      const input = this.#withDefaultsAndPinnedReferences(subject, source)
      const parsed = this.#parser.parse({ ...input, subject })
      const isNormalized = normalize || config.normalize === true
      const versions = state.versions(subject, { withDeleted: false })
      const existing = this.#findIdenticalSchema(versions, { input, parsed, isNormalized })
      if (existing !== undefined && (input.id === null || input.id === existing.id))
        return { result: existing, changes: [] }
      checkWritable(subject, mode)
      if (existing !== undefined && mode !== 'IMPORT')
        throw new RegistryError(
          42207,
          `Schema already registered with id ${existing.id} instead of input id ${input.id}`,
        )
      if (input.id !== null && mode !== 'IMPORT')
        throw new RegistryError(
          42205,
          `Subject ${subject} is not in import mode, so the request cannot set the id.`,
        )
      const nextVersion = state.nextVersion(subject)
      const version = input.version !== null && input.version > 0 ? input.version : nextVersion
      if (mode !== 'IMPORT') {
        if (version !== nextVersion)
          throw new RegistryError(42201, `The next version of ${subject} is ${nextVersion}, not ${version}.`)
        const versionsToCompare = versionsInSameGroup(versions, input, config.compatibilityGroup ?? null)
        const problems = checkCompatibility(this.#comparison(config), sourceOf(input, subject), {
          level: config.compatibilityLevel,
          versions: versionsToCompare,
        })
        if (problems.length > 0) throw incompatible(subject, problems, config.compatibilityLevel)
      }
      if (versions.some((other) => other.version === version))
        throw new RegistryError(42205, `Version ${version} of ${subject} already has another schema or id.`)
      const stored: StoredSchema = {
        subject,
        version,
        id: this.#idFor(subject, { input, parsed }),
        schemaType: schemaTypeOf(input),
        references: input.references,
        metadata: input.metadata,
        ruleSet: input.ruleSet,
        schema: parsed.text,
        deleted: false,
      }
      return {
        result: stored,
        changes: [
          ...newContext(subject, state),
          { type: 'schema', subject, version: stored.version, value: stored },
        ],
      }
    })
  }

  /** Finds the version of a subject with this schema. @throws RegistryError 40401, 40403, 42201. */
  lookUp(
    subject: string,
    source: SchemaInput,
    { normalize, withDeleted }: { readonly normalize: boolean; readonly withDeleted: boolean },
  ): StoredSchema {
    const versions = this.state.versions(subject, { withDeleted })
    if (versions.length === 0) throw unknownSubject(subject)
    const config = this.state.effectiveConfig(subject)
    const input = this.#withDefaultsAndPinnedReferences(subject, source)
    const isNormalized = normalize || config.normalize === true
    const found = this.#findIdenticalSchema(versions, {
      input,
      parsed: this.#parser.parse({ ...input, subject }),
      isNormalized,
    })
    if (found === undefined) throw new RegistryError(40403, 'Schema not found')
    return found
  }

  /** @throws RegistryError 40401, 40402, 42202. */
  version(
    subject: string,
    text: VersionText,
    { withDeleted }: { readonly withDeleted: boolean },
  ): StoredSchema {
    const versions = this.state.versions(subject, { withDeleted })
    if (versions.length === 0) throw unknownSubject(subject)
    const found = LATEST.includes(text)
      ? versions.at(-1)
      : versions.find(({ version }) => version === parseVersion(text))
    if (found === undefined) throw new RegistryError(40402, `Version ${text} not found.`)
    return found
  }

  /**
   * Returns the text of a schema. The format `serialized` is the descriptor of a Protobuf schema. The format `resolved` is an
   * Avro schema that contains its references.
   */
  textOf(stored: StoredSchema, format: string | null): string {
    if (format !== 'serialized' && format !== 'resolved') return stored.schema
    return this.#parser.parse(stored)[format] ?? stored.schema
  }

  /** All versions with a schema id. @throws RegistryError 40403. */
  byId(id: number, subject: string | null): readonly StoredSchema[] {
    const { context } = parseSubject(subject ?? '')
    const found = [...this.state.inContext(context)].filter((stored) => stored.id === id)
    if (found.length === 0) throw new RegistryError(40403, `Schema ${id} not found`)
    return found
  }

  /** The schemas that refer to a version, without soft-deleted schemas. */
  referencesTo(subject: string, version: number): readonly StoredSchema[] {
    const { context } = parseSubject(subject)
    return [...this.state.inContext(context)].filter(
      ({ deleted, references }) =>
        !deleted &&
        qualifyReferences(references, subject).some(
          (one) => one.subject === subject && one.version === version,
        ),
    )
  }

  /**
   * Returns the differences that the subject's compatibility level forbids. Empty if `versions` is empty.
   * @throws RegistryError 42201.
   */
  check(subject: string, input: SchemaInput, versions: readonly StoredSchema[]): readonly VersionProblem[] {
    const config = this.state.effectiveConfig(subject)
    this.#parser.parse({ ...input, subject })
    return checkCompatibility(this.#comparison(config), sourceOf(input, subject), {
      level: config.compatibilityLevel,
      versions,
    })
  }

  /**
   * Adds the configured metadata and rules, and replaces the version -1 of a reference with the latest version. The
   * version is pinned, so that the stored schema does not change when the referenced subject gets a new version.
   */
  #withDefaultsAndPinnedReferences(subject: string, source: SchemaInput): SchemaInput {
    const { context } = parseSubject(subject)
    const references = source.references.map((reference) => {
      if (reference.version !== -1) return reference
      const versions = this.state.versions(qualifySubject(reference.subject, context), { withDeleted: false })
      return { ...reference, version: versions.at(-1)?.version ?? -1 }
    })
    return withConfiguredExtras({ ...source, references }, this.state.effectiveConfig(subject))
  }

  #comparison({ compatibilityPolicy }: RegistryConfig): CompareSchemas<SchemaSource> {
    return (previous, next) => this.#parser.compare(previous, next, compatibilityPolicy ?? 'STRICT')
  }

  /** All versions with this GUID, in all contexts. @throws RegistryError 40403. */
  byGuid(guid: string): readonly StoredSchema[] {
    const found = [...this.state.all()].filter((stored) => guidOf(stored) === guid.toLowerCase())
    if (found.length === 0) throw new RegistryError(40403, `Schema ${guid} not found`)
    return found
  }

  /** The latest version with these metadata properties. @throws RegistryError 40401, 40402. */
  latestWithProperties(
    subject: string,
    properties: ReadonlyMap<string, string>,
    { withDeleted }: { readonly withDeleted: boolean },
  ): StoredSchema {
    const versions = this.state.versions(subject, { withDeleted })
    if (versions.length === 0) throw unknownSubject(subject)
    const found = versions.findLast(({ metadata }) => hasProperties(metadata, properties))
    if (found === undefined) throw new RegistryError(40402, 'No version has this metadata.')
    return found
  }

  /** Deletes an empty context and its settings. @throws RegistryError 42211. */
  deleteContext(context: string): Promise<null> {
    return this.#log.write((state) => {
      const [remaining] = state.inContext(context)
      if (remaining !== undefined) {
        const problem = `The context ${context} is not empty. Delete the subject ${remaining.subject} permanently first.`
        throw new RegistryError(42211, problem)
      }
      const subject = `:${context}:`
      return {
        result: null,
        changes: [
          { type: 'context', context, exists: false },
          { type: 'config', subject, value: null },
          { type: 'mode', subject, value: null },
        ],
      }
    })
  }

  /**
   * Soft-deletes a version: its schema can still be read by id. With `isPermanent`, removes a soft-deleted version
   * permanently.
   * @throws RegistryError 40401, 40402, 40406, 40407, 42205, 42206.
   */
  deleteVersion(
    subject: string,
    text: VersionText,
    { isPermanent }: { readonly isPermanent: boolean },
  ): Promise<number> {
    return this.#log.write((state) => {
      // `latest` skips deleted versions.
      const withDeleted = isPermanent || !LATEST.includes(text)
      const stored = this.version(subject, text, { withDeleted })
      const { version, deleted } = stored
      if (deleted && !isPermanent) {
        const problem = `Subject '${subject}' Version ${version} was soft deleted. Set permanent=true to delete permanently`
        throw new RegistryError(40406, problem)
      }
      if (!deleted && isPermanent) {
        const problem = `Subject '${subject}' Version ${version} was not deleted first before being permanently deleted`
        throw new RegistryError(40407, problem)
      }
      checkWritable(subject, state.effectiveMode(subject))
      this.#checkUnreferenced(subject, [stored])
      const value = isPermanent ? null : { ...stored, deleted: true }
      return { result: version, changes: [{ type: 'schema', subject, version, value }] }
    })
  }

  /** Returns the deleted versions. @throws RegistryError 40401, 40404, 40405, 42205, 42206. */
  deleteSubject(
    subject: string,
    { isPermanent }: { readonly isPermanent: boolean },
  ): Promise<readonly number[]> {
    return this.#log.write((state) => {
      const active = state.versions(subject, { withDeleted: false })
      const all = state.versions(subject, { withDeleted: true })
      const last = all.at(-1)
      if (last === undefined) throw unknownSubject(subject)
      if (!isPermanent && active.length === 0) {
        const problem = `Subject '${subject}' was soft deleted. Set permanent=true to delete permanently`
        throw new RegistryError(40404, problem)
      }
      if (isPermanent && active.length > 0) {
        const problem = `Subject '${subject}' was not deleted first before being permanently deleted`
        throw new RegistryError(40405, problem)
      }
      checkWritable(subject, state.effectiveMode(subject))
      const versionsToDelete = isPermanent ? all : active
      this.#checkUnreferenced(subject, versionsToDelete)
      const changes: readonly RegistryChange[] = isPermanent
        ? all.map(({ version }) => ({ type: 'schema', subject, version, value: null }))
        : [{ type: 'deleteSubject', subject, version: last.version }]
      return { result: versionsToDelete.map(({ version }) => version), changes }
    })
  }

  /** Changes settings. The caller has checked the values. */
  change(changes: readonly RegistryChange[]): Promise<null> {
    return this.#log.write(() => ({ result: null, changes }))
  }

  #checkUnreferenced(subject: string, versions: readonly StoredSchema[]): void {
    for (const { version } of versions) {
      const [referrer] = this.referencesTo(subject, version).filter((stored) => stored.subject !== subject)
      if (referrer !== undefined) {
        const problem = `One or more references exist to the schema {magic=1,keytype=SCHEMA,subject=${subject},version=${version}}: ${referrer.subject} version ${referrer.version}.`
        throw new RegistryError(42206, problem)
      }
    }
  }

  /** Returns the latest version with the same text, references, metadata and rules, or undefined. */
  #findIdenticalSchema(
    versions: readonly StoredSchema[],
    query: { readonly input: SchemaInput; readonly parsed: ParsedSchema; readonly isNormalized: boolean },
  ): StoredSchema | undefined {
    const { input, parsed, isNormalized } = query
    return versions.findLast((stored) => {
      if (stored.schemaType !== input.schemaType || !hasSameExtras(stored, input)) return false
      const other = this.#identityOf(stored)
      return isNormalized
        ? other?.normalizedIdentity === parsed.normalizedIdentity
        : other?.identity === parsed.identity
    })
  }

  /** Returns null if the schema cannot be parsed. Another registry may have written it. */
  #identityOf(stored: StoredSchema): SchemaIdentity | null {
    const cachedIdentity = this.#identities.get(stored)
    if (cachedIdentity !== undefined) return cachedIdentity
    let result: SchemaIdentity | null
    try {
      const { identity, normalizedIdentity } = this.#parser.parse(stored)
      result = { identity, normalizedIdentity }
    } catch (error) {
      if (!(error instanceof RegistryError)) throw error
      result = null
    }
    this.#identities.set(stored, result)
    return result
  }

  /**
   * The same schema has the same id in all subjects of a context.
   * @throws RegistryError 42205 if an imported id belongs to another schema, because records with that id would become
   * unreadable.
   */
  #idFor(
    subject: string,
    { input, parsed }: { readonly input: SchemaInput; readonly parsed: ParsedSchema },
  ): number {
    const { context } = parseSubject(subject)
    const candidates = [...this.state.inContext(context)].filter(
      ({ id }) => input.id === null || id === input.id,
    )
    const identicalSchema = this.#findIdenticalSchema(candidates, { input, parsed, isNormalized: false })
    if (identicalSchema !== undefined) return identicalSchema.id
    if (input.id === null) return this.state.nextId(context)
    if (candidates.length === 0) return input.id
    throw new RegistryError(42205, `Overwrite new schema with id ${input.id} is not permitted.`)
  }
}

/** Records a context when its first subject is registered, as Confluent's registry does. */
function newContext(subject: string, state: RegistryState): readonly RegistryChange[] {
  const { context } = parseSubject(subject)
  return state.hasContext(context) ? [] : [{ type: 'context', context, exists: true }]
}

function sourceOf(input: SchemaInput, subject: string) {
  return { subject, schema: input.schema, schemaType: schemaTypeOf(input), references: input.references }
}

function schemaTypeOf({ schemaType }: SchemaInput): StoredSchema['schemaType'] {
  const type = SCHEMA_TYPES.find((candidate) => candidate === schemaType)
  if (type === undefined) throw new RegistryError(42201, `The schema type ${schemaType} is not supported.`)
  return type
}

function hasSameExtras(stored: StoredSchema, input: SchemaInput): boolean {
  const textOf = ({ references, metadata, ruleSet }: SchemaInput | StoredSchema) =>
    JSON.stringify([references.map(referenceText), metadata, ruleSet])
  return textOf(stored) === textOf(input)
}

function referenceText({ name, subject, version }: Reference): string {
  return `${name} ${subject} ${version}`
}

/** Confluent's registry reserves these names for its settings. */
const RESERVED_NAMES: readonly string[] = ['', '__GLOBAL', '__EMPTY']

function checkSubjectName(subject: string): void {
  if (RESERVED_NAMES.includes(parseSubject(subject).name) || /\p{Cc}/u.test(subject))
    throw new RegistryError(42208, `The specified subject ${JSON.stringify(subject)} is not valid.`)
}

function checkWritable(subject: string, mode: string): void {
  if (mode === 'READONLY' || mode === 'READONLY_OVERRIDE')
    throw new RegistryError(42205, `Subject ${subject} is in read-only mode`)
}

/**
 * Returns the versions with the same value of the metadata property `group`. Returns all versions if `group`
 * is null.
 */
function versionsInSameGroup(
  versions: readonly StoredSchema[],
  input: SchemaInput,
  group: string | null,
): readonly StoredSchema[] {
  if (group === null) return versions
  const valueOf = ({ metadata }: SchemaInput | StoredSchema) => {
    const properties = metadata?.['properties']
    return typeof properties === 'object' && properties !== null ? Reflect.get(properties, group) : undefined
  }
  return versions.filter((stored) => valueOf(stored) === valueOf(input))
}

function parseVersion(text: VersionText): number {
  const version = Number(text)
  if (Number.isInteger(version) && version >= 1 && version <= 2_147_483_647) return version
  const problem = `The specified version '${text}' is not a valid version id. Allowed values are between [1, 2^31-1] and the string "latest"`
  throw new RegistryError(42202, problem)
}

function incompatible(subject: string, problems: readonly VersionProblem[], level: string): RegistryError {
  const details = problems.map(problemText).join('; ')
  return new RegistryError(
    409,
    `Schema being registered is incompatible with an earlier schema for subject "${subject}", details: [${details}; compatibility: ${level}]`,
  )
}

/** For example `from version 2 to the new schema, /fields/1: The field …`. */
export function problemText({ version, direction, path, type, message }: VersionProblem): string {
  const change =
    direction === 'backward'
      ? `from version ${version} to the new schema`
      : `from the new schema back to version ${version}`
  return `${change}, ${path}: ${message} (${type})`
}
