/**
 * Checks a draft (a schema that the user is editing) against all versions of a subject, for all compatibility levels.
 */

import {
  checkCompatibility,
  describeTypeChange,
  type Incompatibility,
  schemaFormats,
  type VersionProblem,
} from '#broker/ecosystem/registry/index'
import {
  CompatibilityLevel,
  type CompatibilityLevelCheck,
  type CompatibilityProblem,
  MAX_PROBLEMS_PER_LEVEL,
} from '#contract/kafka/schemas'
import { locateProblem, type ParsedJsonText, tryParseJsonText } from './locate-problem.ts'
import type { ResolvedSchema } from './parse-schema.ts'
import { suggestAvroFix } from './suggest-fix.ts'

const USUAL_REMEDY = 'Keep the field and add a new one, or set the level NONE to accept the change'

type Harm = Pick<CompatibilityProblem, 'version' | 'position' | 'message'> & { readonly remedy: string }

/** A registered version with its parsed schema. */
export interface CheckedVersion extends ResolvedSchema {
  readonly version: number
}

/**
 * Returns the incompatibilities of the draft for each compatibility level. `harms` are the warnings about stored records that the
 * draft misreads or can refuse. `versions` must be ordered from the oldest to the latest.
 */
export function checkCompatibilityLevels(
  draft: ResolvedSchema,
  versions: readonly CheckedVersion[],
): { readonly levels: CompatibilityLevelCheck[]; readonly harms: Harm[] } {
  const compare = memoizeComparisons(compareSchemas)
  const findRisks = memoizeComparisons((previous, next) =>
    previous.type === next.type ? schemaFormats[next.type].findRisks(previous.parsed, next.parsed) : [],
  )
  const describeProblem = createProblemDescriber(draft, versions)
  const harms = listHarms(draft, versions, findRisks)
  const levels = CompatibilityLevel.options.map((level) => {
    const problems = checkCompatibility(compare, draft, { level, versions })
    const risks = [
      ...(level === 'NONE' ? [] : harms),
      ...checkCompatibility(findRisks, draft, { level, versions }),
    ]
    // A changed keyword has the same warning in both directions.
    const warnings = keepFirsts(risks, ({ version, path, message }) => `${version} ${path} ${message}`)
    return {
      level,
      problemCount: problems.length,
      problems: problems.slice(0, MAX_PROBLEMS_PER_LEVEL).map(describeProblem),
      warningCount: warnings.length,
      warnings: warnings.slice(0, MAX_PROBLEMS_PER_LEVEL).map(describeProblem),
    }
  })
  return {
    levels,
    harms: harms.slice(0, MAX_PROBLEMS_PER_LEVEL).map((harm) => {
      const { version, position, message } = describeProblem(harm)
      return { version, position, message, remedy: harm.remedy ?? USUAL_REMEDY }
    }),
  }
}

/** Stored records can have any version, so all versions count at every level. A harm that the latest version already does is no change. */
function listHarms(
  draft: ResolvedSchema,
  versions: readonly CheckedVersion[],
  findRisks: typeof compareSchemas,
): VersionProblem[] {
  const latest = versions.at(-1)
  if (latest?.type !== draft.type) return []
  const findHarms: typeof compareSchemas = (previous) => {
    if (previous.type !== draft.type) return []
    const risks = findRisks(previous, draft).filter(({ isMild }) => !isMild)
    const knownRisks = risks.length === 0 ? [] : findRisks(previous, latest)
    const knownMessages = new Set(knownRisks.map(({ message }) => message))
    return risks.filter(({ message }) => !knownMessages.has(message))
  }
  const findReuses: typeof compareSchemas = ({ type, parsed }) =>
    (type === draft.type && schemaFormats[type].findReusedNumbers?.(parsed, latest.parsed, draft.parsed)) ||
    []
  const checkAll = (find: typeof compareSchemas) =>
    checkCompatibility(find, draft, { level: 'BACKWARD_TRANSITIVE', versions })
  return [
    ...keepFirsts(checkAll(findReuses), ({ path }) => path),
    ...keepFirsts(checkAll(findHarms), ({ path, message }) => `${path} ${message}`),
  ]
}

function keepFirsts(problems: readonly VersionProblem[], keyOf: (problem: VersionProblem) => string) {
  return [...Map.groupBy(problems, keyOf).values()].flatMap((equalProblems) => equalProblems.slice(0, 1))
}

/** Finds the incompatibilities between two schemas, using the same rules as the built-in registry. */
function compareSchemas(previous: ResolvedSchema, next: ResolvedSchema): readonly Incompatibility[] {
  if (previous.type !== next.type) return [describeTypeChange(previous.type, next.type)]
  return schemaFormats[next.type]
    .findIncompatibilities(previous.parsed, next.parsed)
    .flatMap((problem) => problem.causes ?? problem)
}

/** Caches comparisons, because several levels compare the same pair of schemas. */
function memoizeComparisons(compare: typeof compareSchemas): typeof compareSchemas {
  const problemsByPrevious = new Map<ResolvedSchema, Map<ResolvedSchema, readonly Incompatibility[]>>()
  return (previous, next) => {
    const problemsByNext =
      problemsByPrevious.get(previous) ?? new Map<ResolvedSchema, readonly Incompatibility[]>()
    const problems = problemsByNext.get(next) ?? compare(previous, next)
    problemsByPrevious.set(previous, problemsByNext.set(next, problems))
    return problems
  }
}

/**
 * Returns a function that adds a text position and a suggested fix to a problem. Its results are cached, because
 * several compatibility levels report the same problem.
 */
function createProblemDescriber(
  draft: ResolvedSchema,
  versions: readonly CheckedVersion[],
): (problem: VersionProblem) => CompatibilityProblem {
  const problemsByKey = new Map<string, CompatibilityProblem>()
  const parsedTextCache = new Map<ResolvedSchema, ParsedJsonText | null>()
  const getParsedText = (schema: ResolvedSchema | undefined) => {
    if (schema === undefined || schema.type === 'PROTOBUF') return null
    const parsedText = parsedTextCache.get(schema) ?? tryParseJsonText(schema.text)
    parsedTextCache.set(schema, parsedText)
    return parsedText
  }
  return (problem) => {
    const { version, direction, type, path, message } = problem
    const key = JSON.stringify([version, direction, type, path, message])
    const cachedProblem = problemsByKey.get(key)
    if (cachedProblem !== undefined) return cachedProblem
    const registeredVersion = versions.find((candidate) => candidate.version === version)
    const [draftJson, registeredJson] = [getParsedText(draft), getParsedText(registeredVersion)]
    const isAvro = draft.type === 'AVRO' && registeredVersion?.type === 'AVRO'
    const describedProblem: CompatibilityProblem = {
      version,
      direction,
      kind: type,
      path,
      position: locateProblem(problem, {
        schemaType: draft.type,
        draft: draft.text,
        draftJson,
        registeredJson,
      }),
      message,
      fix:
        isAvro && draftJson !== null && registeredJson !== null
          ? suggestAvroFix(problem, {
              draft: draftJson,
              references: draft.references,
              registered: registeredJson,
              registeredReferences: registeredVersion.references,
            })
          : null,
    }
    problemsByKey.set(key, describedProblem)
    return describedProblem
  }
}
