/** Runs the programs of the released manual with the current library and kits, and compiles the tables of the library. */

import { spawnSync } from 'node:child_process'
import fs from 'node:fs'
import path from 'node:path'
import { describe, expect } from 'vitest'
import { IS_FULL_RUN } from '#broker/testing/full-run'
import { skipUnless } from '#broker/testing/requirements'
import packageJson from '../../../package.json' with { type: 'json' }
import { ROOT } from '../git-history.ts'
import { describeManual, type Example, itKeeps, listBlocks, readBlock, readPage } from './manual.ts'
import { UserShell } from './user-shell.ts'

const TSC = 'node node_modules/typescript/bin/tsc --module nodenext --target es2022 --strict --types node'

/** The application that the examples of the kits test. It stops when its cluster does. */
const BILLING = `
  import { KafkaClient, systemRuntime } from 'loupe'
  const client = new KafkaClient({ bootstrapServers: [process.argv[2]], clientId: 'billing', runtime: systemRuntime })
  process.stdin.resume().on('end', () => process.exit())
  await client.admin.createTopics(['orders', 'invoices'].map((name) => ({ name, partitionCount: 1, replicationFactor: 1 })))
  const [producer, consumer] = [client.producer(), client.consumer({ groupId: 'billing' })]
  await consumer.subscribe(['orders'])
  for (;;) for (const { key, value } of await consumer.poll()) await producer.send({ topic: 'invoices', key, value })`

const hasProgram = (name: string) => spawnSync(name, ['--version']).status === 0

describeManual('the programs of the released manual', () => {
  const shell = new UserShell()
  const run = (name: string, text: string, command = `node ${name}`) => {
    shell.project.write('billing.mjs', BILLING)
    shell.project.write(name, text)
    return shell.read(command)
  }
  const compileAndRun = (text: string) => run('program.ts', text, `${TSC} program.ts; node program.js`)
  /** The reference continues the program of the guide, whose last example stops the cluster. */
  const joinPages = (name: string) =>
    listBlocks(/^[jt]s$/, [`guides/${name}`])
      .toSpliced(-1, 0, ...listBlocks(/^[jt]s$/, [`reference/${name}`]))
      .map(({ text }) => text)
      .join('\n')
  /** The first words of an example stand for a whole program. */
  const startOf = (page: string, language: string): Example => ({
    page,
    text: readBlock(page, language).split('\n')[0] ?? '',
  })

  for (const page of ['README', 'reference/library'])
    itKeeps('runs', startOf(page, 'ts'), () => compileAndRun(readBlock(page, 'ts')))
  itKeeps('runs', startOf('guides/streams', 'ts'), () => compileAndRun(joinPages('streams')))
  itKeeps('runs', startOf('guides/client', 'js'), () => run('client.mjs', joinPages('client')))

  itKeeps('runs', startOf('reference/test-kits', 'js'), () =>
    run(
      'kit.mjs',
      `import assert from 'node:assert'
      import { spawn } from 'node:child_process'
      import { startCluster } from 'loupe'
      const cluster = await startCluster({ brokers: 1, profile: 'fast' })
      const billing = spawn('node', ['billing.mjs', cluster.bootstrap])
      ${readBlock('reference/test-kits', 'js')}
      assert.equal(invoice.key, 'c-1')
      billing.kill()
      await cluster.stop()`,
    ),
  )

  const recipes = 'guides/test-with-loupe'
  const writeRecipes = () => {
    for (const { text } of listBlocks(/^js$/, [recipes]))
      shell.project.write(/^\/\/ (\S+)/.exec(text)?.[1] ?? '', text)
  }
  itKeeps('runs', { page: recipes, text: '// vitest.config.mjs' }, () => {
    writeRecipes()
    return shell.read('node node_modules/vitest/vitest.mjs run orders')
  })
  // Jest is no dependency, so this program takes its steps.
  itKeeps('runs', { page: recipes, text: '// jest.config.mjs' }, () => {
    writeRecipes()
    return run(
      'jest.mjs',
      `import assert from 'node:assert'
      import config from './jest.config.mjs'
      const tests = []
      globalThis.test = (_, body) => tests.push(body)
      globalThis.expect = (list) => ({ toContain: (item) => assert(list.includes(item)) })
      await (await import(config.globalSetup)).default()
      await import('./topics.test.cjs')
      await tests[0]()
      await (await import(config.globalTeardown)).default()`,
    )
  })

  describe('in Python', skipUnless(hasProgram('python3'), 'python3 is not installed'), () => {
    itKeeps('runs', startOf(recipes, 'python'), () => {
      const { project } = shell
      project.write(
        'loupe_kafka-0.dist-info/METADATA',
        `Name: loupe-kafka\nVersion: ${packageJson.version}\n`,
      )
      for (const name of ['dist', 'package.json'])
        fs.symlinkSync(path.join(ROOT, name), path.join(project.folder, 'bin', name))
      const program = [
        'import subprocess, loupe_kafka',
        'def start_billing(servers, registry):',
        '    global billing',
        '    billing = subprocess.Popen(["node", "billing.mjs", servers], stdin=subprocess.PIPE)',
        readBlock(recipes, 'python'),
        'with loupe_kafka.Loupe() as loupe:',
        '    test_bills_an_order(loupe)',
      ]
      const command = `LOUPE_ARCHIVE="$PWD/bin" PYTHONPATH='${ROOT}/kits/python' python3 -B kit.py`
      return run('kit.py', program.join('\n'), command)
    })
  })

  if (IS_FULL_RUN)
    describe('in Java', skipUnless(hasProgram('mvn'), 'Maven is not installed'), () => {
      itKeeps('parses', startOf(recipes, 'java'), () => {
        const pom = path.join(ROOT, 'kits/jvm/pom.xml')
        const program = `import static org.junit.jupiter.api.Assertions.*;
          import dev.loupe.kafka.*;
          import org.junit.jupiter.api.Test;
          @interface SpringBootTest {}
          ${readBlock(recipes, 'java')}`
        return run(
          'BillingTest.java',
          program,
          `cp '${pom}' .; mvn -B -q dependency:build-classpath -Dmdep.outputFile=classpath
          javac -d classes -cp "$(cat classpath)" -sourcepath '${ROOT}/kits/jvm/src/main/java' BillingTest.java`,
        )
      })
    })

  const rows = listLibraryRows()
  let problems: Promise<string> | undefined
  const header = [
    "import { startCluster, type StartClusterOptions } from 'loupe'",
    'const cluster = await startCluster()',
  ]
  for (const [index, { text }] of rows.entries())
    itKeeps('parses', { page: 'reference/library', text }, async () => {
      const program = [...header, ...rows.map(({ code }) => code)].join('\n')
      problems ??= run('tables.ts', program, `${TSC} --noEmit tables.ts || echo failed`)
      const lines = (await problems).split('\n')
      // An error of the first lines would hide all others.
      const isAboutRow = new RegExp(`^(?:error|tables\\.ts\\((?:1|2|${header.length + index + 1}),)`)
      expect(lines.filter((line) => isAboutRow.test(line))).toEqual([])
    })
})

/** Returns a line of TypeScript for each name in the first column of the tables of `reference/library.md`. */
function listLibraryRows(): { readonly text: string; readonly code: string }[] {
  const toCode: Readonly<Record<string, (text: string) => string>> = {
    Option: (text) => `{ type Option = StartClusterOptions['${text}'] }`,
    Member: (text) => `cluster.${text}`,
    'Method of `supervisor`': (text) => `cluster.supervisor.${text}`,
    Method: (text) => `cluster.${text.split('(')[0]}`,
  }
  let heading = ''
  return readPage('reference/library')
    .split('\n')
    .flatMap((line, index, lines) => {
      const cell = line.split('|')[1]?.trim() ?? ''
      if (!line.startsWith('|')) return []
      if (lines[index + 1]?.startsWith('|---')) heading = cell
      if (cell === heading) return []
      const convert = toCode[heading] ?? expect.fail(`add a rule for the table "${heading}"`)
      return [...cell.matchAll(/`([^`]+)`/g)].map(([, text = '']) => ({ text, code: convert(text) }))
    })
}
