/** Learns from the sample which places of a record repeat a value that the rules hide. */

import { LONG_BYTES } from '#broker/base'
import { ValueView } from '#broker/data'
import { readText } from '#broker/data/serde'
import { hasWord } from '../../mask/index.ts'
import type { PayloadReader } from '../payload-reader.ts'
import { Pipeline } from '../pipeline.ts'
import type { SourceRecord } from '../source-record.ts'
import { hidesAnyData, hidesData } from '../transform/compile-rule.ts'
import type { Draft } from '../transform/draft.ts'
import { findHidden } from '../transform/find-hidden.ts'
import { CopyFinder, listHeaderSpots, listSpots, type Spot } from '../transform/hidden-copies.ts'
import type { PlanCall } from '../worker-contract.ts'
import { maskBeforeScripts } from './mask-before-scripts.ts'
import type { RulePlan } from './rule-plan.ts'

/** The keys of all records are examined, and the other places of this many. */
const MAX_COMPARED_RECORDS = 500
const MAX_PLACES = 1_000
/** A short value, such as 42, equals others by chance. A place repeats it only if that happens in nearly all records. */
const MIN_SHARE = 0.9
const MIN_DIFFERENT_VALUES = 3

interface Tally {
  recordCount: number
  matchCount: number
  readonly texts: Set<string>
  /** One equal value is enough between the key and the value, because a key usually is the id in one of the fields. */
  hasEqualKey: boolean
}

/** The sample is not filtered, because the records that a filter selects can all lie outside it. */
export async function planHiddenCopies(
  sample: readonly SourceRecord[],
  {
    call,
    payloads,
  }: {
    readonly call: Pick<PlanCall, 'spec' | 'hashSecret' | 'maskingRules'> &
      Partial<Pick<PlanCall, 'screenMasking'>>
    readonly payloads: PayloadReader
  },
): Promise<{ readonly rulePlan: RulePlan; readonly places: readonly string[] }> {
  const { target, allow } = call.spec
  const isMaskedExport = call.screenMasking !== undefined && target.type === 'file'
  const { rules } = isMaskedExport ? maskBeforeScripts(call) : call.spec
  const rulePlan: RulePlan = {
    copies: [],
    hasIntegerKeys: (isMaskedExport || rules.length > 0) && hasIntegerKeys(sample),
  }
  if (!(isMaskedExport || rules.some(hidesAnyData)) || allow?.includes('readable-copies'))
    return { rulePlan, places: [] }
  const names = rules.flatMap((rule) =>
    hidesData(rule) && rule.target.type === 'field' ? (findColumnName(rule.target.path) ?? []) : [],
  )
  const copies = new Set<string>()
  const places = new Set<string>()
  const tallies = new Map<string, Tally>()
  let comparedCount = 0
  const inspect = (draft: Draft) => {
    const { hidden } = draft
    const keySpots = listSpots(draft, 'key')
    for (const place of listNamedKeyPlaces(draft, { keySpots, names })) copies.add(place)
    if (hidden.size === 0) return
    const finder = new CopyFinder(draft)
    const isCompared = (comparedCount += 1) <= MAX_COMPARED_RECORDS
    const otherSpots = isCompared ? [...listSpots(draft, 'value'), ...listHeaderSpots(draft)] : []
    for (const spot of [...keySpots, ...otherSpots]) {
      const { place, part, text } = spot
      if (!draft.isShown(place, text)) continue
      if (finder.findCertain(spot).length > 0) (part === 'key' ? copies : places).add(place)
      if (!isCompared || (!tallies.has(place) && tallies.size >= MAX_PLACES)) continue
      const tally = tallies.get(place) ?? {
        recordCount: 0,
        matchCount: 0,
        texts: new Set(),
        hasEqualKey: false,
      }
      tallies.set(place, tally)
      tally.recordCount += 1
      const origin = finder.findEqual(spot)
      const isInKey = part === 'key' && [...hidden.keys()].some((each) => hasWord(text, each))
      if (origin === undefined && !isInKey) continue
      tally.matchCount += 1
      tally.texts.add(text)
      tally.hasEqualKey ||=
        origin !== undefined &&
        origin.part !== part &&
        (part === 'key' || (origin.part === 'key' && /id$/i.test(place)))
    }
  }
  await new Pipeline(
    { filters: [], predicate: '', rules, ...(isMaskedExport && { target }) },
    { ...call, rulePlan, payloads, inspect, convert: () => null },
  ).process(sample)
  for (const [place, { recordCount, matchCount, texts, hasEqualKey }] of tallies)
    if (matchCount >= MIN_SHARE * recordCount && (hasEqualKey || texts.size >= MIN_DIFFERENT_VALUES))
      copies.add(place)
  // A sample of inserts has no old rows.
  const oldRowPlaces = [...copies].map((place) =>
    place.replace(/^(value(?:\.payload)?)\.after\./, '$1.before.'),
  )
  return {
    rulePlan: { ...rulePlan, copies: [...new Set([...copies, ...oldRowPlaces])] },
    places: [...new Set([...copies, ...places])],
  }
}

/** Returns the name of a rule that means a field at any depth, or a column of a change event. */
function findColumnName(path: readonly string[]): string | undefined {
  return path.slice(0, -1).every((name) => /^(?:payload|before|after)$/.test(name)) ? path.at(-1) : undefined
}

/** Returns the fields of the key that have the name of a hidden field, and that no rule has changed. */
function listNamedKeyPlaces(
  draft: Draft,
  { keySpots, names }: { readonly keySpots: readonly Spot[]; readonly names: readonly string[] },
): string[] {
  const original = draft.readOriginal('key')
  if (typeof original !== 'string' || !keySpots[0]?.view) return []
  const root = ValueView.open(original)
  return names
    .flatMap((name) => findHidden(root, [name], draft.pathOptionsOf('key')))
    .flatMap((field) => field.listScalars({ entersStrings: true }))
    .map(({ storedPath, text }) => ({ place: ['key', ...storedPath].join('.'), text }))
    .filter(({ place, text }) => keySpots.some((spot) => spot.place === place && spot.text === text))
    .map(({ place }) => place)
}

function hasIntegerKeys(sample: readonly SourceRecord[]): boolean {
  const keys = sample.flatMap((record) => record.key() ?? [])
  const sizeBytes = keys[0]?.length
  if ((sizeBytes !== 4 && sizeBytes !== LONG_BYTES) || keys.some(({ length }) => length !== sizeBytes))
    return false
  return keys.filter((key) => key[0] === 0 || typeof readText(key) !== 'string').length > keys.length / 2
}
