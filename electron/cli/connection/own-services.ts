/**
 * Runs the services in the process of a command, while the app is not running. They do not lock the data directory, so
 * the app, `loupe cluster` and other commands can start at any time.
 */

import { randomUUID } from 'node:crypto'
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { silentLogger } from '#broker/base'
import { DataDirectoryError, lockDirectory } from '#broker/system'
import { contract } from '#contract'
import { createClient } from '#contract/client'
import { createMemoryTransportPair } from '../../host/memory-transport.ts'
import { serveTransport } from '../../host/rpc-server.ts'
import { createHeadlessPlatform } from '../../platform/headless/headless-platform.ts'
import { openReader } from '../../services/messages/open-reader.ts'
import { createCommandServices } from '../../wiring/command-services.ts'
import type { Backend, BackendUse } from '../call.ts'

const LOCK_WAIT_MS = 10_000
const LOCK_CHECK_INTERVAL_MS = 50

export async function startOwnServices(
  dataDirectory: string,
  use: BackendUse,
  { readsInOwnThread = false } = {},
): Promise<Pick<Backend, 'client' | 'close' | 'needsKeychain'>> {
  // A change takes the lock only for a moment, to fail before the cluster is changed if the activity log is read-only.
  const releaseLock = use === 'read' ? () => {} : await lockForCommand(dataDirectory)
  if (use === 'change') releaseLock()
  const sqlDirectory = createSqlDirectory()
  const removeSqlDirectory = () => {
    if (fs.existsSync(sqlDirectory)) fs.rmSync(sqlDirectory, { recursive: true, force: true })
  }
  process.once('exit', removeSqlDirectory)
  const app = await createCommandServices({
    platform: createHeadlessPlatform({ dataDirectory, notice: null }),
    logger: silentLogger,
    isDemoAllowed: false,
    reader: readsInOwnThread ? openReader() : undefined,
    printNotice: () => {},
    sql: { dataDirectory: sqlDirectory, limits: { snapshotBytes: 0 } },
  })
  const [clientSide, serverSide] = createMemoryTransportPair()
  serveTransport(serverSide, { contract, services: app.services, logger: errorLogger })
  const handle = createClient(contract, clientSide)
  return {
    client: handle.client,
    needsKeychain: (connectionId) => app.hasUnreadableSecrets(connectionId),
    close: async () => {
      handle.close()
      const problem = await app.flushActivity()
      await app.dispose()
      releaseLock()
      process.off('exit', removeSqlDirectory)
      removeSqlDirectory()
      return problem === null ? null : `The activity log does not contain this change. ${problem}`
    },
  }
}

function createSqlDirectory(): string {
  const directory = path.join(os.tmpdir(), `loupe-command-${randomUUID()}`)
  try {
    fs.mkdirSync(directory, { mode: 0o700 })
  } catch {
    // A container can have a read-only temporary folder. Only a query needs it, and then reports the cause.
  }
  return directory
}

/** A command has no log file, so an unexpected error of a service goes to stderr. */
const errorLogger: typeof silentLogger = {
  ...silentLogger,
  error: (message, fields) => void process.stderr.write(`loupe: ${message} ${JSON.stringify(fields)}\n`),
}

async function lockForCommand(dataDirectory: string): Promise<() => void> {
  const deadlineMs = performance.now() + LOCK_WAIT_MS
  for (;;) {
    try {
      return lockDirectory(dataDirectory, 'command.lock')
    } catch (error) {
      const isLocked = error instanceof DataDirectoryError && error.code === 'LOCKED'
      if (!isLocked || performance.now() > deadlineMs) throw error
      await sleep(LOCK_CHECK_INTERVAL_MS)
    }
  }
}
