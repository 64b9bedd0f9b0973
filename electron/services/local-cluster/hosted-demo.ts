/** Runs the demo data generator while it is enabled and its local cluster runs. */
import { internalAccessOf, type LocalCluster } from '#broker'
import type { HostStatus } from './cluster-status.ts'
import type { DemoDelays } from './traffic.ts'

/** A handle to the running demo data generator (`resources/demo`). */
interface RunningDemo {
  readonly recordsPerSec: () => number
  readonly error: () => string | null
  readonly delays: () => DemoDelays
  stop(): Promise<void>
}

type InternalAccess = ReturnType<typeof internalAccessOf>

export interface HostedDemoOptions {
  readonly startDemo: (
    access: InternalAccess,
    start: { readonly directory: string; readonly isRequested: boolean; readonly onDeclined: () => void },
  ) => RunningDemo
  readonly isDemoEnabled: boolean
}

export class HostedDemo {
  readonly #options: HostedDemoOptions
  readonly #cluster: () => LocalCluster | null
  #demo: RunningDemo | null = null
  #isEnabled: boolean
  #isRequested = false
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
    return {
      isEnabled: this.#isEnabled,
      isRunning: this.#demo !== null,
      recordsPerSec: this.#demo?.recordsPerSec() ?? 0,
      error: this.#demo?.error() ?? null,
    }
  }

  delays(): DemoDelays | null {
    return this.#demo?.delays() ?? null
  }

  async setEnabled(isEnabled: boolean): Promise<void> {
    this.#isEnabled = isEnabled
    this.#isRequested = isEnabled
    if (isEnabled) this.start()
    else await this.stop()
  }

  start(): void {
    const cluster = this.#cluster()
    if (!this.#isEnabled || this.#demo !== null || cluster === null || cluster.state === 'stopped') return
    this.#demo = this.#options.startDemo(internalAccessOf(cluster), {
      directory: cluster.directory.path,
      isRequested: this.#isRequested,
      onDeclined: this.#onDeclined,
    })
  }

  async stop(): Promise<void> {
    const demo = this.#demo
    this.#demo = null
    await demo?.stop()
  }
}
