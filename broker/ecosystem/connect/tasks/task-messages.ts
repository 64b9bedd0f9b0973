/** The messages between the worker and the thread or process of a task. All of them are JSON. */

import type { MaskerRules } from '../../../data/masking/index.ts'
import type { Plugin, RecordOrigin } from '../plugin.ts'
import type { Config, SettingDefinition } from '../settings.ts'
import type { WorkerOptions } from '../worker-options.ts'

/** What a job needs to create the plugins of a connector. */
export interface ConnectorJob {
  /** With resolved references and the worker's default converters. */
  readonly config: Config
  /** The values that must appear in no message. */
  readonly secrets: readonly string[]
  readonly options: WorkerOptions
  /** The modules of the user's plugins that the config names. */
  readonly pluginFiles: readonly string[]
}

/** Runs one task until it is stopped. */
export interface TaskJob extends ConnectorJob {
  readonly type: 'task'
  readonly taskId: number
  /** The stored source partitions and their offsets, as JSON text. */
  readonly offsets: readonly (readonly [partition: string, offset: string])[]
  /** Null unless the task is an exactly-once source. */
  readonly transactionalId: string | null
  readonly notes: readonly Note[]
}

/** See `Notes`. */
export type Note = readonly [key: string, value: string | null]

/** A record to preview. Its key and value are base64. */
export interface SampleRecord extends RecordOrigin {
  readonly key: string | null
  readonly value: string | null
}

/** What a thread or process does. */
export type Job =
  | TaskJob
  | (ConnectorJob & {
      readonly type: 'preview'
      readonly limit: number
      readonly masking: MaskerRules | null
      readonly samples: readonly SampleRecord[] | null
    })
  | { readonly type: 'describe'; readonly file: string }

/** The counters of one run of a task. */
export interface TaskCounts {
  readCount: number
  writtenCount: number
  /** Dropped by a transform. */
  filteredCount: number
  /** Skipped because of `errors.tolerance=all`. */
  skippedCount: number
  /** Values, not records, that a transform, a converter or the sink has changed. */
  changedCount: number
  /** Records of a sink whose offsets are not committed yet. */
  unflushedCount: number
}

/** The part of a user's plugin that the worker knows without running its code. */
export interface PluginDescription {
  readonly type: Plugin['type']
  readonly name: string
  readonly version: string
  readonly config: readonly SettingDefinition[]
  readonly supportsExactlyOnce: boolean
}

/** Why a job has failed. */
export interface JobFailure {
  readonly message: string
  readonly trace: string
  readonly isRetriable: boolean
  /** The record that a sink failed on. */
  readonly record: RecordOrigin | null
}

/** A message from a job. `alive` comes every second, and `ended` is the last. */
export type JobMessage =
  | { readonly type: 'started' }
  | { readonly type: 'alive'; readonly counts: TaskCounts }
  | { readonly type: 'topic'; readonly topic: string }
  | { readonly type: 'log' | 'warning'; readonly text: string }
  | { readonly type: 'note'; readonly note: Note }
  | { readonly type: 'repaired'; readonly ending: string }
  | { readonly type: 'ended'; readonly failure: JobFailure | null; readonly result?: unknown }

/** The worker's end of a thread or process. */
export interface JobChannel {
  /** Asks the job to commit its offsets and to end. */
  stop(): void
  kill(): void
  /** Changes a note of a task. */
  note(note: Note): void
  /** Resolves when the thread or process has exited, with the reason. */
  readonly whenExited: Promise<string>
}

/** Starts a job. The code of users runs in a process, because a native crash in a thread would end the brokers too. */
export type LaunchJob = (
  job: Job,
  options: { readonly needsProcess: boolean; readonly onMessage: (message: JobMessage) => void },
) => JobChannel
