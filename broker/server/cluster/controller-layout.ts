/**
 * Determines the number of controllers of a local cluster from the requested options and the data directory.
 */

import { DataDirectoryError } from '../../system/index.ts'
import type { DataDirectory } from './data-directory.ts'

/** The node id of the first dedicated controller. Brokers have the ids 1 to 9. */
export const FIRST_CONTROLLER_ID = 101

/** Maximum number of voters in a local cluster. */
export const MAX_CONTROLLERS = 5

/**
 * The number of controllers and their mode. In combined mode, the brokers with the lowest ids are also the controllers.
 */
export interface ControllerLayout {
  readonly controllerCount: number
  readonly isCombined: boolean
}

/**
 * The requested options. A null option keeps the value of the existing cluster, or uses the default for a new cluster.
 */
export interface RequestedLayout {
  readonly brokerCount: number
  readonly controllerCount: number | null
  readonly isCombined: boolean | null
  /** Number of log directories per broker. It cannot decrease for an existing cluster. */
  readonly logDirectoryCount: number
}

const DEFAULT_LAYOUT: ControllerLayout = { controllerCount: 1, isCombined: false }

/**
 * Returns the controller layout of the cluster. The number of controllers cannot decrease, because the remaining
 * controllers could form a majority without the latest metadata. @throws DataDirectoryError INCOMPATIBLE if the options
 * conflict with the data directory.
 */
export function resolveControllerLayout(
  directory: DataDirectory,
  options: RequestedLayout,
): ControllerLayout {
  checkLogDirectories(directory, options.logDirectoryCount)
  const existingLayout = readStoredLayout(directory)
  const { controllerCount, isCombined } = existingLayout ?? DEFAULT_LAYOUT
  if (controllerCount > MAX_CONTROLLERS) {
    throw new DataDirectoryError(
      'INCOMPATIBLE',
      `${directory.path} contains data of ${controllerCount} controllers: a local cluster has at most ${MAX_CONTROLLERS}.`,
    )
  }
  const layout = {
    controllerCount: options.controllerCount ?? controllerCount,
    isCombined: options.isCombined ?? isCombined,
  }
  if (existingLayout === null) return layout
  if (layout.isCombined !== isCombined || layout.controllerCount < controllerCount) {
    const flags = `${isCombined ? '--combined ' : ''}--controllers ${controllerCount}`
    throw new DataDirectoryError(
      'INCOMPATIBLE',
      `${directory.path} belongs to ${describeLayout(existingLayout)}: open it with ${flags}, or omit --combined and --controllers.`,
    )
  }
  if (layout.isCombined && layout.controllerCount > options.brokerCount) {
    throw new DataDirectoryError(
      'INCOMPATIBLE',
      `${directory.path} belongs to ${describeLayout(existingLayout)}: ${layout.controllerCount} controllers need at least ${layout.controllerCount} brokers (--brokers), not ${options.brokerCount}.`,
    )
  }
  return layout
}

/** Checks that the number of log directories does not decrease. @throws DataDirectoryError INCOMPATIBLE. */
function checkLogDirectories(directory: DataDirectory, requestedCount: number): void {
  const existingCount = directory.logDirectoryCount()
  if (requestedCount >= existingCount) return
  throw new DataDirectoryError(
    'INCOMPATIBLE',
    `${directory.path} belongs to brokers with ${existingCount} log directories each and cannot be opened with ${requestedCount}. Open it with --log-dirs ${existingCount}.`,
  )
}

/** Returns the stored layout, or null if the directory contains no controller data. */
function readStoredLayout(directory: DataDirectory): ControllerLayout | null {
  const controllerIds = directory.nodeIds().filter((nodeId) => nodeId >= FIRST_CONTROLLER_ID)
  if (controllerIds.length > 0)
    return { controllerCount: Math.max(...controllerIds) - FIRST_CONTROLLER_ID + 1, isCombined: false }
  const combinedIds = directory.combinedNodeIds()
  return combinedIds.length === 0 ? null : { controllerCount: Math.max(...combinedIds), isCombined: true }
}

function describeLayout({ controllerCount, isCombined }: ControllerLayout): string {
  if (isCombined) return `a cluster with ${controllerCount} combined nodes`
  return `a cluster with ${controllerCount} separate controllers`
}
