/** Runs a MirrorMaker 2 file in this process. */
import path from 'node:path'
import { parseProperties } from '../data/index.ts'
import { type FlowHost, readMirrorFile, runFlows, withAllowances } from '../ecosystem/connect/server.ts'
import type { MirrorAllowance } from '../model/index.ts'
import { systemClock, systemRandom, tcpNetwork } from '../system/index.ts'
import { createLauncher } from './services/connect-launcher.ts'
import { openClient } from './services/open-client.ts'

interface MirrorOptions extends Pick<FlowHost, 'signal' | 'report' | 'approveWrites'> {
  readonly isDryRun: boolean
  /** The aliases of the clusters whose flows run. Empty for all. */
  readonly targets: readonly string[]
  /** For all flows, in addition to the setting `loupe.allow`. */
  readonly allow: readonly MirrorAllowance[]
}

/**
 * Takes the text of the file; see `runFlows`. The file may use any other file and environment variable of the user,
 * because no port is open through which others could change it. @throws ConnectError.
 */
export function runMirror(
  text: string,
  { signal, report, approveWrites, isDryRun, targets, allow }: MirrorOptions,
): ReturnType<typeof runFlows> {
  const { flows, warnings } = readMirrorFile(parseProperties(text), targets)
  for (const warning of warnings) report(warning)
  const drives = process.platform === 'win32' ? (text.match(/\b[a-z](?=\\?:[\\/])/gi) ?? []) : []
  const roots = [path.parse(process.cwd()).root, ...drives.map((drive) => `${drive}:\\`)]
  const variables = Object.entries(process.env).flatMap(([name, value]) =>
    value === undefined ? [] : [[name, value]],
  )
  const host: FlowHost = {
    clock: systemClock,
    random: systemRandom,
    network: tcpNetwork,
    openClient,
    options: { allowedFolders: [process.cwd(), ...roots], environment: Object.fromEntries(variables) },
    createLauncher: ({ client, access }) =>
      createLauncher({ bootstrapServers: client.bootstrapServers, credentials: access }),
    signal,
    report,
    approveWrites,
  }
  const allowedFlows = flows.map((flow) => ({
    ...flow,
    connectors: flow.connectors.map((config) => withAllowances(config, allow)),
  }))
  return runFlows(allowedFlows, host, { isDryRun })
}
