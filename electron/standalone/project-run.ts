/** Applies the flags of `loupe cluster` to the cluster of a project, at its first start and at each restart. */

import { assert } from '#broker/base'
import { bootstrapOf, exposureWarnings, printServiceError, SERVICE_NAMES } from '#broker/launch'
import { AppError } from '#contract/errors'
import { type ControlServer, openControlPort } from '../control/control-port.ts'
import { type OpenTestControl, openTestControl } from '../control/open-test-control.ts'
import { createTestRoutes } from '../control/test-routes.ts'
import { formatReport } from '../engines/project/index.ts'
import { type ClusterSettings, evenQuorumHint } from '../flags/cluster-flags.ts'
import { toConnectOptions } from '../flags/connect-flags.ts'
import type { ProjectRequest } from '../flags/project-flags.ts'
import { defaultDataDirectory } from '../platform/data-directory.ts'
import type { ClusterHostOptions } from '../services/local-cluster/cluster-host.ts'
import type { HostPlace, ManagedCluster } from '../services/local-cluster/local-clusters.ts'
import type { TerminalRun } from '../services/local-cluster/terminal/terminal-run.ts'
import { attachAuditor } from '../wiring/attach-auditor.ts'
import { describeCluster, describeControlPortError, printLogs, printProblems } from './cluster-output.ts'
import type { Project as AppliedFiles } from './project.ts'
import { withSavedRemoteTier } from './saved-remote-tier.ts'

export class ProjectRun {
  readonly #settings: ClusterSettings
  readonly #request: ProjectRequest
  readonly #beforeOpen: () => Promise<void>
  #appliedFiles: AppliedFiles | undefined
  #passwordsFile: string | undefined
  #control: { readonly server: ControlServer; readonly tests: OpenTestControl } | undefined
  /** A restart keeps the port and the token that the first start has printed. */
  #lastControlServer: ControlServer | undefined
  readonly #loggedClusters = new WeakSet<object>()
  /** The JSON line of the latest start. */
  line: string | undefined

  constructor(settings: ClusterSettings, beforeOpen: () => Promise<void>) {
    assert(settings.projectRequest !== undefined, 'the flags allow a project')
    this.#settings = settings
    this.#request = settings.projectRequest
    this.#beforeOpen = beforeOpen
  }

  /** Reads the files of `--apply`. @throws AppError. */
  async prepare({ settings }: ManagedCluster): Promise<void> {
    const { apply } = this.#settings
    if (apply !== null)
      this.#appliedFiles = await (await import('./project.ts')).openProject(
        apply.paths,
        settings.read().brokerCount,
      )
  }

  adjustHost(options: ClusterHostOptions & HostPlace): ClusterHostOptions {
    const settings = this.#settings
    const { runFlags, hasFreePorts, bindHost, source } = this.#request
    const { controllers, combined, profile, isolation, logDirs, otlp, racks, release } = settings
    const { servicesDirectory = defaultDataDirectory() } = options
    const run: TerminalRun = {
      source: { hasFreePorts, bindHost, containers: source?.containers ?? settings.containers },
      options: {
        controllers,
        combined,
        profile,
        isolation,
        logDirs,
        otlp,
        // The control port kills a node as a crash does, so the controller must wait for the session timeout.
        reportsKills: settings.controlPort === null,
        ...(runFlags.includes('racks') && { racks }),
        ...(runFlags.includes('kafka-version') && { release }),
      },
      addConfigs: async (configs) => ({
        ...this.#appliedFiles?.configs,
        ...configs,
        ...(await withSavedRemoteTier(options.dataDirectory, settings.configs)),
      }),
      beforeOpen: this.#beforeOpen,
      afterStart: (parts) => this.#afterStart(parts),
      beforeStop: () => this.#closeControl(),
    }
    const connect = toConnectOptions(settings.connectFlags, servicesDirectory)
    return {
      ...options,
      run,
      serviceNames: SERVICE_NAMES.filter((name) =>
        name === 'schemaRegistry' ? settings.hasRegistry : settings[name],
      ),
      // The passwords are a getter, which a spread would call too early.
      connect: Object.assign(options.connect ?? {}, connect),
      ...(runFlags.includes('ksql-functions') && settings.ksql !== null && { ksql: settings.ksql }),
      restProxy: settings.restProxy ?? undefined,
      onServiceError: printServiceError,
      // No window tells this process whether somebody watches the cluster.
      rest: undefined,
    }
  }

  async #afterStart({
    cluster,
    services,
    deployment,
    report,
    isRestart,
  }: Parameters<TerminalRun['afterStart']>[0]) {
    assert(services !== null, 'a project starts only with its services')
    if (!this.#loggedClusters.has(cluster)) printLogs(cluster, this.#settings.verbose)
    this.#loggedClusters.add(cluster)
    attachAuditor(cluster, services.urls)
    if (!isRestart) {
      const hint = evenQuorumHint(cluster.options.controllerCount)
      for (const line of [hint ?? [], exposureWarnings(cluster), formatReport(report)].flat())
        printProblems(line)
      this.#passwordsFile = await this.#appliedFiles?.applyTo(cluster, services.urls)
    }
    const { controlPort, controlToken } = this.#settings
    if (controlPort !== null) {
      const applyFiles = async () => this.#appliedFiles?.restartWork(cluster, services.urls)
      const tests = await openTestControl(
        { cluster, services, applyFiles, copy: undefined },
        { hasFiles: true },
      )
      const last = this.#lastControlServer
      const server = await openControlPort(cluster, last?.port ?? controlPort, {
        token: controlToken ?? last?.generatedToken,
        routes: createTestRoutes(tests.load),
      }).catch((cause: unknown) => {
        throw new AppError('cluster-error', describeControlPortError(controlPort, cause), { cause })
      })
      this.#control = { server, tests }
      this.#lastControlServer ??= server
    }
    this.line = JSON.stringify({
      ...describeCluster(cluster, services, this.#lastControlServer ?? null),
      bootstrap: bootstrapOf(cluster, deployment),
      passwordsFile: this.#passwordsFile,
      report,
    })
  }

  async #closeControl(): Promise<void> {
    const control = this.#control
    this.#control = undefined
    await control?.server.close()
    await control?.tests.close()
  }
}
