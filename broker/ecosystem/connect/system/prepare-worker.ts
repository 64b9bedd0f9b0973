import os from 'node:os'
import path from 'node:path'
import { type WorkerOptions } from '../worker-options.ts'
import { readHostEnvironment } from './host-environment.ts'

/** Does what the thread of a worker cannot: reads the environment, and adds the Java plugins of the options. */
export async function prepareWorker(
  options: WorkerOptions | undefined,
  onStep: (text: string) => void,
): Promise<WorkerOptions> {
  const prepared = { ...options, hostEnvironment: readHostEnvironment() }
  const { java } = prepared
  if (!java?.plugins?.length) return prepared
  const { addJavaPlugin } = await import('./java/add-plugin.ts')
  const { JavaFolder } = await import('./java/java-folder.ts')
  const isCache = java.folder === undefined
  const folder = new JavaFolder(java.folder ?? path.join(os.homedir(), '.cache', 'loupe', 'java'), java)
  const javaPluginIds: string[] = []
  for (const source of [java.plugins].flat())
    javaPluginIds.push(
      (await addJavaPlugin(folder, source, { onStep, repository: java.repository, keepsOthers: isCache })).id,
    )
  return { ...prepared, java: { ...java, folder: folder.path }, ...(isCache ? { javaPluginIds } : {}) }
}
