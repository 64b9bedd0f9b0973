/** Deletes the declarations that no public type uses. The compiler writes one for each file that the library's code imports. */
import fs from 'node:fs'
import path from 'node:path'

const RELATIVE_IMPORT = /(?:from |import[ (])['"](\.[^'"\n]{1,200})['"]/g
const PACKAGE_IMPORT = /^import [^\n]{1,500} from '(?!node:)([\w@][^'\n]{0,200})'/m

export function pruneTypes(folder: string, entries: readonly string[]): void {
  const usedFiles = new Set(entries.map((name) => path.join(folder, `${name}.d.ts`)))
  for (const file of usedFiles)
    for (const [, specifier = ''] of fs.readFileSync(file, 'utf8').matchAll(RELATIVE_IMPORT))
      usedFiles.add(path.resolve(path.dirname(file), `${specifier.replace(/\.[jt]s$/, '')}.d.ts`))
  for (const file of usedFiles) {
    const [, name] = PACKAGE_IMPORT.exec(fs.readFileSync(file, 'utf8')) ?? []
    if (name !== undefined)
      throw new TypeError(
        `The public types include ${file}, which imports ${name}. Users do not have that package.`,
      )
  }
  for (const name of fs.globSync('**/*.d.ts', { cwd: folder }))
    if (!usedFiles.has(path.join(folder, name))) fs.rmSync(path.join(folder, name))
}
