/**
 * Removes a broker from a running cluster in three steps: moves the replicas, stops the broker and
 * unregisters the broker. This module runs the steps in order and reports the progress.
 */
import { AssertionError, type Clock, describeError } from '../../base/index.ts'

/**
 * The progress of a removal. In the state `moving`, replicas are being reassigned to other brokers. In the state
 * `stopping`, the broker has no replicas left and is shutting down.
 */
export interface BrokerRemoval {
  readonly nodeId: number
  readonly state: 'moving' | 'stopping' | 'done' | 'cancelled' | 'failed'
  /** Total number of replicas to move off the broker. `movedCount` of them have moved so far. */
  readonly replicaCount: number
  readonly movedCount: number
  readonly startedAtMs: number
  readonly endedAtMs: number | null
  /** The error message of a failed removal. */
  readonly error: string | null
}

/**
 * The steps of a broker removal that send Kafka admin requests. Every method rejects if the cluster returns an error.
 */
export interface RemovalSteps {
  /** Rejects if the broker cannot be removed. */
  check(broker: { readonly nodeId: number; readonly isRunning: boolean }): Promise<void>
  /**
   * Moves all replicas to other brokers. Resolves when the broker has no replicas. If the signal aborts,
   * active reassignments are cancelled.
   */
  drain(options: {
    readonly nodeId: number
    readonly signal: AbortSignal
    readonly onProgress: (progress: { readonly replicaCount: number; readonly movedCount: number }) => void
  }): Promise<void>
  /** Removes the broker's registration. */
  unregister(nodeId: number): Promise<void>
  close(): Promise<void>
}

/** The broker to remove, and the callbacks of the removal. */
export interface BrokerRemovalOptions {
  readonly nodeId: number
  readonly clock: Clock
  readonly steps: RemovalSteps
  readonly signal: AbortSignal
  /** Stops the broker cleanly. Called after all replicas have moved. */
  readonly stopBroker: () => Promise<void>
  readonly onChange: (removal: BrokerRemoval) => void
}

/**
 * Removes the broker. Resolves with the final state, even if the removal fails or is cancelled. Rejects
 * only after an unexpected error, which is a bug.
 */
export async function removeBroker(options: BrokerRemovalOptions): Promise<BrokerRemoval> {
  const { clock, nodeId, steps, signal, onChange } = options
  let removal: BrokerRemoval = {
    nodeId,
    state: 'moving',
    replicaCount: 0,
    movedCount: 0,
    startedAtMs: clock.nowMs(),
    endedAtMs: null,
    error: null,
  }
  const update = (fields: Partial<BrokerRemoval>) => {
    removal = { ...removal, ...fields }
    onChange(removal)
  }
  update({})
  try {
    await steps.drain({ nodeId, signal, onProgress: update })
    update({ state: 'stopping' })
    await options.stopBroker()
    await steps.unregister(nodeId)
    update({ state: 'done', endedAtMs: clock.nowMs() })
  } catch (error) {
    if (error instanceof AssertionError) throw error
    const outcome = signal.aborted
      ? ({ state: 'cancelled' } as const)
      : ({ state: 'failed', error: describeError(error) } as const)
    update({ ...outcome, endedAtMs: clock.nowMs() })
  }
  return removal
}
