/**
 * Renames files that cannot be read, so that the app can start without overwriting them. The renamed files are the
 * record of what happened: the window reports them, also after a restart or when a command renamed them.
 */
import fs from 'node:fs'
import path from 'node:path'
import { describeError, type Logger } from '#broker/base'
import { renameSync } from '#broker/system'
import type { SetAsideFile } from '#contract/app/system'

/** Matches `NAME.unreadable-NUMBER`. */
const SET_ASIDE_NAME = /^(.+)\.unreadable-\d+$/

/** The suffix of the text file that explains why a file was set aside. */
const REASON_SUFFIX = '.txt'
const MAX_REASON_CHARACTERS = 300

/** The folders of the data directory that contain stores. */
const STORE_FOLDERS = ['.', 'activity-inbox', 'sql', 'workspace']

/** Maximum number of files that are reported. */
const MAX_LISTED_FILES = 100

/** Renames a file and returns its new path. @throws the error of the file system if the file cannot be renamed. */
export function setAside(file: string, cause: unknown, logger: Logger): string {
  let number = Date.now()
  while (fs.existsSync(`${file}.unreadable-${number}`)) number += 1
  const renamedFile = `${file}.unreadable-${number}`
  renameSync(file, renamedFile)
  const reason = describeError(cause)
  logger.error('an unreadable file was set aside', { file, renamedFile, error: reason })
  try {
    fs.writeFileSync(renamedFile + REASON_SUFFIX, `${reason}\n`, { mode: 0o600 })
  } catch {
    // The disk may be full. The log has the reason too.
  }
  return renamedFile
}

export function listSetAsideFiles(dataDirectory: string): SetAsideFile[] {
  return STORE_FOLDERS.flatMap((folderName) => {
    const folder = path.join(dataDirectory, folderName)
    return (fs.existsSync(folder) ? fs.readdirSync(folder) : []).flatMap((fileName) => {
      const originalName = SET_ASIDE_NAME.exec(fileName)?.[1]
      if (originalName === undefined) return []
      const file = path.join(folder, fileName)
      return [{ name: path.posix.join(folderName, originalName), path: file, reason: readReason(file) }]
    })
  }).slice(0, MAX_LISTED_FILES)
}

function readReason(file: string): string | null {
  try {
    const [firstLine = ''] = fs.readFileSync(file + REASON_SUFFIX, 'utf8').split('\n')
    return firstLine.slice(0, MAX_REASON_CHARACTERS)
  } catch {
    return null // earlier versions stored no reason
  }
}
