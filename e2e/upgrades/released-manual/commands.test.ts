/**
 * Runs the shell examples of the released manual in the order of their pages, and parses those that cannot run here. That takes
 * minutes, so the gate only parses them.
 */
import fs from 'node:fs'
import path from 'node:path'
import { strToU8, zipSync } from 'fflate'
import { beforeAll, expect } from 'vitest'
import { IS_FULL_RUN } from '#broker/testing/full-run'
import { scaleTimeout } from '#broker/testing/time-limits'
import {
  EXIT_CODES,
  FILES,
  LOCAL_LINE,
  PAGES_BY_CLUSTER,
  PREPARATIONS,
  READY_TEXTS,
  REASONS_NOT_TO_RUN,
  WORKBOOK,
} from './command-rules.ts'
import { describeManual, type Example, itKeeps, listBlocks, readBlock } from './manual.ts'
import { findArguments, parseCommand } from './parse-command.ts'
import { UserShell } from './user-shell.ts'

const SETUP_TIMEOUT_MS = scaleTimeout(180_000)
const STARTS_CLUSTER = /^(?:\w+=\S+ )?(?:loupe (?:cluster|run)|npm run cluster)\b/
const ASSIGNMENT = /^(\w+)=(?:'([^']*)'|(\S+))$/

const findRule = <Rule extends readonly [RegExp, ...unknown[]]>(rules: readonly Rule[], text: string) =>
  rules.find(([pattern]) => pattern.test(text))

describeManual('the commands of the released manual', () => {
  const [demo, plain, secured] = [new UserShell(), new UserShell(), new UserShell()]
  let clusterId = ''

  beforeAll(async () => {
    if (!IS_FULL_RUN) return
    const [bootstrap, other] = await Promise.all([
      demo.startApp(),
      plain.startCluster('--brokers 3'),
      secured.startCluster('--brokers 1 --security sasl_plaintext'),
    ])
    clusterId = other.clusterId
    for (const shell of [demo, plain, secured]) writeFiles(shell)
    secured.project.env['LOUPE_SECRET_BILLING_PASSWORD'] = 'billing-password'
    demo.project.env['KAFKA_BOOTSTRAP_SERVERS'] = bootstrap
    await demo.read(`
      loupe connections add Production --bootstrap ${bootstrap} --schema-registry ${demo.localize('localhost:8081')}
      loupe connections add Staging --bootstrap ${other.bootstrap} --schema-registry ${other.schemaRegistry}
      loupe connections add 'Shop production' --bootstrap ${other.bootstrap}`)
    await plain.read(`
      loupe topics create payments invoices --partitions 1 --yes
      echo 'c-1:{"card":{"number":"1"}}' | loupe produce payments --key-separator : --yes`)
  }, SETUP_TIMEOUT_MS)

  for (const line of listBlocks(/^sh$/).flatMap(splitLines)) {
    const { page, text } = line
    const shell = PAGES_BY_CLUSTER.plain.includes(page)
      ? plain
      : PAGES_BY_CLUSTER.secured.includes(page)
        ? secured
        : demo
    const args = findArguments(text)
    if (IS_FULL_RUN && findRule(REASONS_NOT_TO_RUN, text) === undefined)
      itKeeps('runs', line, () => runLine(text.replace('CLUSTER_ID', clusterId), shell))
    else if (args !== null) itKeeps('parses', line, () => parseCommand(args))
  }
})

/** A line ends outside quotes. */
function splitLines({ page, text }: Example): Example[] {
  const lines = text.replaceAll('\\\n', '').match(/(?:[^\n'"#]|'[^']*'|"[^"]*")+|#.*/g) ?? []
  return lines.map((line) => ({ page, text: line.trim() })).filter((line) => /^[^#]/.test(line.text))
}

function writeFiles({ project }: UserShell): void {
  const declarations = readBlock('guides/config-as-code', 'yaml')
  const files = {
    ...FILES,
    'kafka.yaml': declarations,
    'kafka/shop.yaml': declarations,
    'depot.mjs': readBlock('tutorial', 'js'),
    'tests/totals.sql': readBlock('reference/streaming-sql', 'sql'),
  }
  for (const [name, text] of Object.entries(files)) project.write(name, text)
  const parts = Object.entries(WORKBOOK).map(([name, text]) => [name, strToU8(text)])
  fs.writeFileSync(path.join(project.folder, 'customers.xlsx'), zipSync(Object.fromEntries(parts)))
}

async function runLine(text: string, shell: UserShell): Promise<void> {
  const [, variable, quoted, word] = ASSIGNMENT.exec(text) ?? []
  if (variable !== undefined) {
    shell.project.env[variable] = shell.localize(quoted ?? word ?? '')
    return
  }
  expect(text, 'add a rule for this program').toMatch(LOCAL_LINE)
  const preparation = findRule(PREPARATIONS, text)?.[1]
  if (preparation !== undefined) await shell.read(shell.localize(preparation))
  // The demo has a topic of this name with another schema, which would refuse the records.
  // After 16:30, the start of that range would be after its end.
  const line = await adapt(
    shell
      .localize(text)
      .replace('copy payments payments ', 'copy payments paid ')
      .replace('"2h ago" --to 14:30', '"2d ago" --to 14:30'),
  )
  const [, readyText, command] = findRule(READY_TEXTS, text) ?? []
  if (readyText === undefined) {
    await shell.read(line, findRule(EXIT_CODES, text)?.[1])
    return
  }
  const { result, waitFor, stop } = shell.start(line)
  const whenReady = waitFor(readyText).finally(stop)
  const repeat = async () => {
    while (command !== undefined && result.isRunning) await shell.read(command)
  }
  await Promise.all([whenReady, repeat()])
}

/** Gives a server free ports and its own data, and answers the question that a user would confirm. */
async function adapt(line: string): Promise<string> {
  if (STARTS_CLUSTER.test(line)) {
    const command = line
      .replace(/npm run cluster(?: --(?= ))?/, 'loupe cluster')
      .replaceAll(/port \d+/g, 'port 0')
      // A check fails without a Kafka client.
      .replace(
        / -- .*/,
        line.includes('--check')
          ? ` -- sh -c 'kcat -C -e -t orders -b "$KAFKA_BOOTSTRAP_SERVERS"'`
          : ' -- true',
      )
      .replace(/loupe \w+/, '$& --port 0')
    return `export LOUPE_HOME="$(mktemp -d "$PWD/home-XXXXXX")"; ${command}`
  }
  if (line.startsWith('loupe rest-proxy')) return `${line} --port 0 --yes`
  const args = findArguments(line)
  const asks = args !== null && 'yes' in ((await parseCommand(args))?.flags ?? {})
  return asks && !/--yes|--dry-run| > /.test(line) ? `${line} --yes` : line
}
