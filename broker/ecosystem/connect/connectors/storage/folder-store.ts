/** Puts the files of a storage sink into a folder. */

import { existsSync } from 'node:fs'
import fs from 'node:fs/promises'
import path from 'node:path'
import { describeError } from '../../../../base/index.ts'
import { replaceFile } from '../../../../system/index.ts'
import { ConfigError, RetriableError } from '../../errors.ts'
import type { PluginContext } from '../../plugin.ts'
import type { Settings } from '../../settings.ts'

/**
 * Writes a file as a whole. It is `refused`, and nothing changes, if the file exists and `bytes` do not start with its
 * content. `key` has its parts separated by slashes.
 */
export type PutObject = (key: string, bytes: Buffer) => Promise<'created' | 'same' | 'extended' | 'refused'>

/** @throws ConfigError. */
export function openFolder(settings: Settings, context: PluginContext): PutObject {
  const folder = context.allowPath('folder', settings.text('folder'))
  return async (key, bytes) => {
    const file = context.allowPath('folder', path.join(folder, key))
    // Readers of Parquet and JSON folders skip names that start with a dot.
    const temporaryFile = path.join(path.dirname(file), `.${path.basename(file)}.part`)
    try {
      await fs.mkdir(path.dirname(file), { recursive: true })
      await checkSpelling(folder, key)
      const oldSize = existsSync(file) ? (await fs.stat(file)).size : null
      if (oldSize !== null && (oldSize > bytes.length || !(await isStartOf(file, bytes)))) return 'refused'
      await replaceFile(file, bytes, { temporaryFile })
      return oldSize === null ? 'created' : oldSize === bytes.length ? 'same' : 'extended'
    } catch (cause) {
      if (cause instanceof ConfigError) throw cause
      throw new RetriableError(`${file} cannot be written: ${describeError(cause)}`, { cause })
    }
  }
}

async function isStartOf(file: string, bytes: Buffer): Promise<boolean> {
  const content = await fs.readFile(file)
  return content.equals(bytes.subarray(0, content.length))
}

/** On a disk that ignores case, the topics `sales` and `Sales` would overwrite each other's files. */
async function checkSpelling(folder: string, key: string): Promise<void> {
  let parent = folder
  for (const name of key.split('/').filter((part) => part !== '' && part !== '.')) {
    if (!existsSync(path.join(parent, name))) return
    const twins = (await fs.readdir(parent))
      .map((each) => each.normalize())
      .filter((each) => each.toLowerCase() === name.normalize().toLowerCase())
    if (twins.length > 0 && !twins.includes(name.normalize()))
      throw new ConfigError(
        'folder',
        `This disk cannot tell ${name} from ${twins[0]} in ${parent}. Write one of them to another folder.`,
      )
    parent = path.join(parent, name)
  }
}
