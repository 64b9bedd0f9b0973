/**
 * Looks for a newer record of every dead letter that has a key, in its target and in the topic that it came from. Where a record
 * is the state of its key, as in a compacted topic and with change events, such a letter is outdated. Elsewhere newer records can
 * be normal, so the letter is only named.
 */

import { countOf, describeError } from '#broker/base'
import type { KafkaClient } from '#broker/client'
import { asSentence, formatNames, openEnvelope } from '#broker/data'
import { type Int64, KafkaError, readSchemaFrame } from '#broker/protocol'
import { advice, approximate, type Caveat } from '#contract/caveat'
import { AppError } from '#contract/errors'
import type { DeadLetterHeaders, FollowedLetter, SendBackPlan } from '#contract/kafka/recovery'
import { TopicName } from '#contract/values'
import type { SchemaDecoders } from '../../engines/decode/index.ts'
import {
  digestValue,
  KeyIdentities,
  SEARCH_LIMITS,
  type SearchLimits,
  StoredKeys,
} from '../../engines/write/index.ts'
import { inParallel } from '../../runtime/in-parallel.ts'
import { hasPlaceholder, readChange } from './change-event.ts'
import { restoreOriginal } from './dead-letter-headers.ts'
import { type JudgedLetter, type Judgement, judgeLetter } from './judge-letter.ts'
import { MAX_PARALLEL_TOPICS, type WatchedTopic } from './key-watch.ts'
import { positionKey } from './sent-store.ts'

/** A letter with its place in the dead letter topic. */
export interface RawLetter {
  readonly partition: number
  readonly offset: number
  readonly targetTopic: string
  readonly timestampMs: Int64
  readonly key: Buffer | null
  readonly value: Buffer | null
  readonly headers: readonly { readonly key: string; readonly value: Buffer | null }[]
}

interface Check {
  readonly client: KafkaClient
  readonly schemas: SchemaDecoders | null
  readonly headerNames: DeadLetterHeaders | null
  /** Returns null if the configs cannot be read. */
  readonly readIsCompacted: (topic: string) => Promise<boolean | null>
  readonly signal: AbortSignal
  readonly limits?: Partial<SearchLimits>
  /** The letters that will not be sent. */
  readonly leavesOut?: readonly ('outdated' | 'followed')[] | undefined
}

/** Whether a letter is the state of its key. */
type Meaning = 'state' | 'event' | 'unknown'

/** A letter, as one of the searched topics sees it. */
interface Letter extends JudgedLetter, Pick<RawLetter, 'partition' | 'offset' | 'key'> {
  readonly topic: string
  readonly meaning: Meaning
}

type Finding = Letter & { readonly key: Buffer } & Judgement

/** The lists of a plan, and what a `KeyWatch` needs to continue its search. */
type Findings = Omit<SendBackPlan, 'search'> & { readonly watched: readonly WatchedTopic[] }

export async function checkLetters(
  rawLetters: AsyncIterable<RawLetter> | Iterable<RawLetter>,
  check: Check,
): Promise<Findings> {
  const { maxSchemas } = { ...SEARCH_LIMITS, ...check.limits }
  // The readers of its target decide what the ids of a letter mean.
  const identities = new Map<string, Readonly<Record<'keys' | 'values', KeyIdentities>>>()
  const openIdentities = (topic: string) => {
    const open = () => new KeyIdentities(check.schemas, maxSchemas, topic)
    return { keys: open(), values: open() }
  }
  const views: Letter[][] = []
  for await (const raw of rawLetters)
    views.push(
      await readLetter(raw, { ...check, ...identities.getOrInsertComputed(raw.targetTopic, openIdentities) }),
    )
  const keyed = views.flat().flatMap(({ key, ...letter }) => (key === null ? [] : { ...letter, key }))
  const topics = [...Map.groupBy(keyed, ({ topic }) => topic)]
  const searches = await inParallel(topics, MAX_PARALLEL_TOPICS, (topic) => checkTopic(...topic, check))
  const findingsByLetter = Map.groupBy(
    searches.flatMap((search) => search.findings),
    positionKey,
  )
  const findings = [...findingsByLetter.values()].flatMap((group) =>
    group.toSorted((left, right) => rank(right) - rank(left)).slice(0, 1),
  )
  const planned = new Map(findings.map((finding) => [positionKey(finding), classify(finding)]))
  const watched = searches.flatMap(({ topic, ends, findings: ofTopic }) => {
    const letters = ofTopic.map(({ partition, offset, key, valueDigest, isDeletion, meaning }) => ({
      partition,
      offset,
      key,
      valueDigest,
      isDeletion,
      isState: meaning === 'state',
      planned: planned.get(positionKey({ partition, offset })) ?? null,
    }))
    return ends === null ? [] : { topic, ends, letters }
  })
  const listFollowed = (isOutdated: boolean) =>
    findings.flatMap((finding): FollowedLetter[] => {
      if (finding.type !== 'followed' || (finding.meaning === 'state') !== isOutdated) return []
      const { partition, offset, topic, newer: record, doubt } = finding
      const newer = {
        topic,
        partition: record.partition,
        offset: record.offset,
        isTombstone: record.valueDigest === null,
      }
      return [{ partition, offset, newer, mayBeNeeded: doubt !== null }]
    })
  const keylessStates = views.flatMap(([letter]) =>
    letter?.key === null && letter.meaning === 'state' ? letter : [],
  )
  const keylessCount = keylessStates.length
  const held = [...findingsByLetter.values()].flatMap(findHold)
  const keyless = `Without a key, ${countOf(keylessCount, 'change event')} cannot be checked for a newer state of the row.`
  return {
    outdated: listFollowed(true),
    followed: listFollowed(false),
    unchecked: findings.filter(isUnchecked).map(({ partition, offset }) => ({ partition, offset })),
    held: [
      ...held,
      ...keylessStates.map(
        ({ partition, offset }) => ({ partition, offset, allowance: 'unchecked' }) as const,
      ),
    ],
    watched,
    caveats: [
      ...describeFindings(findings, check.leavesOut ?? []),
      ...(keylessCount > 0 ? [advice(keyless, 'unknown')] : []),
    ],
  }
}

/** Takes the findings of one letter. A letter that can be the state of its key is sent only if it is known to be current. */
function findHold(findings: readonly Finding[]): SendBackPlan['held'] {
  const outdated = findings.find((finding) => classify(finding) === 'outdated')
  const doubtful = findings.find(({ type, meaning }) => type !== 'current' && meaning !== 'event')
  const finding = outdated ?? doubtful
  if (finding === undefined) return []
  return [
    { partition: finding.partition, offset: finding.offset, allowance: outdated ? 'outdated' : 'unchecked' },
  ]
}

function classify({ type, meaning }: Finding): 'outdated' | 'followed' | null {
  if (type !== 'followed') return null
  return meaning === 'state' ? 'outdated' : 'followed'
}

/** Of the findings in two topics, the plan shows the one with the higher rank. */
function rank(finding: Finding): number {
  const kind = classify(finding)
  return kind === null ? Number(isUnchecked(finding)) : kind === 'outdated' ? 3 : 2
}

/** Returns the letter once for each topic to search. */
async function readLetter(
  { value, headers, targetTopic, ...raw }: RawLetter,
  { headerNames, schemas, keys, values }: Check & Readonly<Record<'keys' | 'values', KeyIdentities>>,
): Promise<Letter[]> {
  const original = restoreOriginal(headers, headerNames)
  const { partition, namedOffset } = original
  const ownName = headers.find((header) => headerNames?.topic && header.key === headerNames.topic)
  const sourceTopic = ownName?.value?.toString() ?? original.topic
  const key = original.isKeyless ? null : raw.key
  let isDecoded = true
  const decode = async (bytes: Buffer | null, identities: KeyIdentities) => {
    if (bytes === null) return null
    await identities.load(bytes)
    const decoded = identities.decode(bytes)
    isDecoded &&= decoded.caveats.length === 0
    return decoded.value
  }
  const valueText = (await decode(value, values))?.text ?? ''
  const isValueDecoded = isDecoded && !(schemas === null && value !== null && readSchemaFrame(value) !== null)
  const change = readChange({ key: await decode(key, keys), valueText, headers })
  // A tombstone deletes a row in a sink.
  const isState = change !== null || (key !== null && value === null)
  const hasOrigin = partition !== null && namedOffset !== null
  const valueDigest = digestValue(value)
  return [...new Set([targetTopic, TopicName.safeParse(sourceTopic).data ?? targetTopic])].map((topic) => ({
    ...raw,
    topic,
    key,
    valueDigest,
    timestampMs: Number(original.timestampMs ?? raw.timestampMs),
    meaning: isState ? 'state' : isDecoded && isValueDecoded ? 'event' : 'unknown',
    // On Java, a flattened deletion can be Connect's envelope around null.
    isDeletion:
      change === 'deletion' || openEnvelope(valueText) === 'null' || (isValueDecoded ? false : null),
    isForeign: sourceTopic !== null && sourceTopic !== topic,
    origin:
      hasOrigin && topic === original.topic
        ? { partition: Number(partition), offset: Number(namedOffset) }
        : null,
  }))
}

async function checkTopic(
  topic: string,
  letters: readonly (Letter & { readonly key: Buffer })[],
  { client, schemas, limits, signal, readIsCompacted }: Check,
) {
  const isCompacted = await readIsCompacted(topic)
  const storedKeys = new StoredKeys({ client, topic, schemas, limits, isPartial: hasPlaceholder })
  const judge = await storedKeys
    .find(
      letters.map(({ key }) => key),
      { signal, goal: 'newest' },
    )
    .then(
      (lookUp) => (letter: (typeof letters)[number]) => judgeLetter(letter, lookUp(letter.key)),
      (error: unknown) => {
        if (signal.aborted || !(error instanceof AppError || error instanceof KafkaError)) throw error
        return (): Judgement => ({ type: 'unknown', gap: asSentence(describeError(error)) })
      },
    )
  const findings = letters.map((letter): Finding => {
    const { meaning } = letter
    const ofTopic = isCompacted === null ? 'unknown' : isCompacted ? 'state' : meaning
    return { ...letter, meaning: meaning === 'state' ? meaning : ofTopic, ...judge(letter) }
  })
  return { topic, findings, ends: storedKeys.ends }
}

/** Retention deletes the originals of events, and that is no news. */
function isUnchecked({ type, meaning }: Finding): boolean {
  return type === 'unknown' || (type === 'gone' && meaning !== 'event')
}

/** Returns one caveat for each kind of finding, however many topics have it. */
function describeFindings(
  findings: readonly Finding[],
  leavesOut: NonNullable<Check['leavesOut']>,
): Caveat[] {
  const describe = (select: (finding: Finding) => boolean, toCaveat: (names: Names) => Caveat) => {
    const selected = findings.filter(select)
    return selected.length === 0 ? [] : [toCaveat(nameLetters(selected))]
  }
  const isLeftOut = (finding: Finding) => leavesOut.some((kind) => kind === classify(finding))
  const isFollowed = (meaning: Meaning) => (finding: Finding) =>
    finding.type === 'followed' && finding.meaning === meaning && !isLeftOut(finding)
  const hasNewer = ({ count, topics, places }: Names) =>
    `The key of ${count} has a newer record in ${topics} (${places}).`
  const unchecked = ({ count, topics, places, gap }: Names) =>
    `Loupe could not check whether the key of ${count} has a newer record in ${topics} (${places}). ${gap}`
  return [
    ...describe(isLeftOut, (names) => advice(hasNewer(names))),
    ...describe(isFollowed('state'), (names) =>
      approximate(
        'risk',
        `${hasNewer(names)} Sending an outdated letter back overwrites the newer state in every table and sink.`,
      ),
    ),
    ...describe(
      (finding) => finding.type === 'followed' && finding.doubt === 'large-value',
      ({ count, places }) =>
        approximate(
          'unknown',
          `The newer record of ${count} contains only a placeholder for a large value (${places}). Without the letter, a sink may be missing that value. Take a snapshot of these rows.`,
        ),
    ),
    ...describe(
      (finding) => finding.type === 'followed' && finding.doubt === 'deletion',
      ({ count, places }) =>
        approximate(
          'unknown',
          `Loupe could not check whether the tombstone after ${count} belongs to it, because the schema is not available (${places}). A deletion is not outdated by its own tombstone.`,
        ),
    ),
    ...describe(isFollowed('unknown'), (names) =>
      approximate(
        'unknown',
        `${hasNewer(names)} Loupe could not check whether they are change events or the topic is compacted, in which case sending the letters overwrites the newer state.`,
      ),
    ),
    ...describe(
      (finding) => isUnchecked(finding) && finding.meaning !== 'event',
      (names) => approximate('unknown', unchecked(names)),
    ),
    ...describe(isFollowed('event'), (names) =>
      advice(
        `${hasNewer(names)} That is normal for events. If a record represents the state of its key, sending the letter overwrites the newer state.`,
      ),
    ),
    ...describe(
      (finding) => isUnchecked(finding) && finding.meaning === 'event',
      (names) => advice(unchecked(names), 'unknown'),
    ),
  ]
}

type Names = ReturnType<typeof nameLetters>

function nameLetters(findings: readonly Finding[]) {
  const [first] = findings
  const places = formatNames(findings.map(({ partition, offset }) => `${partition}:${offset}`))
  return {
    count: countOf(findings.length, 'letter'),
    topics: formatNames(findings.map(({ topic }) => topic)),
    places: `${findings.length === 1 ? 'letter' : 'letters'} ${places}`,
    gap: first?.type === 'unknown' ? first.gap : 'The topic no longer contains the original record.',
  }
}
