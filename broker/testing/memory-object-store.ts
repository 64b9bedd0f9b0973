import type { ObjectStore } from '../base/runtime/object-store.ts'

/** An object store in memory. */
export class MemoryObjectStore implements ObjectStore {
  readonly objects = new Map<string, Buffer>()
  /** Runs each call. A test replaces it to delay a call, or to fail it before or after `apply`. */
  intercept: <Result>(apply: () => Result, method: keyof ObjectStore, key: string) => Promise<Result> =
    async (apply) => apply()

  put(key: string, bytes: Buffer): Promise<void> {
    return this.intercept(() => void this.objects.set(key, Buffer.from(bytes)), 'put', key)
  }

  get(key: string): Promise<Buffer | null> {
    return this.intercept(() => this.objects.get(key) ?? null, 'get', key)
  }

  list(prefix: string): Promise<string[]> {
    return this.intercept(
      () => [...this.objects.keys()].filter((key) => key.startsWith(prefix)),
      'list',
      prefix,
    )
  }

  delete(key: string): Promise<void> {
    return this.intercept(() => void this.objects.delete(key), 'delete', key)
  }
}
