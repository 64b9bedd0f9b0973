import type { TestControl } from '#broker/launch'
import type { ControlledParts, TestActions } from './test-actions.ts'
import type { FoundRecords } from './test-records.ts'

export interface OpenTestControl {
  readonly methods: TestControl
  readonly load: () => Promise<TestActions>
  close(): Promise<void>
}

/** Loads its code at the first use, unless the cluster begins with a state that a reset must know. */
export async function openTestControl(
  parts: ControlledParts,
  { hasFiles }: { readonly hasFiles: boolean },
): Promise<OpenTestControl> {
  const readyAtMs = Date.now()
  let actions: Promise<TestActions> | undefined
  const load = () =>
    (actions ??= import('./test-actions.ts').then(({ createTestActions }) =>
      createTestActions(parts, { readyAtMs, hasFiles }),
    ))
  const methods: TestControl = {
    waitUntilAssigned: async (group, options) => (await load()).waitUntilAssigned({ ...options, group }),
    waitUntilCaughtUp: async (group, options) =>
      emitWarnings(await (await load()).waitUntilCaughtUp({ ...options, group })),
    waitForRecords: async (topic, options) =>
      toRecords(await (await load()).waitForRecords({ ...options, topic })),
    records: async (topic, query) => toRecords(await (await load()).records({ ...query, topic })),
    audit: async (options) => (await load()).audit(options),
    produce: async (topic, records, options) => (await load()).produce({ ...options, topic, records }),
    createTopic: async (topic, options) => (await load()).createTopic({ ...options, topic }),
    compact: async (topic) => (await load()).compact({ topic }),
    applyRetention: async (topic) => (await load()).applyRetention({ topic }),
    reset: async () => (await load()).reset({}),
    saveBaseline: async (options = {}) => emitWarnings(await (await load()).saveBaseline(options)),
    keepData: async (folder) => (await load()).keepData({ folder }),
  }
  const { isEphemeral, security } = parts.cluster.options
  if (isEphemeral && (hasFiles || security !== null)) await methods.saveBaseline()
  return { methods, load, close: async () => (await actions)?.close() }
}

function toRecords(found: FoundRecords): FoundRecords['records'] {
  emitWarnings(found)
  return found.records
}

function emitWarnings({ warnings = [] }: Pick<FoundRecords, 'warnings'>): void {
  for (const warning of warnings) process.emitWarning(warning, 'LoupeWarning')
}
