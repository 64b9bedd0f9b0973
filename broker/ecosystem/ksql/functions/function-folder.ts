import fs from 'node:fs'
import path from 'node:path'
import { describeError } from '../../../base/index.ts'
import { type FunctionFile, type LoadedFunctions, loadUserFunctions } from './user-functions.ts'

const MAX_FUNCTION_FILES = 100

/** Loads the `.js` files of a folder, in the order of their names. A missing folder has none. */
export function loadFunctionFolder(folder: string | undefined): LoadedFunctions {
  const files: FunctionFile[] = []
  const problems: string[] = []
  try {
    const entries =
      folder !== undefined && fs.existsSync(folder) ? fs.readdirSync(folder, { withFileTypes: true }) : []
    const names = entries
      .filter((entry) => /\.js$/i.test(entry.name) && !entry.isDirectory())
      .map(({ name }) => name)
      .sort()
    if (names.length > MAX_FUNCTION_FILES)
      problems.push(`Only the first ${MAX_FUNCTION_FILES} files of ${folder} are loaded.`)
    for (const name of names.slice(0, MAX_FUNCTION_FILES)) {
      const bytes = fs.readFileSync(path.join(folder ?? '', name))
      // Windows PowerShell saves UTF-16.
      files.push({ name, text: bytes.toString(bytes[0] === 0xff && bytes[1] === 0xfe ? 'utf16le' : 'utf8') })
    }
  } catch (error) {
    problems.push(`Not all functions of ${folder} can be read: ${describeError(error)}`)
  }
  const loaded = loadUserFunctions(files)
  return { functions: loaded.functions, problems: [...problems, ...loaded.problems] }
}
