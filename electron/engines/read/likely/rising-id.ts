/**
 * Finds where an id that grows with time was written. It works with the medians of neighbouring samples, so single records can be
 * out of order, or refer to older ids.
 */
import type { Span } from '#logic/records/offset-set'
import type { IdSample } from './id-samples.ts'
import { compareIds, fitToSamples, isNumber, placeBetween } from './id-text.ts'

/** Of all pairs of an earlier and a later sample. Random ids give one half. */
const MIN_RISING_SHARE = 0.8
const MIN_PROBE_SAMPLES = 3
const SAMPLES_PER_POINT = 9
/** The first and the last sample are 0 and 1. An id that is further out belongs to another field. */
const PLACE_LIMITS = { min: -0.1, max: 1.5 }
const MAX_PROBES = 24
/** The last probe starts this far before the end of the range, so that it has several records. */
const END_OFFSETS = 32

export interface RisingField {
  /** The sought id, as the field would have it. */
  readonly id: string
  readonly read: (sample: IdSample) => string | undefined
}

export interface Place {
  readonly offset: number
  readonly timeMs: number
}

interface Point extends Place {
  readonly id: string
}

/** Returns the fields that rise over the probes and could have the text, those with the text in their range first. */
export function findRisingFields(text: string, probes: readonly (readonly IdSample[])[]): RisingField[] {
  const names = new Set(probes.flat().flatMap(({ ids }) => [...ids.keys()]))
  return [...names]
    .flatMap((name) => {
      // People paste the number of `ORD-1042` alone.
      const read = ({ ids }: IdSample) =>
        isNumber(text) ? /(?<!\d)\d+$/.exec(ids.get(name) ?? '')?.[0] : ids.get(name)
      const groups = probes.map((samples) => samples.flatMap((sample) => read(sample) ?? []))
      const id = fitToSamples(text, groups.flat())
      const filled = groups.filter((ids) => ids.length >= MIN_PROBE_SAMPLES)
      if (
        id === null ||
        filled.length < 2 ||
        !filled.slice(1).every((ids, at) => rises(filled[at] ?? [], ids))
      )
        return []
      const ends = [filled[0], filled.at(-1)].map((ids = []) => median(ids, compareIds) ?? '')
      const place = placeBetween(id, [ends[0] ?? '', ends[1] ?? ''], groups.flat())
      const distance = Math.max(0, -place, place - 1)
      return place >= PLACE_LIMITS.min && place <= PLACE_LIMITS.max ? { id, read, distance } : []
    })
    .sort((left, right) => left.distance - right.distance)
}

function rises(earlier: readonly string[], later: readonly string[]): boolean {
  const count = earlier.reduce((sum, id) => sum + later.filter((each) => compareIds(id, each) < 0).length, 0)
  return count >= MIN_RISING_SHARE * earlier.length * later.length
}

export interface Probe extends Span {
  readonly samples: readonly IdSample[]
}

/**
 * Narrows the two points around the id until the probes cover what lies between them. It interpolates, and halves after each step
 * that has gained little. `probe` returns null to end the search.
 */
export async function bisect(
  field: RisingField,
  {
    range,
    known,
    probe,
  }: { range: Span; known: readonly Probe[]; probe: (offset: number) => Promise<Probe | null> },
): Promise<Place | null> {
  const probes = [...known]
  const allIds = known.flatMap(({ samples }) => samples.flatMap((sample) => field.read(sample) ?? []))
  const widths: number[] = []
  for (;;) {
    const { low, high } = findBracket(
      probes.flatMap(({ samples }) => toPoints(samples, field)),
      field.id,
    )
    let place: Place | undefined = low ?? high
    let offset = high === undefined ? Math.max(range.from, range.to - END_OFFSETS) : range.from
    if (low !== undefined && high !== undefined) {
      const share = Math.min(1, Math.max(0, placeBetween(field.id, [low.id, high.id], allIds)))
      const width = high.offset - low.offset
      place = { offset: low.offset + width * share, timeMs: low.timeMs + (high.timeMs - low.timeMs) * share }
      const isSlow = 2 * width > (widths.at(-3) ?? Number.POSITIVE_INFINITY)
      widths.push(width)
      offset = Math.floor(isSlow ? low.offset + width / 2 : place.offset)
      // A place in a probe but outside its samples says that the id is further on.
      const unknownFrom = probes.find(({ from, to }) => from <= low.offset && low.offset < to)?.to ?? offset
      const unknownTo = probes.find(({ from, to }) => from <= high.offset && high.offset < to)?.from ?? offset
      if (unknownFrom < unknownTo) offset = Math.min(Math.max(offset, unknownFrom), unknownTo - 1)
    }
    const isKnown = probes.some(({ from, to }) => from <= offset && offset < to)
    if (place === undefined || isKnown || probes.length >= MAX_PROBES) return place ?? null
    const next = await probe(offset)
    if (next === null) return null
    probes.push(next)
  }
}

function toPoints(samples: readonly IdSample[], { read }: RisingField): Point[] {
  const points = samples.flatMap((sample) => {
    const id = read(sample)
    return id === undefined ? [] : { offset: sample.offset, timeMs: sample.timeMs, id }
  })
  const count = Math.ceil(points.length / SAMPLES_PER_POINT)
  return Array.from({ length: count }, (_, index) => {
    const group = points.slice((index * points.length) / count, ((index + 1) * points.length) / count)
    const middleOf = (numbers: readonly number[]) => median(numbers, (left, right) => left - right) ?? 0
    return {
      offset: middleOf(group.map(({ offset }) => offset)),
      timeMs: middleOf(group.map(({ timeMs }) => timeMs)),
      id:
        median(
          group.map(({ id }) => id),
          compareIds,
        ) ?? '',
    }
  })
}

/** Returns the two neighbours that leave the fewest points on the wrong side of the id. */
function findBracket(
  points: readonly Point[],
  id: string,
): { low: Point | undefined; high: Point | undefined } {
  const sorted = points.toSorted((left, right) => left.offset - right.offset)
  let [score, bestScore, bestCount] = [0, 0, 0]
  for (const [index, point] of sorted.entries()) {
    score += compareIds(point.id, id) < 0 ? 1 : -1
    if (score > bestScore) [bestScore, bestCount] = [score, index + 1]
  }
  return { low: sorted[bestCount - 1], high: sorted[bestCount] }
}

function median<Item>(
  items: readonly Item[],
  compare: (left: Item, right: Item) => number,
): Item | undefined {
  return items.toSorted(compare)[Math.floor(items.length / 2)]
}
