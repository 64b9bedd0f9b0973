/** Exports records in a background job. */
import path from 'node:path'
import type { Clock } from '#broker/base/clock'
import type { ExportInput } from '#contract/messages'
import type { ClusterAddress } from '../shared/cluster/cluster-access.ts'
import { buildExportFilePath } from '../shared/runtime/export-file.ts'
import type { JobRunner } from '../shared/runtime/job-runner.ts'
import type { ExportProgress } from './export-records.ts'
import { PauseGate } from './pause-gate.ts'
import type { RecordsService } from './records-service.ts'

export interface ExportDependencies {
  readonly jobs: Pick<JobRunner, 'start'>
  readonly records: Pick<RecordsService, 'export'>
  readonly clock: Pick<Clock, 'nowMs'>
  readonly address: ClusterAddress
}

/** @throws AppError with code `invalid-input` if `folder` is not an absolute path. */
export function startExport(
  { folder, format, csvForm, scan }: ExportInput,
  { jobs, records, clock, address }: ExportDependencies,
): { readonly jobId: string; readonly filePath: string } {
  const filePath = buildExportFilePath({ folder, name: scan.topic, format, nowMs: clock.nowMs() })
  const pauseGate = new PauseGate()
  const { id } = jobs.start({
    connectionId: scan.connectionId,
    title: `Export ${scan.topic} to ${path.basename(filePath)}`,
    run: async ({ signal, report }) => {
      let lastProgress: ExportProgress | null = null
      for await (const progress of records.export(
        { ...address, input: scan, format, csvForm, filePath },
        { signal },
      )) {
        lastProgress = progress
        const { done, total } = progress
        report({ done, total, unit: 'records', isPaused: pauseGate.isPaused })
        if (!pauseGate.isPaused) continue
        await pauseGate.whenResumed(signal)
        report({ done, total, unit: 'records', isPaused: false })
      }
      return formatExportResult(lastProgress, { filePath, isStopped: signal.aborted })
    },
    setPaused: (isPaused) => pauseGate.setPaused(isPaused),
  })
  return { jobId: id, filePath }
}

function formatExportResult(
  lastProgress: ExportProgress | null,
  { filePath, isStopped }: { readonly filePath: string; readonly isStopped: boolean },
): string {
  const {
    failedPartitions = [],
    skippedBatchCount = 0,
    undecoded = null,
    recordCount = 0,
  } = lastProgress ?? {}
  const countText = (count: number) => `${count} ${count === 1 ? 'record' : 'records'}`
  return [
    isStopped
      ? `Stopped. The records exported so far are in ${filePath}.`
      : `${countText(recordCount)} written to ${filePath}.`,
    failedPartitions.length > 0 && `Partitions ${failedPartitions.join(', ')} could not be read completely.`,
    skippedBatchCount > 0 && `Damaged batches were skipped: ${skippedBatchCount}.`,
    undecoded !== null &&
      `${countText(undecoded.count)} could not be decoded. Conditions saw only the raw bytes, so matches may be missing. Those that matched are written as raw bytes. ${undecoded.reason}`,
  ]
    .filter(Boolean)
    .join(' ')
}
