/**
 * `npm run cluster`, which runs the local cluster without the app. Prints one JSON line when every
 * broker accepts requests, and runs until it receives a signal. Logs, hints and errors go to stderr.
 */

import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { describeError } from '#broker/base'
import { createClientRuntime } from '#broker/client'
import {
  bootstrapOf,
  type ClusterServices,
  type DeploymentReport,
  exposureWarnings,
  internalAccessOf,
  labOf,
  openLocalCluster,
  printServiceError,
  SERVICE_NAMES,
  startServices,
} from '#broker/launch'
import { describeLeftOutBrokers, type LocalCluster, NodeStartError } from '#broker/server'
import { DataDirectoryError, isPortInUse } from '#broker/system'
import type { Demo } from '../../resources/demo/demo.ts'
import { type ControlServer, openControlPort, openLabPort } from '../control/control-port.ts'
import { type OpenTestControl, openTestControl } from '../control/open-test-control.ts'
import { createTestRoutes } from '../control/test-routes.ts'
import type { Deployment } from '../engines/project/index.ts'
import { type ClusterSettings, evenQuorumHint, parseClusterFlags } from '../flags/cluster-flags.ts'
import { formatUsageError, USAGE_EXIT_CODE, UsageError } from '../flags/options.ts'
import { lockDataDirectory, resolveClusterDirectory } from '../platform/data-directory.ts'
import { onInputEnd, onStopRequest } from '../platform/lifetime.ts'
import type { LocalAddress } from '../platform/local-address.ts'
import { listPortUses } from '../services/local-cluster/kept-ports.ts'
import { attachAuditor } from '../wiring/attach-auditor.ts'
import { describeCluster, describeControlPortError, printLogs, printProblems } from './cluster-output.ts'
import { findProject } from './find-project.ts'
import { withSavedRemoteTier } from './saved-remote-tier.ts'
import { openStartFiles } from './start-files.ts'

const FILE_PORT_ADVICE = 'Stop the Compose file’s containers, or pass --port 0, which picks free ports.'

async function main(): Promise<void> {
  const flags = parseClusterFlags(process.argv.slice(2), process.env)
  if (typeof flags !== 'string' && flags.projectRequest !== undefined) {
    const target = await findProject(flags.projectRequest)
    if (target !== undefined) return (await import('./run-project.ts')).runProject(flags, target)
  }
  const { project, deployment, defaults, copy } = await readFiles(typeof flags === 'string' ? {} : flags)
  const settings =
    defaults === undefined ? flags : parseClusterFlags(process.argv.slice(2), process.env, defaults)
  if (typeof settings === 'string') {
    process.stdout.write(settings)
    return
  }
  const { dataDir } = settings
  const configs =
    dataDir === null
      ? settings.configs
      : await withSavedRemoteTier(resolveClusterDirectory(dataDir), settings.configs)
  const releaseDataDirectory = dataDir === null ? () => {} : lockDataDirectory(dataDir)
  let writeAddress: ((address: LocalAddress | null) => void) | null = null
  const cluster = openCluster({ ...settings, configs }, deployment)
  /** Names the cluster of Loupe that has a port. The system's error would blame another program. */
  const findOwner = async () =>
    (await import('./describe-port-owner.ts')).describePortOwner(settings, deployment)
  const hint = evenQuorumHint(cluster.options.controllerCount)
  if (hint !== null) process.stderr.write(`loupe: ${hint}\n`)
  for (const warning of exposureWarnings(cluster)) process.stderr.write(`loupe: ${warning}\n`)
  printLogs(cluster, settings.verbose)
  let demo: Demo | null = null
  let controlServer: ControlServer | null = null
  let services: ClusterServices | null = null
  let isStopping = false
  let control: OpenTestControl | null = null
  const whenReady = Promise.withResolvers<OpenTestControl>()
  const stop = async (exitCode: number) => {
    if (isStopping) return
    isStopping = true
    writeAddress?.(null)
    await controlServer?.close()
    await control?.close()
    await demo?.stop()
    await services?.stop()
    await cluster.dispose()
    releaseDataDirectory()
    process.exit(exitCode)
  }
  onStopRequest(() => void stop(0))
  if (settings.isForTests) onInputEnd(() => void stop(0))
  try {
    // The schema of the address file loads while the nodes start.
    const [, { createLocalAddressWriter }] = await Promise.all([
      cluster.start(),
      import('../platform/local-address.ts'),
    ])
    if (dataDir !== null) writeAddress = createLocalAddressWriter(dataDir)
  } catch (error) {
    if (isStopping) return
    if (!(error instanceof NodeStartError)) throw error
    const portFlags = settings.containers === undefined ? '--port' : '--port or --container-port'
    const advice = deployment
      ? FILE_PORT_ADVICE
      : `Choose another port with ${portFlags}; 0 picks free ports.`
    const hint = error.code === 'ADDRESS_IN_USE' ? `. ${advice}` : ''
    printProblems((hint !== '' && (await findOwner())) || error.message + hint)
    return stop(1)
  }
  if (settings.controlPort !== null) {
    try {
      controlServer = await openControlPort(cluster, settings.controlPort, {
        token: settings.controlToken,
        routes: createTestRoutes(async () => (await whenReady.promise).load()),
      })
    } catch (error) {
      printProblems(describeControlPortError(settings.controlPort, error))
      return stop(1)
    }
  }
  services = await startServices(cluster, {
    names: SERVICE_NAMES.filter((name) =>
      name === 'schemaRegistry' ? settings.hasRegistry : settings[name],
    ),
    ksql: { ...deployment?.ksql, ...settings.ksql },
    restProxy: settings.restProxy ?? undefined,
    connect: { ...deployment?.connect, ...settings.connect },
    deployment,
    port: settings.isForTests ? 0 : null,
    onError: printServiceError,
  }).catch(async (error: unknown) => {
    const isFilePort = deployment && isPortInUse(error)
    printProblems(
      isFilePort ? ((await findOwner()) ?? `${describeError(error)}. ${FILE_PORT_ADVICE}`) : error,
    )
    return null
  })
  if (services === null) return stop(1)
  let passwordsFile: string | undefined
  let report: DeploymentReport | undefined
  try {
    const { urls } = services
    attachAuditor(cluster, urls)
    await copy?.load(cluster)
    for (const line of copy?.lines ?? []) process.stderr.write(`loupe: ${line}\n`)
    report = await deployment?.finish(cluster, services)
    passwordsFile = await project?.applyTo(cluster, urls)
    const applyFiles = async () => project?.restartWork(cluster, urls)
    if (controlServer !== null) {
      control = await openTestControl(
        { cluster, services, applyFiles, copy },
        { hasFiles: (defaults ?? copy) !== undefined },
      )
      whenReady.resolve(control)
    }
  } catch (error) {
    if (!isStopping) printProblems(error)
    return stop(1)
  }
  const running = { cluster, services, deployment }
  writeAddress?.({
    ports: listPortUses(running).map(({ port }) => port),
    bootstrapServers: cluster.bootstrapServers,
    schemaRegistry: services.urls.schemaRegistry ?? null,
    connect: services.urls.connect,
    ksql: services.urls.ksql,
    lab: await openLabPort(cluster),
    propertiesFile: cluster.options.client?.propertiesFile,
  })
  const leftOut = describeLeftOutBrokers(cluster)
  if (leftOut !== null) printProblems(leftOut)
  const bootstrap = bootstrapOf(cluster, deployment)
  process.stdout.write(
    `${JSON.stringify({ ...describeCluster(cluster, services, controlServer), bootstrap, passwordsFile, report })}\n`,
  )
  if (settings.demo) demo = await startClusterDemo(cluster, services)
}

function readFiles({ apply, source, from, isForTests = false }: Partial<ClusterSettings>) {
  const files = { apply: apply?.paths, brokerCount: apply?.brokerCount, source, from, isForTests }
  return openStartFiles(files).catch((error: unknown) => {
    printProblems(error)
    return process.exit(1)
  })
}

function openCluster(settings: ClusterSettings, deployment: Deployment | undefined): LocalCluster {
  const { dataDir } = settings
  return openLocalCluster({
    brokers: settings.brokers,
    controllers: settings.controllers,
    combined: settings.combined,
    port: settings.port,
    isPortStrict: true,
    dataDir:
      dataDir === null
        ? fs.mkdtempSync(path.join(os.tmpdir(), 'loupe-cluster-'))
        : resolveClusterDirectory(dataDir),
    ephemeral: dataDir === null,
    profile: settings.profile,
    isolation: settings.isolation,
    logDirs: settings.logDirs,
    racks: settings.racks,
    otlp: settings.otlp,
    keepRequests: settings.keepRequests,
    release: settings.release,
    security: deployment?.security ?? settings.security,
    deployment,
    listeners: settings.listeners,
    containers: settings.containers,
    configs: settings.configs,
  })
}

async function startClusterDemo(cluster: LocalCluster, { schemaRegistry }: ClusterServices) {
  const { startDemo } = await import('../../resources/demo/demo.ts') // its codecs would slow every start
  const access = internalAccessOf(cluster)
  return startDemo({
    directory: cluster.directory.path,
    isRequested: true,
    bootstrap: access.bootstrapServers.join(','),
    runtime: createClientRuntime(access.credentials),
    schemaRegistry: schemaRegistry?.endpoint ?? null,
    onError: (message) => process.stderr.write(`loupe: demo: ${message}\n`),
    listApplications: async () => (await labOf(cluster).clients.list()).clients,
    onVisitor: (sentence) => process.stderr.write(`loupe: ${sentence} To avoid that, omit --demo.\n`),
  })
}

main().catch((error: unknown) => {
  if (!(error instanceof UsageError) && !(error instanceof DataDirectoryError)) throw error
  const isUsageError = error instanceof UsageError
  process.stderr.write(`loupe: ${isUsageError ? formatUsageError(error) : error.message}\n`)
  process.exitCode = isUsageError ? USAGE_EXIT_CODE : 1
})
