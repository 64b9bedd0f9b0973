/** A resource that must be released. Disposing it again has no effect. */
export interface Disposable {
  dispose(): void | Promise<void>
}

/**
 * Collects resources and disposes them in reverse order. If disposing one resource throws an error, the other resources
 * are still disposed. After all resources are disposed, `dispose` throws the first error.
 */
export class DisposableStack implements Disposable {
  #cleanups: (() => void | Promise<void>)[] = []
  #isDisposed = false

  get isDisposed(): boolean {
    return this.#isDisposed
  }

  /**
   * Registers `dispose` and returns `value`, so that a single statement opens a resource and registers its cleanup.
   */
  use<T>(value: T, dispose: (value: T) => void | Promise<void>): T {
    this.#cleanups.push(() => dispose(value))
    return value
  }

  defer(task: () => void | Promise<void>): void {
    this.#cleanups.push(task)
  }

  async dispose(): Promise<void> {
    if (this.#isDisposed) return
    this.#isDisposed = true
    let firstFailure: { error: unknown } | null = null
    for (const cleanup of this.#cleanups.reverse()) {
      try {
        await cleanup()
      } catch (error) {
        firstFailure ??= { error }
      }
    }
    this.#cleanups = []
    if (firstFailure !== null) throw firstFailure.error
  }
}
