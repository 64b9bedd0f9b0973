/** Decides how Vitest loads each test file that runs in Node. */
import fs from 'node:fs'
import path from 'node:path'
import type { TestProjectInlineConfiguration } from 'vitest/config'
import { root } from '../steps.ts'
import { listTestFiles } from './test-tiers.ts'

const IMPORTS_UI = /^renderer[/]/

/** It measures the memory of its thread. */
const MEMORY_TEST = 'broker/server/node/fetch-memory.test.ts'

/**
 * - Most files share a thread or process, because importing a module has no side effects. Node loads them itself, which
 *   takes half the CPU time of Vite's transform.
 * - The tests of the UI need that transform for the JSX that they import.
 * - A file that mocks a module needs it too, and a thread of its own.
 */
export function listProjects(kind: 'unit' | 'cluster'): TestProjectInlineConfiguration[] {
  const { shared = [], ui = [], isolated = [] } = Object.groupBy(listTestFiles(kind), chooseProject)
  const setupFiles = ['broker/testing/after-each-file.ts']
  const experimental = { viteModuleRunner: false, nodeLoader: false }
  return [
    { name: kind, include: shared, isolate: false, experimental },
    { name: 'ui', include: ui, isolate: false },
    { name: 'isolated', include: isolated },
  ].map((test) => ({ extends: true, test: { ...test, setupFiles } }))
}

function chooseProject(file: string): 'shared' | 'ui' | 'isolated' {
  const hasMock = /^vi[.]mock[(]/m.test(fs.readFileSync(path.join(root, file), 'utf8'))
  if (hasMock || file === MEMORY_TEST) return 'isolated'
  return IMPORTS_UI.test(file) ? 'ui' : 'shared'
}
