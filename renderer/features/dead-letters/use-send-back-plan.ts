import { useDebouncedValue } from '@mantine/hooks'
import { useQuery } from '@tanstack/react-query'
import { useId, useMemo } from 'react'
import { approximate } from '#contract/caveat'
import { listChoices } from '#contract/errors'
import type { DeadLetter, DeadLetterHeaders, FollowedLetter } from '#contract/kafka/recovery'
import type { Allowance, PartitionerChoice } from '#contract/types/write-plan'
import { TopicName } from '#contract/values'
import { useClient } from '../../bridge/client-context.tsx'
import { useConnectionId } from '../../domain/connection/connection-context.tsx'
import { errorMessage } from '../../domain/requests/describe-error.tsx'

export const TYPING_PAUSE_MS = 400

/** What the user has chosen after a refusal. */
export interface WriteChoices {
  readonly allow?: Allowance[]
  readonly partitioner?: PartitionerChoice
}

interface PlanRequest {
  readonly topic: string
  readonly letters: readonly DeadLetter[]
  readonly headerNames: DeadLetterHeaders | null
  /** Empty for the original topic of each letter. */
  readonly otherTopic: string
  readonly isEnabled: boolean
  /** Another number asks again. */
  readonly revision: number
  readonly isForSending: boolean
  readonly isEdited?: boolean
  readonly choices?: WriteChoices
}

/** The newer record of a letter's key. */
export type NewerRecord = FollowedLetter['newer'] & { readonly isOutdated: boolean }

/** Asks for the newer records of all waiting letters of the list, again whenever the list was read. */
export function useListPlan({
  topic,
  letters,
  headerNames,
  readAtMs,
}: Pick<PlanRequest, 'topic' | 'letters' | 'headerNames'> & { readonly readAtMs: number }) {
  const waiting = useMemo(
    () =>
      letters.filter(
        ({ sent, originalTopic }) => sent === null && TopicName.safeParse(originalTopic).success,
      ),
    [letters],
  )
  return useSendBackPlan({
    topic,
    letters: waiting,
    headerNames,
    otherTopic: '',
    isEnabled: waiting.length > 0,
    revision: readAtMs,
    isForSending: false,
  })
}

/** Asks once for each dialog, target and revision, so that the answer does not change under the user. */
export function useSendBackPlan({
  topic,
  letters,
  headerNames,
  otherTopic,
  isEnabled,
  revision,
  isForSending,
  isEdited,
  choices,
}: PlanRequest) {
  const client = useClient()
  const connectionId = useConnectionId()
  const [target] = useDebouncedValue(otherTopic, TYPING_PAUSE_MS)
  const { data, error, isPending } = useQuery({
    queryKey: ['planSendBack', useId(), otherTopic, revision, choices],
    queryFn: ({ signal }) => {
      const records = letters.map(({ partition, offset, originalTopic }) => ({
        partition,
        offset,
        targetTopic: otherTopic || (originalTopic ?? ''),
      }))
      const topicId = letters[0]?.topicId ?? null
      return client.recovery.planSendBack(
        { connectionId, topic, topicId, headerNames, records, isForSending, isEdited, ...choices },
        { signal },
      )
    },
    enabled: isEnabled && target === otherTopic,
    staleTime: Number.POSITIVE_INFINITY,
    gcTime: 0,
    retry: false,
  })
  const newerOf = useMemo(() => {
    const toEntries = (list: readonly FollowedLetter[], isOutdated: boolean) =>
      list.map((letter): [string, NewerRecord] => [placeOf(letter), { ...letter.newer, isOutdated }])
    const records = new Map([
      ...toEntries(data?.outdated ?? [], true),
      ...toEntries(data?.followed ?? [], false),
    ])
    return (letter: DeadLetter) => records.get(placeOf(letter))
  }, [data])
  const unchecked = useMemo(() => new Set(data?.unchecked.map(placeOf)), [data])
  const held = useMemo(() => new Map(data?.held.map((letter) => [placeOf(letter), letter.allowance])), [data])
  const sentBefore = useMemo(() => new Set(data?.sentBefore?.map(placeOf)), [data])
  const refusal = listChoices(error).length > 0 ? error : null
  return {
    isPending,
    refusal,
    /** Returns the allowance without which the service leaves the letter out. */
    allowanceOf: (letter: DeadLetter) => held.get(placeOf(letter)),
    /** The list can be older than a sending by another window. */
    wasSent: (letter: DeadLetter) => letter.sent !== null || sentBefore.has(placeOf(letter)),
    id: data?.id,
    search: data?.search ?? null,
    isUnchecked: (letter: DeadLetter) => unchecked.has(placeOf(letter)),
    outdatedCount: data?.outdated.length ?? 0,
    followedCount: data?.followed.length ?? 0,
    newerOf,
    caveats:
      error === refusal
        ? (data?.caveats ?? [])
        : [
            approximate(
              'unknown',
              `Loupe could not check whether these keys have newer records. ${errorMessage(error)}`,
            ),
          ],
  }
}

function placeOf({ partition, offset }: Pick<DeadLetter, 'partition' | 'offset'>): string {
  return `${partition}:${offset}`
}
