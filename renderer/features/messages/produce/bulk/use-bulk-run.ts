import { useState } from 'react'
import { formatDuration, formatInteger } from '#broker/data'
import { AppError } from '#contract/errors'
import { MAX_UNCONFIRMED_RECORDS, type PayloadInput, type RunStatus } from '#contract/kafka/producing'
import type { Allowance, WritePlan } from '#contract/types/write-plan'
import { useAction, useTask } from '../../../../bridge/actions/use-action.ts'
import { useClient } from '../../../../bridge/client-context.tsx'
import { useContractStream } from '../../../../bridge/contract-requests.ts'
import { useLatest } from '../../../../bridge/use-stream.ts'
import { useGuardedAction } from '../../../../domain/changes/guarded-action.tsx'
import { useConnectionId } from '../../../../domain/connection/connection-context.tsx'
import { nowMs } from '../../../../lib/now.ts'
import { type PayloadDraft, type ProduceDraft, toEncodingInput } from '../draft.ts'
import { prepareRecord, toUnexpandedInput } from '../prepare-record.ts'

interface RunDraft {
  readonly draft: ProduceDraft
  readonly keyPattern: PayloadInput | undefined
  readonly plan: WritePlan | undefined
  readonly allow: Allowance[]
}

export interface RunControl {
  /** The most recent bulk produce run for the topic, or null if there is none. */
  readonly run: RunStatus | null
  readonly isActive: boolean
  readonly isStarting: boolean
  /** The error of the last call. Null if nothing has failed. */
  readonly problem: unknown
  /** Returns the id of the run, or null if the run did not start. */
  readonly start: (loadDraft: () => Promise<RunDraft>) => Promise<string | null>
  readonly change: (change: { ratePerSecond?: number; total?: number; isPaused?: boolean }) => void
  readonly stop: () => void
}

/**
 * Starts and controls a run: a background job that produces many records to a topic. The run continues when the Produce
 * panel closes.
 */
export function useBulkRun(topic: string): RunControl {
  const client = useClient()
  const connectionId = useConnectionId()
  const { confirm } = useGuardedAction()
  const [problem, setProblem] = useState<unknown>(null)
  const openStream = useContractStream('producing.watchRun', { connectionId, topic })
  const run = useLatest(openStream).latest ?? null
  const startMutation = useAction({
    run: ({ client }, input: Parameters<typeof client.producing.startRun>[0]) =>
      client.producing.startRun(input),
  })
  const control = useTask()
  const callAndShowError = async <T>(task: () => Promise<T>): Promise<T | null> => {
    setProblem(null)
    try {
      return await task()
    } catch (error) {
      if (!(error instanceof AppError && error.code === 'cancelled')) setProblem(error)
      return null
    }
  }
  const findEncodingProblem = async (draft: PayloadDraft, input: PayloadInput) => {
    const encoding = toEncodingInput(draft)
    if (input.type !== 'text' || Object.keys(encoding).length === 0) return undefined
    // If the check itself fails, the start of the run reports the cause.
    const result = await client.producing
      .checkText({ connectionId, ...encoding, text: input.text })
      .catch(() => null)
    return result?.problem ?? undefined
  }
  const start = async (loadDraft: () => Promise<RunDraft>) => {
    const runDraft = await callAndShowError(loadDraft)
    if (runDraft === null) return null
    const { draft, keyPattern, plan, allow } = runDraft
    const { ratePerSecond, total, seed, ...keys } = draft.many
    const { problems, value } = prepareRecord(draft, { seed, nowMs: nowMs() })
    const firstProblem =
      problems.find(({ part }) => part !== 'key') ?? (await findEncodingProblem(draft.value, value.input))
    if (firstProblem !== undefined) {
      setProblem(new AppError('invalid-input', firstProblem.message))
      return null
    }
    const confirmationResult = await confirm({
      title: `Produce ${formatInteger(total)} records`,
      description: `The records will be written to ${topic} in about ${formatDuration((total / ratePerSecond) * 1_000)}. This cannot be undone.`,
      confirmLabel: 'Start',
      objectName: topic,
      alwaysNeedsConfirmation: total > MAX_UNCONFIRMED_RECORDS,
    })
    if (confirmationResult === null) return null
    const startedRun = await callAndShowError(() =>
      startMutation.mutateAsync({
        connectionId,
        topic,
        ratePerSecond,
        total,
        keys,
        ...(keyPattern === undefined ? {} : { keyPattern }),
        seed,
        partition: draft.partition,
        value: toUnexpandedInput(draft.value),
        headers: draft.headers.map(({ key, value }) => ({ key, value: toUnexpandedInput(value) })),
        plan,
        allow,
        fillsTemplates: draft.fillsTemplates,
        compression: draft.compression,
        ...confirmationResult,
      }),
    )
    return startedRun?.id ?? null
  }
  return {
    run,
    isActive: run?.state === 'running' || run?.state === 'paused',
    isStarting: startMutation.isPending,
    problem,
    start,
    change: (change) => {
      if (run !== null)
        void callAndShowError(() =>
          control.mutateAsync((client) => client.producing.changeRun({ id: run.id, ...change })),
        )
    },
    stop: () => {
      if (run !== null)
        void callAndShowError(() => control.mutateAsync((client) => client.jobs.cancel({ id: run.jobId })))
    },
  }
}
