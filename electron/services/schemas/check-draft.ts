/** Checks a draft against all versions of a subject, for all compatibility levels. */
import { checkCompatibility, type VersionProblem } from '#broker/registry/check-compatibility'
import type { Incompatibility } from '#broker/registry/formats/schema-format'
import { schemaFormats } from '#broker/registry/formats/schema-formats'
import {
  CompatibilityLevel,
  type CompatibilityProblem,
  type LevelCheck,
  MAX_LEVEL_PROBLEMS,
} from '#contract/schemas'
import { locateProblem, type ParsedJsonText, tryParseJsonText } from './locate-problem.ts'
import type { ResolvedSchema } from './parse-schema.ts'
import { suggestAvroFix } from './suggest-fix.ts'

/** A registered version with its parsed schema. */
export interface CheckedVersion extends ResolvedSchema {
  readonly version: number
}

/** `versions` are ordered from the oldest to the latest. */
export function checkLevels(
  draft: ResolvedSchema,
  versions: readonly CheckedVersion[],
): readonly LevelCheck[] {
  const compare = memoizeComparisons(compareSchemas)
  const describe = createProblemDescriber(draft, versions)
  return CompatibilityLevel.options.map((level) => {
    const problems = checkCompatibility(compare, draft, { level, versions })
    return {
      level,
      problemCount: problems.length,
      problems: problems.slice(0, MAX_LEVEL_PROBLEMS).map(describe),
    }
  })
}

/** Uses the same rules as the built-in registry. */
function compareSchemas(previous: ResolvedSchema, next: ResolvedSchema): readonly Incompatibility[] {
  if (previous.type !== next.type) {
    const message = `The type was changed from ${previous.type} to ${next.type}.`
    return [{ type: 'SCHEMA_TYPE_CHANGED', path: '/', message }]
  }
  return schemaFormats[next.type].findIncompatibilities(previous.parsed, next.parsed)
}

/** Caches comparisons, because several levels compare the same pair of schemas. */
function memoizeComparisons(compare: typeof compareSchemas): typeof compareSchemas {
  const results = new Map<ResolvedSchema, Map<ResolvedSchema, readonly Incompatibility[]>>()
  return (previous, next) => {
    const resultsByNext = results.get(previous) ?? new Map<ResolvedSchema, readonly Incompatibility[]>()
    const problems = resultsByNext.get(next) ?? compare(previous, next)
    results.set(previous, resultsByNext.set(next, problems))
    return problems
  }
}

/** Adds the position in the draft and a suggested fix to a problem. Cached, because levels share problems. */
function createProblemDescriber(
  draft: ResolvedSchema,
  versions: readonly CheckedVersion[],
): (problem: VersionProblem) => CompatibilityProblem {
  const problemsByKey = new Map<string, CompatibilityProblem>()
  const parsedTextCache = new Map<ResolvedSchema, ParsedJsonText | null>()
  const parsedTextOf = (schema: ResolvedSchema | undefined) => {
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
    const registered = versions.find((one) => one.version === version)
    const [draftParts, registeredParts] = [parsedTextOf(draft), parsedTextOf(registered)]
    const isAvro = draft.type === 'AVRO' && registered?.type === 'AVRO'
    const result: CompatibilityProblem = {
      version,
      direction,
      kind: type,
      path,
      position: locateProblem(problem, {
        schemaType: draft.type,
        draft: draft.text,
        draftParts,
        registeredParts,
      }),
      message,
      fix:
        isAvro && draftParts !== null && registeredParts !== null
          ? suggestAvroFix(problem, {
              draft: draftParts,
              references: draft.references,
              registered: registeredParts,
              registeredReferences: registered.references,
            })
          : null,
    }
    problemsByKey.set(key, result)
    return result
  }
}
