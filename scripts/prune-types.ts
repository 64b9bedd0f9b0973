/** Deletes the declarations that no public type uses. The compiler writes one for each file that the library's code imports. */
import fs from 'node:fs'
import path from 'node:path'

/** Group 1 has the names of an import or export statement, and group 3 the name after an inline import. */
const RELATIVE_IMPORT =
  /(?:\{([^{}]{0,5000})\} from |from |import[ (])['"](\.[^'"\n]{1,200})['"](?:\)\.(\w+))?/g
const PACKAGE_IMPORT = /^import [^\n]{1,500} from '(?!node:)([\w@][^'\n]{0,200})'/m

export function pruneTypes(folder: string, entries: readonly string[]): void {
  const textsByFile = new Map<string, string>()
  const namesByIndex = new Map<string, Set<string>>()
  const visit = (file: string, names: readonly string[]) => {
    let text = fs.readFileSync(file, 'utf8')
    // An entry point keeps only the exports that public types use, because the others can need packages.
    if (['index.d.ts', 'server.d.ts'].includes(path.basename(file))) {
      const usedNames = new Set([...(namesByIndex.get(file) ?? []), ...names])
      namesByIndex.set(file, usedNames)
      text = text.replaceAll(/^export (?:type )?\{([^{}]*)\} from .*\n/gm, (line, list: string) =>
        listNames(list).some((name) => usedNames.has(name)) ? line : '',
      )
    }
    if (textsByFile.get(file) === text) return
    textsByFile.set(file, text)
    for (const [, list = '', specifier = '', name = ''] of text.matchAll(RELATIVE_IMPORT)) {
      const target = path.resolve(path.dirname(file), `${specifier.replace(/\.[jt]s$/, '')}.d.ts`)
      visit(target, listNames(`${list} ${name}`))
    }
  }
  for (const name of entries) visit(path.join(folder, `${name}.d.ts`), [])

  for (const [file, text] of textsByFile) {
    const [, name] = PACKAGE_IMPORT.exec(text) ?? []
    if (name !== undefined)
      throw new TypeError(
        `The public types include ${file}, which imports ${name}. Users do not have that package.`,
      )
    fs.writeFileSync(file, text)
  }
  for (const name of fs.globSync('**/*.d.ts', { cwd: folder }))
    if (!textsByFile.has(path.join(folder, name))) fs.rmSync(path.join(folder, name))
}

function listNames(list: string): string[] {
  return list.match(/\w+/g)?.filter((word) => word !== 'type') ?? []
}
