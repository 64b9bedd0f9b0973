/** Compares a cluster with YAML files or with another cluster, and writes it as YAML. `changes.ts` applies a plan. */

import { z } from 'zod'
import { Caveats } from '../caveat.ts'
import { mutation, query } from '../define.ts'
import { Confirmation, ConnectionId } from '../values.ts'
import { ChangePreview, ClusterChange } from './changes.ts'
import { ConnectUrlChoice, OldOffsetsChoice } from './connect.ts'

/** Maximum number of files in one plan. */
export const MAX_CONFIG_FILES = 10_000

/** Stands for a password in files and in planned changes. The caller replaces it before it applies a change. */
export const SECRET_PLACEHOLDER = /\$\{env:(LOUPE_SECRET_\w+)\}/g

/** The kinds of objects that files describe. */
export const ObjectKind = z.enum(['topic', 'schema', 'user', 'role', 'connector', 'sql'])
export type ObjectKind = z.infer<typeof ObjectKind>

/** Selects objects by name. `*` matches any text. */
export const ObjectScope = z.object({ kind: ObjectKind, pattern: z.string().min(1).max(2_000) })
export type ObjectScope = z.infer<typeof ObjectScope>

/** Reads a scope such as `topic:orders.*`. Returns null for any other text. */
export function parseScope(text: string): ObjectScope | null {
  const [, kind, pattern] = /^(\w+?)s?:(.+)$/i.exec(text) ?? []
  return ObjectScope.safeParse({ kind: kind?.toLowerCase(), pattern }).data ?? null
}

/** What makes a cluster match the files. Each text starts with `FILE:LINE`, if a line causes it. */
export const ConfigPlan = z.object({
  /** In the order in which they must be applied. */
  steps: z.array(z.object({ change: ClusterChange, preview: ChangePreview, source: z.string() })),
  /** Differences that no change removes, each with what to do. */
  manualSteps: z.array(z.string()),
  /** A plan with a problem must not be applied. */
  problems: z.array(z.string()),
  caveats: Caveats,
})
export type ConfigPlan = z.infer<typeof ConfigPlan>

/** Whether to set a password of a Secret that cannot be compared with the password of the existing user. */
export const PasswordChoice = z.enum(['set', 'keep'])
export type PasswordChoice = z.infer<typeof PasswordChoice>

const ConfigFile = z.object({ name: z.string(), text: z.string() })
const FilePath = z.string().min(1).max(4_096)

/** What can stand at each place of a resource. The key is the kind and the fields above, such as `KafkaTopic/spec`. */
export const Completions = z.record(
  z.string(),
  z.array(z.object({ label: z.string(), detail: z.string(), isField: z.boolean() })),
)
export type Completions = z.infer<typeof Completions>

/** The most records of one topic in a local copy. */
export const MAX_LOCAL_COPY_RECORDS = 1_000_000

/** One property of one object. A null value means that this side lacks it. Values contain no password. */
export const ClusterDifference = z.object({
  kind: z.enum([...ObjectKind.options, 'acl', 'quota', 'broker', 'registry']),
  name: z.string(),
  property: z.string(),
  source: z.string().nullable(),
  target: z.string().nullable(),
  /** Makes the target like the source. If it is null, `note` says why. */
  change: ClusterChange.nullable(),
  note: z.string().nullable(),
  /** True if promoting it removes or stops something. Its change replaces an earlier one of the same connector or role. */
  isRemoval: z.boolean(),
})
export type ClusterDifference = z.infer<typeof ClusterDifference>

/** `connectionId` is the target. No scope means all objects. */
const Clusters = z.object({
  sourceId: ConnectionId,
  connectionId: ConnectionId,
  scopes: z.array(ObjectScope),
})
const Cluster = z.object({ connectionId: ConnectionId, connectUrl: ConnectUrlChoice })

/** The `configFiles` service. */
export const configFiles = {
  plan: query({
    doc: 'Compares files with the cluster. Objects in the scopes of `prune` that no file defines are deleted.',
    input: Cluster.extend({
      files: z.array(ConfigFile).max(MAX_CONFIG_FILES),
      prune: z.array(ObjectScope),
      /** The files and folders from which `files` were read. Pruning checks that nothing in them was skipped. */
      paths: z.array(FilePath).max(MAX_CONFIG_FILES).optional(),
      /** Without it, the plan is refused if a password cannot be compared. */
      passwords: PasswordChoice.optional(),
      /** Without it, the plan is refused if a new connector would continue at the offsets of a deleted one. */
      offsets: OldOffsetsChoice.optional(),
      /** Set for a local cluster that has just started from these files. Topics are fitted to it. */
      localBrokerCount: z.int().min(1).optional(),
    }),
    output: ConfigPlan,
  }),
  export: query({
    doc: 'Writes the objects in the scopes as YAML, without passwords. No scope means all that the connection has.',
    input: Cluster.extend({ scopes: z.array(ObjectScope) }),
    output: z.object({ text: z.string(), caveats: Caveats }),
  }),
  check: query({
    doc: 'Finds the mistakes of one file, without a cluster.',
    input: ConfigFile,
    output: ConfigPlan.pick({ problems: true, caveats: true }),
  }),
  completions: query({
    doc: 'The fields and values of all kinds.',
    input: z.object({}),
    output: Completions,
  }),
  open: query({
    doc: 'Reads a YAML file, or those of a folder, on the machine where Loupe runs. Names are relative to the folder.',
    input: z.object({ path: FilePath }),
    output: z.array(ConfigFile.extend({ path: z.string(), hash: z.string() })),
  }),
  save: mutation({
    doc: 'Replaces a file that `open` has returned, unless its content no longer has this hash.',
    effect: 'local-setting',
    input: z.object({ path: FilePath, hash: z.string(), text: z.string() }),
    output: z.object({}),
  }),
  compare: query({
    doc: 'The differences, in the order in which their changes must be applied. An `incomplete` caveat names what could not be read, and advice what one side does not offer.',
    input: Clusters.extend({
      /** True if the caller applies no removal, so that their owners need not be read. */
      ignoresRemovals: z.boolean().optional(),
    }),
    output: z.object({
      differences: z.array(ClusterDifference),

      caveats: Caveats,
    }),
  }),
  copyToLocal: mutation({
    doc: 'Starts a job that creates what a local cluster lacks, and fills its empty topics with masked records. The job fails if the copy is incomplete.',
    effect: 'cluster-change',
    input: Clusters.extend({
      recordCount: z.int().min(0).max(MAX_LOCAL_COPY_RECORDS),
      confirmation: Confirmation,
    }),
    label: (_input, connectionName) => ({ action: 'make a local copy', objectName: connectionName }),
    output: z.object({ jobId: z.string() }),
  }),
} as const

/** Replaces each `SECRET_PLACEHOLDER` in a change. */
export function fillPlaceholders(
  change: ClusterChange,
  readSecret: (variable: string) => string,
): ClusterChange {
  const fill = (text: string, isJaas = false) =>
    text.replace(SECRET_PLACEHOLDER, (placeholder, variable: string) =>
      isJaas && placeholder !== text ? escapeJaas(readSecret(variable)) : readSecret(variable),
    )
  if (change.type === 'setPassword') return { ...change, password: fill(change.password ?? '') }
  if (change.type !== 'saveConnector') return change
  const entries = Object.entries(change.config).map(([name, value]) => [
    name,
    fill(value, name.endsWith('jaas.config')),
  ])
  return { ...change, config: Object.fromEntries(entries) }
}

/** Prepares a text for the quotes of a JAAS option. */
export function escapeJaas(text: string): string {
  return text.replaceAll(/["\\]/g, '\\$&')
}
