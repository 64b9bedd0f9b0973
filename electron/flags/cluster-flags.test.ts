import { describe, expect, it } from 'vitest'
import { type ClusterSettings, evenQuorumHint, parseClusterFlags } from './cluster-flags.ts'
import { UsageError } from './options.ts'

function parseSettings(...argv: string[]): ClusterSettings {
  const settings = parseClusterFlags(['--ephemeral', ...argv])
  if (typeof settings === 'string') throw new TypeError('expected settings')
  return settings
}

describe('the token of the control port', () => {
  const parseToken = (flags: string[], token?: string) =>
    parseClusterFlags(['--ephemeral', ...flags], { LOUPE_CONTROL_TOKEN: token })

  it('comes from the flag, or else from the environment', () => {
    expect(parseToken(['--control-port=0'])).toMatchObject({ controlToken: undefined })
    expect(parseToken(['--control-port=0'], 'b')).toMatchObject({ controlToken: 'b' })
    expect(parseToken(['--control-port=0', '--control-token=a'], 'b')).toMatchObject({ controlToken: 'a' })
  })

  it('must fit into a header, must not be empty, and needs a control port', () => {
    expect(() => parseToken(['--control-port=0', '--control-token=a b'])).toThrow('--control-token must')
    expect(() => parseToken(['--control-port=0'], '')).toThrow('LOUPE_CONTROL_TOKEN must')
    expect(() => parseToken(['--control-token=a'])).toThrow('requires --control-port')
    expect(parseToken([], '')).toMatchObject({ controlPort: null })
  })
})

describe('the flags of the cluster command', () => {
  it('use the documented defaults, and leave the controller options unset so that an existing cluster keeps its quorum', () => {
    expect(parseSettings()).toMatchObject({ brokers: 3, port: 9_092, racks: [], controlPort: null })
    expect(parseSettings()).toMatchObject({ controllers: undefined, combined: undefined })
    expect(parseSettings('--combined', '--controllers', '3')).toMatchObject({
      controllers: 3,
      combined: true,
    })
  })

  it('give `--help` and `--version` priority over the validation of other flags', () => {
    expect(parseClusterFlags(['--help', '--brokers', 'x'])).toContain('--brokers <N>')
    expect(parseClusterFlags(['--version'])).toMatch(/^\d+\.\d+\.\d+\n$/)
  })

  it('accept broker configs', () => {
    expect(parseSettings('--config', 'super.users=User:CN=a').configs).toEqual({ 'super.users': 'User:CN=a' })
  })

  it('read the value of a config from the environment', () => {
    expect(parseSettings(`--config=rsm.config.storage.root=\${env:PATH}`).configs).toEqual({
      'rsm.config.storage.root': process.env['PATH'],
    })
    expect(() => parseSettings(`--config=super.users=\${env:LOUPE_UNSET}`)).toThrow('LOUPE_UNSET is not set')
  })

  it('accept a comma-separated list of racks', () => {
    expect(parseSettings('--racks', 'a, b,a').racks).toEqual(['a', 'b', 'a'])
  })

  it('accept listeners', () => {
    expect(parseSettings('--security=ssl', '--listener=DOCKER:sasl_ssl:19092:kafka.test').listeners).toEqual([
      { name: 'DOCKER', protocol: 'SASL_SSL', port: 19_092, advertisedHost: 'kafka.test' },
    ])
  })

  it.each([
    [['--container-bind=docker0'], 'must bind to an IPv4 address'],
    [['--container-host=host.docker.internal:19092'], 'without a port'],
    [['--container-host=0.0.0.0'], 'a host that clients can connect to'],
    [['--container-port=65535'], 'port of listener CONTAINERS'],
    [['--containers', '--listener=CONTAINERS:PLAINTEXT'], 'its own name'],
    [['--listener=PLAINTEXT:PLAINTEXT'], 'its own name'],
    [['--listener=A:SSL'], '--listener requires --security'],
    [['--security=ssl', '--listener=A:TLS'], 'such as EXTERNAL:SASL_SSL'],
    [['--security=ssl', '--listener=A:SSL:65535'], 'port of listener A'],
    [['--config=inter.broker.listener.name=A'], 'requires the "security" option'],
    [['--racks', ',,,'], '--racks expects comma-separated names such as a,b,c, not ",,,".'],
    [['--racks', '--demo'], '--racks needs a value.'],
    [['--config', 'audit'], 'must be NAME=VALUE'],
    [['--config', 'audit.log.enable=maybe'], 'audit.log.enable'],
    [['--otlp', 'localhost:4318'], '--otlp expects an address'],
    [['--racks', 'a,,b'], 'not "a,,b".'],
    [['--racks', ''], 'not "".'],
    [
      ['--control-port', '9093'],
      '--control-port 9093 is the port of broker 2: with --port 9092 the brokers use the ports up to 9094.',
    ],
    [['--control-port', '9092', '--brokers', '1'], 'is the port of broker 1'],
    [['--control-port', '9094'], 'is the port of broker 3'],
    [['--control-port', '70000'], '--control-port expects a whole number'],
    [['--controllers', '6'], '--controllers expects a whole number from 1 to 5, not "6".'],
    [['--combined', '--controllers', '4'], 'from 1 to 3 with --combined and 3 brokers'],
  ])('reject %j', (argv, message) => {
    expect(() => parseSettings(...argv)).toThrow(UsageError)
    expect(() => parseSettings(...argv)).toThrow(message)
  })

  it.each([
    [['--control-port', '9091'], 9_091],
    [['--control-port', '9095'], 9_095],
    [['--control-port', '0'], 0],
    [['--control-port', '2', '--port', '0'], 2],
  ])('accept a control port that no broker uses: %j', (argv, controlPort) => {
    expect(parseSettings(...argv).controlPort).toBe(controlPort)
  })
})

describe('advice on the number of controllers', () => {
  it.each([
    [2, 'With 1 or 2 controllers, the cluster tolerates 0 failures. With 3, it tolerates 1.'],
    [4, 'With 3 or 4 controllers, the cluster tolerates 1 failure. With 5, it tolerates 2.'],
  ])('recommends an odd number instead of %i', (count, advice) => {
    expect(evenQuorumHint(count)).toBe(advice)
  })

  it.each([1, 3, 5])('gives no advice for an odd number (%i)', (count) => {
    expect(evenQuorumHint(count)).toBeNull()
  })
})

it('takes several files after --apply, and lets flags win over them', () => {
  const project = {
    brokers: 2,
    release: '3.9',
    configs: { 'num.partitions': '2', 'min.insync.replicas': '2' },
  } as const
  expect(
    parseClusterFlags('--apply a b --config num.partitions=5 --apply c'.split(' '), {}, project),
  ).toMatchObject({
    ...project,
    configs: { ...project.configs, 'num.partitions': '5' },
    apply: { paths: ['a', 'b', 'c'], brokerCount: undefined },
  })
})
