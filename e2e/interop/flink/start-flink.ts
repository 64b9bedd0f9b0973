/** Starts a JobManager, a TaskManager and a SQL Gateway on loopback, without Flink's scripts. */
import fs from 'node:fs'
import path from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { findFreePort } from '../apache-kafka.ts'
import { CheckFailure } from '../checks.ts'
import type { RunContext } from '../program.ts'
import { flinkCommand } from '../toolchains.ts'

const POLL_INTERVAL_MS = 200
const ADDRESSES = [
  'jobmanager.rpc.address',
  'jobmanager.bind-host',
  'taskmanager.host',
  'taskmanager.bind-host',
  'rest.address',
  'rest.bind-address',
  'sql-gateway.endpoint.rest.address',
  'sql-gateway.endpoint.rest.bind-address',
]
const MEMORY_MIB = {
  'framework.heap.size': 128,
  'framework.off-heap.size': 128,
  'task.heap.size': 512,
  'task.off-heap.size': 64,
  'managed.size': 256,
  'network.min': 64,
  'network.max': 64,
  'jvm-metaspace.size': 256,
  'jvm-overhead.min': 192,
  'jvm-overhead.max': 192,
}

export type RunningFlink = Awaited<ReturnType<typeof startFlink>>

/** Has no timeout of its own: that of the program applies. */
export async function startFlink({ folder, commands }: Pick<RunContext, 'folder' | 'commands'>) {
  const [rpcPort, restPort, gatewayPort] = [await findFreePort(), await findFreePort(), await findFreePort()]
  const config = {
    ...Object.fromEntries(ADDRESSES.map((name) => [name, '127.0.0.1'])),
    ...Object.fromEntries(
      Object.entries(MEMORY_MIB).map(([name, size]) => [`taskmanager.memory.${name}`, `${size}m`]),
    ),
    'jobmanager.rpc.port': rpcPort,
    'rest.port': restPort,
    'sql-gateway.endpoint.rest.port': gatewayPort,
    'taskmanager.cpu.cores': 1,
    'taskmanager.numberOfTaskSlots': 4,
    'io.tmp.dirs': folder,
    'web.tmpdir': folder,
  }
  fs.writeFileSync(
    path.join(folder, 'config.yaml'),
    Object.entries(config)
      .map((pair) => `${pair.join(': ')}\n`)
      .join(''),
  )
  const start = async (mainClass: string, url: string, isReady: (body: string) => boolean) => {
    const args = mainClass.endsWith('SqlGateway') ? [] : ['--configDir', folder]
    const command = commands.start({
      ...flinkCommand(`org.apache.flink.${mainClass}`, args),
      env: { FLINK_CONF_DIR: folder },
    })
    let hasExited = false
    void command.whenExited.then(() => (hasExited = true))
    while (
      !(await fetch(url).then(
        async (response) => isReady(await response.text()),
        () => false,
      ))
    ) {
      if (hasExited) throw new CheckFailure(`${mainClass} exited during startup`)
      await sleep(POLL_INTERVAL_MS)
    }
    return command
  }
  const [webUrl, gatewayUrl] = [`http://127.0.0.1:${restPort}`, `http://127.0.0.1:${gatewayPort}`]
  const startGateway = () => start('table.gateway.SqlGateway', `${gatewayUrl}/v1/info`, () => true)
  const [gateway] = await Promise.all([
    startGateway(),
    start('runtime.entrypoint.StandaloneSessionClusterEntrypoint', `${webUrl}/overview`, () => true),
    start('runtime.taskexecutor.TaskManagerRunner', `${webUrl}/overview`, (body) =>
      body.includes('"taskmanagers":1'),
    ),
  ])
  return { webUrl, gatewayUrl, gateway, startGateway }
}
