/** Exports records as a job of the app. */
import path from 'node:path'
import type { Clock } from '#broker/base/clock'
import type { ExportInput } from '#contract/messages'
import type { ClusterAddress } from '../cluster-access.ts'
import { exportFilePath } from '../export-file.ts'
import type { JobRunner } from '../job-runner.ts'
import type { ExportProgress } from './export-records.ts'
import { PauseGate } from './pause-gate.ts'
import type { RecordsService } from './records-service.ts'

export interface ExportParts {
  readonly jobs: Pick<JobRunner, 'start'>
  readonly records: Pick<RecordsService, 'export'>
  readonly clock: Pick<Clock, 'nowMs'>
  readonly address: ClusterAddress
}

/** @throws AppError invalid-input for a folder that is not absolute. */
export function startExport(
  { folder, format, scan }: ExportInput,
  { jobs, records, clock, address }: ExportParts,
): { readonly jobId: string; readonly filePath: string } {
  const filePath = exportFilePath({ folder, name: scan.topic, format, nowMs: clock.nowMs() })
  const pause = new PauseGate()
  const { id } = jobs.start({
    connectionId: scan.connectionId,
    title: `Export ${scan.topic} to ${path.basename(filePath)}`,
    run: async ({ signal, report }) => {
      let last: ExportProgress | null = null
      for await (const progress of records.export(
        { ...address, input: scan, format, filePath },
        { signal },
      )) {
        last = progress
        const { done, total } = progress
        report({ done, total, unit: 'records', isPaused: pause.isPaused })
        if (!pause.isPaused) continue
        await pause.whenResumed(signal)
        report({ done, total, unit: 'records', isPaused: false })
      }
      return resultText(last, { filePath, isStopped: signal.aborted })
    },
    setPaused: (isPaused) => pause.set(isPaused),
  })
  return { jobId: id, filePath }
}

function resultText(
  last: ExportProgress | null,
  { filePath, isStopped }: { readonly filePath: string; readonly isStopped: boolean },
): string {
  if (isStopped) return `Stopped. The records that were written are in ${filePath}.`
  const missing = last?.failedPartitions ?? []
  const failureNote =
    missing.length === 0 ? '' : ` Partitions ${missing.join(', ')} could not be read completely.`
  const count = last?.recordCount ?? 0
  return `${count} ${count === 1 ? 'record' : 'records'} written to ${filePath}.${failureNote}`
}
