/** Decides the entries of the activity log whose outcome is unknown, when their cluster can be read again. */

import type { CancelTimer, Clock } from '#broker/base'
import type { ConnectionId } from '#contract/values'
import {
  type ChangeContext,
  CLUSTER_KEY,
  findDoubt,
  findReplacement,
  judge,
  mayHaveEffect,
  type Reading,
  readBack,
  readIdentities,
  toOutcomeFields,
  type UnsettledEntry,
  type UnsettledLog,
} from '../../engines/change/index.ts'
import type { ClusterAccess, SentRequest } from '../../engines/cluster/index.ts'
import { getHandler, targetOf } from './handlers/change-handlers.ts'
import { findServiceIdentity } from './handlers/service-identity.ts'
import { finishUndo } from './undo-changes.ts'

/** A request whose wait has ended counts as under way for this long after it was stored. */
export const MAX_UNDER_WAY_MS = 120_000
const FIRST_PAUSE_MS = 2_000
const MAX_PAUSE_MS = 60_000
/** About a day. The rounds start again when the activity log is shown. */
const MAX_ROUNDS = 1_440

interface SettlerOptions {
  readonly access: ClusterAccess
  readonly log: UnsettledLog
  readonly clock: Clock
  readonly createContext: (connectionId: ConnectionId, signal: AbortSignal) => ChangeContext
}

export class Settler {
  readonly #options: SettlerOptions
  /** Only connections with an unknown outcome have a timer. */
  readonly #timers = new Map<ConnectionId, CancelTimer>()

  constructor(options: SettlerOptions) {
    this.#options = options
  }

  /** Reads only the clusters to which the app is connected anyway. */
  runInBackground(lifetime: AbortSignal): void {
    const { access, log, clock } = this.#options
    const schedule = (connectionId: ConnectionId, round: number) => {
      const run = async () => {
        const isSettled =
          access.peek(connectionId) !== undefined && (await this.settle(connectionId, lifetime))
        this.#timers.delete(connectionId)
        if (!isSettled && !lifetime.aborted && round + 1 < MAX_ROUNDS) schedule(connectionId, round + 1)
      }
      const pauseMs = Math.min(MAX_PAUSE_MS, FIRST_PAUSE_MS * (round + 1))
      this.#timers.set(
        connectionId,
        clock.after(pauseMs, () => void run()),
      )
    }
    const stopListening = log.onUnsettled((id) => this.#timers.has(id) || schedule(id, 0))
    lifetime.addEventListener('abort', () => {
      stopListening()
      for (const cancel of this.#timers.values()) cancel()
    })
  }

  /**
   * Returns true if no entry is left. Never rejects: an entry that cannot be decided stays as it is. `nextTargets` are
   * about to be changed, so that no later reading can decide their entries.
   */
  async settle(
    connectionId: ConnectionId,
    signal: AbortSignal,
    nextTargets: readonly string[] = [],
  ): Promise<boolean> {
    const { log, createContext } = this.#options
    // The entries stay unsettled, and the result says so.
    const entries = await log.listUnsettled(connectionId).catch(() => null)
    if (entries === null) return false
    let openCount = entries.length
    for (const entry of entries) {
      try {
        if (await this.#settleEntry(entry, createContext(connectionId, signal), nextTargets)) openCount -= 1
      } catch (error) {
        // The other entries of the cluster would wait for the same link.
        if (findDoubt(error) !== null && CLUSTER_KEY in entry.doubt.request.identity) break
      }
    }
    await log.flush()
    return openCount === 0
  }

  async #settleEntry(
    entry: UnsettledEntry,
    context: ChangeContext,
    nextTargets: readonly string[],
  ): Promise<boolean> {
    const { request, reason, isLate } = entry.doubt
    const isUnderWay = isLate && context.clock.nowMs() - entry.timeMs < MAX_UNDER_WAY_MS
    const reading = await readRequest(request, context)
    const outcome = judge({ state: 'unknown', reason, doubt: isUnderWay ? 'late' : 'lost' }, reading)
    if (outcome.state === 'unknown' && outcome.doubt !== 'lasting') {
      if (request.kind !== 'change' || !nextTargets.includes(targetOf(request.change))) return false
      const text = `${reason} The change had not completed when Loupe changed the object again.`
      const fields = toOutcomeFields({ ...outcome, reason: text }, null)
      // The next change starts from the same state, so its undo covers both.
      const undo = reading === 'unchanged' ? null : (entry.undo ?? null)
      this.#options.access.recordActivity({ ...entry, undo, ...fields })
      return true
    }
    const plannedUndo = mayHaveEffect(outcome) ? (entry.undo ?? null) : null
    const undo =
      request.kind === 'change'
        ? await finishUndo({ change: request.change, undo: plannedUndo }, outcome, context)
        : plannedUndo
    this.#options.access.recordActivity({ ...entry, undo, ...toOutcomeFields(outcome, request) })
    return true
  }
}

async function readRequest(request: SentRequest, context: ChangeContext): Promise<Reading> {
  const { client, signal } = context
  client.forgetReads()
  if (CLUSTER_KEY in request.identity) {
    const identityOf = await readIdentities(client, [], signal)
    if (findReplacement(request.identity, identityOf()) !== null) return 'unclear'
  }
  if (request.kind !== 'change') return readBack(client, request, signal)
  if (findReplacement(request.identity, findServiceIdentity(request.change, context)) !== null)
    return 'unclear'
  return getHandler(request.change).readBack(request.change, context, request.before)
}
