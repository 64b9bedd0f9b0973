/** Adds a version to a subject of the schema registry. */
import { countOf } from '#broker/base'
import {
  addVersion,
  askVerdict,
  findVersion,
  listLostFields,
  lookUp,
  qualifyReferences,
  subjectPath,
  toSchemaBody,
  withoutFields,
} from '#broker/client'
import { nullIfStatus } from '#broker/system'
import { AppError } from '#contract/errors'
import type { ClusterChange } from '#contract/kafka/changes'
import type { FieldChange } from '#contract/kafka/schemas'
import type { ChangeContext, ChangeDescription, ChangeHandler } from '../../../engines/change/index.ts'
import type { RegistryReader } from '../../../engines/decode/index.ts'
import { listEarlierChanges } from '../earlier-changes.ts'
import {
  createRegistryReader,
  curlCommand,
  describeRegistryChanges,
  predictLoss,
  predictReadOnly,
  readAlias,
  toKeptOutcome,
  toVersionIdentity,
  toVersionKey,
  toVersionState,
} from './registry-change.ts'

type RegisterSchema = Extract<ClusterChange, { type: 'registerSchema' }>

const MAX_FIELD_LINES = 20
const FIELD_LABELS: Readonly<Record<FieldChange['change'], string>> = {
  added: 'added field',
  removed: 'removed field',
  renamed: 'renamed field',
  number: 'number of',
  type: 'type of',
  default: 'default of',
  doc: 'doc of',
}

export const registerSchema: ChangeHandler<RegisterSchema> = {
  targetOf: ({ subject, referencedAs }) =>
    `registerSchema/${subject}${referencedAs === undefined ? '' : `/${referencedAs}`}`,
  describe: (changes, context) =>
    describeRegistryChanges(changes, context, {
      createBaseDescription: (change) => ({
        action: 'Register schema',
        objectName: change.subject,
        property: 'schema',
        before: null,
        after: 'next version',
        consequence: `${change.referencedAs === undefined ? 'Producers can use the new version' : 'Another schema references this version'}.${describeAttachments(change)}`,
        isPermanent: false,
        command: curlCommand(context, buildRegisterRequest(change)),
        undo: null,
        problem: null,
      }),
      readCurrentValues: (change, registry) => describeVersions(change, registry, context),
    }),
  apply: async (change, context) => {
    const { lostFields } = await addVersion(createRegistryReader(context).client, {
      ...change,
      signal: context.signal,
    })
    return toKeptOutcome(change.subject, lostFields)
  },
  readBack: async (change, context) => {
    const { client } = createRegistryReader(context)
    const found = await lookUp(client, { ...change, signal: context.signal })
    // Without its rules, the schema can be an older version.
    const isOlder = found !== null && toVersionKey(change.subject, found.version) in (change.boundTo ?? {})
    if (found === null || isOlder) return 'unchanged'
    return listLostFields(change.schema.attachments ?? {}, found.attachments).length === 0
      ? 'applied'
      : 'partial'
  },
  // Looks up the actual version number, because another client might have added a version since the preview.
  completeUndo: async ({ subject, schema }, context, undo) => {
    const found = await lookUp(createRegistryReader(context).client, {
      subject,
      schema,
      signal: context.signal,
    })
    if (found === null) throw new AppError('not-found', `${subject} does not have this schema.`)
    const { version } = found
    const leftAs = toVersionState(subject, { before: [], after: [version] }).after
    return {
      type: 'deleteSchema',
      subject,
      version,
      isPermanent: false,
      leftAs,
      boundTo: { ...undo.boundTo, ...toVersionIdentity(subject, [found]) },
    }
  },
}

function describeAttachments({ schema: { attachments = {} } }: RegisterSchema): string {
  const keptFields = withoutFields(attachments)
  return Object.keys(attachments)
    .map((name) => (name in keptFields ? ` Sets its ${name}.` : ` It has no ${name}.`))
    .join('')
}

function buildRegisterRequest({ subject, schema }: RegisterSchema) {
  return {
    method: 'POST',
    path: `${subjectPath(subject)}/versions`,
    body: toSchemaBody(schema),
  } as const
}

async function describeVersions(
  change: RegisterSchema,
  registry: RegistryReader,
  context: ChangeContext,
): Promise<Partial<ChangeDescription>> {
  const { subject } = change
  const { signal, isPreview } = context
  const [alias, readOnlyProblem, activeVersions, allVersions] = await Promise.all([
    isPreview ? readAlias(registry, subject, signal) : null,
    predictReadOnly(registry, change, context),
    registry.versionNumbers(subject, { withDeleted: false, signal }),
    registry.versionNumbers(subject, { withDeleted: true, signal }),
  ])
  const latestVersion = activeVersions.at(-1)
  const plannedCount = listEarlierChanges(change, context.changes).filter(
    (other) => 'referencedAs' in other && other.referencedAs !== undefined && other.subject === subject,
  ).length
  const nextVersion = (allVersions.at(-1) ?? 0) + plannedCount + 1
  const previousVersion = plannedCount > 0 ? nextVersion - 1 : latestVersion
  const findProblem = async () =>
    predictLoss(registry, change.schema.attachments) ??
    readOnlyProblem ??
    (await findMissingReference(change, registry, context)) ??
    (await (latestVersion === undefined
      ? validateFirstVersion(change, registry, context)
      : validateRegistration(change, registry, { ...context, activeVersions })))
  const earlierDrafts = listEarlierDrafts(change, context.changes)
  const needsCheck = isPreview && (latestVersion !== undefined || earlierDrafts.length > 0)
  const [registryProblem, check, latestVersions] = await Promise.all([
    findProblem(),
    needsCheck ? checkSchema(change, earlierDrafts, context) : null,
    registry.versions(subject, activeVersions.slice(-1)),
  ])
  const isChecked = check !== null && registryProblem === null
  const versions = {
    before: previousVersion === undefined ? null : `version ${previousVersion}`,
    after: `version ${nextVersion}`,
  }
  const { problem = registryProblem, risk, changes = [] } = isChecked ? check : {}
  return {
    ...versions,
    ...(latestVersion !== undefined &&
      changes.length > 0 && { lines: [{ property: 'schema', ...versions }, ...toFieldLines(changes)] }),
    identity: toVersionIdentity(subject, latestVersions),
    undo: { type: 'deleteSchema', subject, version: nextVersion, isPermanent: false },
    ...(alias !== null && {
      consequence: `${subject} is an alias, so the new version is registered under ${alias}.${describeAttachments(change)}`,
    }),
    problem,
    ...(isChecked && { risk }),
  }
}

/** The fields of an added or removed record are left out. */
function toFieldLines(changes: readonly FieldChange[]): NonNullable<ChangeDescription['lines']> {
  const lines = changes
    .filter(({ partOf }) => partOf === undefined)
    .map(({ path, change, before, after }) => ({
      property: `${FIELD_LABELS[change]} ${path}`.trim(),
      before,
      after,
    }))
  const restCount = lines.splice(MAX_FIELD_LINES).length
  return restCount === 0
    ? lines
    : [...lines, { property: 'other fields', before: null, after: countOf(restCount, 'change') }]
}

/** Returns the earlier changes that add a schema which this schema references, directly or indirectly. */
function listEarlierDrafts(change: RegisterSchema, plan: readonly ClusterChange[]): RegisterSchema[] {
  const listReferenced = ({ subject, schema }: RegisterSchema) =>
    qualifyReferences(schema.references, subject).map((reference) => reference.subject)
  const subjects = new Set(listReferenced(change))
  const drafts: RegisterSchema[] = []
  for (const other of plan.slice(0, Math.max(0, plan.indexOf(change))).reverse()) {
    if (other.type !== 'registerSchema' || !subjects.has(other.subject)) continue
    drafts.unshift(other)
    for (const subject of listReferenced(other)) subjects.add(subject)
  }
  return drafts
}

/**
 * Returns the changed fields, and which data a consumer can misread although the registry accepts the schema. The registry
 * cannot judge a schema that needs `earlierDrafts`, so this check also decides whether such a schema is refused.
 */
async function checkSchema(
  change: RegisterSchema,
  earlierDrafts: RegisterSchema[],
  { connectionId, changes, runner, signal }: ChangeContext,
): Promise<{
  readonly problem?: string
  readonly risk?: string | undefined
  readonly changes?: readonly FieldChange[]
}> {
  const { subject, schema } = change
  const check = await runner('checkSchema')(
    { connectionId, subject, draft: schema, earlierDrafts },
    { signal },
  ).catch((error: unknown) => {
    if (!(error instanceof AppError) || signal.aborted) throw error
    return error
  })
  const needsDrafts = earlierDrafts.length > 0
  if (check instanceof AppError || check.type === 'invalid') {
    if (needsDrafts && !(check instanceof AppError))
      return { problem: `The schema is not valid. ${check.message}` }
    const question = needsDrafts ? 'the schema is compatible' : 'consumers can misread data'
    return { risk: `${subject}: Loupe could not check whether ${question}. ${check.message}` }
  }
  const earlierChanges = changes
    .slice(0, changes.indexOf(change))
    .filter((other) => 'subject' in other && other.subject === subject)
  const levelChange = earlierChanges.findLast((other) => other.type === 'schemaCompatibility')
  const level = levelChange === undefined ? check.level : levelChange.level
  // If the level is unknown, both directions can matter.
  const {
    problems = [],
    warnings = [],
    warningCount = 0,
  } = check.levels.find((each) => each.level === (level ?? 'FULL')) ?? {}
  const verdict = levelChange === undefined ? check.verdict : null
  const reason = verdict?.isAccepted ? undefined : (problems[0]?.message ?? verdict?.reasons[0])
  if (needsDrafts && reason !== undefined) {
    // The check compares with the registered versions, so it does not know the effect of other changes of this subject.
    const isCertain = level !== null && earlierChanges.every(({ type }) => type === 'schemaCompatibility')
    return isCertain
      ? {
          problem: `The schema violates the subject's compatibility level: ${reason}`,
          changes: check.changes,
        }
      : {
          risk: `${subject}: The registry may refuse the schema as incompatible: ${reason}`,
          changes: check.changes,
        }
  }
  const others = warningCount > 1 ? ` "loupe schemas check" lists all ${warningCount} warnings.` : ''
  return { risk: warnings[0] && `${subject}: ${warnings[0].message}${others}`, changes: check.changes }
}

/** Only a plan asks. A subject that the plan changes, or that the login may not read, is left to the registry. */
async function findMissingReference(
  { subject, schema }: RegisterSchema,
  registry: RegistryReader,
  { changes, isPreview, signal }: ChangeContext,
): Promise<string | null> {
  // A reference of a subject in a context is relative to that context.
  if (!isPreview || subject.startsWith(':.')) return null
  for (const { name, subject: target, version } of schema.references) {
    if (version < 1 || changes.some((other) => 'subject' in other && other.subject === target)) continue
    const versions = await nullIfStatus([403], registry.versionNumbers(target, { withDeleted: true, signal }))
    if (versions?.includes(version) === false)
      return `The reference ${name} does not exist: ${target}, version ${version}.`
  }
  return null
}

/** Only a plan asks. It cannot for a schema with references, which an earlier part of the plan may add. */
async function validateFirstVersion(
  { subject, schema }: RegisterSchema,
  { client }: RegistryReader,
  { isPreview, signal }: ChangeContext,
): Promise<string | null> {
  if (!isPreview || schema.references.length > 0) return null
  const verdict = await askVerdict(client, { subject, schema, level: null, versions: [], signal })
  return verdict === null || verdict.isAccepted
    ? null
    : `The registry refuses the schema: ${verdict.reasons[0] ?? 'it gives no reason'}`
}

/** Returns the reason why the registry would not add a version, or null. */
async function validateRegistration(
  change: RegisterSchema,
  registry: RegistryReader,
  { changes, activeVersions, signal }: ChangeContext & { readonly activeVersions: readonly number[] },
): Promise<string | null> {
  const { subject, schema } = change
  const earlierChanges = changes.slice(0, changes.indexOf(change))
  // The registry cannot read the schema before an earlier change has added the version that it references.
  if (listEarlierDrafts(change, changes).length > 0) return null
  const [identicalVersion, { level }] = await Promise.all([
    findVersion(registry.client, { subject, schema, signal }),
    registry.level(subject, { signal }),
  ])
  if (identicalVersion !== null) return `Version ${identicalVersion.version} already has this schema.`
  const isLevelChanged = earlierChanges.some(
    (earlierChange) =>
      (earlierChange.type === 'schemaCompatibility' || earlierChange.type === 'schemaSettings') &&
      earlierChange.subject === subject,
  )
  if (isLevelChanged) return null // skip the check, because the registry would use the current compatibility level, and an earlier change in this call replaces that level
  const verdict = await askVerdict(registry.client, {
    subject,
    schema,
    level,
    versions: activeVersions,
    signal,
  })
  // Without a verdict, the registry checks the schema when the change is applied.
  if (verdict === null || verdict.isAccepted) return null
  const [reason = 'the registry gives no reason'] = verdict.reasons
  return `The schema violates the subject's compatibility level: ${reason}`
}
