/** Generated projects against `docker-compose config`, which needs no daemon. */
import { execFileSync } from 'node:child_process'
import fs from 'node:fs'
import path from 'node:path'
import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { caseCount, pickSeed } from '#broker/testing/case-counts'
import { skipUnless } from '#broker/testing/requirements'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import { readComposeFiles } from './compose-file.ts'

const COMPOSE = process.env['LOUPE_DOCKER_COMPOSE'] ?? ''
const SHELL = { FROM_SHELL: 'shell', BOTH: 'shell', EMPTY: '' }
const root = fs.realpathSync(createTemporaryFolder())

/** The part of Compose's output that the test compares. */
interface Truth {
  readonly services: Readonly<Record<string, TrueService>>
  readonly configs?: Readonly<Record<string, { readonly file?: string; readonly content?: string }>>
}
interface TrueService {
  readonly image: string
  readonly environment?: Readonly<Record<string, string | null>>
  readonly ports?: readonly { published?: string; target: number; protocol: string; host_ip?: string }[]
  readonly volumes?: readonly { type: string; source: string; target: string }[]
  readonly configs?: readonly { source: string; target?: string }[]
  readonly entrypoint?: readonly string[] | null
  readonly command?: readonly string[] | null
  readonly healthcheck?: { readonly test?: readonly string[] }
  readonly deploy?: { readonly replicas?: number }
}

const pick = fc.constantFrom<string[]>
const value = pick(
  'plain',
  '"007"',
  '007',
  '3.10',
  '1_000',
  'True',
  'yes',
  '9007199254740993',
  '""',
  '$FROM_SHELL',
  'a$$b',
  ...[
    'BOTH',
    'DOT',
    'SUB',
    'UNSET',
    'EMPTY:-d',
    'EMPTY-d',
    'DOT:+on',
    'UNSET:-${DOT:-x}y',
    'COMPOSE_PROJECT_NAME',
  ].map((text) => `"\${${text}}"`),
)
const some = (item: fc.Arbitrary<string>) =>
  fc
    .uniqueArray(item, { minLength: 1, maxLength: 3, selector: (text) => text.split(/[=: ]/)[0] })
    .map((list) => list.join(', '))
const variable = pick('A', 'B', 'BOTH', 'IN_FILE')
const KEYS: Readonly<Record<string, fc.Arbitrary<string>>> = {
  environment: fc.oneof(
    some(fc.tuple(variable, fc.oneof(value, pick('null'))).map((pair) => pair.join(': '))).map(
      (text) => `{${text}}`,
    ),
    some(pick('A=1', 'B', 'BOTH', 'IN_FILE=a=b', 'C=')).map((text) => `[${text}]`),
    pick('{A: !reset null}', '{<<: *shared, B: own}'),
  ),
  env_file: pick('one.env', '[two.env, one.env]', '[{path: none.env, required: false}, two.env]'),
  ports: some(
    pick(
      '"9092:9092"',
      '"9093:9092"',
      '8081',
      '"127.0.0.1:${PORT:-1}:2/udp"',
      '"7000-7001:8000-8001"',
      '{target: 5, published: "6"}',
    ),
  ).map((text) => `[${text}]`),
  volumes: pick(
    '[./a.sh:/init.sh]',
    '["./b.sh:/init.sh:ro", data:/data]',
    '[../up:/data/]',
    '[{type: bind, source: ./c, target: /c}]',
  ),
  configs: pick('[inline]', '[{source: inline, target: /x}]', '[{source: stored, target: /x}]'),
  command: pick(
    'null',
    '[a, "b c", $DOT]',
    'a "b \\"c\\" \\d" \'e\\f\' g\\ h',
    'a b && c',
    'a 2>&1',
    '[\n    "a]", # c\n  b\n    ]',
    '"a\n    b\n\n  c"# d',
    'sh -c "a; b $$X" ""',
    '|\n      sh -c "a \\\n        b\\n"',
  ),
  entrypoint: pick('""', '[sh, -c]', '/bin/sh -c'),
  healthcheck: pick('{test: a | b}', '{test: [CMD, a, b]}', '{interval: 1s}'),
  deploy: pick('{replicas: 0}', '{replicas: "${COUNT:-2}"}', '{restart_policy: {condition: any}}'),
  profiles: pick('[dev]', '[test]'),
}
const definition = fc
  .tuple(
    ...Object.entries(KEYS).map(([key, texts]) =>
      fc.oneof(
        { weight: 6, arbitrary: pick('') },
        { weight: 6, arbitrary: texts.map((text) => `    ${key}: ${text}\n`) },
        { weight: 1, arbitrary: pick(`    ${key}: !reset null\n`) },
        {
          weight: 1,
          arbitrary: texts
            .filter((text) => /^[[{]/.test(text) && !text.includes('!'))
            .map((text) => `    ${key}: !override ${text}\n`),
        },
      ),
    ),
  )
  .map((lines) => `    image: i\n${lines.join('')}`)
const project = fc.record({
  definitions: fc.array(definition, { minLength: 8, maxLength: 8 }),
  base: pick('', '    extends: other\n', '    extends: {file: sub/base.yaml, service: base}\n'),
  include: pick(
    'sub/part.yaml',
    '{path: sub/part.yaml, env_file: two.env}',
    '{path: [sub/part.yaml, sub/later.yaml], project_directory: .}',
  ),
  dotEnv: pick(
    '',
    'COMPOSE_PROFILES=dev',
    'COMPOSE_PROFILES=dev,test\nPORT=77',
    'COMPOSE_FILE=compose.yaml:sub/dev.yaml:sub/off.yaml\nCOMPOSE_PROFILES=*',
  ),
})

it(
  'has the model of docker-compose config',
  skipUnless(COMPOSE !== '', 'LOUPE_DOCKER_COMPOSE is not set'),
  async () => {
    const numRuns = caseCount(300)
    for (const { definitions, base, include, dotEnv } of await fc.sample(project, {
      seed: pickSeed(),
      numRuns,
    })) {
      const folder = fs.mkdtempSync(path.join(root, 'My p.'))
      const file = (...names: string[]) =>
        `x-shared: &shared {A: shared, B: shared}\nservices:\n${names.map((name) => `  ${name}${definitions.pop()}`).join('')}`
      const files = {
        'compose.yaml': `include: [${include}]\nvolumes: {data: {}}\nconfigs: {inline: {content: "a $DOT"}, stored: {file: ./s}}\n${file(`main:\n${base}`, 'other:\n')}`,
        'docker-compose.override.yml': file('main:\n', 'other:\n'),
        'sub/off.yaml': '# services:\n',
        'sub/dev.yaml': file('main:\n'),
        'sub/base.yaml': file('base:\n'),
        'sub/part.yaml': file('part:\n'),
        'sub/later.yaml': file('part:\n'),
        '.env': `DOT="d $FROM_SHELL" # note\nBOTH=dot\n${dotEnv}\n`,
        'sub/.env': 'SUB=sub\nDOT=sub\n',
        'one.env': "IN_FILE='$one'\nA=${DOT}x # note\nFROM_SHELL\nQ='it\\'s'\nBOTH=1\nBOTH\n",
        'two.env': 'export IN_FILE="t\\nw"\nSUB=two\nD=$IN_FILE#\n\u00A0E[0]="p\\$w\\t\\d"\n',
        'sub/one.env': 'IN_FILE=sub\n',
        'sub/two.env': 'B: sub\n',
      }
      fs.mkdirSync(path.join(folder, 'sub'), { recursive: true })
      for (const [name, text] of Object.entries(files)) fs.writeFileSync(path.join(folder, name), text)
      const output = execFileSync(COMPOSE, ['config', '--format', 'json'], {
        cwd: folder,
        env: { ...SHELL, HOME: folder },
        encoding: 'utf8',
        stdio: 'pipe',
      })
      const truth: Truth = JSON.parse(output.replaceAll('$$', '$'))
      const { services, profiles } = readComposeFiles([folder], new Map(Object.entries(SHELL)))
      const model = services
        .filter(
          (service) =>
            service.profiles.length === 0 ||
            service.profiles.some((name) => profiles.includes(name) || profiles.includes('*')),
        )
        .map(({ name, environment, ports, mounts, command, laterCommands, replicaCount }) => [
          name,
          {
            environment: environment.all,
            ports: new Set(ports.all.values()),
            mounts: mounts.all,
            command,
            laterCommands,
            replicaCount,
          },
        ])
      const expected = Object.entries(truth.services).map(([name, service]) => [
        name,
        toModel(service, truth),
      ])
      expect(Object.fromEntries(model), Object.entries(files).slice(0, 8).flat().join('\n')).toEqual(
        Object.fromEntries(expected),
      )
    }
  },
)

function toModel(service: TrueService, { configs = {} }: Truth) {
  const [kind, ...test] = service.healthcheck?.test ?? []
  return {
    environment: new Map(Object.entries(service.environment ?? {}).filter(([, text]) => text !== null)),
    ports: new Set(
      service.ports?.map(({ published, target, protocol, host_ip: address = '' }) => ({
        host: published ? Number(published) : null,
        container: target,
        protocol,
        address,
      })),
    ),
    mounts: new Map<string, object>([
      ...(service.volumes ?? []).map(
        ({ type, source, target }) =>
          [
            target.replace(/\/$/, ''),
            type === 'bind' ? { source } : { isNamedVolume: Boolean(source) },
          ] as const,
      ),
      ...(service.configs ?? []).map(
        ({ source, target = `/${source}` }) =>
          [target, { source: configs[source]?.file, content: configs[source]?.content }] as const,
      ),
    ]),
    command: [...(service.entrypoint ?? []), ...(service.command ?? [])],
    laterCommands: kind === undefined ? [] : [kind === 'CMD' ? test : ['sh', '-c', ...test]],
    replicaCount: service.deploy?.replicas ?? 1,
  }
}
