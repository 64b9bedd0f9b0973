/** Compiles and runs a user's program against the built library. */
import { spawnSync } from 'node:child_process'
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { expect, onTestFinished } from 'vitest'
import { skipUnless } from '#broker/testing/requirements'

const repositoryRoot = path.resolve(import.meta.dirname, '../..')

export const REQUIRES_BUILD = skipUnless(
  fs.existsSync(path.join(repositoryRoot, 'dist/main/library.js')),
  'the library is not built; run npm run build',
)

/** Compiles `source` in a project that has Loupe as a local dependency, and runs it. Fails on a compiler error. */
export function runTypeScriptProgram(source: string) {
  const directory = fs.mkdtempSync(path.join(os.tmpdir(), 'loupe-project-'))
  onTestFinished(() => fs.rmSync(directory, { recursive: true, force: true }))
  const modules = path.join(directory, 'node_modules')
  fs.mkdirSync(modules)
  fs.symlinkSync(repositoryRoot, path.join(modules, 'loupe'), 'junction') // like `npm install <folder>`, which creates a symlink
  fs.symlinkSync(path.join(repositoryRoot, 'node_modules/@types'), path.join(modules, '@types'), 'junction')
  const compilerOptions = {
    module: 'nodenext',
    target: 'es2022',
    strict: true,
    types: ['node'],
    noEmitOnError: true,
  }
  const files = {
    'package.json': JSON.stringify({ type: 'module' }),
    'tsconfig.json': JSON.stringify({ compilerOptions, files: ['program.ts'] }),
    'program.ts': source,
  }
  for (const [name, text] of Object.entries(files)) fs.writeFileSync(path.join(directory, name), text)
  const runNode = (script: string) => {
    const { status, stdout, stderr } = spawnSync(process.execPath, [script], {
      cwd: directory,
      encoding: 'utf8',
    })
    return { status, stdout, stderr }
  }
  expect(runNode(path.join(repositoryRoot, 'node_modules/typescript/bin/tsc'))).toEqual({
    status: 0,
    stdout: '',
    stderr: '',
  })
  return runNode('program.js')
}
