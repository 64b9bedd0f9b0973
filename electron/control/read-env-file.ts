import fs from 'node:fs'
import { parseEnvFile } from '../engines/project/index.ts'

/** Returns the variables of the `.env` file in the current folder. Unlike `util.parseEnv`, it expands `${NAME}`. */
export function readEnvFile(environment: NodeJS.ProcessEnv): Record<string, string> {
  let text: string
  try {
    // A Python environment can be a folder of this name, and a secret manager can provide a pipe.
    text = fs.statSync('.env').isFile() ? fs.readFileSync('.env', 'utf8') : ''
  } catch {
    return {} // the file is missing, or the command cannot read it either
  }
  const outer = new Map(Object.entries(environment).map(([name, value = '']) => [name, value]))
  return Object.fromEntries(parseEnvFile(text, outer, new Map()))
}
