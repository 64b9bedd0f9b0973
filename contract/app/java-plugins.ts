/** The Java plugins of this installation, and the workers that Loupe runs on this machine. No tool for assistants calls it. */
import { z } from 'zod'
import { mutation, query } from '../define.ts'
import { ConnectorLogEntry, ConnectUrlChoice } from '../kafka/connect.ts'
import { FILE_CHUNK_BYTES } from '../kafka/sql.ts'
import { ConnectionId, TimestampMs } from '../values.ts'

const Path = z.string().trim().max(4_096)
const Cluster = z.object({ connectionId: ConnectionId, connectUrl: ConnectUrlChoice })
const Nothing = z.object({})

/** An empty folder selects the default. */
export const JavaSettings = z.object({
  javaHome: Path.optional(),
  kafkaHome: Path.optional(),
  heapMb: z.number().int().min(128).max(262_144).optional(),
})
export type JavaSettings = z.infer<typeof JavaSettings>

/** `source` is the name of its file, or its coordinates. */
export const JavaPlugin = z.object({
  id: z.string(),
  source: z.string(),
  classes: z.array(z.object({ name: z.string(), type: z.string() })),
  /** True once Java has tried to load it. */
  isChecked: z.boolean(),
  problem: z.string().nullable(),
  /** Those that use it. */
  connectors: z.array(z.string()),
})
export type JavaPlugin = z.infer<typeof JavaPlugin>

/** The Java worker of one Connect cluster. */
export const JavaStatus = z.object({
  isStarting: z.boolean(),
  running: z
    .object({
      javaVersion: z.number(),
      kafkaVersion: z.string(),
      heapMb: z.number(),
      startedAtMs: TimestampMs,
    })
    .nullable(),
  /** Why it has ended, or did not start. */
  problem: z.string().nullable(),
  plugins: z.array(JavaPlugin),
})
export type JavaStatus = z.infer<typeof JavaStatus>

/** The `javaPlugins` service. */
export const javaPlugins = {
  setup: query({
    doc: "The settings, why no Java fits, and the size of Kafka's jars if the next plugin has to download them.",
    input: Nothing,
    output: z.object({ settings: JavaSettings, problem: z.string().nullable(), downloadBytes: z.number() }),
  }),
  configure: mutation({
    doc: 'Checks and saves the settings. Running Java workers restart.',
    effect: 'local-setting',
    input: JavaSettings,
    output: Nothing,
  }),
  status: query({
    doc: 'Null for a Connect cluster that this app does not run.',
    input: Cluster,
    output: JavaStatus.nullable(),
  }),
  log: query({
    doc: 'The newest 500 entries of the Java worker, oldest first.',
    input: Cluster,
    output: z.array(ConnectorLogEntry),
  }),
  control: mutation({
    doc: 'Starts or ends the JVM. Connectors that should run start it again.',
    effect: 'local-setting',
    input: Cluster.extend({ action: z.enum(['start', 'stop', 'restart']) }),
    output: Nothing,
  }),
  upload: mutation({
    doc: 'Writes one chunk of a zip or jar, and returns the `source` for `add`.',
    effect: 'local-setting',
    input: z.object({
      name: z
        .string()
        .max(200)
        .regex(/^[^./\\:][^/\\:]*$/),
      offset: z
        .number()
        .int()
        .min(0)
        .max(2_048 * FILE_CHUNK_BYTES),
      base64: z.base64().max(2 * FILE_CHUNK_BYTES),
    }),
    output: z.string(),
  }),
  add: mutation({
    doc: 'Adds a zip, jar, folder or Maven coordinates as a plugin, or to the plugin `extending`. Maven also looks in `repository`.',
    effect: 'local-setting',
    input: z.object({ source: Path.min(1), extending: z.string().optional(), repository: Path.optional() }),
    output: Nothing,
  }),
  remove: mutation({
    doc: 'Removes a plugin. Its connectors fail, and keep their configs and offsets.',
    effect: 'local-setting',
    input: z.object({ id: z.string() }),
    output: Nothing,
  }),
  setOwnWorker: mutation({
    doc: 'Turns the worker on or off that this machine runs for a saved connection. It creates no topic until it has a connector.',
    effect: 'local-setting',
    input: z.object({ connectionId: ConnectionId, isOn: z.boolean() }),
    output: Nothing,
  }),
} as const
