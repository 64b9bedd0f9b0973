/** Reads the dead letters that a user wants to send back, and checks them. Each is checked, or counted as not checked. */
import { countOf } from '#broker/base'
import { approximate } from '#contract/caveat'
import { AppError } from '#contract/errors'
import type { SendBackPlan } from '#contract/kafka/recovery'
import type { SchemaDecoders } from '../../engines/decode/index.ts'
import { checkLetters, type RawLetter } from './check-letters.ts'
import { KeyWatch } from './key-watch.ts'
import { LetterFitter, type RestoredRecord } from './letter-fitter.ts'
import { readSources, withSource } from './read-sources.ts'
import { type InputOf, type RecoveryContext, scanLetters, toRecordBytes } from './recovery-context.ts'
import { positionKey } from './sent-store.ts'

type Input = InputOf<'planSendBack'>

const NO_BYTES = Buffer.alloc(0)

/** @throws AppError with code `refused` if the plan is for sending, and a letter does not fit its target. */
export async function planSendBack(
  context: RecoveryContext,
  input: Input,
  { signal, schemas }: { readonly signal: AbortSignal; readonly schemas: SchemaDecoders | null },
): Promise<{ readonly plan: SendBackPlan; readonly watch: KeyWatch }> {
  const { connectionId, headerNames, leavesOut } = input
  const client = context.access.client(connectionId)
  const fitter =
    input.isForSending === true ? await LetterFitter.open(input, { client, schemas, signal }) : null
  const keys = new Map<string, RestoredRecord>()
  let atMs = 0
  const unread = new Map(input.records.map((request) => [positionKey(request), request]))
  async function* readLetters(): AsyncGenerator<RawLetter> {
    for await (const event of scanLetters(context, input, signal)) {
      if (event.type !== 'records') continue
      const rows = event.records.filter(
        (row) => unread.has(positionKey(row)) && row.topicId === input.topicId,
      )
      const sources = await readSources(context, connectionId, rows)
      for (const row of rows) {
        const request = unread.get(positionKey(row))
        if (request === undefined || typeof sources.get(row) === 'string') continue
        unread.delete(positionKey(row))
        const letter = { ...request, ...toRecordBytes(withSource(row, sources)) }
        // Only the place of a value can be refused, and that needs nothing but its key.
        if (fitter !== null && letter.value !== null)
          keys.set(positionKey(letter), {
            ...fitter.restore(letter, { isEdited: input.isEdited === true }),
            value: NO_BYTES,
            headers: [],
          })
        yield letter
      }
    }
    signal.throwIfAborted()
    atMs = context.clock.nowMs()
  }
  const { watched, ...found } = await checkLetters(readLetters(), {
    client,
    schemas,
    headerNames,
    leavesOut,
    signal,
    readIsCompacted: (name) => readIsCompacted(context, { connectionId, name }, signal),
  })
  for (const letter of found.held)
    if (!input.allow?.includes(letter.allowance)) keys.delete(positionKey(letter))
  await fitter?.place([...keys.values()])
  const message = `Loupe could not read ${countOf(unread.size, 'letter')}, so it could not check them for newer records.`
  const caveats = [
    ...found.caveats,
    ...(fitter?.caveats ?? []),
    ...(unread.size === 0 ? [] : [approximate('unknown', message)]),
  ]
  const search = watched.length === 0 ? null : { topics: watched.map(({ topic }) => topic), atMs }
  return { plan: { ...found, search, caveats }, watch: new KeyWatch(watched, found.held) }
}

/** Returns null if the configs cannot be read. */
async function readIsCompacted(
  { services }: RecoveryContext,
  topic: Pick<Input, 'connectionId'> & { readonly name: string },
  signal: AbortSignal,
): Promise<boolean | null> {
  try {
    const configs = await services.topics.configs(topic, { signal })
    return configs.find(({ name }) => name === 'cleanup.policy')?.value?.includes('compact') ?? null
  } catch (error) {
    if (error instanceof AppError && !signal.aborted) return null
    throw error
  }
}
