import { NetworkError } from '../../../base/runtime/network.ts'
import type { ObjectStore } from '../../../base/runtime/object-store.ts'
import { MemoryObjectStore } from '../../memory-object-store.ts'
import type { SimulatedProcess } from './simulated-process.ts'

/** How the remote tier treats calls. With `lossy`, half of the calls take effect, but fail or never answer. */
export type StoreState = 'healthy' | 'slow' | 'down' | 'lossy'

/** The remote tier. It runs in a process of its own, so a call can take effect after its caller has died. */
export class SimulatedStore {
  state: StoreState = 'healthy'
  readonly #objects = new MemoryObjectStore()
  readonly #server: SimulatedProcess

  constructor(server: SimulatedProcess) {
    this.#server = server
  }

  /** Returns the store as one process uses it. */
  viewOf(owner: SimulatedProcess): ObjectStore {
    const objects = this.#objects
    return {
      put: (key, bytes) => this.#call(owner, () => objects.put(key, bytes)),
      get: (key) => this.#call(owner, () => objects.get(key)),
      list: (prefix) => this.#call(owner, () => objects.list(prefix)),
      delete: (key) => this.#call(owner, () => objects.delete(key)),
    }
  }

  async #call<Result>(owner: SimulatedProcess, apply: () => Promise<Result>): Promise<Result> {
    const { state } = this
    const { dice } = this.#server
    await owner.sleep(1)
    if (state === 'down') throw new NetworkError('REFUSED', 'the store is down')
    const effect = this.#server.sleep(dice.spread(5, state === 'healthy' ? 30 : 5_000)).then(apply)
    if (state === 'lossy' && dice.chance(0.5)) {
      if (dice.chance(0.1)) await new Promise(() => {})
      throw new NetworkError('RESET', 'the answer of the store was lost')
    }
    const result = await effect
    await owner.sleep(1)
    return result
  }
}
