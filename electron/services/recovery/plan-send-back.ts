/**
 * Finds the dead letters that would put an old state over a newer one. That can happen where a record is the state of its key: in
 * a compacted topic, and with change events. Each such letter is current, outdated, or counted as not checked.
 */
import { KafkaError } from '#broker'
import { countOf } from '#broker/base/count-of'
import { groupBy } from '#broker/base/group-by'
import { describeError } from '#broker/base/logger'
import { ValueView } from '#broker/base/paths/value-view'
import { openEnvelope, readOperation } from '#broker/base/paths/wrappers'
import { approximate, type Caveat } from '#contract/caveat'
import { AppError } from '#contract/errors'
import { KeyIdentities } from '../shared/payloads/key-identity.ts'
import type { SchemaDecoders } from '../shared/payloads/schema-decoders.ts'
import { digestValue, type KeyHistory, StoredKeys } from '../shared/payloads/stored-keys.ts'
import type { HeaderRow } from '../shared/records/header-rows.ts'
import { restoreOriginal } from './dead-letter-headers.ts'
import { readSources, withSource } from './read-sources.ts'
import { type InputOf, type RecoveryContext, scanLetters, toBytes } from './recovery-context.ts'
import { positionKey } from './sent-store.ts'

type Input = InputOf<'planSendBack'>
type Request = Input['records'][number]

interface Call {
  readonly signal: AbortSignal
  readonly schemas: SchemaDecoders | null
}

interface Letter extends Request {
  readonly key: Buffer
  readonly valueDigest: string | null
  readonly timestampMs: number
  readonly isChangeEvent: boolean
  /** True if the headers name another topic than the target. */
  readonly isForeign: boolean
  /** Its place in the target, if the headers name it. */
  readonly origin: { readonly partition: number; readonly offset: number } | null
}

/** Debezium names the schema of a key like this, also if a transform has flattened the event. */
const CHANGE_KEY_NAME = /^[^.]+\.[^.]+(?:\.[^.]+)+\.Key$/

export async function planSendBack(context: RecoveryContext, input: Input, call: Call) {
  const identities = new KeyIdentities(call.schemas)
  const letters = await readLetters(context, input, { identities, signal: call.signal })
  const outdated: Pick<Request, 'partition' | 'offset'>[] = []
  const caveats: Caveat[] = []
  for (const [topic, all] of groupBy(letters, ({ targetTopic }) => targetTopic)) {
    const { connectionId } = input
    const isCompacted = await readIsCompacted(context, { connectionId, name: topic }, call)
    // Without the registry, any letter can be a change event.
    const checked = all.filter(
      (letter) => isCompacted !== false || letter.isChangeEvent || identities.problem !== null,
    )
    if (checked.length === 0) continue
    const { verdicts, reason } = await judgeLetters(context, { connectionId, topic, letters: checked }, call)
    const overtaken = checked.filter((_, index) => verdicts[index] === 'outdated')
    const stale = overtaken.filter((letter) => isCompacted === true || letter.isChangeEvent)
    const unknownCount = verdicts.filter((verdict) => verdict === 'unknown').length
    const doubtCount = overtaken.length - stale.length
    for (const { partition, offset } of stale) outdated.push({ partition, offset })
    if (stale.length > 0)
      caveats.push(
        approximate(
          'risk',
          `The key of ${countOf(stale.length, 'letter')} has a newer record in ${topic}. Sending an outdated letter back overwrites the newer state in every table and sink.`,
        ),
      )
    if (unknownCount > 0)
      caveats.push(
        approximate(
          'unknown',
          `Loupe could not check whether the key of ${countOf(unknownCount, 'letter')} has a newer record in ${topic}. ${reason}`,
        ),
      )
    if (doubtCount > 0)
      caveats.push(
        approximate(
          'unknown',
          `The key of ${countOf(doubtCount, 'letter')} has a newer record in ${topic}. Loupe could not check whether ${isCompacted === null ? 'the topic is compacted' : 'they are change events'}, in which case sending overwrites the newer state.`,
        ),
      )
  }
  return { outdated, caveats }
}

/** Returns null if the configs cannot be read. */
async function readIsCompacted(
  { services }: RecoveryContext,
  topic: Pick<Input, 'connectionId'> & { readonly name: string },
  { signal }: Call,
): Promise<boolean | null> {
  try {
    const configs = await services.topics.configs(topic, { signal })
    return configs.find(({ name }) => name === 'cleanup.policy')?.value?.includes('compact') ?? null
  } catch (error) {
    if (error instanceof AppError && !signal.aborted) return null
    throw error
  }
}

/** Leaves out the letters without a key, and those that cannot be read, which `sendBack` reports. */
async function readLetters(
  context: RecoveryContext,
  input: Input,
  { identities, signal }: { readonly identities: KeyIdentities; readonly signal: AbortSignal },
): Promise<Letter[]> {
  const requests = new Map(input.records.map((request) => [positionKey(request), request]))
  const letters: Letter[] = []
  const add = async (row: HeaderRow, request: Request) => {
    const headers = row.headers.map(({ key, value }) => ({ key, value: toBytes(value) }))
    const { topic, partition, namedOffset, isKeyless, timestampMs } = restoreOriginal(
      headers,
      input.headerNames,
    )
    const [key, value] = [toBytes(row.key), toBytes(row.value)]
    if (key === null || isKeyless) return
    for (const bytes of [key, value]) if (bytes !== null) await identities.load(bytes)
    const hasOrigin = topic === request.targetTopic && partition !== null && namedOffset !== null
    letters.push({
      ...request,
      key,
      valueDigest: digestValue(value),
      timestampMs: Number(timestampMs ?? row.timestampMs),
      isChangeEvent: isChangeEvent({ key, value }, identities),
      isForeign: topic !== null && topic !== request.targetTopic,
      origin: hasOrigin ? { partition: Number(partition), offset: Number(namedOffset) } : null,
    })
  }
  for await (const event of scanLetters(context, input, signal)) {
    if (event.type !== 'records') continue
    const rows = event.records.filter(
      (row) => requests.has(positionKey(row)) && row.topicId === input.topicId,
    )
    const sources = await readSources(context, input.connectionId, rows)
    for (const row of rows) {
      const request = requests.get(positionKey(row))
      if (request !== undefined && typeof sources.get(row) !== 'string')
        await add(withSource(row, sources), request)
    }
  }
  signal.throwIfAborted()
  return letters
}

/** A letter without a value counts too, because a tombstone deletes a row in a sink. */
function isChangeEvent(
  { key, value }: { readonly key: Buffer; readonly value: Buffer | null },
  identities: KeyIdentities,
): boolean {
  if (value === null) return true
  const event = ValueView.open(openEnvelope(identities.decode(value)?.text ?? ''))
  if (readOperation(event.document, event.children) !== undefined) return true
  if (event.children.some(({ name }) => name === '__op' || name === '__deleted')) return true
  const { text = '', typeName = '' } = identities.decode(key) ?? {}
  const [schemaName] = ValueView.open(text).find(['schema', 'name'], { isCaseSensitive: true })
  return CHANGE_KEY_NAME.test(schemaName?.text ?? typeName)
}

async function judgeLetters(
  { access }: RecoveryContext,
  {
    connectionId,
    topic,
    letters,
  }: Pick<Input, 'connectionId' | 'topic'> & { readonly letters: readonly Letter[] },
  { signal, schemas }: Call,
) {
  const stored = new StoredKeys({ client: access.client(connectionId), topic, schemas })
  try {
    const lookUp = await stored.find(
      letters.map(({ key }) => key),
      { signal },
    )
    const reason =
      stored.identities.problem ??
      (stored.hasFailed
        ? 'The topic could not be read, or not in time.'
        : `The original is not among the newest ${countOf(stored.readCount, 'record')}.`)
    return { verdicts: letters.map((letter) => judge(letter, lookUp(letter.key))), reason }
  } catch (error) {
    if (signal.aborted || !(error instanceof AppError || error instanceof KafkaError)) throw error
    return { verdicts: letters.map(() => 'unknown' as const), reason: describeError(error) }
  }
}

function judge(letter: Letter, { places, isCertain }: KeyHistory): 'current' | 'outdated' | 'unknown' {
  const [newest] = places
  const { origin, isForeign } = letter
  // If the original is gone, so can be a later tombstone.
  if (newest === undefined) return isCertain && origin === null ? 'current' : 'unknown'
  const isOriginal = newest.partition === origin?.partition && newest.offset === origin.offset
  // A converter can write the letter with other bytes than the original has.
  const isSame = isOriginal || newest.valueDigest === letter.valueDigest
  // The original was in this topic, so any other last record of its key came after it.
  if (!isSame && (!isForeign || newest.timestampMs >= letter.timestampMs)) return 'outdated'
  return isCertain ? 'current' : 'unknown'
}
