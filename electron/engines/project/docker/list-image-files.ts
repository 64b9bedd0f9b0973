/** Finds the configuration files that a service's Dockerfile copies from the project into the image. */
import path from 'node:path'
import { fieldsOf } from '#broker/base'
import { AppError } from '#contract/errors'
import { textOf } from '../compose-merge.ts'
import type { ComposeService } from '../compose-service.ts'
import { readText } from '../local-files.ts'

/** A mounted copy of source code would hide the result of the next build. */
const CONFIG_FILE = /\.(ya?ml|json|toml|properties|conf|cfg|ini|xml)$/i

interface Stage {
  /** Undefined if only the base image or a variable determines it. */
  workingFolder: string | undefined
  /** The path in the build context for each path in the image. */
  readonly files: Map<string, string>
}

/** Returns only the files that are copied by name to a known path, and that no mount hides. */
export function listImageFiles({ fields, mounts }: ComposeService) {
  const { context, dockerfile, target: stageName } = fieldsOf(fields['build'])
  if (typeof context !== 'string') return []
  const instructions = readIfPossible(path.resolve(context, textOf(dockerfile) || 'Dockerfile')) ?? ''
  return [...evaluateStage(instructions, textOf(stageName)).files].flatMap(([target, name]) => {
    if ([...mounts.all.keys()].some((mount) => `${target}/`.startsWith(`${mount}/`))) return []
    const source = path.join(context, path.posix.resolve('/', name))
    const text = readIfPossible(source)
    return text === null ? [] : { target, source, text }
  })
}

/** Without a `stageName`, returns the last stage. */
function evaluateStage(instructions: string, stageName: string): Stage {
  const stages = new Map<string, Stage>()
  let stage: Stage = { workingFolder: undefined, files: new Map() }
  for (const line of instructions.replaceAll('\\\n', ' ').split('\n')) {
    const [keyword = '', ...words] = line.split(/[\s"[\],]+/).filter(Boolean)
    const operands = words.filter((word) => !word.startsWith('--'))
    const [first = '', , alias] = operands
    const instruction = keyword.toUpperCase()
    if (instruction === 'FROM') {
      const base = stages.get(first)
      stage = { workingFolder: base?.workingFolder, files: new Map(base?.files) }
      if (alias !== undefined) stages.set(alias, stage)
    }
    if (instruction === 'WORKDIR') stage.workingFolder = resolveInImage(stage, first)
    if (!['RUN', 'COPY', 'ADD'].includes(instruction)) continue
    // A later instruction that names a file can change, move or replace it.
    for (const target of stage.files.keys())
      if (line.includes(path.posix.basename(target))) stage.files.delete(target)
    if (instruction === 'RUN' || words.some((word) => /^--(from|parents)/.test(word))) continue
    const destination = operands.at(-1) ?? ''
    const isFolder = /(^\.|\/\.?)$/.test(destination)
    for (const name of operands.slice(0, -1).filter((each) => CONFIG_FILE.test(each))) {
      const target = resolveInImage(
        stage,
        isFolder ? `${destination}/${path.posix.basename(name)}` : destination,
      )
      // A destination such as `/app` can be a folder of the base image.
      if (target !== undefined && CONFIG_FILE.test(target)) stage.files.set(target, name)
    }
  }
  return stages.get(stageName) ?? stage
}

function resolveInImage({ workingFolder }: Stage, name: string): string | undefined {
  const folder = name.startsWith('/') ? '/' : workingFolder
  return folder === undefined || name.includes('$') ? undefined : path.posix.resolve(folder, name)
}

function readIfPossible(file: string): string | null {
  try {
    return readText(file)
  } catch (error) {
    if (error instanceof AppError) return null // the report then says that the file gives no address
    throw error
  }
}
