/** A JVM from its start to its end, and the calls to its REST API. */

import path from 'node:path'
import { z } from 'zod'
import { describeError } from '../../../base/index.ts'
import { ConnectError } from '../../../data/serde/index.ts'
import { TRACE_PHRASES } from '../../../model/index.ts'
import { findServiceError, ServiceClient, type ServiceRuntime } from '../../../system/index.ts'
import { REGISTRY_CONVERTERS } from '../converters/registry/registry-converters.ts'
import { RetriableError } from '../errors.ts'
import { type PluginContext } from '../plugin.ts'
import { type Config } from '../settings.ts'
import { openConverterServer, writeConverterJar } from '../system/java/converter-server.ts'
import { findJava } from '../system/java/find-java.ts'
import { type JavaFolder, type JavaPlugin, type PluginFindings } from '../system/java/java-folder.ts'
import { type JavaProcess, startJavaProcess } from '../system/java/java-process.ts'
import { type WorkerOptions } from '../worker-options.ts'

const START_TIMEOUT_MS = 180_000
/** Longer than the 90 s after which Java answers with its own error. */
const REQUEST_TIMEOUT_MS = 100_000
const MAX_START_ERRORS = 200
const JSON_CONVERTER = 'org.apache.kafka.connect.json.JsonConverter'

/** Sinks behave like the built-in ones. */
const DEFAULT_PROPERTIES = {
  'key.converter': JSON_CONVERTER,
  'value.converter': JSON_CONVERTER,
  'offset.flush.interval.ms': '1000',
  'consumer.isolation.level': 'read_committed',
  'consumer.session.timeout.ms': '10000',
  'consumer.metadata.max.age.ms': '5000',
}

/** A JVM that accepts requests. */
export interface JavaSession {
  readonly process: JavaProcess
  readonly rest: ServiceClient
  readonly facts: {
    javaVersion: number
    kafkaVersion: string
    url: string
    pid: number
    heapMb: number
    startedAtMs: number
  }
  /** True if Loupe has asked it to end. */
  isRetired: boolean
}

interface SessionOptions {
  readonly folder: JavaFolder
  readonly plugins: readonly JavaPlugin[]
  readonly options: WorkerOptions
  readonly clientProperties: Config
  readonly offsetFile: string
  readonly converterContext: PluginContext
  readonly signal: AbortSignal
  readonly onLog: (text: string) => void
}

/** Also stores what Java says about each plugin. @throws ConnectError. */
export async function startJavaSession(
  runtime: ServiceRuntime,
  session: SessionOptions,
): Promise<JavaSession> {
  const { folder, plugins, options, signal } = session
  if (folder.missingBytes > 0)
    throw new ConnectError(
      "The Java worker lacks Kafka's jars. Add one of its plugins again, which downloads them.",
    )
  const env = options.hostEnvironment ?? {}
  const java = await findJava(folder.settings.javaHome, env)
  signal.throwIfAborted()
  const properties = toProperties(session)
  const converters = await openConverterServer(session.converterContext)
  const errors: string[] = []
  const startedAtMs = Math.round(runtime.clock.nowMs())
  const process = startJavaProcess({
    javaFile: java.file,
    kafkaJars: folder.findKafkaJars(),
    heapMb: folder.settings.heapMb,
    cwd: folder.path,
    env: { ...env, LOUPE_CONVERTERS: converters.access },
    nowMs: startedAtMs,
    properties,
    onLog: (text) => {
      if (/^(ERROR|WARN)/.test(text) && errors.length < MAX_START_ERRORS) errors.push(text)
      session.onLog(text)
    },
  })
  void process.whenExited.then(() => converters.close())
  const kill = () => process.kill('SIGKILL')
  let isLate = false
  const cancelTimer = runtime.clock.after(START_TIMEOUT_MS, () => {
    isLate = true
    kill()
  })
  signal.addEventListener('abort', kill)
  try {
    const endpoint = await process.whenReady
    cancelTimer()
    if (isLate)
      throw new RetriableError(
        `The Java worker did not start in ${START_TIMEOUT_MS / 1_000} s. The machine is too busy.`,
      )
    if (endpoint === null) throw new ConnectError(await process.whenExited)
    const rest = new ServiceClient(runtime, endpoint, {
      name: 'The Java worker',
      timeoutMs: REQUEST_TIMEOUT_MS,
      triesOnce: true,
      toError: (cause) =>
        new ConnectError(
          z
            .string()
            .catch(cause.message)
            .parse(cause.reply['message'])
            .replace(/\nYou can also find.*/s, '')
            .replaceAll('\n', ' '),
          { cause },
        ),
    })
    const { version } = await rest.request(z.object({ version: z.string() }), { path: '' })
    for (const plugin of plugins) folder.saveFindings(plugin.id, await examinePlugin(rest, plugin, errors))
    const { pid, heapMb } = process
    return {
      process,
      rest,
      isRetired: false,
      facts: {
        javaVersion: java.version,
        kafkaVersion: version,
        url: endpoint.url,
        pid,
        heapMb,
        startedAtMs,
      },
    }
  } catch (error) {
    kill()
    throw findServiceError(error)
      ? new RetriableError(`The Java worker has not finished its start. ${describeError(error)}`, {
          cause: error,
        })
      : error
  } finally {
    cancelTimer()
    signal.removeEventListener('abort', kill)
  }
}

function toProperties({ folder, plugins, options, clientProperties, offsetFile }: SessionOptions): Config {
  // A plugin of the user with one of these classes takes the place of Loupe's converter.
  const converterNames = REGISTRY_CONVERTERS.map(({ name }) => name).filter(
    (name) => !plugins.some(({ classes }) => classes.some((each) => each.name === name)),
  )
  return {
    ...DEFAULT_PROPERTIES,
    ...Object.fromEntries([
      ...Object.entries(options.properties ?? {}).filter(
        ([name]) => /^(producer|consumer|offset\.flush)\./.test(name) && !/\.(ssl|sasl)\./.test(name),
      ),
      ...['', 'producer.', 'consumer.', 'admin.'].flatMap((prefix) =>
        Object.entries(clientProperties).map(([name, value]) => [prefix + name, value]),
      ),
    ]),
    'offset.storage.file.filename': offsetFile,
    // Relative, because a comma in the name of a parent folder would split the list.
    'plugin.path': [
      ...plugins.map(({ id }) => path.relative(folder.path, folder.pathOf(id))),
      writeConverterJar(folder.path, converterNames),
    ].join(),
    'plugin.discovery': 'service_load',
  }
}

async function examinePlugin(
  rest: ServiceClient,
  { id, classes }: JavaPlugin,
  errors: readonly string[],
): Promise<PluginFindings> {
  const findings: PluginFindings = { version: 1, problems: {}, definitions: {} }
  const Definitions = z.array(z.looseObject({ name: z.string(), type: z.string() }))
  for (const { name } of classes) {
    try {
      findings.definitions[name] = await rest.request(Definitions, {
        path: `connector-plugins/${encodeURIComponent(name)}/config`,
      })
    } catch (error) {
      // Only Java's own answer says something about the plugin.
      // Words of Java's Connect.
      if (!findServiceError(error)?.status || /timed out/i.test(describeError(error))) throw error
      const text = [
        String(error),
        ...errors.filter((line) => line.includes(name)),
        ...errors.filter((line) => line.includes(id)),
      ].join('\n')
      const missingClass = /(?:NoClassDefFoundError|ClassNotFoundException): (\w+[./][\w./$]+)/.exec(
        text,
      )?.[1]
      const fileVersion = /class file version (\d+)/.exec(text)?.[1]
      const need =
        fileVersion === undefined
          ? missingClass && `the class ${missingClass.replaceAll('/', '.')}`
          : `Java ${Number(fileVersion) - 44}`
      findings.problems[name] = need
        ? `${name} ${TRACE_PHRASES.pluginNeeds}${need}.`
        : `${name} cannot be loaded. The log of the Java worker has the cause.`
    }
  }
  return findings
}
