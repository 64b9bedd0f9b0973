import { FileHandles } from './file-handles.ts'
import { LeaderEpochs } from './leader-epochs.ts'
import type { OpenLogOptions } from './log-types.ts'
import type { ProducerStates } from './producers/producer-state.ts'
import { loadSegments } from './recovery.ts'
import { recoverRemoteCheckpoint } from './remote/remote-checkpoint.ts'
import { LEADER_EPOCH_FILE } from './segments/segment-names.ts'
import { SegmentStore } from './segments/segment-store.ts'
import { TransactionIndex } from './segments/transaction-index.ts'

/** Reads the files of a partition's directory, and repairs what a crash has left. Fills `producers`. @throws DiskError. */
export function openLogFiles(options: OpenLogOptions, producers: ProducerStates) {
  const { directory, runtime, config, logger } = options
  const { disk } = runtime
  const handles = options.handles ?? new FileHandles(disk)
  const files = disk.list(directory)
  const isMissing = !files.some(({ name }) => name === LEADER_EPOCH_FILE)
  const epochs = new LeaderEpochs({ disk, directory, logger, isMissing })
  const transactions = new TransactionIndex({ disk, directory, handles, files })
  const parts = { directory, disk, handles, logger, producers, transactions, epochs }
  const remotePart = recoverRemoteCheckpoint(parts)
  const segments = loadSegments({
    ...parts,
    files: remotePart === null ? files : disk.list(directory), // its recovery changes files
    config,
    nowMs: runtime.clock.nowMs(),
    recoveryPoint: options.recoveryPoint ?? 0,
    hadCleanShutdown: options.hadCleanShutdown ?? false,
  })
  const segmentStore = new SegmentStore({
    directory,
    logName: `${options.topic}-${options.partition}`,
    runtime,
    handles,
    logger,
    segments,
    startOffset: options.logStartOffset ?? 0,
  })
  return { parts, remotePart, segments, segmentStore }
}
