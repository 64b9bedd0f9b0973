/**
 * The `changes` service: stages and applies changes. A change does not have to be staged before it is applied.
 * The activity log contains every change with its outcome.
 */

import { isDeepStrictEqual } from 'node:util'
import { assert, type Clock } from '#broker/base'
import type { AppServices } from '#contract'
import { AppError } from '#contract/errors'
import { type ClusterChange, MAX_CHANGES } from '#contract/kafka/changes'
import type { ConnectionId } from '#contract/values'
import { toRawConfigValue } from '#logic/changes/config-units'
import type { ChangeContext, ChangeRunners, UnsettledLog } from '../../engines/change/index.ts'
import { type ClusterAndConnectAccess, withAppErrors } from '../../engines/cluster/index.ts'
import { watchValue } from '../../runtime/watch.ts'
import type { StagedChangesStore } from '../../store/staged-changes-store.ts'
import { applyChanges } from './apply-changes.ts'
import { describeChanges, toPreview } from './describe-changes.ts'
import { findRisks, listWarnings } from './find-risks.ts'
import { targetOf } from './handlers/change-handlers.ts'
import { Settler } from './settler.ts'
import { StagedPasswords } from './staged-passwords.ts'
import { storeSecrets } from './undo-changes.ts'

type ChangesService = AppServices['changes']

export interface ChangesOptions {
  readonly plans: StagedChangesStore
  readonly readOwners?: ChangeContext['readOwners']
  readonly clock: Clock
  /** Only the changes `groupOffsets`, `reassign` and `streamingSql` need them. */
  readonly runners?: Partial<ChangeRunners>
  /** Without it, an unknown outcome stays unknown. */
  readonly log?: UnsettledLog
  /** If set, unknown outcomes are settled in the background until it aborts. */
  readonly lifetime?: AbortSignal | undefined
}

export function createChangesService(
  access: ClusterAndConnectAccess,
  { plans, clock, runners, readOwners, log, lifetime }: ChangesOptions,
): ChangesService {
  const passwords = new StagedPasswords()
  const createContext = (
    connectionId: ConnectionId,
    changes: readonly ClusterChange[],
    signal: AbortSignal,
  ): ChangeContext => ({
    connectionId,
    runner: <Name extends keyof ChangeRunners>(name: Name) => {
      const runner: ChangeRunners[Name] | undefined = runners?.[name]
      assert(runner !== undefined, 'the service has the runner', { name })
      return runner
    },
    readOwners,
    client: access.client(connectionId),
    address: access.address(connectionId),
    connect: access.connect(connectionId),
    changes: changes.map((change) => passwords.withStoredPassword(connectionId, withRawValues(change))),
    isPreview: false,
    clock,
    signal,
  })
  const settler =
    log && new Settler({ access, log, clock, createContext: (id, signal) => createContext(id, [], signal) })
  if (lifetime !== undefined) settler?.runInBackground(lifetime)
  const unstage = (connectionId: ConnectionId, targets: ReadonlySet<string>) => {
    passwords.remove(connectionId, targets)
    const stagedChanges = plans.get(connectionId)
    const remainingChanges = stagedChanges.filter((change) => !targets.has(targetOf(change)))
    if (remainingChanges.length < stagedChanges.length) plans.put(connectionId, remainingChanges)
  }
  return {
    plan: ({ connectionId }, { signal }) =>
      watchValue(
        () => plans.get(connectionId),
        (listener) => plans.onChange(listener),
        signal,
      ),
    stage: async ({ connectionId, changes: typedChanges }) => {
      const changes = await storeSecrets(access.connect(connectionId), typedChanges.map(withRawValues))
      const changesByTarget = new Map(plans.get(connectionId).map((change) => [targetOf(change), change]))
      const replaced = changes
        .filter((change) => !isDeepStrictEqual(changesByTarget.get(targetOf(change)) ?? change, change))
        .map(targetOf)
      for (const change of changes) changesByTarget.set(targetOf(change), change)
      if (changesByTarget.size > MAX_CHANGES)
        throw new AppError(
          'invalid-input',
          `At most ${MAX_CHANGES} changes can be staged. Apply some of the staged changes first.`,
        )
      const plan = [...changesByTarget.values()].map((change) =>
        passwords.extractPassword(connectionId, change),
      )
      plans.put(connectionId, plan)
      return { replaced }
    },
    unstage: async ({ connectionId, targets }) => {
      unstage(connectionId, new Set(targets))
      return {}
    },
    preview: ({ connectionId, changes }, { signal }) =>
      withAppErrors('Reading the current values', async () => {
        const context = { ...createContext(connectionId, changes, signal), isPreview: true }
        const steps = await describeChanges(context)
        const risks = await findRisks(context, steps)
        return steps.map((step, index) => toPreview(step, risks[index] ?? []))
      }),
    risks: ({ connectionId, changes }, { signal }) =>
      withAppErrors('Checking the changes', async () => ({
        caveats: await listWarnings({ ...createContext(connectionId, changes, signal), isPreview: true }),
      })),
    apply: (input, { signal }) =>
      withAppErrors('Applying the changes', async () => {
        const { connectionId } = input
        // Afterwards, a reading could not tell an earlier request from these changes.
        const isSettled = await settler?.settle(connectionId, signal)
        const beforeSend = async (targets: string[]) => {
          if (isSettled === false) await settler?.settle(connectionId, signal, targets)
        }
        const changes = await storeSecrets(
          access.connect(connectionId),
          input.changes.map(({ change }) => change),
        )
        const results = await applyChanges(
          access,
          { ...input, beforeSend },
          createContext(connectionId, changes, signal),
        )
        unstage(
          connectionId,
          new Set(results.filter(({ state }) => state === 'done').map(({ target }) => target)),
        )
        return results
      }),
    settle: async ({ connectionId }, { signal }) => {
      await settler?.settle(connectionId, signal)
      return {}
    },
  }
}

/** Converts config values with a unit, such as `1d` or `1MiB`, to the numbers that Kafka expects. */
function withRawValues(change: ClusterChange): ClusterChange {
  if (change.type === 'createTopic') {
    const configs = Object.entries(change.configs).map(([name, text]) => [name, toRawConfigValue(name, text)])
    return { ...change, configs: Object.fromEntries(configs) }
  }
  return (change.type === 'topicConfig' || change.type === 'brokerConfig') && change.value !== null
    ? { ...change, value: toRawConfigValue(change.config, change.value) }
    : change
}
