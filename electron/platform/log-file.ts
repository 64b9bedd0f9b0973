/**
 * The app's log: JSON lines in a file that is rotated when it is full. Errors are also written to stderr.
 * Writes are synchronous, because a stream loses the last lines before a crash (ADR 40).
 */
import fs from 'node:fs'
import path from 'node:path'
import { createLogger, type Logger, type LogRecord, MIB } from '#broker/base'
import { renameSync } from '#broker/system'

/** When the log file reaches this size, it is renamed to `loupe.log.1`. This overwrites the previous `loupe.log.1`. */
const MAX_LOG_BYTES = 5 * MIB

/** Opens `<dataDirectory>/logs/loupe.log`. */
export function openAppLogger(dataDirectory: string, nowMs: () => number): Logger {
  const folder = path.join(dataDirectory, 'logs')
  const file = path.join(folder, 'loupe.log')
  fs.mkdirSync(folder, { recursive: true, mode: 0o700 })
  let sizeBytes = fs.statSync(file, { throwIfNoEntry: false })?.size ?? 0
  const write = (record: LogRecord) => {
    const line = `${JSON.stringify(record)}\n`
    if (sizeBytes + line.length > MAX_LOG_BYTES && sizeBytes > 0) {
      renameSync(file, `${file}.1`)
      sizeBytes = 0
    }
    fs.appendFileSync(file, line)
    sizeBytes += line.length
  }
  return createLogger({
    source: 'loupe',
    level: 'info',
    nowMs,
    sink: (record) => {
      try {
        write(record)
      } catch {
        // Drop the line. A failed log write, for example on a full disk, must not crash the app.
      }
      if (record.level === 'error')
        process.stderr.write(`loupe: ${record.message} ${JSON.stringify(record.fields)}\n`)
    },
  })
}
