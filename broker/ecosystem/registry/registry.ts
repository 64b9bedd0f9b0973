/** Registers, looks up and deletes subjects and schemas. The behaviour follows Confluent's registry. */

import {
  isRetiredSubject,
  normalizeSubject,
  parseSubject,
  qualifyReferences,
  qualifySubject,
  type RegistryConfig,
  SCHEMA_TYPES,
  type SchemaInput,
  type StoredSchema,
  schemaGuid,
} from '../../client/index.ts'
import { type CompareSchemas, checkCompatibility, type VersionProblem } from './check-compatibility.ts'
import type { ParsedSchema } from './formats/schema-format.ts'
import { RegistryError, subjectNotFoundError } from './registry-error.ts'
import type { RegistryChange } from './registry-record.ts'
import type { RegistryState } from './registry-state.ts'
import { followRetiredReference } from './retired-references.ts'
import { attachmentsKey, SchemaIdentity, type SchemaQuery } from './schema-identity.ts'
import type { SchemaLog } from './schema-log.ts'
import { hasProperties, withConfiguredMetadataAndRules, withRulesOf } from './schema-metadata.ts'
import { SchemaParser, type SchemaSource } from './schema-parser.ts'

/** A version number from a request path. `latest` and `-1` select the latest version. */
export type VersionText = string

const LATEST_VERSION_KEYWORDS: readonly VersionText[] = ['latest', '-1']

/** Implements the operations of the REST API. It stores every change in the `_schemas` topic. */
export class Registry {
  readonly #log: SchemaLog
  readonly #parser: SchemaParser
  readonly #identity: SchemaIdentity

  constructor(log: SchemaLog) {
    this.#log = log
    this.#parser = new SchemaParser(log.state)
    this.#identity = new SchemaIdentity(this.#parser)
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
    requestedSchema: SchemaInput,
    { normalize }: { readonly normalize: boolean },
  ): Promise<StoredSchema> {
    checkSubjectName(subject)
    return this.#log.write((state) => {
      const mode = state.effectiveMode(subject)
      const config = state.effectiveConfig(subject)
      const versions = state.versions(subject, { withDeleted: false })
      const inherits = mode !== 'IMPORT'
      const input = this.#withDefaultsAndPinnedReferences(
        subject,
        withRulesOf(inherits ? versions.at(-1) : undefined, requestedSchema),
      )
      const parsedSchema = this.#parser.parse({ ...input, subject })
      const isNormalized = normalize || config.normalize === true
      const [flaw] = isNormalized ? (parsedSchema.flaws ?? []) : []
      if (flaw !== undefined) throw new RegistryError(42201, `Invalid schema: ${flaw}`)
      const existingVersion =
        this.#identity.findIdentical(versions, { input, parsedSchema, isNormalized }) ??
        (inherits
          ? this.#findWithAnyRules(versions, { input: requestedSchema, parsedSchema, isNormalized })
          : undefined)
      if (existingVersion !== undefined && (input.id === null || input.id === existingVersion.id))
        return { result: existingVersion, changes: [] }
      checkWritable(subject, mode)
      if (
        versions.length > 0 &&
        state.entries('association').some((entry) => entry.subject === subject && entry.frozen)
      )
        throw new RegistryError(
          42205,
          `Subject ${subject} has a frozen association, so it takes no other schema.`,
        )
      if (existingVersion !== undefined && mode !== 'IMPORT')
        throw new RegistryError(
          42207,
          `Schema already registered with id ${existingVersion.id} instead of input id ${input.id}`,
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
        const versionsToCompare = versionsInCompatibilityGroup(
          versions,
          input,
          config.compatibilityGroup ?? null,
        )
        const problems = checkCompatibility(this.#createComparator(config), toSchemaSource(input, subject), {
          level: config.compatibilityLevel,
          versions: versionsToCompare,
        })
        if (problems.length > 0) throw incompatibleSchemaError(subject, problems, config.compatibilityLevel)
      }
      if (versions.some((storedVersion) => storedVersion.version === version))
        throw new RegistryError(42205, `Version ${version} of ${subject} already has another schema or id.`)
      const storedSchema: StoredSchema = {
        subject,
        version,
        id: this.#identity.assignId(this.state, subject, { input, parsedSchema }),
        schemaType: schemaTypeOf(input),
        references: input.references,
        metadata: input.metadata,
        ruleSet: input.ruleSet,
        schema: parsedSchema.text,
        deleted: false,
      }
      return {
        result: storedSchema,
        changes: [
          ...contextCreationChanges(subject, state),
          { type: 'schema', subject, version: storedSchema.version, value: storedSchema },
        ],
      }
    })
  }

  /** Finds the version of the subject that matches the given schema. @throws RegistryError 40401, 40403, 42201. */
  lookUp(
    subject: string,
    requestedSchema: SchemaInput,
    { normalize, withDeleted }: { readonly normalize: boolean; readonly withDeleted: boolean },
  ): StoredSchema {
    const versions = this.state.versions(subject, { withDeleted })
    if (versions.length === 0) throw subjectNotFoundError(subject)
    const config = this.state.effectiveConfig(subject)
    const input = this.#withDefaultsAndPinnedReferences(subject, requestedSchema)
    const isNormalized = normalize || config.normalize === true
    const parsedSchema = this.#parser.parse({ ...input, subject })
    const matchingVersion =
      this.#identity.findIdentical(versions, { input, parsedSchema, isNormalized }) ??
      this.#findWithAnyRules(versions, { input: requestedSchema, parsedSchema, isNormalized }) ??
      this.#findSourceOfDescriptor(versions, input, parsedSchema)
    if (matchingVersion === undefined) throw new RegistryError(40403, 'Schema not found')
    return matchingVersion
  }

  /** Returns one version of a subject. @throws RegistryError 40401, 40402, 42202. */
  version(
    subject: string,
    versionText: VersionText,
    { withDeleted }: { readonly withDeleted: boolean },
  ): StoredSchema {
    const versions = this.state.versions(subject, { withDeleted })
    if (versions.length === 0) throw subjectNotFoundError(subject)
    const matchingVersion = LATEST_VERSION_KEYWORDS.includes(versionText)
      ? versions.at(-1)
      : versions.find(({ version }) => version === parseVersion(versionText))
    if (matchingVersion === undefined) throw new RegistryError(40402, `Version ${versionText} not found.`)
    return matchingVersion
  }

  /**
   * Returns the text of a schema. With the format `serialized`, a Protobuf schema is returned as a file descriptor.
   * With the format `resolved`, an Avro schema is returned with its references inlined.
   */
  getSchemaText(storedSchema: StoredSchema, format: string | null): string {
    if (format !== 'serialized' && format !== 'resolved') return storedSchema.schema
    return this.#parser.parse(storedSchema)[format] ?? storedSchema.schema
  }

  /** Returns the subject that the parameter `subject` of a request for an id means. `:.staging` is a context. */
  resolveSubjectParameter(text: string | null): string {
    const subject = normalizeSubject((text ?? '').replace(/^:\.[^:]*$/, '$&:'))
    return this.state.aliases().get(subject) ?? subject
  }

  /**
   * Returns the versions with this id in the context of a subject, its own first. A subject without a context is searched in the
   * default context and then in the others. If it has the id in none, the default context answers. @throws RegistryError 40403.
   */
  versionsById(id: number, subjectParameter: string | null): readonly StoredSchema[] {
    const subject = this.resolveSubjectParameter(subjectParameter)
    const hasId = (name: string) =>
      this.state.versions(name, { withDeleted: true }).some((version) => version.id === id)
    const listNamesakes = () => this.state.contexts().map((context) => qualifySubject(subject, context))
    const owner = subject === '' || hasId(subject) ? subject : (listNamesakes().find(hasId) ?? subject)
    const matchingVersions = [...this.state.versionsInContext(parseSubject(owner).context)].filter(
      (storedSchema) => storedSchema.id === id,
    )
    if (matchingVersions.length === 0) throw new RegistryError(40403, `Schema ${id} not found`)
    const rank = (each: StoredSchema) =>
      Number(each.subject === owner) - Number(isRetiredSubject(each.subject))
    return matchingVersions.sort((a, b) => rank(b) - rank(a))
  }

  /** Returns the schemas that refer to the given version. Ignores soft-deleted schemas. */
  referencesTo(subject: string, version: number): readonly StoredSchema[] {
    return [...this.state.allVersions()].filter(
      ({ deleted, references, subject: referringSubject }) =>
        !deleted &&
        qualifyReferences(references, referringSubject).some(
          (reference) => reference.subject === subject && reference.version === version,
        ),
    )
  }

  /**
   * Checks a schema against `versions`, and returns the differences that the subject's compatibility level forbids.
   * Returns an empty list if `versions` is empty.
   * @throws RegistryError 42201.
   */
  findCompatibilityProblems(
    subject: string,
    input: SchemaInput,
    versions: readonly StoredSchema[],
  ): readonly VersionProblem[] {
    const config = this.state.effectiveConfig(subject)
    this.#parser.parse({ ...input, subject })
    return checkCompatibility(this.#createComparator(config), toSchemaSource(input, subject), {
      level: config.compatibilityLevel,
      versions: versionsInCompatibilityGroup(
        versions,
        withConfiguredMetadataAndRules(withRulesOf(versions.at(-1), input), config),
        config.compatibilityGroup ?? null,
      ),
    })
  }

  /**
   * Adds the configured metadata and rules, and pins each reference with version -1 to the latest version. A pinned
   * reference does not change when the referenced subject gets a new version.
   */
  #withDefaultsAndPinnedReferences(subject: string, requestedSchema: SchemaInput): SchemaInput {
    const { context } = parseSubject(subject)
    const references = requestedSchema.references.map((reference) => {
      if (reference.version !== -1) return followRetiredReference(this.state, reference, context)
      const versions = this.state.versions(qualifySubject(reference.subject, context), { withDeleted: false })
      return { ...reference, version: versions.at(-1)?.version ?? -1 }
    })
    return withConfiguredMetadataAndRules(
      { ...requestedSchema, references },
      this.state.effectiveConfig(subject),
    )
  }

  #createComparator({ compatibilityPolicy }: RegistryConfig): CompareSchemas<SchemaSource> {
    return (previous, next) =>
      this.#parser.findIncompatibilities(previous, next, compatibilityPolicy ?? 'STRICT')
  }

  /** All versions with this GUID, in all contexts. @throws RegistryError 40403. */
  versionsByGuid(guid: string): readonly StoredSchema[] {
    const matchingVersions = [...this.state.allVersions()].filter(
      (storedSchema) => schemaGuid(storedSchema) === guid.toLowerCase(),
    )
    if (matchingVersions.length === 0) throw new RegistryError(40403, `Schema ${guid} not found`)
    return matchingVersions
  }

  /** Returns the latest version whose metadata contains `properties`. @throws RegistryError 40401, 40402. */
  latestWithProperties(
    subject: string,
    properties: ReadonlyMap<string, string>,
    { withDeleted }: { readonly withDeleted: boolean },
  ): StoredSchema {
    const versions = this.state.versions(subject, { withDeleted })
    if (versions.length === 0) throw subjectNotFoundError(subject)
    const matchingVersion = versions.findLast(({ metadata }) => hasProperties(metadata, properties))
    if (matchingVersion === undefined) throw new RegistryError(40402, 'No version has this metadata.')
    return matchingVersion
  }

  /** Deletes an empty context and its settings. @throws RegistryError 42211. */
  deleteContext(context: string): Promise<null> {
    return this.#log.write((state) => {
      const remainingVersion = [...state.versionsInContext(context)].find(
        ({ subject }) => !isRetiredSubject(subject),
      )
      if (remainingVersion !== undefined) {
        const message = `The context ${context} is not empty. Delete the subject ${remainingVersion.subject} permanently first.`
        throw new RegistryError(42211, message)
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
   * Soft-deletes a version. Its schema can still be read by id. With `isPermanent`, removes a soft-deleted version
   * permanently.
   * @throws RegistryError 40401, 40402, 40406, 40407, 42205, 42206.
   */
  deleteVersion(
    subject: string,
    versionText: VersionText,
    { isPermanent }: { readonly isPermanent: boolean },
  ): Promise<number> {
    return this.#log.write((state) => {
      // For a soft delete, `latest` means the latest version that is not deleted yet.
      const withDeleted = isPermanent || !LATEST_VERSION_KEYWORDS.includes(versionText)
      const storedSchema = this.version(subject, versionText, { withDeleted })
      const { version, deleted } = storedSchema
      if (deleted && !isPermanent) {
        const message = `Subject '${subject}' Version ${version} was soft deleted. Set permanent=true to delete permanently`
        throw new RegistryError(40406, message)
      }
      if (!deleted && isPermanent) {
        const message = `Subject '${subject}' Version ${version} was not deleted first before being permanently deleted`
        throw new RegistryError(40407, message)
      }
      checkWritable(subject, state.effectiveMode(subject))
      this.#checkUnreferenced(subject, [storedSchema])
      const value = isPermanent ? null : { ...storedSchema, deleted: true }
      return { result: version, changes: [{ type: 'schema', subject, version, value }] }
    })
  }

  /**
   * Deletes a subject and returns the numbers of the deleted versions. @throws RegistryError 40401, 40404, 40405,
   * 42205, 42206.
   */
  deleteSubject(
    subject: string,
    { isPermanent }: { readonly isPermanent: boolean },
  ): Promise<readonly number[]> {
    return this.#log.write((state) => {
      const activeVersions = state.versions(subject, { withDeleted: false })
      const allVersions = state.versions(subject, { withDeleted: true })
      const lastVersion = allVersions.at(-1)
      if (lastVersion === undefined) throw subjectNotFoundError(subject)
      if (!isPermanent && activeVersions.length === 0) {
        const message = `Subject '${subject}' was soft deleted. Set permanent=true to delete permanently`
        throw new RegistryError(40404, message)
      }
      if (isPermanent && activeVersions.length > 0) {
        const message = `Subject '${subject}' was not deleted first before being permanently deleted`
        throw new RegistryError(40405, message)
      }
      checkWritable(subject, state.effectiveMode(subject))
      const association = state.entries('association').find((entry) => entry.subject === subject)
      if (association !== undefined)
        throw new RegistryError(
          409,
          `Subject ${subject} is associated with the topic ${association.resourceName}. Delete the association first.`,
        )
      const versionsToDelete = isPermanent ? allVersions : activeVersions
      this.#checkUnreferenced(subject, versionsToDelete)
      const changes: readonly RegistryChange[] = isPermanent
        ? allVersions.map(({ version }) => ({ type: 'schema', subject, version, value: null }))
        : [{ type: 'deleteSubject', subject, version: lastVersion.version }]
      // A later subject of this name must not inherit a level such as NONE.
      const configRemovals: readonly RegistryChange[] =
        isPermanent && state.config(subject) !== null ? [{ type: 'config', subject, value: null }] : []
      return {
        result: versionsToDelete.map(({ version }) => version),
        changes: [...changes, ...configRemovals],
      }
    })
  }

  /** Writes config or mode changes. `computeChanges` runs after all earlier writes, so it sees their results. */
  writeChanges(computeChanges: () => readonly RegistryChange[]): Promise<null> {
    return this.#log.write(() => ({ result: null, changes: computeChanges() }))
  }

  #checkUnreferenced(subject: string, versions: readonly StoredSchema[]): void {
    for (const { version } of versions) {
      const [referencingSchema] = this.referencesTo(subject, version).filter(
        (storedSchema) => storedSchema.subject !== subject,
      )
      if (referencingSchema !== undefined) {
        const message = `One or more references exist to the schema {magic=1,keytype=SCHEMA,subject=${subject},version=${version}}: ${referencingSchema.subject} version ${referencingSchema.version}.`
        throw new RegistryError(42206, message)
      }
    }
  }

  /** A serializer knows only the text of its schema, and learns the rules from the registry. */
  #findWithAnyRules(versions: readonly StoredSchema[], query: SchemaQuery): StoredSchema | undefined {
    if (versions.every(({ ruleSet }) => ruleSet === null)) return undefined
    return versions.findLast((stored) =>
      this.#identity.findIdentical([stored], {
        ...query,
        input: this.#withDefaultsAndPinnedReferences(stored.subject, withRulesOf(stored, query.input)),
      }),
    )
  }

  /**
   * Finds the version that a Protobuf descriptor was made from. A descriptor does not tell how the file spelled its
   * type names, and lacks the options that have no definition.
   */
  #findSourceOfDescriptor(
    versions: readonly StoredSchema[],
    input: SchemaInput,
    parsedSchema: ParsedSchema,
  ): StoredSchema | undefined {
    const { descriptor } = parsedSchema
    if (descriptor === undefined) return undefined
    const candidates = versions.filter(
      (version) =>
        attachmentsKey(version, true) === attachmentsKey(input, true) &&
        this.#identity.keysOf(version) !== null,
    )
    return (
      candidates.findLast((version) => this.getSchemaText(version, 'serialized') === input.schema) ??
      this.#identity.findIdentical(candidates, { input, parsedSchema, isNormalized: true }) ??
      candidates.findLast(({ schema }) => schema === descriptor.reducedText)
    )
  }
}

/**
 * Returns the change that creates the subject's context, unless the context exists. Like Confluent's registry, this
 * registry stores a context when the context gets its first subject.
 */
function contextCreationChanges(subject: string, state: RegistryState): readonly RegistryChange[] {
  const { context } = parseSubject(subject)
  return state.hasContext(context) ? [] : [{ type: 'context', context, exists: true }]
}

function toSchemaSource(input: SchemaInput, subject: string) {
  return { subject, schema: input.schema, schemaType: schemaTypeOf(input), references: input.references }
}

function schemaTypeOf({ schemaType }: SchemaInput): StoredSchema['schemaType'] {
  const type = SCHEMA_TYPES.find((candidate) => candidate === schemaType)
  if (type === undefined) throw new RegistryError(42201, `The schema type ${schemaType} is not supported.`)
  return type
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
 * Returns the versions that have the same value as `input` for the metadata property `groupProperty`. Returns all
 * versions if `groupProperty` is null.
 */
function versionsInCompatibilityGroup(
  versions: readonly StoredSchema[],
  input: SchemaInput,
  groupProperty: string | null,
): readonly StoredSchema[] {
  if (groupProperty === null) return versions
  const groupValue = ({ metadata }: SchemaInput | StoredSchema) => {
    const properties = metadata?.['properties']
    return typeof properties === 'object' && properties !== null
      ? Reflect.get(properties, groupProperty)
      : undefined
  }
  return versions.filter((storedSchema) => groupValue(storedSchema) === groupValue(input))
}

function parseVersion(text: VersionText): number {
  const version = Number(text)
  if (Number.isInteger(version) && version >= 1 && version <= 2_147_483_647) return version
  const message = `The specified version '${text}' is not a valid version id. Allowed values are between [1, 2^31-1] and the string "latest"`
  throw new RegistryError(42202, message)
}

function incompatibleSchemaError(
  subject: string,
  problems: readonly VersionProblem[],
  level: string,
): RegistryError {
  const details = problems.map(formatProblem).join('; ')
  return new RegistryError(
    409,
    `Schema being registered is incompatible with an earlier schema for subject "${subject}", details: [${details}; compatibility: ${level}]`,
  )
}

/** Formats a compatibility problem, for example `from version 2 to the new schema, /fields/1: The field …`. */
export function formatProblem({
  version,
  direction,
  path,
  type,
  message,
  causes = [],
}: VersionProblem): string {
  const change =
    direction === 'backward'
      ? `from version ${version} to the new schema`
      : `from the new schema back to version ${version}`
  const details = causes.map((cause) => ` At ${cause.path || '/'}: ${cause.message}`).join('')
  return `${change}, ${path}: ${message}${details} (${type})`
}
