import path from 'node:path'
import { pathToFileURL } from 'node:url'
import { describe, expect, it } from 'vitest'
import { fieldsOf } from '#broker/base/objects'
import { extractLoupeArguments, parseAppFlags } from './app-flags.ts'
import { UsageError } from './options.ts'

describe('flags on Electron’s command line', () => {
  it('are read after `--` in a source checkout and in a packaged app', () => {
    const argv = ['loupe', '--no-sandbox', '.', '--', '--data-dir', '/d', '--typo']
    expect(extractLoupeArguments(argv, false)).toEqual(['--data-dir', '/d', '--typo'])
    expect(extractLoupeArguments(argv, true)).toEqual(['--data-dir', '/d', '--typo'])
  })

  it('are found among Chromium’s flags when the packaged app is started without `--`', () => {
    const argv = [
      'loupe',
      '--no-sandbox',
      '--data-dir',
      '/d',
      '--brokers=2',
      '--ozone-platform=x11',
      '--no-demo',
    ]
    expect(extractLoupeArguments(argv, true)).toEqual(['--data-dir', '/d', '--brokers=2', '--no-demo'])
    expect(parseAppFlags(extractLoupeArguments(argv, true))).toMatchObject({
      dataDirectory: '/d',
      brokerCount: 2,
      isDemoAllowed: false,
    })
  })

  it('are ignored in a source checkout if the command line has no `--`', () => {
    expect(extractLoupeArguments(['electron', '.', '--data-dir', '/d'], false)).toEqual([])
  })

  it('end with a link or a file, as each desktop passes it', () => {
    const targetOf = (...argv: string[]) =>
      fieldsOf(parseAppFlags(extractLoupeArguments(['loupe', ...argv], true)))['target']
    const file = path.resolve('my copy.LOUPE')
    expect(targetOf('--no-sandbox', 'loupe://app/settings')).toBe('loupe://app/settings')
    expect(targetOf('--', 'loupe://app/settings')).toBe('loupe://app/settings')
    expect(targetOf('--no-demo', 'my copy.LOUPE')).toBe(file)
    expect(targetOf(pathToFileURL(file).href)).toBe(file)
    expect(targetOf('--data-dir', 'home/.loupe')).toBeNull()
  })

  it('set the port of the local cluster and the sampling interval', () => {
    expect(parseAppFlags(['--cluster-port=0', '--sample-seconds=2'])).toMatchObject({
      clusterPort: 0,
      sampleIntervalMs: 2_000,
    })
  })

  it.each([
    [['--data-dir']],
    [['--data-dir', '']],
    [['--data-dir= ']],
    [['--brokers', '0']],
    [['--brokers=many']],
    [['--port', '70000']],
    [['--cluster-port', '65530']],
    [['--sample-seconds', '0']],
    [['--sample-seconds', '11']],
    [['--tpyo']],
    [['loupe://app/settings', '--data-dir', '/d']],
    [['a.loupe', 'b.loupe']],
  ])('are rejected when they are invalid: %j', (argv) => {
    expect(() => parseAppFlags(argv)).toThrow(UsageError)
  })
})
