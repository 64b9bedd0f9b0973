/**
 * The files of the last run on one cluster, in `balancer/` of the data directory. They are found by the cluster's id, so
 * the app and the command see the same run. The plan is written once, and the small progress file at every step.
 */
import { createHash, randomUUID } from 'node:crypto'
import fs from 'node:fs'
import path from 'node:path'
import { z } from 'zod'
import type { Logger } from '#broker/base'
import { DataDirectoryError, lockDirectory } from '#broker/system'
import { BalanceRun, BrokerLoad, Move, Pace, Reassignment } from '#contract/kafka/balancer'
import { ConnectionId } from '#contract/values'
import { JsonStore } from '../../store/json-store.ts'

const Settings = z.array(
  z.object({
    resource: z.object({ type: z.enum(['topic', 'broker']), name: z.string() }),
    name: z.string(),
    value: z.string().nullable(),
  }),
)

const StoredPlan = z.object({
  id: z.string(),
  title: z.string(),
  moves: z.array(Move),
  brokers: z.array(BrokerLoad),
  emptiedBrokerIds: Reassignment.shape.emptiedBrokerIds,
})
export type StoredPlan = z.infer<typeof StoredPlan>

const Progress = z.object({
  planId: z.string(),
  clusterId: z.string(),
  connectionId: ConnectionId,
  state: BalanceRun.shape.state.exclude(['interrupted']),
  message: z.string().nullable(),
  pace: Pace,
  /** The moves before this index are finished. */
  waveStart: z.int(),
  /** Equals `waveStart` between two waves. */
  waveEnd: z.int(),
  /** The partitions of the wave that have arrived. They stay there if the run is cancelled. */
  arrivedNames: z.array(z.string()).optional(),
  /** Stored before the throttles are set, and cleared after they are restored. */
  throttles: z.object({ throttled: Settings, previous: Settings }).nullable(),
  /** If true, a cancelled run is followed by the reverse plan. */
  rollsBack: z.boolean(),
  /** Set by a second cancel: the run ends without restoring the throttles of brokers that are down. */
  skipsDownBrokers: z.boolean().optional(),
  /** If true, the app does not continue the run by itself. */
  isFromCommand: z.boolean().optional(),
  skippedCount: z.int(),
  skippedBytes: z.number().optional(),
  skipped: z.array(z.string()),
})
export type Progress = z.infer<typeof Progress>

export class StoredRun {
  readonly #folder: string
  readonly #plan: JsonStore<StoredPlan | null>
  readonly #progress: JsonStore<Progress | null>

  constructor(folder: string, logger: Logger) {
    this.#folder = folder
    const open = <Value>(name: string, schema: z.ZodType<Value>) =>
      new JsonStore({
        file: path.join(folder, name),
        schema: schema.nullable(),
        initialValue: null,
        migrations: [],
        logger,
      })
    this.#plan = open('plan.json', StoredPlan)
    this.#progress = open('progress.json', Progress)
  }

  /** Null if there is no run. The ids differ if Loupe ended between the two files of a plan that had not started. */
  get value(): { readonly plan: StoredPlan; readonly progress: Progress } | null {
    const [plan, progress] = [this.#plan.value, this.#progress.value]
    return plan !== null && progress?.planId === plan.id ? { plan, progress } : null
  }

  begin(plan: Omit<StoredPlan, 'id'>, settings: Pick<Progress, 'clusterId' | 'connectionId' | 'pace'>): void {
    const id = randomUUID()
    this.#plan.save({ ...plan, id })
    const { clusterId, connectionId, pace } = settings
    this.#progress.save({
      planId: id,
      clusterId,
      connectionId,
      pace,
      state: 'running',
      message: null,
      waveStart: 0,
      waveEnd: 0,
      throttles: null,
      rollsBack: false,
      skippedCount: 0,
      skipped: [],
    })
  }

  update(change: Partial<Progress>): void {
    if (this.#progress.value !== null) this.#progress.save({ ...this.#progress.value, ...change })
  }

  remove(): void {
    for (const name of ['progress.json', 'plan.json'])
      fs.rmSync(path.join(this.#folder, name), { force: true })
  }
}

/** A cluster chooses its id, so the id is no safe name for a folder. */
export function folderOfRun(dataDirectory: string, clusterId: string): string {
  return path.join(
    dataDirectory,
    'balancer',
    createHash('sha256').update(clusterId).digest('hex').slice(0, 24),
  )
}

export function listRunFolders(dataDirectory: string): string[] {
  const parent = path.join(dataDirectory, 'balancer')
  return fs.existsSync(parent) ? fs.readdirSync(parent).map((name) => path.join(parent, name)) : []
}

/** Returns the function that releases the lock, or null if another process runs the plan. */
export function lockRun(folder: string): (() => void) | null {
  try {
    return lockDirectory(folder, 'run.lock')
  } catch (error) {
    if (error instanceof DataDirectoryError && error.code === 'LOCKED') return null
    throw error
  }
}

export function isActive(state: BalanceRun['state']): boolean {
  return state === 'running' || state === 'pausing' || state === 'cancelling'
}
