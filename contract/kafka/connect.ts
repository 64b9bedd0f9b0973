/** Kafka Connect: the built-in runtime of the local cluster, or the Connect URLs of a connection. Changes are in `changes.ts`. */

import { z } from 'zod'
import { Caveats } from '../caveat.ts'
import { mutation, query } from '../define.ts'
import { Figure } from '../figure.ts'
import { ConnectionId, TimestampMs } from '../values.ts'

const MAX_CONFIG_CHARACTERS = 1_000_000

/** The name of a connector. A URL cannot address `.` and `..`. */
export const ConnectorName = z
  .string()
  .min(1, 'A connector needs a name.')
  .max(1_000)
  .refine((name) => !/^\.\.?$/.test(name), 'This is not a valid connector name.')

/** The settings of a connector. In results, passwords are masked; a mask in an input keeps the current password. */
export const ConnectorConfig = z.record(z.string().max(1_000), z.string().max(MAX_CONFIG_CHARACTERS))
export type ConnectorConfig = z.infer<typeof ConnectorConfig>

/** The `after` of a change that saves the config that the connector already has. */
export const UNCHANGED_CONFIG = 'unchanged'

/** One of the Connect URLs of the connection. Default: the first. */
export const ConnectUrlChoice = z.string().max(2_048).optional()

/** Stands for the URL of the worker that this machine runs for a connection, because its port changes. */
export const OWN_WORKER = 'this-machine'

/** A position of a connector. Both parts are JSON text, so that 64-bit numbers stay exact. Null means no offset. */
export const ConnectorOffset = z.object({
  partition: z.string().max(100_000),
  offset: z.string().max(100_000).nullable(),
})
export type ConnectorOffset = z.infer<typeof ConnectorOffset>

/** Settings that can remove the cause of a failure or a warning. An empty value removes a setting. */
export const ConfigFix = z.object({
  label: z.string(),
  reason: z.string().optional(),
  settings: ConnectorConfig,
  /** The Maven coordinates of the Java plugins that must be added first. */
  plugins: z.array(z.string()).optional(),
})
export type ConfigFix = z.infer<typeof ConfigFix>

/** A fix with which real records pass the preview. `isSkipping` marks one that leaves records out. */
export const Repair = ConfigFix.extend({ isSkipping: z.boolean() })
export type Repair = z.infer<typeof Repair>

/** A line of a connector's log. Without `taskId`, it is about the whole connector. */
export const ConnectorLogEntry = z.object({
  timeMs: TimestampMs,
  text: z.string(),
  level: z.string().optional(),
  taskId: z.number().optional(),
})
export type ConnectorLogEntry = z.infer<typeof ConnectorLogEntry>

/** Both lists are oldest first. Only built-in connectors have samples. */
export const ConnectorHistory = z.object({
  log: z.array(ConnectorLogEntry),
  samples: z.array(z.object({ timeMs: TimestampMs, writtenPerSec: z.number(), skippedPerSec: z.number() })),
})
export type ConnectorHistory = z.infer<typeof ConnectorHistory>

/** Why a connector or a task has failed. */
export const ConnectorFailure = z.object({
  /** One sentence. */
  cause: z.string(),
  advice: z.string(),
  /** The record that a sink failed on. Java workers do not report it. */
  record: z.object({ topic: z.string(), partition: z.number(), offset: z.number() }).nullable(),
  trace: z.string(),
})
export type ConnectorFailure = z.infer<typeof ConnectorFailure>

/** A task. Only Loupe's runtime reports counts and a log. */
export const ConnectorTask = z.object({
  id: z.number().int(),
  state: z.string(),
  worker: z.string().nullable(),
  failure: ConnectorFailure.nullable(),
  writtenCount: z.number().nullable(),
  skippedCount: z.number().nullable(),
  /** Values that a transform, a converter or the sink has changed. */
  changedCount: z.number().nullable(),
  unflushedCount: z.number().nullable(),
  restartCount: z.number().nullable(),
  /** What the task could not deliver right or has not hidden, and what Java would do differently. */
  caveats: Caveats,
  /** Starts, failures and restarts, oldest first. Empty in a list of connectors. */
  log: z.array(z.object({ timeMs: TimestampMs, text: z.string() })),
})
export type ConnectorTask = z.infer<typeof ConnectorTask>

/** A connector with its tasks. */
export const Connector = z.object({
  name: z.string(),
  /** `source`, `sink` or `unknown`. */
  type: z.string(),
  /** The state that Connect reports, which stays `RUNNING` when a task fails. */
  connectorState: z.string(),
  /** The worst state of the connector and its tasks. */
  state: z.string(),
  config: ConnectorConfig,
  tasks: z.array(ConnectorTask),
  /** The failure of the connector, or of its first failed task. */
  failure: ConnectorFailure.nullable(),
  /** Null if the worker does not report it. */
  recordsPerSec: z.number().nullable(),
  /** The consumer group of a sink, and its lag. */
  groupId: z.string().nullable(),
  lag: Figure.nullable(),
  /** Those of its tasks, and with the code `unknown` what the state cannot tell. */
  caveats: Caveats,
})
export type Connector = z.infer<typeof Connector>

/** The Connect cluster that answered. */
export const ConnectWorker = z.object({
  url: z.string(),
  version: z.string(),
  /** True for Loupe's runtime, which can also check databases and drop replication slots. */
  isLoupe: z.boolean(),
})
export type ConnectWorker = z.infer<typeof ConnectWorker>

/** A setting of a plugin, and what the worker says about its value. */
export const ConnectorSetting = z.object({
  name: z.string(),
  type: z.string(),
  /** The plugin's own label, or the name. */
  label: z.string(),
  isRequired: z.boolean(),
  isImportant: z.boolean(),
  isVisible: z.boolean(),
  defaultValue: z.string().nullable(),
  doc: z.string(),
  group: z.string().nullable(),
  choices: z.array(z.string()),
  errors: z.array(z.string()),
  caveats: Caveats,
  /** What gives the setting the same meaning in Loupe and on Java. */
  fix: ConfigFix.nullable(),
})
export type ConnectorSetting = z.infer<typeof ConnectorSetting>

/** One fact about the server of a connector. */
export const ServerFinding = z.object({
  level: z.enum(['ok', 'warning', 'error']),
  text: z.string(),
  fix: z.string().optional(),
  /** The log that the server keeps for the connector. */
  retainedBytes: z.number().optional(),
})
export type ServerFinding = z.infer<typeof ServerFinding>

/** A record after one step of a connector. Keys and values are text, so that no number is rounded. */
export const PreviewStep = z.object({
  label: z.string(),
  outcome: z.enum(['passed', 'dropped', 'failed', 'not-simulated']),
  error: z.string().optional(),
  topic: z.string().optional(),
  key: z.string().nullable().optional(),
  value: z.string().nullable().optional(),
  headers: z.array(z.tuple([z.string(), z.string().nullable()])).optional(),
})
export type PreviewStep = z.infer<typeof PreviewStep>

/** Real records on their way through a connector. */
export const ConnectorPreview = z.object({
  records: z.array(z.array(PreviewStep)),
  /** Why the preview is empty or incomplete, or what it assumes. */
  note: z.string().nullable(),
  /** The converters that fit the bytes in the topics of a sink, if the config has others. */
  suggestion: ConfigFix.nullable(),
  /** What a task would warn of after these records. */
  caveats: Caveats,
})
export type ConnectorPreview = z.infer<typeof ConnectorPreview>

/** What a new connector does with the offsets that a deleted connector with its name has left. */
export const OldOffsetsChoice = z.enum(['continue', 'start-over'])
export type OldOffsetsChoice = z.infer<typeof OldOffsetsChoice>

/** What a config lacks. It does not repeat the config, which can contain passwords. */
export const ConfigCompletion = z.object({
  /** The settings to add to the config. */
  settings: ConnectorConfig,
  /** The same settings, grouped by their purpose. Empty for an existing connector, which already has them. */
  additions: z.array(z.object({ settings: ConnectorConfig, reason: z.string() })),
  /** True if the connector is new, and its old offsets must be discarded: the `startsOver` of `saveConnector`. */
  startsOver: z.boolean(),
})
export type ConfigCompletion = z.infer<typeof ConfigCompletion>

const Cluster = z.object({ connectionId: ConnectionId, connectUrl: ConnectUrlChoice })
const OneConnector = Cluster.extend({ connector: ConnectorName })
const Draft = Cluster.extend({
  config: ConnectorConfig,
  /** True to add the settings that `complete` returns. */
  completes: z.boolean().optional(),
})

/** The `connect` service. A call to the local cluster starts the thread of its runtime. */
export const connect = {
  list: query({
    doc: 'All connectors, by name, and the first caveat of each.',
    input: Cluster,
    output: z.object({ worker: ConnectWorker, connectors: z.array(Connector), caveats: Caveats }),
  }),
  describe: query({
    doc: 'One connector, with the logs of its tasks and the topics that it reads or has written.',
    input: OneConnector,
    output: Connector.extend({
      worker: ConnectWorker,
      topics: z.array(z.string()),
      /** The `reason` of each is the message of the caveat that it removes. */
      fixes: z.array(ConfigFix),
      /** The tables whose snapshot is not done. Only for the built-in change capture. */
      pendingSnapshots: z.array(z.string()).optional(),
    }),
  }),
  repairs: query({
    doc: 'The fixes of a connector that fails or skips records. Each was validated and previewed, which takes seconds.',
    input: OneConnector,
    output: z.array(Repair),
  }),
  history: query({
    doc: 'The log and the last hour of a connector, across changes of its config. Null if the worker keeps none.',
    input: OneConnector,
    output: ConnectorHistory.nullable(),
  }),
  offsets: query({
    doc: 'The committed offsets of a connector. Needs Kafka Connect 3.5.',
    input: OneConnector,
    output: z.array(ConnectorOffset),
  }),
  plugins: query({
    doc: 'The installed connectors, converters, transforms and predicates, by class.',
    input: Cluster,
    output: z.array(z.object({ className: z.string(), type: z.string(), version: z.string() })),
  }),
  complete: query({
    doc: 'Returns the safe settings that a new connector lacks. An existing connector only keeps those that it has. Refuses a new connector that would continue at old offsets, unless `offsets` is set.',
    input: Cluster.extend({
      config: ConnectorConfig,
      offsets: OldOffsetsChoice.optional(),
      /** True if no user has reviewed the config, so that no password may be sent to its database. */
      isUnreviewed: z.boolean().optional(),
      /** The connectors and the compacted topics that the same plan defines, and that may not exist yet. */
      planned: z
        .object({
          configs: z.array(ConnectorConfig),
          compactedTopics: z.array(z.string()),
          uncompactedTopics: z.array(z.string()),
        })
        .optional(),
    }),
    output: ConfigCompletion,
  }),
  validate: query({
    doc: 'The settings of the plugin and of its transforms, with the errors that the worker finds. `problem` says why the worker could not check the config.',
    input: Draft,
    output: z.object({
      settings: z.array(ConnectorSetting),
      problem: z.string().nullable(),
      offers: z.array(ConfigFix),
      caveats: Caveats,
    }),
  }),
  export: query({
    doc: 'The config that means the same on a Java worker, with environment variables for stored passwords.',
    input: Draft,
    output: z.object({ config: ConnectorConfig, caveats: Caveats }),
  }),
  inspect: query({
    doc: 'Checks the database of a config, and the log that its replication slot retains. Empty for a Java worker.',
    input: Draft,
    output: z.array(ServerFinding),
  }),
  preview: query({
    doc: 'Passes up to 20 real records through the converters and each transform. Writes nothing.',
    input: Draft,
    output: ConnectorPreview,
  }),
  readConfig: query({
    doc: 'Reads a config from JSON, Java properties, a curl command, CREATE CONNECTOR or a KafkaConnector in YAML.',
    input: z.object({ text: z.string().max(MAX_CONFIG_CHARACTERS) }),
    output: ConnectorConfig,
  }),
  storeSecrets: mutation({
    doc: 'Moves the passwords of a config to the secret store, and returns the config with references to them.',
    effect: 'local-setting',
    input: z.object({ connectionId: ConnectionId, config: ConnectorConfig }),
    output: ConnectorConfig,
  }),
} as const
