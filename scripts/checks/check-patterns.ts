/** `node scripts/checks/check-patterns.ts`: fails if a regular expression in the source can freeze a thread. */
import fs from 'node:fs'
import path from 'node:path'
import { root } from '../steps.ts'
import { listSourceFiles } from './import-graph.ts'
import { findSlowPatterns } from './patterns/find-slow-patterns.ts'

const PLAIN_SCRIPTS = ['electron/launcher/run-program.mjs', 'scripts/bootstrap.mjs']

const names = [...listSourceFiles(root), ...PLAIN_SCRIPTS]
const files = new Map(names.map((name) => [name, fs.readFileSync(path.join(root, name), 'utf8')]))
const { patternCount, excusedCount, problems } = findSlowPatterns(files)
const summary = `${patternCount} patterns, ${excusedCount} with a stated cost, ${problems.length} to fix`
process.stdout.write([...problems, summary, ''].join('\n'))
process.exitCode = problems.length === 0 ? 0 : 1
