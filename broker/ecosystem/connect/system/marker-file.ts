/** The file that says that this data directory has run connectors. See `WorkerOptions.markerFile`. */
import fs from 'node:fs'
import path from 'node:path'

/** True if a worker with this marker file continues its connectors at its start. */
export function hasRunConnectors(markerFile: string | undefined): boolean {
  return markerFile === undefined || fs.existsSync(markerFile)
}

/** Creates the file. */
export function markConnectorsRun(markerFile: string | undefined): void {
  if (markerFile === undefined || fs.existsSync(markerFile)) return
  fs.mkdirSync(path.dirname(markerFile), { recursive: true })
  fs.writeFileSync(markerFile, '{"version":1}\n')
}
