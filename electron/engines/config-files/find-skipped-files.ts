/** Finds what may define objects in a folder, but is not read. Pruning would delete those objects. */
import fs from 'node:fs/promises'
import path from 'node:path'
import { describeError } from '#broker/base'
import { expandPath, readDiskFiles, walkFiles } from './disk-files.ts'

const CANDIDATE_NAME = /\.(json|ya?ml(\.(j2|tpl|tmpl|gotmpl|template|txt))?)$/i
const RESOURCE = /apiVersion\W+(kafka\.strimzi\.io|loupe)\//
/** An item of a kustomization that lies outside its folder. */
const OUTER_ITEM =
  /(?:^[^\S\n\r\u2028\u2029]*-|[[,])\s*["']?((?:\.\.\/|https?:|git@|github\.com)[^\s"',\]]*)/gm

/** Returns one sentence for each. */
export async function findSkippedFiles(paths: readonly string[]): Promise<string[]> {
  const roots = paths.map(expandPath)
  const readPaths = await walkFiles(roots)
  const allPaths = await walkFiles(roots, (name) => !/^(\.git|node_modules|\._.*|\.#.*)$/.test(name))
  const findReason = async (name: string): Promise<string | null> => {
    // The failure becomes the reason.
    if (!(await fs.stat(name).catch(() => null))) return `${name} is a link to something that cannot be read.`
    if (!CANDIDATE_NAME.test(name)) return null
    const text = (await readDiskFiles([name]))[0]?.text ?? ''
    if (!path.basename(name).startsWith('kustomization.'))
      return RESOURCE.test(text)
        ? `${name} defines resources, but is not read. Specify the file explicitly, or move it elsewhere.`
        : null
    for (const [, item = ''] of text.matchAll(OUTER_ITEM)) {
      const target = await fs.realpath(path.join(path.dirname(name), item)).catch(() => item)
      if (![...readPaths.keys()].some((each) => (each + path.sep).startsWith(target + path.sep)))
        return `${name} includes ${item}, which is not read. Render it with Kustomize first.`
    }
    return null
  }
  const reasons = []
  for (const [realPath, name] of allPaths)
    if (!readPaths.has(realPath)) reasons.push(await findReason(name).catch(describeError))
  return reasons.filter((reason) => reason !== null)
}
