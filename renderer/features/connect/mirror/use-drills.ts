/** The drill that runs, and the reports of earlier ones. */

import { useState } from 'react'
import { z } from 'zod'
import { incomplete } from '#contract/caveat'
import { Drill, type MirrorAddress } from '#contract/kafka/mirror'
import { useClient } from '../../../bridge/client-context.tsx'
import { readStored, writeStored } from '../../../lib/local-store.ts'
import { useRun } from './use-run.ts'

const MAX_REPORTS = 10
/** Older reports are dropped to stay below it. */
const MAX_STORED_CHARACTERS = 200_000
/** Version 1 has sentences in `omissions` instead of `caveats`. */
const DrillOfVersion1 = Drill.omit({ caveats: true })
  .extend({ omissions: z.array(z.string()) })
  .transform(({ omissions, ...report }) => ({
    ...report,
    caveats: omissions.map((text) => incomplete('reported', text)),
  }))
export const StoredDrills = z.union([
  z.object({ version: z.literal(2), reports: z.array(Drill) }),
  z.object({ version: z.literal(1), reports: z.array(DrillOfVersion1) }),
])

export type Drills = ReturnType<typeof useDrills>

export function useDrills(address: MirrorAddress, storageKey: string) {
  const client = useClient()
  const key = `mirror-drills.${storageKey}`
  const [reports, setReports] = useState<Drill[]>(
    () => readStored(key, (value) => StoredDrills.safeParse(value).data?.reports ?? null) ?? [],
  )
  const [selection, setSelection] = useState<Drill | 'run' | null>(null)
  const run = useRun(
    (stopSeconds: number | undefined, signal) => client.mirror.drill({ ...address, stopSeconds }, { signal }),
    (report) => {
      const next = [report, ...reports].slice(0, MAX_REPORTS)
      setReports([...next])
      while (JSON.stringify(next).length > MAX_STORED_CHARACTERS) next.pop()
      writeStored(key, { version: 2, reports: next })
    },
  )
  return {
    reports,
    isOpen: selection !== null,
    isRunning: run.state === 'running',
    /** What the pane shows. */
    view:
      selection === 'run' || selection === null
        ? run
        : ({ state: 'done', report: selection, error: null } as const),
    start: (stopSeconds?: number) => {
      setSelection('run')
      run.start(stopSeconds)
    },
    show: setSelection,
    cancel: run.cancel,
    close: () => {
      run.cancel()
      setSelection(null)
    },
  }
}

export function sumDrill({ topics, groups }: Drill) {
  const sum = (counts: readonly number[]) => counts.reduce((total, count) => total + count, 0)
  return {
    lostCount: sum(topics.map(({ lostCount }) => lostCount)),
    repeatedCount: sum(groups.map(({ repeatedCount }) => repeatedCount)),
    skippedCount: sum(groups.map(({ skippedCount }) => skippedCount)),
  }
}
