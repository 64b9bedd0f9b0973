/** Synchronizes the stored UI state (`lib/local-store.ts`) with the back end. */
import { useEffect, useState } from 'react'
import { describeError } from '#broker/base'
import type { AppClient } from '#contract'
import { AppError } from '#contract/errors'
import { connectStorage, receiveStored } from '../lib/local-store.ts'

interface LoadResult {
  readonly problem: string | null
}

/**
 * Loads the stored state and keeps it in sync with the back end. Returns null until loading has finished, and then
 * why it has failed, if it has.
 */
export function useStoredState(client: AppClient | null): LoadResult | null {
  const [result, setResult] = useState<LoadResult | null>(null)
  useEffect(() => {
    if (client === null) return
    const controller = new AbortController()
    void syncStoredState(client, {
      signal: controller.signal,
      onLoad: (next) => setResult((first) => first ?? next),
    })
    return () => controller.abort()
  }, [client])
  return result
}

/**
 * Receives stored values from the back end until `signal` aborts or the connection closes. Local changes are saved only
 * after the initial values have arrived.
 */
export async function syncStoredState(
  client: AppClient,
  { signal, onLoad }: { readonly signal: AbortSignal; readonly onLoad: (result: LoadResult) => void },
): Promise<void> {
  const startSaving = (problem: string | null) => {
    connectStorage((values) =>
      client.workspace.write({ values }).then(
        () => true,
        (error: unknown) => !isDisconnected(error),
      ),
    )
    onLoad({ problem })
  }
  let hasStartedSaving = false
  try {
    for await (const values of client.workspace.watch({}, { signal })) {
      receiveStored(values)
      if (!hasStartedSaving) startSaving(null)
      hasStartedSaving = true
    }
  } catch (error) {
    // If the connection is lost, the UI waits until it reconnects. After other errors the UI can start with default
    // values.
    if (!hasStartedSaving && !signal.aborted && !isDisconnected(error)) startSaving(describeError(error))
  }
}

function isDisconnected(error: unknown): boolean {
  return error instanceof AppError && error.code === 'disconnected'
}
