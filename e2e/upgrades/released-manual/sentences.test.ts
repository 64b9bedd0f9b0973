/** Checks the commands, flags and methods that the released manual names inside its sentences and tables. */
import { execFileSync } from 'node:child_process'
import fs from 'node:fs'
import path from 'node:path'
import { expect } from 'vitest'
import { describeError } from '#broker/base/logger'
import { ROOT } from '../git-history.ts'
import { describeManual, itKeeps, listSpans } from './manual.ts'
import { COMMANDS, findArguments, parseCommand } from './parse-command.ts'
import { LOUPE_SCRIPT } from './user-shell.ts'

/** A sentence can leave out arguments and values, or have a placeholder for one. */
const FRAGMENT_PROBLEM = /[Mm]issing|\b(?:N|FILE|LINK)\b/
/** The flags of Kafka's tools, Docker and pytest, and a prefix. */
const OTHER_FLAG =
  /^--(?:add(?:-config(?:-file)?|-host)?|alter|broker(?:-defaults|-logger)?|compression-codec|create|describe|include|key-|key-deserializer|loupe-keep|max-messages|override|password|property|\w+\.config)$/

const readSources = (pattern: string) =>
  fs
    .globSync(path.join(ROOT, pattern))
    .map((file) => fs.readFileSync(file, 'utf8'))
    .join()

describeManual('the commands in the sentences of the released manual', () => {
  for (const span of listSpans(/^loupe [a-z]/))
    itKeeps('parses', span, () =>
      parseCommand(findArguments(span.text.replace(/ …$/, '')) ?? []).catch((error: unknown) =>
        expect(describeError(error)).toMatch(FRAGMENT_PROBLEM),
      ),
    )
})

describeManual('the flags in the sentences of the released manual', () => {
  const readHelp = (name: string) =>
    execFileSync(process.execPath, [LOUPE_SCRIPT, name, '--help'], { encoding: 'utf8' })
  let known: string[] | undefined
  const listFlags = () => {
    known ??= [
      ...COMMANDS.flatMap(({ flags }) => Object.keys(flags).map((name) => `--${name}`)),
      ...(['app', 'cluster', 'run']
        .map(readHelp)
        .join()
        .match(/--[a-z-]+/g) ?? []),
    ]
    return known
  }
  for (const span of listSpans(/^--[a-z]/)) {
    const [flag = ''] = span.text.split(/[ =]/)
    if (flag === '--bootstrap-server')
      itKeeps('parses', span, () => parseCommand(['health', flag, '127.0.0.1:1']))
    else if (!OTHER_FLAG.test(flag)) itKeeps('finds', span, () => expect(listFlags()).toContain(flag))
  }
})

describeManual('the methods in the sentences of the released manual', () => {
  const CALL = /^(?:\w+\.){0,3}(\w+)\(/
  let types: string | undefined
  const expectInLibrary = (name: string) => {
    types ??= readSources('dist/types/**/*.d.ts')
    expect(new RegExp(`\\b${name}\\??[(<:]`).test(types), 'the library declares it').toBe(true)
  }
  const pages = ['guides/client', 'guides/streams', 'reference/client', 'reference/streams']
  for (const span of listSpans(CALL, pages)) {
    itKeeps('finds', span, () => expectInLibrary(CALL.exec(span.text)?.[1] ?? ''))
  }

  // The table of the kits has the names of Java, which Python writes with underscores. Two names exist in only one kit.
  for (const span of listSpans(/^\w+\(/, ['reference/test-kits'])) {
    const name = CALL.exec(span.text)?.[1] ?? ''
    const inPython = name.replaceAll(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`)
    itKeeps('finds', span, () => {
      if (!name.includes('_'))
        expect(readSources('kits/jvm/src/main/java/**/Loupe.java')).toMatch(
          new RegExp(`public .* ${name}\\(`),
        )
      if (name !== 'saveBaselineWithRecords')
        expect(readSources('kits/python/loupe_kafka/cluster.py')).toContain(`def ${inPython}(`)
      if (!/_|WithRecords|addFault|findings/.test(name)) expectInLibrary(name)
    })
  }
})
