/** User settings. The back end stores them, so they are the same in Electron and in a browser. */
import { z } from 'zod'
import { mutation, query, stream } from '../define.ts'
import { Racks } from '../kafka/local-cluster.ts'
import { DEFAULT_MASKING_RULES } from '../types/default-masking.ts'
import { DEFAULT_REMOTE_TIER, RemoteTier } from '../types/remote-tier.ts'

/** Maximum number of entries in each list of `MaskingRules`. */
const MAX_MASKING_RULES = 200

/** The highest value of `keptRecordsMib`. */
export const MAX_KEPT_RECORDS_MIB = 4_096

const RuleList = z.array(z.string().min(1).max(500)).max(MAX_MASKING_RULES)

/** Rules that select the sensitive parts of records. These parts are hidden while masking is on. */
export const MaskingRules = z.object({
  /** Names of headers, and names or paths of JSON fields at any depth. `*` matches any text, `~` any whole words, and `(a|b)` either word. `!` at the start exempts a field. Case is ignored. */
  fields: RuleList,
  /** Regular expressions in RE2 syntax, or checks such as `{iban}`. Every match is hidden. */
  patterns: RuleList,
})
export type MaskingRules = z.infer<typeof MaskingRules>

/**
 * What coding assistants may do with a connection. With `change`, they change the local cluster directly, and stage
 * changes for any other cluster.
 */
export const AssistantAccess = z.enum(['read', 'change'])
export type AssistantAccess = z.infer<typeof AssistantAccess>

/** All settings. */
export const Settings = z.object({
  theme: z.enum(['system', 'light', 'dark']),
  density: z.enum(['compact', 'comfortable']),
  /** The time zone of displayed times: `local`, `utc`, or a name such as `Asia/Kolkata`. */
  timeZone: z.string().min(1).max(64),
  /** Whether the local cluster starts when the app starts. */
  startsLocalCluster: z.boolean(),
  /** Number of brokers that the local cluster will have the next time it starts. */
  localBrokerCount: z.number().int().min(1).max(9),
  /** The racks of the local cluster. To change them for a running cluster, call `localCluster.setRacks`. */
  localRacks: Racks,
  /** To change it, call `localCluster.setRemoteTier`. */
  localRemoteTier: RemoteTier,
  demoData: z.boolean(),
  /**
   * Whether the local cluster uses TLS, SASL and ACLs. To change this setting for a running cluster, call
   * `localCluster.secure`.
   */
  isLocalClusterSecured: z.boolean(),
  /**
   * The address on which the local cluster listens for containers; null if containers have no access. To change this
   * setting for a running cluster, call `localCluster.allowContainers`.
   */
  containerBindHost: z.ipv4().nullable(),
  /** Whether the services apply `maskingRules` to the records that they return or export. */
  isMasking: z.boolean(),
  maskingRules: MaskingRules,
  /** By connection id. Coding assistants do not see a connection without an entry. */
  assistantAccess: z.record(z.string(), AssistantAccess),
  /** Whether `maskingRules` apply to coding assistants even while `isMasking` is false. */
  masksForAssistants: z.boolean(),
  /** Maximum number of records that a scan shows. */
  scanLimit: z.number().int().min(10).max(100_000),
  /** The memory for the fetched batches of remote clusters, which later reads use again. 0 keeps none. */
  keptRecordsMib: z.number().int().min(0).max(MAX_KEPT_RECORDS_MIB),
  /** False until the user leaves the welcome page. */
  hasSeenWelcome: z.boolean(),
})
export type Settings = z.infer<typeof Settings>

/** Settings of a new installation. */
export const DEFAULT_SETTINGS: Settings = {
  theme: 'system',
  density: 'compact',
  timeZone: 'local',
  startsLocalCluster: true,
  localBrokerCount: 3,
  localRacks: [],
  localRemoteTier: DEFAULT_REMOTE_TIER,
  demoData: true,
  isLocalClusterSecured: false,
  containerBindHost: null,
  isMasking: false,
  maskingRules: DEFAULT_MASKING_RULES,
  assistantAccess: {},
  masksForAssistants: true,
  scanLimit: 500,
  keptRecordsMib: 256,
  hasSeenWelcome: false,
}

/** The `settings` service. */
export const settings = {
  get: query({ doc: 'All settings.', input: z.object({}), output: Settings }),
  update: mutation({
    doc: 'Changes the given settings and returns all settings.',
    effect: 'local-setting',
    input: Settings.partial(),
    output: Settings,
  }),
  watch: stream({
    doc: 'All settings. Sent immediately and again after each change in any window.',
    input: z.object({}),
    item: Settings,
  }),
} as const
