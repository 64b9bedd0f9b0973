/** The composition root of a command. Loading all services would take longer than most commands run. */

import { assert } from '#broker/base'
import { systemRuntime } from '#broker/system'
import type { AppServices } from '#contract'
import { guardServices } from './guard-services.ts'
import { mapMethods } from './map-methods.ts'
import { type AppOptions, type DemoCode, openCore } from './open-core.ts'
import { createReadingServices } from './reading-services.ts'
import type { WritingServices } from './writing-services.ts'

export interface CommandServices {
  readonly services: AppServices
  hasUnreadableSecrets(connectionId: string): boolean
  /** Waits for the activity log. Returns the reason why entries are missing from it, or null. */
  flushActivity(): Promise<string | null>
  dispose(): Promise<void>
}

export async function createCommandServices(options: AppOptions): Promise<CommandServices> {
  const resources = new AsyncDisposableStack()
  const context = { ...options, isCommand: true, clock: systemRuntime.clock, resources }
  let demo: ReturnType<DemoCode> | undefined
  const core = await openCore(context, () => {
    assert(demo !== undefined, 'only the further services reach the demo')
    return demo
  })
  const reading = createReadingServices(context, core, () => services)
  let writing: Promise<WritingServices> | undefined
  let further: Promise<Partial<AppServices>> | undefined
  const loadWriting = () =>
    (writing ??= import('./writing-services.ts').then((code) =>
      code.createWritingServices(context, core, () => services),
    ))
  const loadFurther = () =>
    (further ??= Promise.all([import('./further-services.ts'), loadWriting()]).then(
      ([code, { producing }]) => {
        const parts = code.createFurtherServices(context, core, { reading, producing })
        demo = parts.demo
        return parts.areas
      },
    ))
  const lazyServices = mapMethods((find, { kind }, area) => {
    const load = area === 'producing' || area === 'schemas' ? loadWriting : loadFurther
    if (kind !== 'stream') return async (input, callContext) => find(await load())(input, callContext)
    return async function* (input, callContext) {
      yield* find(await load())(input, callContext) as AsyncIterable<unknown> // the contract declares a stream
    }
  })
  const { list, attach, logIn } = core.connections.service
  const services: AppServices = guardServices(core.connections, {
    ...lazyServices,
    ...reading.areas,
    connections: { ...lazyServices.connections, list, attach, logIn },
  })
  return {
    services,
    hasUnreadableSecrets: (connectionId) => core.secrets.hasUnreadableSecrets(connectionId),
    flushActivity: () => core.activity.close(),
    dispose: async () => {
      await Promise.allSettled([writing, further]) // a service that is still loading adds resources
      await resources.disposeAsync()
    },
  }
}
