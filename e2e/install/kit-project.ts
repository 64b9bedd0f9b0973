/** A copy of `kits/examples`, on a machine that has the archives and no Node. */
import { execFile } from 'node:child_process'
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import packageJson from '../../package.json' with { type: 'json' }

const ROOT = path.resolve(import.meta.dirname, '../..')
const MAX_OUTPUT_BYTES = 100_000_000
/** A JVM that runs for seconds gains nothing from its optimising compiler. */
const QUICK_JVM_FLAG = '-XX:TieredStopAtLevel=1'

export class KitProject {
  readonly folder = fs.mkdtempSync(path.join(os.tmpdir(), 'loupe kits '))
  readonly env: NodeJS.ProcessEnv = {
    ...Object.fromEntries(Object.entries(process.env).filter(([name]) => !/^(LOUPE_|NODE_)/.test(name))),
    PATH: ['no-node', 'loupe/bin', 'venv/bin']
      .map((name) => path.join(this.folder, name))
      .concat(process.env['PATH'] ?? [])
      .join(':'),
    LOUPE_CACHE: path.join(this.folder, 'cache'),
    ROOT,
    MAVEN_OPTS: `${process.env['MAVEN_OPTS'] ?? ''} ${QUICK_JVM_FLAG}`,
  }
  readonly maven =
    `mvn -B -q -DargLine=${QUICK_JVM_FLAG} -Dloupe.version=${packageJson.version} -Dloupe.platform=linux-${process.arch}`

  async unpack(): Promise<void> {
    fs.cpSync(path.join(ROOT, 'kits/examples'), this.folder, { recursive: true })
    // Node shares its folder with the other tools, so a program that fails stands before it.
    this.write('no-node/node', '#!/bin/sh\necho "node is not installed" >&2; exit 127')
    await this.run(
      `"${process.execPath}" "$ROOT/scripts/archives.ts" --to "$PWD/archives"; tar -xf archives/*.tar.xz`,
    )
  }

  async installJars(): Promise<void> {
    await this.run(
      'for jar in archives/*.jar; do mvn -B -q org.apache.maven.plugins:maven-install-plugin:3.2.0:install-file -Dfile="$jar"; done',
    )
  }

  write(name: string, text: string): void {
    fs.mkdirSync(path.dirname(path.join(this.folder, name)), { recursive: true })
    fs.writeFileSync(path.join(this.folder, name), text, { mode: 0o755 })
  }

  edit(name: string, from: string, to: string): void {
    this.write(name, fs.readFileSync(path.join(this.folder, name), 'utf8').replace(from, to))
  }

  /** Returns the output of a shell script. Rejects with the exit code and the output. */
  run(script: string): Promise<string> {
    return new Promise((resolve, reject) => {
      execFile(
        'bash',
        // Bash reads ~/.bashrc if its input is a socket, and that can put another Python before the project's.
        ['--norc', '-ec', script],
        { cwd: this.folder, env: this.env, maxBuffer: MAX_OUTPUT_BYTES },
        (error, stdout, stderr) =>
          error === null
            ? resolve(stdout + stderr)
            : reject(new TypeError(`exit code ${error.code}: ${stdout}${stderr}`)),
      )
    })
  }

  remove(): void {
    fs.rmSync(this.folder, { recursive: true, force: true })
  }
}
