import { useInfiniteQuery } from '@tanstack/react-query'
import { useMemo, useState } from 'react'
import { z } from 'zod'
import { mergeCaveats } from '#contract/caveat'
import { AppError } from '#contract/errors'
import type { ScanInput } from '#contract/kafka/messages'
import { type DeadLetter, DeadLetterHeaders, type LetterProgress } from '#contract/kafka/recovery'
import { AUTOMATIC_FORMATS } from '#contract/payload-formats'
import { dropListenerWords, shortenClassName } from '#logic/records/stack-trace'
import { useClient } from '../../bridge/client-context.tsx'
import { connectionKey } from '../../bridge/contract-requests.ts'
import { useConnectionId } from '../../domain/connection/connection-context.tsx'
import { useDataVersion } from '../../domain/local-cluster/local-cluster-context.tsx'
import { HAS_RECORDS_META } from '../../domain/records/use-masking.ts'
import { readStored, writeStored } from '../../lib/local-store.ts'

/** Maximum number of responses that the page holds. */
const MAX_PAGES = 20
/** A quicker read shows no progress, which would only make the list jump. */
const PROGRESS_DELAY_MS = 700

const FIRST_PAGE: Pick<ScanInput, 'ranges' | 'topicId'> = {}

const StoredHeaders = z.object({ version: z.literal(1), names: DeadLetterHeaders })

/** The dead letters that have the same cause and original topic. */
export interface Cause extends Pick<DeadLetter, 'cause' | 'originalTopic' | 'message'> {
  readonly id: string
  readonly letters: readonly DeadLetter[]
  readonly unsentCount: number
  /** The letters whose message differs from `message` in more than its numbers. */
  readonly otherMessageCount: number
}

export type DeadLettersState = ReturnType<typeof useDeadLetters>

export function useDeadLetters(topic: string) {
  const client = useClient()
  const connectionId = useConnectionId()
  const dataVersion = useDataVersion()
  const storageKey = `deadLetterHeaders.${connectionId}.${topic}`
  const [headerNames, setHeaderNames] = useState(() =>
    readStored(storageKey, (value) => StoredHeaders.safeParse(value).data?.names ?? null),
  )
  const [progress, setProgress] = useState<LetterProgress | null>(null)
  const query = useInfiniteQuery({
    queryKey: [...connectionKey(connectionId), 'dead-letters', topic, headerNames, dataVersion],
    queryFn: async ({ pageParam, signal }) => {
      const input = { connectionId, topic, headerNames, opensEnvelopes: true, ...pageParam }
      setProgress(null)
      for await (const event of client.recovery.readDeadLetters(input, { signal })) {
        if (event.type === 'page') return event
        if (event.elapsedMs >= PROGRESS_DELAY_MS) setProgress(event)
      }
      throw new AppError('cancelled', 'Not all dead letters were read.')
    },
    initialPageParam: FIRST_PAGE,
    getNextPageParam: ({ rest, letters }) =>
      rest.length === 0 || letters.length === 0
        ? null
        : { ranges: rest, topicId: letters[0]?.topicId ?? null },
    retry: false,
    refetchOnWindowFocus: false,
    meta: HAS_RECORDS_META,
  })
  const pages = query.data?.pages
  const letters = useMemo(() => pages?.flatMap((page) => page.letters.map(withRootCause)) ?? [], [pages])
  return {
    query,
    progress: query.isFetching ? progress : null,
    letters,
    causes: useMemo(() => groupByCause(letters), [letters]),
    caveats: mergeCaveats(pages?.flatMap(({ caveats }) => caveats) ?? []),
    formats: pages?.[0]?.formats ?? AUTOMATIC_FORMATS,
    canLoadMore: (pages?.length ?? 0) < MAX_PAGES,
    headerNames,
    saveHeaderNames: (names: DeadLetterHeaders | null) => {
      setHeaderNames(names)
      writeStored(storageKey, names === null ? undefined : { version: 1, names })
    },
  }
}

/** The numbers and UUIDs in a message are usually ids and offsets. */
const withoutIds = (message: string | null) =>
  message?.replaceAll(/[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}|\d+/gi, '#')

export function groupByCause(letters: readonly DeadLetter[]): Cause[] {
  // Without a class, the message is the cause.
  const groups = Map.groupBy(letters, ({ cause, message, originalTopic }) =>
    JSON.stringify([cause ?? withoutIds(message), originalTopic]),
  )
  return [...groups]
    .map(([id, group]) => ({
      id,
      cause: group[0]?.cause ?? null,
      ...findUsualMessage(group),
      originalTopic: group[0]?.originalTopic ?? null,
      letters: group,
      unsentCount: group.filter(({ sent }) => sent === null).length,
    }))
    .sort((left, right) => right.letters.length - left.letters.length)
}

function findUsualMessage(letters: readonly DeadLetter[]): Pick<Cause, 'message' | 'otherMessageCount'> {
  const groups = [...Map.groupBy(letters, ({ message }) => withoutIds(message)).values()]
  const [usual = []] = groups.sort((left, right) => right.length - left.length)
  return { message: usual[0]?.message ?? null, otherMessageCount: letters.length - usual.length }
}

/** Returns the error as the page shows it: the root cause, or without a stack trace what the other headers say. */
function withRootCause(letter: DeadLetter): DeadLetter {
  const { rootCause, cause, message } = letter
  // Many exceptions have no message of their own.
  return {
    ...letter,
    cause: rootCause?.name ?? cause,
    message: rootCause?.message || (message && dropListenerWords(message)),
  }
}

export function shortenCause(cause: string | null): string {
  return cause === null ? 'Unknown cause' : shortenClassName(cause)
}
