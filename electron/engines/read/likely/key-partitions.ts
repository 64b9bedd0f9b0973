/**
 * Guesses the partitions of a key from samples of one partition. The samples show how an id is written in the bytes of a key, and
 * which partitioners and numbers of partitions have brought their keys there. A topic can have several of each.
 */
import { PayloadError } from '#broker/data'
import { varintSize, writeVarint } from '#broker/protocol'
import { Partitioner } from '#contract/types/write-plan'
import { parseHexBytes } from '#logic/records/hex-text'
import { PARTITIONERS } from '../../cluster/index.ts'
import type { IdSample } from './id-samples.ts'
import { fitToSamples, type SoughtId } from './id-text.ts'

const MAX_GUESSED_PARTITIONS = 4
/** So many different keys must have the same bytes around their id. */
const MIN_TEMPLATE_KEYS = 3
/** A partitioner counts if chance explains its keys in at most one of so many tries. */
const MIN_ODDS = 20_000
/** The earlier numbers of partitions that are tried. Each costs a hash of each key. */
const MAX_EARLIER_COUNT = 256

interface Placement {
  readonly partitioner: Partitioner
  readonly partitionCount: number
}

export interface KeyEvidence {
  /** The samples of each fetch, the likeliest time first. */
  readonly probes: readonly (readonly IdSample[])[]
  readonly partition: number
  readonly partitionCount: number
  /** Set if the user has named it. */
  readonly partitioner: Partitioner | undefined
}

export function guessKeyPartitions(sought: SoughtId, evidence: KeyEvidence): number[] {
  const { probes, partitioner, partitionCount } = evidence
  const keys = listKeyBytes(sought, probes.flat())
  if (keys.length === 0) return []
  const placements = partitioner ? [{ partitioner, partitionCount }] : []
  for (const samples of probes) placements.push(...findPlacements(samples, evidence, placements))
  const partitions = placements.flatMap((placement) => keys.map((key) => place(key, placement)))
  return [...new Set(partitions)].slice(0, MAX_GUESSED_PARTITIONS)
}

const place = (key: Buffer, { partitioner, partitionCount }: Placement) =>
  PARTITIONERS[partitioner](key, partitionCount)

/** Returns the placements of the keys that the known ones do not explain. */
function findPlacements(
  samples: readonly IdSample[],
  evidence: KeyEvidence,
  known: readonly Placement[],
): Placement[] {
  const { partition, partitionCount } = evidence
  const isHere = (key: Buffer, placement: Placement) => place(key, placement) === partition
  const allKeys = [
    ...new Map(samples.flatMap(({ key }) => (key ? [[key.toString('latin1'), key]] : []))).values(),
  ]
  const listCandidates = (counts: readonly number[]) =>
    counts.flatMap((count) =>
      Partitioner.options.map((partitioner) => ({ partitioner, partitionCount: count })),
    )
  const earlierCounts = Array.from(
    { length: Math.min(partitionCount, MAX_EARLIER_COUNT + 1) },
    (_, count) => count,
  )
  const found: Placement[] = []
  for (const counts of [[partitionCount], earlierCounts.filter((count) => count > Math.max(1, partition))]) {
    for (;;) {
      const keys = allKeys.filter((key) => ![...known, ...found].some((placement) => isHere(key, placement)))
      const [best] = listCandidates(counts)
        .map((placement) => {
          const fitCount = keys.filter((key) => isHere(key, placement)).length
          return { placement, odds: findOdds(fitCount, keys.length, placement.partitionCount) }
        })
        .sort((left, right) => right.odds - left.odds)
      if (best === undefined || best.odds < MIN_ODDS) break
      found.push(best.placement)
    }
  }
  return found
}

/** The odds against so many keys hitting one of the partitions by chance. It never overrates them. */
function findOdds(fitCount: number, keyCount: number, partitionCount: number): number {
  let odds = 1
  for (let index = 0; index < fitCount; index += 1)
    odds *= (partitionCount * (index + 1)) / (keyCount - index)
  return odds
}

/** Returns the bytes that the key would have in each form of the samples. */
function listKeyBytes({ text, target }: SoughtId, samples: readonly IdSample[]): Buffer[] {
  const keys = new Map<string, Buffer>()
  const add = (key: Buffer) => keys.set(key.toString('latin1'), key)
  for (const name of new Set(
    samples.flatMap(({ ids }) => [...ids.keys()].filter((each) => each.startsWith('key'))),
  )) {
    const id = fitToSamples(
      text,
      samples.flatMap(({ ids }) => ids.get(name) ?? []),
    )
    if (id !== null) for (const key of fillTemplates(id, name, samples)) add(key)
  }
  if (text.startsWith('{'))
    for (const { encodeKey } of samples) for (const key of tryEncode(encodeKey, text)) add(key)
  const hasPlainKeys = samples.some(({ key, ids }) => key?.toString() === ids.get('key'))
  if (keys.size === 0 && target.type === 'key' && hasPlainKeys) add(Buffer.from(text))
  return [...keys.values()]
}

/** Replaces the id in the bytes of the samples. A result counts if several keys give it, so their other bytes are fixed. */
function fillTemplates(id: string, name: string, samples: readonly IdSample[]): Buffer[] {
  for (const write of ID_WRITERS) {
    const written = write(id)
    const idsByKey = new Map<string, Set<string>>()
    for (const { key, ids } of written === null ? [] : samples) {
      const ownId = ids.get(name) ?? ''
      const own = ownId === '' ? null : write(ownId)
      const start = key && own ? key.lastIndexOf(own) : -1
      if (!(key && own && written) || start < 0) continue
      const filled = Buffer.concat([
        key.subarray(0, start),
        written,
        key.subarray(start + own.length),
      ]).toString('latin1')
      idsByKey.set(filled, (idsByKey.get(filled) ?? new Set<string>()).add(ownId))
    }
    const keys = [...idsByKey].filter(([, ids]) => ids.size >= MIN_TEMPLATE_KEYS)
    if (keys.length > 0) return keys.map(([key]) => Buffer.from(key, 'latin1'))
  }
  return []
}

/** The ways in which serializers write an id, the longest first. Each returns null for an id of another kind. */
const ID_WRITERS: readonly ((id: string) => Buffer | null)[] = [
  (id) => Buffer.concat([toZigzag(BigInt(Buffer.byteLength(id))), Buffer.from(id)]), // Avro's string
  (id) => Buffer.concat([toVarint(BigInt(Buffer.byteLength(id))), Buffer.from(id)]), // Protobuf's
  (id) => Buffer.from(id),
  ifInteger((integer) => toBigEndian(integer, 8)),
  ifInteger((integer) => toBigEndian(integer, 4)),
  ifInteger(toZigzag),
  ifInteger(toVarint),
  (id) => {
    const bytes = parseHexBytes(id.replaceAll('-', ''))
    return bytes === null ? null : Buffer.from(bytes, 'latin1')
  },
]

function ifInteger(write: (integer: bigint) => Buffer): (id: string) => Buffer | null {
  return (id) => (/^-?\d{1,19}$/.test(id) ? write(BigInt.asIntN(64, BigInt(id))) : null)
}

function toBigEndian(integer: bigint, sizeBytes: number): Buffer {
  const hex = BigInt.asUintN(8 * sizeBytes, integer).toString(16)
  return Buffer.from(hex.padStart(2 * sizeBytes, '0'), 'hex')
}

function toZigzag(integer: bigint): Buffer {
  const bytes = Buffer.alloc(varintSize(integer))
  writeVarint(bytes, 0, integer)
  return bytes
}

/** Undoes the zigzag that `toZigzag` applies. */
function toVarint(integer: bigint): Buffer {
  const unsigned = BigInt.asUintN(64, integer)
  return toZigzag((unsigned >> 1n) ^ -(unsigned & 1n))
}

function tryEncode(encode: IdSample['encodeKey'], json: string): Buffer[] {
  try {
    return encode === null ? [] : [encode(json)]
  } catch (error) {
    if (error instanceof PayloadError) return [] // the text is no key of this schema
    throw error
  }
}
