/**
 * What `import … from 'loupe/streams'` offers (`docs/guides/streams.md`). A program that follows the released manual keeps working,
 * unless users gain from a change and the changelog gives the upgrade step.
 */
import path from 'node:path'
import { createLogger, type LogRecord } from './base/logger.ts'
import type { TlsIdentity } from './base/runtime/network.ts'
import { createClientRuntime } from './client/connection/client-runtime.ts'
import { KafkaClient } from './client/library.ts'
import { RegistryClient } from './client/registry/registry-client.ts'
import {
  type RegistrySchemaOptions,
  type RunOptions,
  type Serde,
  StreamsError,
  StreamsRunner,
  type Topology,
} from './ecosystem/streams/index.ts'
import { RegistrySerde } from './ecosystem/streams/serdes/registry-serde.ts'
import { splitUrls } from './model/split-urls.ts'
import { basicAuthorization } from './system/http/http-client.ts'
import { createNodeDisk } from './system/runtime/node-disk.ts'

export type * from './ecosystem/streams/dsl/dsl-types.ts'
export type * from './ecosystem/streams/dsl/options.ts'
export type * from './ecosystem/streams/dsl/processor-types.ts'
export {
  type OutputRecord,
  StreamsBuilder,
  StreamsError,
  type StreamsErrorCode,
  serdes,
  TestDriver,
  type TestDriverOptions,
  type TestInput,
  type TestOutput,
  type TestRecord,
  type Topology,
} from './ecosystem/streams/index.ts'
export type * from './ecosystem/streams/records.ts'
export type * from './ecosystem/streams/runner/run-options.ts'
export type * from './ecosystem/streams/serdes/serde.ts'
export type * from './ecosystem/streams/topology-description.ts'

/** The options of `KafkaStreams`. A secured cluster needs a `client`, which you close yourself. */
export type KafkaStreamsOptions = RunOptions & {
  /** Receives warnings, such as the counts of late and skipped records. Default: a line on stderr. */
  readonly onLog?: (record: LogRecord) => void
} & ({ readonly bootstrapServers: string | readonly string[] } | { readonly client: KafkaClient })

/** Runs a topology on a cluster. */
export class KafkaStreams extends StreamsRunner {
  readonly #topology: Topology
  readonly #options: KafkaStreamsOptions

  constructor(topology: Topology, options: KafkaStreamsOptions) {
    const runner = openRunnerOptions(options)
    super(topology, runner.options)
    this.#topology = topology
    this.#options = options
    void this.done.then(runner.close)
  }

  override async cleanUp(): Promise<void> {
    // The base class refuses while the application runs. At other times, its client may be closed.
    if (!['created', 'stopped', 'failed'].includes(this.state)) return super.cleanUp()
    const runner = openRunnerOptions(this.#options)
    await new StreamsRunner(this.#topology, runner.options).cleanUp().finally(runner.close)
  }
}

/** The options of `registrySerde`. */
export interface RegistrySerdeOptions extends RegistrySchemaOptions {
  readonly url: string
  readonly auth?: { readonly username: string; readonly password: string } | { readonly token: string }
  /** Certificates to trust beside the public ones, and a client certificate. */
  readonly tls?: TlsIdentity
}

/** Creates a serde for Avro, Protobuf and JSON Schema with a schema registry. */
export function registrySerde<T = unknown>(options: RegistrySerdeOptions): Serde<T> {
  const { url, auth, tls } = options
  if (!/^https?:\/\//i.test(url) || !splitUrls(url).every((each) => URL.canParse(each)))
    throw new StreamsError('invalid-option', 'url must be the http or https address of a schema registry')
  const authorization =
    auth === undefined
      ? null
      : 'token' in auth
        ? `Bearer ${auth.token}`
        : basicAuthorization(auth.username, auth.password)
  const registry = new RegistryClient(
    createClientRuntime(null),
    { url, authorization, tls },
    { toError: (cause) => new StreamsError('cluster-failed', cause.message, { cause }) },
  )
  return new RegistrySerde(registry, options)
}

function openRunnerOptions(options: KafkaStreamsOptions) {
  const runtime = { ...createClientRuntime(null), disk: createNodeDisk() }
  const { stateDirectory, onLog: sink = printLog } = options
  const shared = {
    logger: createLogger({
      source: 'loupe/streams',
      level: 'warn',
      nowMs: () => runtime.clock.nowMs(),
      sink,
    }),
    ...options,
    runtime,
    ...(stateDirectory !== undefined && { stateDirectory: path.resolve(stateDirectory) }),
  }
  if ('client' in options)
    return { options: { ...shared, client: options.client }, close: () => Promise.resolve() }
  const bootstrapServers = [options.bootstrapServers ?? []]
    .flat()
    .flatMap((list) => list.split(',').map((server) => server.trim()))
  const client = new KafkaClient({ bootstrapServers, clientId: options.applicationId, runtime })
  return { options: { ...shared, client }, close: () => client.close() }
}

function printLog({ source, message, fields }: LogRecord): void {
  process.stderr.write(`${source}: ${message} ${JSON.stringify(fields)}\n`)
}
