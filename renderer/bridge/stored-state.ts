/** Synchronizes the stored UI state (`lib/local-store.ts`) with the back end. */
import { useEffect, useState } from 'react'
import type { AppClient } from '#contract'
import { AppError } from '#contract/errors'
import { connectStorage, receiveStored } from '../lib/local-store.ts'

/**
 * Loads the stored state and keeps it in sync with the back end. Returns true once loading has finished, even if it
 * failed.
 */
export function useStoredState(client: AppClient | null): boolean {
  const [isLoaded, setIsLoaded] = useState(false)
  useEffect(() => {
    if (client === null) return
    const controller = new AbortController()
    void syncStoredState(client, { signal: controller.signal, onLoad: () => setIsLoaded(true) })
    return () => controller.abort()
  }, [client])
  return isLoaded
}

/**
 * Receives stored values from the back end until `signal` aborts or the connection closes. Local changes are saved only
 * after the initial values have arrived.
 */
export async function syncStoredState(
  client: AppClient,
  { signal, onLoad }: { readonly signal: AbortSignal; readonly onLoad: () => void },
): Promise<void> {
  const startSaving = () => {
    connectStorage((values) =>
      client.workspace.write({ values }).then(
        () => true,
        (error: unknown) => !isDisconnected(error),
      ),
    )
    onLoad()
  }
  let hasStartedSaving = false
  try {
    for await (const values of client.workspace.watch({}, { signal })) {
      receiveStored(values)
      if (!hasStartedSaving) startSaving()
      hasStartedSaving = true
    }
  } catch (error) {
    // If the connection is lost, the UI waits until it reconnects. After other errors the UI starts with default
    // values.
    if (!hasStartedSaving && !signal.aborted && !isDisconnected(error)) startSaving()
  }
}

function isDisconnected(error: unknown): boolean {
  return error instanceof AppError && error.code === 'disconnected'
}
