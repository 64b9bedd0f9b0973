/** Loads the plugins of users. Only a process of its own calls `loadUserPlugin`, because it runs their code. */
import fs from 'node:fs'
import path from 'node:path'
import { pathToFileURL } from 'node:url'
import { describeError } from '../../../base/index.ts'
import type { Plugin } from '../plugin.ts'

const MAX_PLUGIN_FILES = 100

/** The function that each type of plugin must have. */
const MAIN_FUNCTIONS = {
  source: 'read',
  sink: 'open',
  transformation: 'create',
  predicate: 'create',
  converter: 'create',
}

/** Returns each plugin file with its modification time. A missing folder has none. */
export function listPluginFiles(
  folder: string | undefined,
): { readonly file: string; readonly changedAtMs: number }[] {
  if (folder === undefined || !fs.existsSync(folder)) return []
  return fs
    .readdirSync(folder)
    .filter((name) => /\.m?js$/.test(name))
    .sort()
    .slice(0, MAX_PLUGIN_FILES)
    .map((name) => path.join(folder, name))
    .map((file) => ({ file, changedAtMs: fs.statSync(file, { throwIfNoEntry: false })?.mtimeMs ?? 0 }))
}

/** Returns the default export of a module. @throws TypeError if it is no plugin, or the error of the module. */
export async function loadUserPlugin(file: string): Promise<Plugin> {
  const plugin = await import(/* @vite-ignore */ pathToFileURL(file).href).then(
    (module) => module.default,
    (error: unknown) => Promise.reject(new TypeError(`${file} cannot be loaded: ${describeError(error)}`)),
  )
  const mainFunction: unknown = Reflect.get(MAIN_FUNCTIONS, plugin?.type)
  if (
    typeof plugin?.name !== 'string' ||
    typeof mainFunction !== 'string' ||
    typeof plugin[mainFunction] !== 'function'
  )
    throw new TypeError(
      `The default export of ${file} needs a name, a type (${Object.keys(MAIN_FUNCTIONS).join(', ')}), and the function of that type.`,
    )
  return { config: [], version: '0', ...plugin }
}
