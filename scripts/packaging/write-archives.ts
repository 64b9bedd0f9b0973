/** Packs the command folder of a platform three times: as a tar file, into a wheel and into a jar. */
import { createHash } from 'node:crypto'
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { spawnSync } from 'cross-spawn'
import { zipSync } from 'fflate'

import packageJson from '../../package.json' with { type: 'json' }
import { root } from '../steps.ts'
import { findBinaryProblems } from './check-binaries.ts'
import { type CommandSources, writeCommandFolder } from './command-folder.ts'
import { NODE_VERSIONS, OWN_PLATFORM, type Platform } from './platforms.ts'

type Files = Record<string, Buffer | string>

const { version } = packageJson
/** With this origin, the attributes of a zip entry are a file mode. */
const ZIP_UNIX = 3

export function writeArchives(platform: Platform, target: string): void {
  inScratchFolder((scratch) => {
    const folder = path.join(scratch, 'loupe')
    writeCommandFolder(folder, platform.name === OWN_PLATFORM ? undefined : download(platform, scratch))
    const problems = findBinaryProblems(folder, platform)
    if (problems.length > 0)
      throw new TypeError(`The files for ${platform.name} are wrong. ${problems.join(' ')}`)
    // With gzip, or a level of xz below 4, the others exceed 70 MB. The tar of Windows 10 cannot read xz.
    const archive = `loupe-${version}-${platform.name}.tar.${platform.os === 'win32' ? 'gz' : 'xz'}`
    run('tar', ['-caf', archive, 'loupe'], scratch)
    fs.copyFileSync(path.join(scratch, archive), path.join(target, archive))
    writeZip(
      path.join(target, `loupe_kafka-${version}-py3-none-${platform.tag}.whl`),
      listWheelFiles(folder, platform),
    )
    const artifact = `loupe-${platform.name}`
    writeZip(path.join(target, `${artifact}-${version}.jar`), {
      [`META-INF/maven/dev.loupe.kafka/${artifact}/pom.xml`]: `<project><modelVersion>4.0.0</modelVersion><groupId>dev.loupe.kafka</groupId><artifactId>${artifact}</artifactId><version>${version}</version></project>`,
      ...readFiles(folder, `loupe-archive/${platform.name}`),
    })
  })
}

/** Returns false without Maven. */
export function writeJunitJar(target: string): boolean {
  if (spawnSync('mvn', ['--version']).status !== 0) return false
  inScratchFolder((scratch) => {
    fs.cpSync(path.join(root, 'kits/jvm'), scratch, { recursive: true })
    const pom = path.join(scratch, 'pom.xml')
    fs.writeFileSync(pom, fs.readFileSync(pom, 'utf8').replace('0-SNAPSHOT', version))
    run('mvn', ['--batch-mode', '--quiet', 'package'], scratch)
    const name = `loupe-junit-${version}.jar`
    fs.copyFileSync(path.join(scratch, 'target', name), path.join(target, name))
  })
  return true
}

function download({ os: system, cpu, node }: Platform, project: string): CommandSources {
  const dependencies = {
    ...packageJson.dependencies,
    ...packageJson.optionalDependencies,
    [node]: NODE_VERSIONS[node],
  }
  fs.writeFileSync(path.join(project, 'package.json'), JSON.stringify({ dependencies }))
  run(
    'npm',
    [
      'install',
      `--os=${system}`,
      `--cpu=${cpu}`,
      '--libc=glibc',
      '--force',
      '--ignore-scripts',
      '--no-audit',
      '--loglevel=error',
    ],
    project,
  )
  return {
    project,
    nodeProgram: path.join(project, 'node_modules', node, 'bin', system === 'win32' ? 'node.exe' : 'node'),
  }
}

function listWheelFiles(folder: string, { tag }: Platform): Files {
  const info = `loupe_kafka-${version}.dist-info`
  const files: Files = {
    ...readFiles(path.join(root, 'kits/python/loupe_kafka'), 'loupe_kafka'),
    ...readFiles(folder, 'loupe_kafka/archive'),
    [`${info}/METADATA`]: `Metadata-Version: 2.1\nName: loupe-kafka\nVersion: ${version}\nSummary: A Kafka cluster for tests\nLicense: Apache-2.0\nRequires-Python: >=3.14\n`,
    [`${info}/WHEEL`]: `Wheel-Version: 1.0\nGenerator: loupe\nRoot-Is-Purelib: false\nTag: py3-none-${tag}\n`,
    [`${info}/entry_points.txt`]:
      '[console_scripts]\nloupe = loupe_kafka.runtime:main\n\n[pytest11]\nloupe = loupe_kafka.pytest_plugin\n',
  }
  const rows = Object.entries(files).map(
    ([name, data]) =>
      `${name},sha256=${createHash('sha256').update(data).digest('base64url')},${Buffer.byteLength(data)}\n`,
  )
  return { ...files, [`${info}/RECORD`]: `${rows.join('')}${info}/RECORD,,\n` }
}

function readFiles(folder: string, prefix: string): Files {
  return Object.fromEntries(
    fs
      .readdirSync(folder, { recursive: true, encoding: 'utf8' })
      .filter((name) => fs.statSync(path.join(folder, name)).isFile() && !name.endsWith('.pyc'))
      .map((name) => [
        `${prefix}/${name.replaceAll(path.sep, '/')}`,
        fs.readFileSync(path.join(folder, name)),
      ]),
  )
}

function writeZip(file: string, files: Files): void {
  const entries = Object.entries(files).map(([name, data]) => {
    const mode = /\/(node|loupe)$/.test(name) ? 0o100755 : 0o100644
    return [name, [Buffer.from(data), { os: ZIP_UNIX, attrs: mode << 16 }]]
  })
  fs.writeFileSync(file, zipSync(Object.fromEntries(entries)))
}

function run(program: string, args: string[], cwd: string): void {
  if (
    spawnSync(program, args, { cwd, stdio: 'inherit', env: { XZ_OPT: '-4 -T0', ...process.env } }).status !==
    0
  )
    throw new TypeError(`${program} ${args.join(' ')} failed.`)
}

function inScratchFolder(work: (folder: string) => void): void {
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'loupe-archive-'))
  try {
    work(folder)
  } finally {
    fs.rmSync(folder, { recursive: true, force: true })
  }
}
