/**
 * The one way in which the UI changes something (ADR 44). An action runs once for a repeated gesture, is cancelled with its
 * dialog, and stays visible if it outlives that dialog.
 */
import { type MutationKey, replaceEqualDeep, useMutation } from '@tanstack/react-query'
import { useCallback, useEffect, useRef } from 'react'
import type { AppClient } from '#contract'
import { nowMs } from '../../lib/now.ts'
import { countGestures } from '../../ui/actions/gestures.ts'
import { useBackendStore } from '../client-context.tsx'
import { type ActionContext, ActionRun } from './action-run.ts'

/** The longest time between the two clicks of a double click on Windows and macOS, by default. */
const REPEAT_MS = 500

interface Callbacks<Result, Input> {
  readonly onSuccess?: ((result: Result, input: Input) => unknown) | undefined
  /** Not called if the user has cancelled. */
  readonly onError?: ((error: Error) => unknown) | undefined
  readonly onSettled?: (() => unknown) | undefined
}

export interface ActionOptions<Result, Input> extends Callbacks<Result, Input> {
  readonly run: (context: ActionContext, input: Input) => Promise<Result> | Result
  /** Lets other components find the action with `useIsMutating`. */
  readonly mutationKey?: MutationKey
  /** True for work whose only result is shown by the component, so that unmounting it cancels the work. */
  readonly endsWithComponent?: boolean
}

/** If a component reads neither `error` nor `isError`, and has no `onError`, the shell shows the failures of `mutate`. */
export type Action<Result = unknown, Input = void> = ActionControls<Result, Input> &
  ActionState<Result, Input>

/** `variables` is the input of the latest run. */
type ActionState<Result, Input> =
  | {
      readonly isPending: false
      readonly isSuccess: false
      readonly data: undefined
      readonly variables: Input | undefined
    }
  | {
      readonly isPending: true
      readonly isSuccess: false
      readonly data: undefined
      readonly variables: Input
    }
  | { readonly isPending: false; readonly isSuccess: true; readonly data: Result; readonly variables: Input }

interface ActionControls<Result, Input> {
  /** Starts the action, unless this repeats the latest run. The callbacks are called while the component is mounted. */
  readonly mutate: (input: Input, callbacks?: Callbacks<Result, Input>) => void
  /** Like `mutate`, but resolves to the result, and rejects even after a cancellation. A repeat shares the first run's outcome. */
  readonly mutateAsync: (input: Input, callbacks?: Callbacks<Result, Input>) => Promise<Result>
  /** For the Cancel button of a page. A dialog cancels its actions by itself. Resolves to true if the action has not succeeded or failed. */
  readonly cancel: () => Promise<boolean>
  readonly reset: () => void
  readonly isError: boolean
  readonly error: Error | null
}

interface Attempt<Input> {
  readonly input: Input
  readonly run: ActionRun
}

interface LatestAttempt<Result, Input> extends Attempt<Input> {
  readonly outcome: Promise<Result>
  readonly startedAtMs: number
  readonly gestureCount: number
}

export function useAction<Result, Input = void>(
  options: ActionOptions<Result, Input>,
): Action<Result, Input> {
  const connection = useBackendStore()
  const mutation = useMutation({
    ...adaptCallbacks(options),
    ...(options.mutationKey && { mutationKey: options.mutationKey }),
    mutationFn: ({ input, run }: Attempt<Input>) =>
      run.perform(connection, (context) => options.run(context, input)),
    gcTime: 0, // an input can contain a password
  })
  const latest = useRef<LatestAttempt<Result, Input> | null>(null)
  const isMounted = useRef(false)
  const showsErrors = useRef(options.onError !== undefined)
  const { endsWithComponent } = options
  useEffect(() => {
    isMounted.current = true
    return () => {
      isMounted.current = false
      if (endsWithComponent) latest.current?.run.cancel()
    }
  }, [endsWithComponent])
  const start = mutation.mutateAsync
  const attempt = useCallback(
    (input: Input, callbacks: Callbacks<Result, Input>, isAwaited: boolean) => {
      if (latest.current !== null && isRepeat(latest.current, input)) return latest.current.outcome
      const run = new ActionRun()
      const outcome = start({ input, run }, adaptCallbacks(callbacks))
      latest.current = { input, run, outcome, startedAtMs: nowMs(), gestureCount: countGestures() }
      outcome.then(
        () => run.end(null),
        (error: Error) => {
          if (latest.current?.run === run) latest.current = null
          const isShown = isMounted.current && (showsErrors.current || isAwaited || callbacks.onError)
          run.end(isShown || run.isCancellation(error) ? null : error.message)
        },
      )
      return outcome
    },
    [start],
  )
  const mutate = useCallback(
    (input: Input, callbacks = {}) => void attempt(input, callbacks, false),
    [attempt],
  )
  const mutateAsync = useCallback(
    (input: Input, callbacks = {}) => attempt(input, callbacks, true),
    [attempt],
  )
  const cancel = useCallback(async () => {
    if (latest.current === null) return true
    const { run, outcome } = latest.current
    run.cancel()
    return outcome.then(
      () => false,
      (error: unknown) => run.isCancellation(error),
    )
  }, [])
  const { reset, isPending, isSuccess, data, variables } = mutation
  const readError = () => {
    showsErrors.current = true
    return variables?.run.isCancellation(mutation.error) ? null : mutation.error
  }
  return {
    // The cast is safe, because these fields come from the same union in TanStack Query.
    ...({ isPending, isSuccess, data, variables: variables?.input } as ActionState<Result, Input>),
    mutate,
    mutateAsync,
    cancel,
    reset,
    get error() {
      return readError()
    },
    get isError() {
      return readError() !== null
    },
  }
}

/** An action for a component with several small requests. Each call of `mutate` brings its own. */
export function useTask() {
  return useAction({ run: ({ client }, task: (client: AppClient) => Promise<unknown>) => task(client) })
}

/** True if the same action is still running, or if nothing but a second click or key has come just after its start. */
function isRepeat<Result, Input>(latest: LatestAttempt<Result, Input>, input: Input): boolean {
  const isSameGesture =
    countGestures() === latest.gestureCount + 1 && nowMs() - latest.startedAtMs < REPEAT_MS
  return (!latest.run.isEnded || isSameGesture) && replaceEqualDeep(input, latest.input) === input
}

function adaptCallbacks<Result, Input>({ onSuccess, onError, onSettled }: Callbacks<Result, Input>) {
  return {
    onSuccess: (result: Result, { input }: Attempt<Input>) => onSuccess?.(result, input),
    onError: (error: Error, { run }: Attempt<Input>) => (run.isCancellation(error) ? null : onError?.(error)),
    onSettled: () => onSettled?.(),
  }
}
