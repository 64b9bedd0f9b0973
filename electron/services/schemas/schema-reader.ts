/** Implements the `schemas` service in the `schema-reader` thread. */

import { distance as editDistance } from 'fastest-levenshtein'
import { assert } from '#broker/base'
import {
  askVerdict,
  DEFAULT_CONTEXT,
  findUrlContext,
  type KafkaClient,
  listSchemas,
  listSubjects,
  parseSubject,
  qualifyReferences,
  qualifySubject,
  type RegisteredVersion,
} from '#broker/client'
import { findNearestName } from '#broker/data'
import { systemRuntime } from '#broker/system'
import { advice, approximate, type Caveat } from '#contract/caveat'
import type { ImplementsArea } from '#contract/define'
import { AppError } from '#contract/errors'
import type { SchemaText } from '#contract/kafka/schemas'
import { MAX_PROBLEMS_PER_LEVEL } from '#contract/kafka/schemas'
import type { ClusterAddress } from '../../engines/cluster/index.ts'
import { createSchemaCache, type RegistryReader } from '../../engines/decode/index.ts'
import { type CheckedVersion, checkCompatibilityLevels } from './check-draft.ts'
import { checkFiles } from './check-files.ts'
import { ImpactCounter } from './draft-impact.ts'
import { compareVersions } from './fields/compare-fields.ts'
import { inferSchemaText } from './infer-schema.ts'
import { describeSchemaError } from './locate-problem.ts'
import {
  type PendingSchemas,
  parseSchema,
  type ResolvedSchema,
  toDraftReferences,
  toVersionKey,
} from './parse-schema.ts'
import { measureDraftImpact, readSampleValues } from './read-records.ts'
import { createReaderCache } from './reader-cache.ts'
import type { SchemaCall, schemasContract } from './schemas-contract.ts'
import { searchSubjects } from './search-subjects.ts'
import { readDetails, readSummaries } from './subject-details.ts'
import { createSubjectTopicLookup, findSubjectTopics } from './subject-topics.ts'
import { readUsage } from './subject-usage.ts'

type SchemaReader = ImplementsArea<typeof schemasContract.schemas>
type DraftCheckResult = Awaited<ReturnType<SchemaReader['check']>>

const MAX_TRIED_VERSIONS = 5
const MAX_TYPO_CHARACTERS = 2

export function createSchemaReader(clientFor: (address: ClusterAddress) => KafkaClient): SchemaReader {
  const readerFor = createReaderCache()
  const decodersFor = createSchemaCache(systemRuntime.clock)
  return {
    summaries: async ({ input, ...address }, { signal }) =>
      readSummaries(input.subjects, { ...input, reader: readerFor(address), signal }),
    details: async ({ input: { subjects }, ...address }, { signal }) => {
      const reader = readerFor(address)
      const [rows, getTopicsOfSubject] = await Promise.all([
        readDetails(subjects, { reader, signal }),
        address.bootstrapServers.length === 0
          ? null
          : createSubjectTopicLookup(clientFor(address), subjects, signal),
      ])
      return rows.map((row) => ({ ...row, topics: [...(getTopicsOfSubject?.(row.subject) ?? [])] }))
    },
    versions: async ({ input, ...address }, { signal }) => readVersions(readerFor(address), input, signal),
    compare: async ({ input, ...address }) => {
      const reader = readerFor(address)
      const read = async (version: number) =>
        parseSchema(reader, await reader.version(input.subject, version))
      const [previous, next] = await Promise.all([
        input.from === null ? undefined : read(input.from),
        read(input.to),
      ])
      const { fields, changes, caveats } = compareVersions(previous, next)
      return {
        fields: fields.map(({ path, type, doc, defaultValue }) => ({ path, type, doc, defaultValue })),
        changes,
        ...(caveats.length > 0 && { caveats }),
      }
    },
    check: async ({ input, ...address }, { signal }) => {
      const reader = readerFor(address)
      const pending = await numberDrafts(reader, input.earlierDrafts ?? [], signal)
      return checkDraft(reader, input, { pending, signal })
    },
    checkFiles: async ({ input, ...address }, { signal }) => {
      const reader = readerFor(address)
      return checkFiles(input.files, {
        latestVersions: await reader.loadLatestVersions(signal),
        listAllVersions: async () =>
          [...(await listSchemas(reader.client, { prefix: ':*:', signal })).values()].flat(),
        context: findUrlContext(address.schemaRegistry?.url ?? '') ?? DEFAULT_CONTEXT,
        checkDraft: (draft, pending) => checkDraft(reader, draft, { pending, signal }),
      })
    },
    search: ({ input, ...address }, { signal }) => searchSubjects(readerFor(address), input.text, signal),
    usage: async ({ input, ...address }, { signal }) =>
      readUsage(input.subject, {
        reader: readerFor(address),
        client: clientFor(address),
        runtime: systemRuntime,
        signal,
      }),
    impact: async function* ({ input, ...address }, { signal }) {
      const reader = readerFor(address)
      const decoders = decodersFor(address)
      assert(decoders !== null, 'a connection that has a registry reader must have schema decoders')
      const client = clientFor(address)
      const counter = new ImpactCounter(
        await parseSchema(reader, inContextOf(input.subject, input.draft)),
        (topic) => decoders.forTopic(topic),
      )
      const subjectTopics = await findSubjectTopics(input.subject, { client, reader, signal })
      const options = { ...subjectTopics, client, recordCount: input.recordCount, signal }
      // A draft can read a masked value under another name.
      for await (const impact of measureDraftImpact(counter, options))
        yield address.masking
          ? { ...impact, fields: impact.fields.map((field) => ({ ...field, example: null })) }
          : impact
    },
    inferSchema: async ({ input, ...address }, { signal }) => {
      const client = clientFor(address)
      const values = await readSampleValues(decodersFor(address, input.topic), {
        client,
        topic: input.topic,
        signal,
      })
      const text = inferSchemaText(values, { name: input.topic, type: input.type })
      return { type: input.type, text, references: [] }
    },
  }
}

async function readVersions(
  reader: RegistryReader,
  { subject, only }: SchemaCall<'versions'>['input'],
  signal: AbortSignal,
) {
  const [activeVersionNumbers, allVersionNumbers] = await Promise.all([
    reader.versionNumbers(subject, { withDeleted: false, signal }),
    reader.versionNumbers(subject, { withDeleted: true, signal }),
  ])
  if (allVersionNumbers.length === 0)
    throw new AppError('not-found', `The subject ${subject} does not exist.`)
  const numbers =
    only === undefined
      ? allVersionNumbers
      : activeVersionNumbers.filter((number) => only === 'latest' || number === only).slice(-1)
  await reader.revalidate(subject, numbers)
  const versions = await reader.versions(subject, numbers.toReversed())
  return versions.map(({ references, guid: _guid, attachments: _attachments, ...version }) => ({
    ...version,
    references: toDraftReferences(subject, references),
    isDeleted: !activeVersionNumbers.includes(version.version),
  }))
}

/** Gives each draft the version number that it will get. */
async function numberDrafts(
  reader: RegistryReader,
  drafts: readonly { readonly subject: string; readonly schema: SchemaText }[],
  signal: AbortSignal,
): Promise<PendingSchemas> {
  const pending = new Map<string, SchemaText>()
  for (const [subject, ownDrafts] of Map.groupBy(drafts, (draft) => draft.subject)) {
    let version = (await reader.versionNumbers(subject, { withDeleted: true, signal })).at(-1) ?? 0
    for (const { schema } of ownDrafts)
      pending.set(toVersionKey({ subject, version: ++version }), inContextOf(subject, schema))
  }
  return pending
}

async function checkDraft(
  reader: RegistryReader,
  {
    subject,
    draft: given,
    mayInheritReferences = false,
    latestReferences = [],
  }: Omit<SchemaCall<'check'>['input'], 'connectionId'>,
  { pending, signal }: { readonly pending: PendingSchemas; readonly signal: AbortSignal },
): Promise<DraftCheckResult> {
  const { versions: versionNumbers, level } = await reader.readVerdictBasis(subject, signal)
  await reader.revalidate(subject, versionNumbers)
  const registeredVersions = await reader.versions(subject, versionNumbers)
  const versions = await parseVersions(reader, registeredVersions)
  const references = [...given.references]
  for (const reference of latestReferences) {
    const name = qualifySubject(reference.subject, parseSubject(subject).context)
    const version = (await reader.versionNumbers(name, { withDeleted: false, signal })).at(-1)
    if (version === undefined) throw new AppError('not-found', `The subject ${name} does not exist.`)
    references.push({ ...reference, version })
  }
  const { source, inheritedVersion } = await inheritReferences(reader, {
    subject,
    draft: { ...given, references },
    versions: mayInheritReferences ? registeredVersions : [],
  })
  const qualifiedSource = inContextOf(subject, source)
  let draft: ResolvedSchema
  try {
    draft = await parseSchema(reader, qualifiedSource, pending)
  } catch (error) {
    if (!isInvalidSchemaError(error)) throw error
    const cause = error.cause instanceof Error ? error.cause : error
    return { type: 'invalid', ...describeSchemaError(cause, source) }
  }
  const findEqualVersion = (key: 'canonicalKey' | 'normalizedKey') =>
    versions.findLast(
      ({ type, parsed }, index) =>
        type === draft.type &&
        parsed[key] === draft.parsed[key] &&
        toReferencesKey(registeredVersions[index]?.references ?? []) ===
          toReferencesKey(qualifiedSource.references),
    )?.version
  const sameAsVersion = findEqualVersion('canonicalKey') ?? null
  const respelledVersion = sameAsVersion === null ? findEqualVersion('normalizedKey') : undefined
  const latest = versions.at(-1)
  const comparison = compareVersions(latest, draft)
  // The registry cannot read a schema before it has all versions that the schema references.
  const verdict = qualifiedSource.references.some((reference) => pending.has(toVersionKey(reference)))
    ? null
    : await askVerdict(reader.client, { subject, schema: source, level, versions: versionNumbers, signal })
  const { levels, harms } = checkCompatibilityLevels(draft, versions)
  const novelty = latest === undefined ? await describeNewSubject(reader, subject, signal) : null
  const knownFlaws = new Set(latest && listFlaws(latest))
  const flaws = listFlaws(draft)
  const newFlaws = sameAsVersion === null ? flaws.filter((flaw) => !knownFlaws.has(flaw)) : []
  return {
    type: 'valid',
    level,
    verdict,
    sameAsVersion,
    levels,
    objections: [
      // NONE is how the owner of a subject allows any change.
      ...(level === 'NONE' ? [] : harms),
      ...newFlaws.map((message) => ({ version: null, position: null, message })),
      ...(novelty?.isMistyped
        ? [{ version: null, position: null, message: novelty.caveat.message, isAboutSubject: true }]
        : []),
    ].slice(0, MAX_PROBLEMS_PER_LEVEL),
    changes: comparison.changes,
    ...(latest === undefined && { isNewSubject: true }),
    ...(source.references.length > given.references.length && { inheritedReferences: source.references }),
    caveats: [
      // The verdict is complete, so a check in CI does not fail for this.
      ...comparison.caveats.map(({ message }) => advice(message, 'limited')),
      ...(novelty === null ? [] : [novelty.caveat]),
      ...flaws.slice(0, MAX_PROBLEMS_PER_LEVEL).map((flaw) => approximate('risk', flaw)),
      ...(inheritedVersion
        ? [advice(`The schema inherits the references of version ${inheritedVersion}.`, 'assumed')]
        : []),
      ...(respelledVersion
        ? [
            advice(
              `The schema differs from version ${respelledVersion} only in spelling or order. The registry adds it as a version, unless it normalizes schemas.`,
            ),
          ]
        : []),
    ],
  }
}

function listFlaws({ parsed: { flaws = [], compilerErrors = [] } }: ResolvedSchema): string[] {
  return [
    ...flaws.map(
      (flaw) => `${flaw} A registry accepts that unless it normalizes schemas, but many libraries do not.`,
    ),
    ...compilerErrors.map((error) => `${error} A registry accepts that, but protoc does not.`),
  ]
}

/**
 * Completes the references of a draft with those of a version, if it needs them. Its own replace those of the same name.
 * If none fit, it gets the likeliest, so that its error is about what it has changed.
 */
async function inheritReferences(
  reader: RegistryReader,
  {
    subject,
    draft,
    versions,
  }: { subject: string; draft: SchemaText; versions: readonly RegisteredVersion[] },
): Promise<{ readonly source: SchemaText; readonly inheritedVersion?: number }> {
  // The text of an earlier version keeps that version's references.
  const isSame = ({ text }: RegisteredVersion) => Number(text.trim() === draft.text.trim())
  const candidates = versions
    .filter(({ type, references }) => type === draft.type && references.length > 0)
    .toReversed()
    .sort((a, b) => isSame(b) - isSame(a))
    .slice(0, MAX_TRIED_VERSIONS)
    .map(({ version, references }) => {
      const all = [...toDraftReferences(subject, references), ...draft.references]
      const byName = new Map(all.map((reference) => [reference.name, reference]))
      return { source: { ...draft, references: [...byName.values()] }, inheritedVersion: version }
    })
  const [likeliest] = candidates
  if (likeliest === undefined) return { source: draft }
  for (const candidate of [{ source: draft }, ...candidates]) {
    try {
      await parseSchema(reader, inContextOf(subject, candidate.source))
      return candidate
    } catch (error) {
      if (!isInvalidSchemaError(error)) throw error
    }
  }
  return likeliest
}

async function describeNewSubject(
  reader: RegistryReader,
  subject: string,
  signal: AbortSignal,
): Promise<{ readonly caveat: Caveat; readonly isMistyped: boolean }> {
  // A login can check a subject without the right to list them.
  const { names } = await listSubjects(reader.client, { withDeleted: false, signal }).catch(() => ({
    names: [],
  }))
  // Most names end in -value, which must not make them similar.
  const nearest = findNearestName(subject, names)
  const isTypo =
    nearest !== null && editDistance(subject.toLowerCase(), nearest.toLowerCase()) <= MAX_TYPO_CHARACTERS
  const complete = names.find((name) =>
    [name, parseSubject(name).name].some((each) => [subject, `${subject}-value`].includes(each)),
  )
  const meant = complete ?? (isTypo ? nearest : null)
  const message = `The subject ${subject} is new, so there is no earlier version to compare with.`
  if (meant === null) return { caveat: advice(message), isMistyped: false }
  // Related subjects differ in a number or in two letters, as `orders-v2` and `orders-eu` do.
  const [letters = '', meantLetters = ''] = [subject, meant].map((name) => name.replaceAll(/\d/g, ''))
  const sortLetters = (name: string) => name.toLowerCase().split('').sort().join()
  const isSlip = editDistance(letters, meantLetters) === 1 || sortLetters(subject) === sortLetters(meant)
  return {
    caveat: approximate('assumed', `${message} Did you mean ${meant}?`),
    isMistyped: complete !== undefined || isSlip,
  }
}

/** The registry looks for a reference in the context of the subject that uses it. */
function inContextOf(subject: string, draft: SchemaText): SchemaText {
  return { ...draft, references: qualifyReferences(draft.references, subject) }
}

function toReferencesKey(references: Readonly<SchemaText['references']>): string {
  return references
    .map(({ name, subject, version }) => JSON.stringify([name, subject, version]))
    .toSorted()
    .join()
}

async function parseVersions(
  reader: RegistryReader,
  versions: readonly RegisteredVersion[],
): Promise<readonly CheckedVersion[]> {
  const parsedVersions: CheckedVersion[] = []
  for (const version of versions) {
    try {
      parsedVersions.push({ ...(await parseSchema(reader, version)), version: version.version })
    } catch (error) {
      if (!isInvalidSchemaError(error)) throw error
      const problem = `Version ${version.version} is not a valid schema, so the draft cannot be compared with it`
      throw new AppError('broker-error', `${problem}: ${error.message}`, { cause: error })
    }
  }
  return parsedVersions
}

/** True for an invalid schema, and for a missing reference. */
function isInvalidSchemaError(error: unknown): error is AppError {
  return error instanceof AppError && (error.code === 'invalid-input' || error.code === 'not-found')
}
