/** Runs the demo data generator while it is enabled and its local cluster runs. */

import { describeError } from '#broker/base'
import { labOf } from '#broker/launch'
import { forgetClients, type LocalCluster } from '#broker/server'
import { AppError } from '#contract/errors'
import type { DemoPreview, DemoService } from '#contract/kafka/local-cluster'
import { isDemoClient } from '#logic/demo-shop'
import type { HostStatus } from './cluster-status.ts'
import type { DemoDelays } from './traffic.ts'

/** A handle to the running demo data generator (`resources/demo`). */
interface RunningDemo {
  readonly recordsPerSec: () => number
  readonly error: () => string | null
  readonly delays: () => DemoDelays
  readonly preview?: () => DemoPreview | null
  readonly visitor?: () => string | null
  readonly startServices?: (services: readonly DemoService[]) => void
  stop(): Promise<void>
}

export interface HostedDemoOptions {
  readonly startDemo: (
    cluster: LocalCluster,
    start: { readonly directory: string; readonly isRequested: boolean; readonly onDeclined: () => void },
  ) => RunningDemo
  readonly removeDemo?: (
    cluster: LocalCluster,
    removal: { readonly directory: string; readonly usedTopics: readonly string[] },
  ) => Promise<string[]>
  readonly isDemoEnabled: boolean
}

export class HostedDemo {
  readonly #options: HostedDemoOptions
  readonly #cluster: () => LocalCluster | null
  #demo: RunningDemo | null = null
  #isEnabled: boolean
  #isRequested = false
  #isRemoving = false
  #stopped: Promise<unknown> = Promise.resolve()
  readonly #onDeclined: () => void

  constructor(options: HostedDemoOptions, cluster: () => LocalCluster | null, onDeclined: () => void) {
    this.#onDeclined = onDeclined
    this.#options = options
    this.#cluster = cluster
    this.#isEnabled = options.isDemoEnabled
  }

  /** True until the demo has written its history and produces at its normal rate. */
  get isStarting(): boolean {
    return this.#isEnabled && (this.#demo?.recordsPerSec() ?? 0) === 0
  }

  status(): HostStatus['demo'] {
    const visitor = this.#demo?.visitor?.() ?? null
    return {
      isEnabled: this.#isEnabled,
      isRunning: this.#demo !== null,
      recordsPerSec: this.#demo?.recordsPerSec() ?? 0,
      error: this.#demo?.error() ?? null,
      ...(visitor !== null && { visitor }),
    }
  }

  delays(): DemoDelays | null {
    return this.#demo?.delays() ?? null
  }

  preview(): DemoPreview | null {
    return this.#demo?.preview?.() ?? null
  }

  startServices(services: readonly DemoService[]): void {
    this.#demo?.startServices?.(services)
  }

  async remove(usedTopics: readonly string[]): Promise<string[]> {
    const cluster = this.#cluster()
    if (cluster?.state !== 'running')
      throw new AppError('cluster-error', 'Start all nodes of the cluster to remove the demo.')
    this.#isRemoving = true
    try {
      await this.setEnabled(false)
      const kept = await this.#options.removeDemo?.(cluster, {
        directory: cluster.directory.path,
        usedTopics,
      })
      await forgetClients(labOf(cluster), isDemoClient)
      return kept ?? []
    } catch (cause) {
      throw new AppError(
        'cluster-error',
        `The demo is only partly removed. Try again. ${describeError(cause)}`,
        { cause },
      )
    } finally {
      this.#isRemoving = false
    }
  }

  /** Turning it on takes effect at the next `start`. */
  async setEnabled(isEnabled: boolean): Promise<void> {
    if (isEnabled && this.#isRemoving) throw new AppError('cluster-error', 'The demo is being removed.')
    this.#isEnabled = isEnabled
    this.#isRequested = isEnabled
    if (!isEnabled) await this.stop()
  }

  start(): void {
    const cluster = this.#cluster()
    if (!this.#isEnabled || this.#demo !== null || cluster === null || cluster.state === 'stopped') return
    this.#demo = this.#options.startDemo(cluster, {
      directory: cluster.directory.path,
      isRequested: this.#isRequested,
      onDeclined: this.#onDeclined,
    })
  }

  async stop(): Promise<void> {
    const demo = this.#demo
    this.#demo = null
    if (demo !== null) this.#stopped = demo.stop()
    await this.#stopped
  }
}
