/**
 * Compiles the registry converters of the Java worker into a module, so that neither the build nor a user needs a JDK.
 * Usage: `node scripts/compile-java-converters.ts FOLDER_WITH_KAFKA_JARS`, and then `npm run format`.
 */
import { execFileSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { REGISTRY_CONVERTERS } from '../broker/ecosystem/connect/converters/registry/registry-converters.ts'

const folder = path.join(import.meta.dirname, '../broker/ecosystem/connect/system/java')
const source = path.join(folder, 'RegistryConverter.java')
const work = fs.mkdtempSync(path.join(os.tmpdir(), 'loupe-converters-'))
try {
  const subclasses = REGISTRY_CONVERTERS.map(({ name }) => {
    const [, packageName, className] = /^(.*)\.(\w+)$/.exec(name) ?? []
    const file = path.join(work, `${className}.java`)
    fs.writeFileSync(
      file,
      `package ${packageName}; public class ${className} extends loupe.connect.RegistryConverter {}`,
    )
    return file
  })
  const classPath = path.join(process.argv[2] ?? '', '*')
  execFileSync(
    'javac',
    ['--release', '17', '-proc:none', '-g:none', '-cp', classPath, '-d', work, source, ...subclasses],
    {
      stdio: 'inherit',
    },
  )
  const classes = fs
    .globSync('**/*.class', { cwd: work })
    .sort()
    .map((file) => [file.replaceAll(path.sep, '/'), fs.readFileSync(path.join(work, file), 'base64')])
  const hash = createHash('sha256').update(fs.readFileSync(source, 'utf8').replaceAll('\r', '')).digest('hex')
  fs.writeFileSync(
    path.join(folder, 'converter-classes.ts'),
    `/** Generated from RegistryConverter.java by scripts/compile-java-converters.ts. */

/** The SHA-256 of that source. */
export const CONVERTER_SOURCE_HASH = '${hash}'

/** The class files as base64, by their path in a jar. */
export const CONVERTER_CLASSES: Readonly<Record<string, string>> = ${JSON.stringify(Object.fromEntries(classes), null, 2)}
`,
  )
} finally {
  fs.rmSync(work, { recursive: true })
}
