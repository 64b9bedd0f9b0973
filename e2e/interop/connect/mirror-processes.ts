/** Starts Java's MirrorMaker 2 or `loupe mirror` from the same file. */
import { commandScript } from '../../../electron/testing/command-script.ts'
import { type ServerConfig, writeServerConfig } from '../apache-kafka.ts'
import type { RunContext } from '../program.ts'
import { javaCommand } from '../toolchains.ts'
import { watchWorker } from './connect-workers.ts'

type MirrorRun = Pick<RunContext, 'brokerCount' | 'folder' | 'commands'>

export type StartedMirror = ReturnType<typeof watchWorker>

/** Writes a file for the clusters `east` and `west`, with the flow `east->west`. Returns its path. */
export function writeMirrorFile(
  run: MirrorRun,
  [east, west]: readonly [string, string],
  settings: ServerConfig,
): string {
  const topics = ['', 'offset-syncs.topic.', 'checkpoints.topic.', 'heartbeats.topic.']
  const storages = ['config', 'offset', 'status'].map((kind) => `${kind}.storage.`)
  return writeServerConfig(run, 'mm2', {
    clusters: 'east, west',
    'east.bootstrap.servers': east,
    'west.bootstrap.servers': west,
    'east->west.enabled': 'true',
    ...Object.fromEntries(
      [...topics, ...storages].map((prefix) => [`${prefix}replication.factor`, run.brokerCount]),
    ),
    'east.plugin.discovery': 'service_load',
    'west.plugin.discovery': 'service_load',
    ...settings,
  })
}

export function startJavaMirror({ commands }: MirrorRun, file: string, jvmOptions?: string[]) {
  return watchWorker(
    commands.start(javaCommand('org.apache.kafka.connect.mirror.MirrorMaker', [file], jvmOptions)),
  )
}

export function startLoupeMirror({ commands }: MirrorRun, file: string, script = commandScript('loupe')) {
  return watchWorker(commands.start({ file: process.execPath, args: [script, 'mirror', file] }))
}
