import type { StoreState } from '../world/simulated-store.ts'
import type { Fault } from './fault.ts'

/** Faults of the remote tier. */
export const STORE_FAULTS: Readonly<Record<string, Fault>> = {
  'store-slow': setState('slow'),
  'store-down': setState('down'),
  'store-loses-answers': setState('lossy'),
}

function setState(state: StoreState): Fault {
  return async ({ cluster: { world }, wait }) => {
    world.store.state = state
    await wait()
    world.store.state = 'healthy'
  }
}
