/** Starts the app without Electron. The HTTP host serves the UI and the services. */
import path from 'node:path'
import { describeError } from '#broker/base'
import { DataDirectoryError, systemRuntime } from '#broker/system'
import { contract } from '#contract'
import { type AppFlags, parseAppFlags } from './flags/app-flags.ts'
import { formatUsageError, USAGE_EXIT_CODE, UsageError } from './flags/options.ts'
import { type HttpHost, openHttpHost } from './host/http-host.ts'
import { APP_ROOT } from './platform/app-root.ts'
import { lockDataDirectory } from './platform/data-directory.ts'
import { createHeadlessPlatform, openInBrowser } from './platform/headless/headless-platform.ts'
import { onStopRequest } from './platform/lifetime.ts'
import { openAppLogger } from './platform/log-file.ts'
import { createApp } from './wiring/create-app.ts'

/** The directory that contains the built UI files. */
const UI_DIRECTORY = path.join(APP_ROOT, 'dist', 'renderer')

async function main(flags: AppFlags | string): Promise<void> {
  if (typeof flags === 'string') {
    process.stdout.write(flags)
    return
  }
  const releaseDataDirectory = lockDataDirectory(flags.dataDirectory)
  if (flags.notice !== null) printNotice(flags.notice)
  if (flags.target !== null)
    printNotice(
      'Only the desktop app can open a link or a file at startup. Paste a link into the palette, or choose "Open a .loupe file" there.',
    )
  const logger = openAppLogger(flags.dataDirectory, () => systemRuntime.clock.nowMs())
  const app = await createApp({
    platform: createHeadlessPlatform(flags),
    logger,
    brokerCount: flags.brokerCount,
    clusterPort: flags.clusterPort,
    isDemoAllowed: flags.isDemoAllowed,
    sampleIntervalMs: flags.sampleIntervalMs,
    printNotice,
  })
  let host: HttpHost
  try {
    host = await openHttpHost({
      contract,
      services: app.services,
      logger: logger.child('host'),
      port: flags.port,
      staticDirectory: UI_DIRECTORY,
    })
  } catch (error) {
    await app.dispose()
    releaseDataDirectory()
    fail(
      `The port ${flags.port} cannot be opened (${describeError(error)}). Choose another port with --port.`,
    )
    return
  }
  let isStopping = false
  const stop = async () => {
    if (isStopping) return
    isStopping = true
    await host.close()
    await app.dispose()
    releaseDataDirectory()
    process.exit(0)
  }
  onStopRequest(() => void stop())
  await app.openCommandEndpoint()
  process.stdout.write(`Loupe is ready at ${host.url}\n`)
  void app.startLocalCluster()
  if (!flags.isHeadless && !(await openInBrowser(host.url))) {
    printNotice('Could not open a browser. Open the address above in your browser.')
  }
}

function printNotice(line: string): void {
  process.stderr.write(`loupe: ${line}\n`)
}

function fail(message: string, exitCode = 1): void {
  printNotice(message)
  process.exitCode = exitCode
}

try {
  await main(parseAppFlags(process.argv.slice(2)))
} catch (error) {
  if (error instanceof UsageError) fail(formatUsageError(error), USAGE_EXIT_CODE)
  else if (error instanceof DataDirectoryError) fail(error.message)
  else if (error instanceof Error && 'code' in error) fail(`Loupe cannot start: ${error.message}`)
  else throw error
}
