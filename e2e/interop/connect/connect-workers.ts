/** Starts a distributed Java worker or `loupe connect` from the same properties, and calls their REST API. */
import { setTimeout as sleep } from 'node:timers/promises'
import { commandScript } from '../../../electron/testing/command-script.ts'
import { findFreePort, type ServerConfig, writeServerConfig } from '../apache-kafka.ts'
import { CheckFailure } from '../checks.ts'
import type { StartedCommand } from '../commands.ts'
import type { RunContext } from '../program.ts'
import { DEBEZIUM_PLUGIN_PATH, javaCommand } from '../toolchains.ts'

type WorkerRun = Pick<RunContext, 'bootstrap' | 'brokerCount' | 'folder' | 'commands'>

export type StartedWorker = ReturnType<typeof describeWorker>

const POLL_INTERVAL_MS = 20
const JSON_CONVERTER = 'org.apache.kafka.connect.json.JsonConverter'

/** Does not wait for the worker. It has Debezium if the toolchain `debezium` is prepared. */
export async function startJavaWorker(run: WorkerRun, properties: ServerConfig = {}, jvmOptions?: string[]) {
  const port = await findFreePort()
  const file = writeWorkerConfig(run, port, properties)
  const command = javaCommand('org.apache.kafka.connect.cli.ConnectDistributed', [file], jvmOptions)
  return describeWorker(run.commands.start(command), port)
}

/** Does not wait for the worker. Its connectors can use the folder of the run. */
export async function startLoupeWorker(
  run: WorkerRun,
  properties: ServerConfig = {},
  script = commandScript('loupe'),
) {
  const port = await findFreePort()
  const args = [
    script,
    'connect',
    writeWorkerConfig(run, port, properties),
    `--port=${port}`,
    `--folder=${run.folder}`,
  ]
  return describeWorker(run.commands.start({ file: process.execPath, args }), port)
}

function writeWorkerConfig(run: WorkerRun, port: number, properties: ServerConfig): string {
  const topics = Object.entries({ config: 'configs', offset: 'offsets', status: 'status' }).flatMap(
    ([kind, suffix]) => [
      [`${kind}.storage.topic`, `connect-${suffix}`],
      [`${kind}.storage.replication.factor`, run.brokerCount],
    ],
  )
  return writeServerConfig(run, `worker-${port}`, {
    'bootstrap.servers': run.bootstrap,
    'group.id': 'connect-cluster',
    ...Object.fromEntries(topics),
    'key.converter': JSON_CONVERTER,
    'value.converter': JSON_CONVERTER,
    listeners: `http://127.0.0.1:${port}`,
    'plugin.path': DEBEZIUM_PLUGIN_PATH,
    'plugin.discovery': 'service_load',
    ...properties,
  })
}

/** Adds waiting and stopping to the process of a worker. */
export function watchWorker(command: StartedCommand) {
  let hasExited = false
  void command.whenExited.then(() => (hasExited = true))
  return {
    ...command,
    /** Fails if the worker exits first. The timeout of the test program applies. */
    waitUntil: async (isDone: () => boolean | Promise<boolean>) => {
      while (!(await isDone())) {
        if (hasExited) throw new CheckFailure(`the worker exited: ${command.stderr().slice(-300)}`)
        await sleep(POLL_INTERVAL_MS)
      }
    },
    stop: async (signal: NodeJS.Signals = 'SIGTERM') => {
      command.signal(signal)
      await command.whenExited
    },
  }
}

function describeWorker(command: StartedCommand, port: number) {
  const url = `http://127.0.0.1:${port}`
  const worker = watchWorker(command)
  /** Takes a request such as `GET /connectors`. */
  const send = async (request: string, body?: unknown) => {
    const [method = '', route = ''] = request.split(' ')
    const headers = { 'content-type': 'application/json' }
    const response = await fetch(url + route, {
      method,
      headers,
      body: body === undefined ? null : JSON.stringify(body),
    })
    return { status: response.status, text: await response.text() }
  }
  return {
    ...worker,
    url,
    send,
    /** Like `send`, but fails unless the request succeeds. */
    call: async (request: string, body?: unknown) => {
      const { status, text } = await send(request, body)
      if (status >= 300) throw new CheckFailure(`${request}: ${status} ${text}`)
      return text
    },
    waitUntilHealthy: () =>
      worker.waitUntil(() =>
        send('GET /health').then(
          ({ status }) => status === 200,
          () => false,
        ),
      ),
  }
}
