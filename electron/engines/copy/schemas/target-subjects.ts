/**
 * Within one registry, a copy keeps the schema ids of its records, so they can be read. But tools such as ksqlDB look up the
 * schema of a topic by its subject. So a target without a subject gets one, with the schemas that the sample has.
 *
 * The records do not depend on this. A subject that exists is left alone, because an old schema would become its latest
 * version. A registry that refuses or does not answer gives a caveat, and does not stop the copy.
 */
import { describeError } from '#broker/base'
import { readVersion } from '#broker/client'
import { asSentence } from '#broker/data'
import { isVendorKey } from '#broker/data/serde'
import { nullIfStatus } from '#broker/system'
import { approximate, type Caveat } from '#contract/caveat'
import { AppError } from '#contract/errors'
import type { SchemaMapping, TopicTarget } from '#contract/kafka/copy'
import { findSchemaPayload, openRegistry } from '../../decode/index.ts'
import type { PayloadReader } from '../payload-reader.ts'
import { Pipeline } from '../pipeline.ts'
import type { ConverterOptions } from '../record-converter.ts'
import { PARTS, type SourceRecord } from '../source-record.ts'
import type { Decisions } from '../worker-contract.ts'
import { SchemaMapper } from './schema-mapper.ts'

type SubjectOptions = Pick<ConverterOptions, 'registry' | 'isSameRegistry' | 'findClusterId'> & {
  readonly target: TopicTarget
  readonly payloads: PayloadReader
}

type NewSubjects = NonNullable<Decisions['newSubjects']>

/** What a plan or a run has to say about the subjects. */
interface SubjectResult {
  readonly schemas: NewSubjects
  readonly mappings: readonly SchemaMapping[]
  readonly caveats: readonly Caveat[]
}

export const NO_SUBJECTS: SubjectResult = { schemas: [], mappings: [], caveats: [] }

/** Returns the schemas of the records whose subjects the target lacks, oldest first. It registers nothing. */
export function planSubjects(
  records: readonly SourceRecord[],
  options: SubjectOptions,
): Promise<SubjectResult> {
  return useMapper({ ...options, isDryRun: true }, async (mapper, hasSubject) => {
    const { payloads } = options
    const schemas = new Map<string, NewSubjects[number]>()
    const convert = (record: SourceRecord) => {
      for (const part of PARTS) {
        if (findSchemaPayload(record, part) === null) continue
        payloads.open(record)
        const id = payloads.schemaPayload(part)?.key
        if (id !== undefined && !isVendorKey(id)) schemas.set(`${part} ${id}`, { part, id })
      }
    }
    const noRules = { hashSecret: '', maskingRules: { fields: [], patterns: [] } }
    await new Pipeline({ filters: [], predicate: '', rules: [] }, { ...noRules, payloads, convert }).process(
      records,
    )
    const found: { readonly schema: NewSubjects[number]; readonly mapping: SchemaMapping }[] = []
    for (const schema of [...schemas.values()].sort((a, b) => Number(a.id) - Number(b.id) || 0)) {
      const mapping = await mapper.mapAhead(schema.id, schema.part)
      if (mapping?.state === 'new' && !(await hasSubject(mapping.targetSubject)))
        found.push({ schema, mapping })
    }
    return {
      schemas: found.map(({ schema }) => schema),
      mappings: found.map(({ mapping }) => mapping),
      caveats: [],
    }
  })
}

/** Registers what `planSubjects` has returned. A second call finds it there. */
export function registerSubjects(schemas: NewSubjects, options: SubjectOptions): Promise<SubjectResult> {
  return useMapper({ ...options, isDryRun: false }, async (mapper) => {
    for (const { id, part } of schemas) await mapper.mapAhead(id, part)
    const caveats = mapper.mappings.flatMap(({ reason, targetSubject, sourceId }) =>
      reason === null ? [] : approximate('ignored', `${targetSubject} refuses schema ${sourceId}. ${reason}`),
    )
    return { schemas, mappings: mapper.mappings.filter(({ reason }) => reason === null), caveats }
  })
}

async function useMapper(
  { registry: endpoint, target, payloads, ...options }: SubjectOptions & { readonly isDryRun: boolean },
  task: (mapper: SchemaMapper, hasSubject: (subject: string) => Promise<boolean>) => Promise<SubjectResult>,
): Promise<SubjectResult> {
  if (!options.isSameRegistry || endpoint === null || payloads.schemas === null || target.schemas !== 'map')
    return NO_SUBJECTS
  const registry = openRegistry(endpoint)
  const { topic, subject: valueSubject, ignoreRules = [] } = target
  const mapper = new SchemaMapper({
    ...options,
    source: payloads.schemas,
    registry,
    topic,
    valueSubject,
    ignoreRules,
  })
  try {
    return await task(
      mapper,
      async (subject) =>
        (await nullIfStatus([404], readVersion(registry, { subject, version: 'latest' }))) !== null,
    )
  } catch (error) {
    if (!(error instanceof AppError)) throw error
    const message = `The records keep their schema ids, but Loupe cannot register ${valueSubject ?? `${topic}-value`}. ${asSentence(describeError(error))}`
    return { ...NO_SUBJECTS, caveats: [approximate('unknown', message)] }
  }
}
