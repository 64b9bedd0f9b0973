/**
 * Looks for a newer record of every dead letter that has a key. Where a record is the state of its key, as in a compacted topic
 * and with change events, such a letter is outdated. Elsewhere newer records can be normal, so it is only named.
 */
import { type KafkaClient, KafkaError } from '#broker'
import { countOf } from '#broker/base/count-of'
import { groupBy } from '#broker/base/group-by'
import { describeError } from '#broker/base/logger'
import { openEnvelope } from '#broker/base/paths/wrappers'
import { readSchemaFrame } from '#broker/serde/schema-frame'
import { advice, approximate, type Caveat } from '#contract/caveat'
import { AppError } from '#contract/errors'
import type { DeadLetterHeaders, FollowedLetter, SendBackPlan } from '#contract/recovery'
import { KeyIdentities } from '../shared/payloads/key-identity.ts'
import type { SchemaDecoders } from '../shared/payloads/schema-decoders.ts'
import { digestValue, SEARCH_LIMITS, type SearchLimits, StoredKeys } from '../shared/payloads/stored-keys.ts'
import { inParallel } from '../shared/runtime/in-parallel.ts'
import { asSentence, formatNames } from '../shared/runtime/sentence.ts'
import { hasPlaceholder, readChange } from './change-event.ts'
import { restoreOriginal } from './dead-letter-headers.ts'
import { type JudgedLetter, type Judgement, judgeLetter } from './judge-letter.ts'

/** Each search keeps the keys that it has read in memory. */
const MAX_PARALLEL_TOPICS = 3

/** A letter with its place in the dead letter topic. */
export interface RawLetter {
  readonly partition: number
  readonly offset: number
  readonly targetTopic: string
  readonly timestampMs: number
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
}

/** Whether a letter is the state of its key. */
type Meaning = 'state' | 'event' | 'unknown'

interface Letter extends JudgedLetter, Pick<RawLetter, 'partition' | 'offset' | 'targetTopic' | 'key'> {
  readonly meaning: Meaning
}

type Finding = Pick<Letter, 'partition' | 'offset' | 'targetTopic' | 'meaning'> & Judgement

export async function checkLetters(
  rawLetters: AsyncIterable<RawLetter> | Iterable<RawLetter>,
  check: Check,
): Promise<SendBackPlan> {
  const { maxSchemas } = { ...SEARCH_LIMITS, ...check.limits }
  const [keys, values] = [
    new KeyIdentities(check.schemas, maxSchemas),
    new KeyIdentities(check.schemas, maxSchemas),
  ]
  const letters: Letter[] = []
  for await (const raw of rawLetters) letters.push(await readLetter(raw, { ...check, keys, values }))
  const keyed = letters.flatMap(({ key, ...letter }) => (key === null ? [] : { ...letter, key }))
  const topics = [...groupBy(keyed, ({ targetTopic }) => targetTopic)]
  const findings = (
    await inParallel(topics, MAX_PARALLEL_TOPICS, (topic) => checkTopic(...topic, check))
  ).flat()
  const listFollowed = (isOutdated: boolean) =>
    findings.flatMap((finding): FollowedLetter[] => {
      if (finding.type !== 'followed' || (finding.meaning === 'state') !== isOutdated) return []
      const { partition, offset, targetTopic: topic, newer: record, doubt } = finding
      const newer = {
        topic,
        partition: record.partition,
        offset: record.offset,
        isTombstone: record.valueDigest === null,
      }
      return [{ partition, offset, newer, mayBeNeeded: doubt !== null }]
    })
  const keylessCount = letters.filter(({ key, meaning }) => key === null && meaning === 'state').length
  const keyless = `Without a key, ${countOf(keylessCount, 'change event')} cannot be checked for a newer state of the row.`
  return {
    outdated: listFollowed(true),
    followed: listFollowed(false),
    unchecked: findings.filter(isUnchecked).map(({ partition, offset }) => ({ partition, offset })),
    caveats: [...describeFindings(findings), ...(keylessCount > 0 ? [advice(keyless, 'unknown')] : [])],
  }
}

async function readLetter(
  { value, headers, ...raw }: RawLetter,
  { headerNames, schemas, keys, values }: Check & Readonly<Record<'keys' | 'values', KeyIdentities>>,
): Promise<Letter> {
  const original = restoreOriginal(headers, headerNames)
  const { topic, partition, namedOffset } = original
  const key = original.isKeyless ? null : raw.key
  let isDecoded = true
  const decode = async (bytes: Buffer | null, identities: KeyIdentities) => {
    if (bytes === null) return null
    await identities.load(bytes)
    const decoded = identities.decode(bytes)
    isDecoded &&= decoded.isComplete
    return decoded.isComplete ? decoded.value : decoded.partial
  }
  const valueText = (await decode(value, values))?.text ?? ''
  const isValueDecoded = isDecoded && !(schemas === null && value !== null && readSchemaFrame(value) !== null)
  const change = readChange({ key: await decode(key, keys), valueText, headers })
  // A tombstone deletes a row in a sink.
  const isState = change !== null || (key !== null && value === null)
  const hasOrigin = topic === raw.targetTopic && partition !== null && namedOffset !== null
  return {
    ...raw,
    key,
    valueDigest: digestValue(value),
    timestampMs: Number(original.timestampMs ?? raw.timestampMs),
    meaning: isState ? 'state' : isDecoded && isValueDecoded ? 'event' : 'unknown',
    // On Java, a flattened deletion can be Connect's envelope around null.
    isDeletion:
      change === 'deletion' || openEnvelope(valueText) === 'null' || (isValueDecoded ? false : null),
    isForeign: topic !== null && topic !== raw.targetTopic,
    origin: hasOrigin ? { partition: Number(partition), offset: Number(namedOffset) } : null,
  }
}

async function checkTopic(
  topic: string,
  letters: readonly (Letter & { readonly key: Buffer })[],
  { client, schemas, limits, signal, readIsCompacted }: Check,
): Promise<Finding[]> {
  const isCompacted = await readIsCompacted(topic)
  const judge = await new StoredKeys({ client, topic, schemas, limits, isPartial: hasPlaceholder })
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
  return letters.map((letter) => {
    const { partition, offset, meaning } = letter
    const ofTopic = isCompacted === null ? 'unknown' : isCompacted ? 'state' : meaning
    return {
      partition,
      offset,
      targetTopic: topic,
      meaning: meaning === 'state' ? meaning : ofTopic,
      ...judge(letter),
    }
  })
}

/** Retention deletes the originals of events, and that is no news. */
function isUnchecked({ type, meaning }: Finding): boolean {
  return type === 'unknown' || (type === 'gone' && meaning !== 'event')
}

/** Returns one caveat for each kind of finding, however many topics have it. */
function describeFindings(findings: readonly Finding[]): Caveat[] {
  const describe = (select: (finding: Finding) => boolean, toCaveat: (names: Names) => Caveat) => {
    const selected = findings.filter(select)
    return selected.length === 0 ? [] : [toCaveat(nameLetters(selected))]
  }
  const isFollowed = (meaning: Meaning) => (finding: Finding) =>
    finding.type === 'followed' && finding.meaning === meaning
  const hasNewer = ({ count, topics, places }: Names) =>
    `The key of ${count} has a newer record in ${topics} (${places}).`
  const unchecked = ({ count, topics, places, gap }: Names) =>
    `Loupe could not check whether the key of ${count} has a newer record in ${topics} (${places}). ${gap}`
  return [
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
          `The newer record of ${count} has only a placeholder for a large value (${places}). Without the letter, a sink can lack that value. Take a snapshot of these rows.`,
        ),
    ),
    ...describe(
      (finding) => finding.type === 'followed' && finding.doubt === 'deletion',
      ({ count, places }) =>
        approximate(
          'unknown',
          `Loupe could not check whether the tombstone after ${count} belongs to it, because it lacks the schema (${places}). A deletion is not outdated by its own tombstone.`,
        ),
    ),
    ...describe(isFollowed('unknown'), (names) =>
      approximate(
        'unknown',
        `${hasNewer(names)} Loupe could not check whether they are change events or the topic is compacted, in which case sending overwrites the newer state.`,
      ),
    ),
    ...describe(
      (finding) => isUnchecked(finding) && finding.meaning !== 'event',
      (names) => approximate('unknown', unchecked(names)),
    ),
    ...describe(isFollowed('event'), (names) =>
      advice(
        `${hasNewer(names)} That is normal for events. If a record is the state of its key, sending overwrites the newer state.`,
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
    topics: formatNames(findings.map(({ targetTopic }) => targetTopic)),
    places: `${findings.length === 1 ? 'letter' : 'letters'} ${places}`,
    gap: first?.type === 'unknown' ? first.gap : 'The topic no longer has the original.',
  }
}
