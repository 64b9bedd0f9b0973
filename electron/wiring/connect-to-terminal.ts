import { createClient } from '#contract/client'
import { AppError } from '#contract/errors'
import { readVersion } from '../platform/version.ts'
import { terminalContract } from '../services/local-cluster/terminal/terminal-contract.ts'
import type { TerminalAddress } from '../services/local-cluster/terminal/terminal-files.ts'

/** Returns null if nothing listens at the endpoint. @throws AppError if the other process has another version. */
export async function connectToTerminal({ version, ...endpoint }: TerminalAddress['endpoint']) {
  const transport = await (await import('../host/web-socket-transport.ts')).connectToHost(endpoint)
  if (transport === null) return null
  if (version === readVersion()) return createClient(terminalContract, transport)
  transport.close()
  throw new AppError(
    'unsupported',
    `Loupe ${version} runs this cluster, but this is Loupe ${readVersion()}. Stop the cluster where it runs.`,
  )
}
