import { useDebouncedValue } from '@mantine/hooks'
import { useQuery } from '@tanstack/react-query'
import { useId, useMemo } from 'react'
import { approximate } from '#contract/caveat'
import type { DeadLetter, DeadLetterHeaders } from '#contract/recovery'
import { useClient } from '../../bridge/client-context.tsx'
import { useConnectionId } from '../../domain/connection/connection-context.tsx'
import { errorMessage } from '../../domain/requests/describe-error.tsx'

const TYPING_PAUSE_MS = 400

interface PlanRequest {
  readonly topic: string
  readonly letters: readonly DeadLetter[]
  readonly headerNames: DeadLetterHeaders | null
  /** Empty for the original topic of each letter. */
  readonly otherTopic: string
  readonly isEnabled: boolean
}

/** Asks which letters are outdated, once for each dialog and target, so that the answer does not change under the user. */
export function useSendBackPlan({ topic, letters, headerNames, otherTopic, isEnabled }: PlanRequest) {
  const client = useClient()
  const connectionId = useConnectionId()
  const [target] = useDebouncedValue(otherTopic, TYPING_PAUSE_MS)
  const { data, error, isPending } = useQuery({
    queryKey: ['planSendBack', useId(), otherTopic],
    queryFn: ({ signal }) => {
      const records = letters.map(({ partition, offset, originalTopic }) => ({
        partition,
        offset,
        targetTopic: otherTopic || (originalTopic ?? ''),
      }))
      const topicId = letters[0]?.topicId ?? null
      return client.recovery.planSendBack({ connectionId, topic, topicId, headerNames, records }, { signal })
    },
    enabled: isEnabled && target === otherTopic,
    staleTime: Number.POSITIVE_INFINITY,
    gcTime: 0,
    retry: false,
  })
  const outdated = useMemo(() => new Set(data?.outdated.map(placeOf)), [data])
  return {
    isPending,
    outdatedCount: outdated.size,
    isOutdated: (letter: DeadLetter) => outdated.has(placeOf(letter)),
    caveats:
      error === null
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
