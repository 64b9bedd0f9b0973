import path from 'node:path'
import { describe, expect, it } from 'vitest'
import { textFlag } from '../cli/flags.ts'
import { formatUsageError, parseDataDirectoryOption, parseFirstPortOption, UsageError } from './options.ts'
import { parseFlags } from './parse-flags.ts'

describe('the port of the first broker', () => {
  it('is accepted if the ports of all other brokers are also valid', () => {
    expect(parseFirstPortOption('65535', 1)).toBe(65_535)
    expect(parseFirstPortOption('65533', 3)).toBe(65_533)
    expect(parseFirstPortOption('0', 9)).toBe(0)
  })

  it.each([
    ['65536', 1, '--port expects a whole number from 0 to 65535, not "65536".'],
    ['65534', 3, '--port expects a whole number from 0 to 65533 with 3 brokers, not "65534".'],
    ['65528', 9, '--port expects a whole number from 0 to 65527 with 9 brokers, not "65528".'],
    ['', 2, '--port expects a whole number from 0 to 65534 with 2 brokers, not "".'],
  ])(
    'is rejected if it is %j with %i brokers, and the error names the highest allowed port',
    (text, brokerCount, message) => {
      expect(() => parseFirstPortOption(text, brokerCount)).toThrow(new UsageError(message))
    },
  )
})

describe('an invalid command line', () => {
  const usageErrorMessage = (...argv: string[]): string => {
    try {
      parseFlags(argv, {
        name: 'loupe',
        usage: '',
        description: '',
        flags: { port: textFlag('PORT', 'a port') },
      })
    } catch (error) {
      if (error instanceof UsageError) return formatUsageError(error)
    }
    return 'valid'
  }

  it('suggests the nearest flag', () => {
    expect(usageErrorMessage('--prot', '1')).toBe(
      "Unknown option '--prot'. Did you mean --port? --help shows the flags.",
    )
  })

  it.each([
    ['an unknown flag', ['--ports', '1'], '--ports'],
    ['a flag without its value', ['--port'], '--port'],
    ['a flag where a value should be', ['--port', '--port'], '--port'],
    ['an unexpected argument', ['9092'], '9092'],
  ])(
    'is reported in one line that gives the reason and suggests --help: %s',
    (_what, argv, invalidArgument) => {
      expect(usageErrorMessage(...argv)).toMatch(/^.+[.?] --help shows the flags[.]$/)
      expect(usageErrorMessage(...argv)).toContain(invalidArgument)
    },
  )
})

describe('the data directory', () => {
  it('is resolved to an absolute path, and falls back to the default if the flag is missing', () => {
    expect(parseDataDirectoryOption('data', () => '/usual')).toBe(path.resolve('data'))
    expect(parseDataDirectoryOption(undefined, () => '/usual')).toBe(path.resolve('/usual'))
  })

  it.each(['', ' '])('is rejected if it is %j, instead of defaulting to the current directory', (text) => {
    expect(() => parseDataDirectoryOption(text, () => '/usual')).toThrow(UsageError)
  })
})
