/** Configuration as code: compares YAML files with a cluster, and writes a cluster as YAML. `changes.ts` applies a plan. */
import { z } from 'zod'
import { ChangePreview, ClusterChange } from './changes.ts'
import { ConnectUrlChoice } from './connect.ts'
import { query } from './define.ts'
import { ConnectionId } from './values.ts'

/** Maximum number of files in one plan. */
export const MAX_CONFIG_FILES = 10_000

/** Stands for a password in files and in planned changes. The caller replaces it before it applies a change. */
export const SECRET_PLACEHOLDER = /\$\{env:(LOUPE_SECRET_\w+)\}/g

/** The kinds of objects that files describe. */
export const ObjectKind = z.enum(['topic', 'schema', 'user', 'connector'])
export type ObjectKind = z.infer<typeof ObjectKind>

/** Selects objects by name. `*` matches any text. */
export const ObjectScope = z.object({ kind: ObjectKind, pattern: z.string().min(1).max(2_000) })
export type ObjectScope = z.infer<typeof ObjectScope>

/** What makes a cluster match the files. Each text starts with `FILE:LINE`, if a line causes it. */
export const ConfigPlan = z.object({
  /** In the order in which they must be applied. */
  steps: z.array(z.object({ change: ClusterChange, preview: ChangePreview, source: z.string() })),
  /** Differences that no change removes, each with what to do. */
  manualSteps: z.array(z.string()),
  /** A plan with a problem must not be applied. */
  problems: z.array(z.string()),
  warnings: z.array(z.string()),
})
export type ConfigPlan = z.infer<typeof ConfigPlan>

const Cluster = z.object({ connectionId: ConnectionId, connectUrl: ConnectUrlChoice })
const ERRORS = ['unsupported', 'not-found', 'not-connected', 'timeout', 'broker-error'] as const

/** The `configFiles` service. */
export const configFiles = {
  plan: query({
    doc: 'Compares files with the cluster. Objects in the scopes of `prune` that no file defines are deleted.',
    input: Cluster.extend({
      files: z.array(z.object({ name: z.string(), text: z.string() })).max(MAX_CONFIG_FILES),
      prune: z.array(ObjectScope),
    }),
    output: ConfigPlan,
    errors: ERRORS,
  }),
  export: query({
    doc: 'Writes the objects in the scopes as YAML, without passwords. No scope means all that the connection has.',
    input: Cluster.extend({ scopes: z.array(ObjectScope) }),
    output: z.object({ text: z.string(), warnings: z.array(z.string()) }),
    errors: ERRORS,
  }),
} as const
