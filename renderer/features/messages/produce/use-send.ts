import { useQueryClient } from '@tanstack/react-query'
import { useRef, useState } from 'react'
import { AppError, listChoices } from '#contract/errors'
import type { ProducedRecord, ProduceInput } from '#contract/kafka/producing'
import type { ConnectionId } from '#contract/values'
import { useAction } from '../../../bridge/actions/use-action.ts'
import { connectionKey } from '../../../bridge/contract-requests.ts'
import { useGuardedAction } from '../../../domain/changes/guarded-action.tsx'
import { useConnectionId } from '../../../domain/connection/connection-context.tsx'
import { topicQueryKey } from '../../../domain/records/refresh-messages.ts'
import { errorMessage } from '../../../domain/requests/describe-error.tsx'
import { nowMs } from '../../../lib/now.ts'
import type { ProduceDraft } from './draft.ts'
import type { PrepareResult } from './prepare-record.ts'
import { createSentEntry, type SentList } from './sent-store.ts'

/**
 * Caches the user's confirmation for each topic until the window closes. The back end still verifies the confirmation
 * for every record.
 */
const confirmations = new Map<string, string | undefined>()

export interface SendRequest {
  readonly prepared: Pick<PrepareResult, 'record' | 'sizeBytes'>
  /** The draft to restore if the broker rejects the record. Null for a resend. */
  readonly draft: ProduceDraft | null
  readonly plan: ProduceInput['plan']
  readonly allow?: ProduceInput['allow']
}

export interface Sender {
  readonly send: (request: SendRequest) => Promise<ProducedRecord | null>
  readonly cancel: () => void
  readonly isBusy: boolean
  readonly producedRecord: ProducedRecord | null
  readonly problem: string | null
  /** The ways to send a refused record, with the request that was refused. */
  readonly refusal?: { readonly error: unknown; readonly request: SendRequest }
  /** Shows a validation error in place of the last result. Pass null to clear both. */
  readonly setProblem: (problem: string | null) => void
}

/**
 * Sends records and adds each result to the list of sent records. Asks for confirmation first if the connection
 * requires it. Closing the Produce panel does not cancel the request.
 */
export function useSend(topic: string, sentList: SentList): Sender {
  const connectionId = useConnectionId()
  const confirm = useTopicConfirmation(connectionId, topic)
  const produceMutation = useProduce()
  const [outcome, setOutcome] = useState<Outcome>(NO_OUTCOME)
  const inFlightRequest = useRef<AbortController | null>(null)
  const send = async (request: SendRequest) => {
    const { prepared, draft, plan, allow = [] } = request
    if (inFlightRequest.current !== null) return null
    const abortController = new AbortController()
    inFlightRequest.current = abortController
    setOutcome(NO_OUTCOME)
    try {
      const confirmation = await confirm()
      if (confirmation === null) return null
      const input = { ...prepared.record, connectionId, topic, plan, allow, ...confirmation }
      const producedRecord = await produceMutation.mutateAsync({ input, signal: abortController.signal })
      sentList.add(
        createSentEntry(prepared, { atMs: nowMs(), stored: producedRecord, problem: null, draft: null }),
      )
      setOutcome({ producedRecord, problem: null })
      return producedRecord
    } catch (error) {
      if (error instanceof AppError && error.code === 'cancelled') {
        setOutcome({ producedRecord: null, problem: null }) // nothing was written (ADR 44)
        return null
      }
      const problem = errorMessage(error)
      if (error instanceof AppError && error.code === 'confirmation-required') confirmations.clear()
      const isRefused = listChoices(error).length > 0
      if (!isRefused) sentList.add(createSentEntry(prepared, { atMs: nowMs(), stored: null, problem, draft }))
      setOutcome({ producedRecord: null, problem, ...(isRefused && { refusal: { error, request } }) })
      return null
    } finally {
      inFlightRequest.current = null
    }
  }
  return {
    ...outcome,
    send,
    cancel: () => inFlightRequest.current?.abort(),
    isBusy: produceMutation.isPending,
    setProblem: (problem) => setOutcome({ producedRecord: null, problem }),
  }
}

type Outcome = Pick<Sender, 'producedRecord' | 'problem' | 'refusal'>

const NO_OUTCOME: Outcome = { producedRecord: null, problem: null }

/**
 * Returns a function that asks the user to confirm the write, if the connection requires a confirmation. It asks only
 * once per topic.
 */
function useTopicConfirmation(connectionId: ConnectionId, topic: string) {
  const { confirm } = useGuardedAction()
  const topicKey = `${connectionId}/${topic}`
  return async (): Promise<Pick<ProduceInput, 'confirmation'> | null> => {
    if (!confirmations.has(topicKey)) {
      const confirmationResult = await confirm({
        title: 'Produce records',
        description: `Messages that you send are written to ${topic}. This cannot be undone. Loupe asks only once per topic in each session.`,
        confirmLabel: 'Produce',
        objectName: topic,
      })
      if (confirmationResult === null) return null
      confirmations.set(topicKey, confirmationResult.confirmation)
    }
    const confirmation = confirmations.get(topicKey)
    return confirmation === undefined ? {} : { confirmation }
  }
}

interface ProduceCall {
  readonly input: ProduceInput
  readonly signal: AbortSignal
}

function useProduce() {
  const queryClient = useQueryClient()
  return useAction({
    run: ({ client }, { input, signal }: ProduceCall) => client.producing.send(input, { signal }),
    onSuccess: (_result, { input: { connectionId, topic } }) => {
      void queryClient.invalidateQueries({ queryKey: topicQueryKey(connectionId, topic) })
      return queryClient.invalidateQueries({ queryKey: [...connectionKey(connectionId), 'topics'] })
    },
  })
}
