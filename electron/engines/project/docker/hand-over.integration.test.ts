/** The printed command in a real shell, with `config` of the real Compose in place of `up`. It needs no daemon. */
import { execFileSync } from 'node:child_process'
import fs from 'node:fs'
import path from 'node:path'
import { beforeAll, describe, expect, it } from 'vitest'
import { findFreePorts } from '#broker/system/ports/free-ports'
import { skipUnless } from '#broker/testing/requirements'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import { readDeployment } from '../read-deployment.ts'
import { handOver } from './hand-over.ts'
import { planOverride } from './plan-override.ts'

const COMPOSE = process.env['LOUPE_DOCKER_COMPOSE'] ?? ''
const root = fs.realpathSync(createTemporaryFolder())
const [project, folder] = [path.join(root, "Ann's $shop"), path.join(root, 'cluster data')]
const ACCESS = {
  advertisedHost: 'host.docker.internal',
  bindHost: '172.17.0.1',
  brokers: ['host.docker.internal:23240', 'host.docker.internal:23241'],
  urls: { schemaRegistry: 'http://host.docker.internal:23810', connect: 'http://host.docker.internal:23830' },
}
const [FIRST, SECOND] = ACCESS.brokers
const broker = (name: string, port: number) => `
  ${name}:
    image: confluentinc/cp-kafka:7.6.1
    ports: ["${port}:${port}"]
    depends_on: [zookeeper]
    environment:
      KAFKA_ZOOKEEPER_CONNECT: zookeeper:2181
      KAFKA_ADVERTISED_LISTENERS: IN://${name}:29092,OUT://localhost:${port}
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: IN:PLAINTEXT,OUT:PLAINTEXT`
const FILES = {
  '.env': `COMPOSE_PROFILES=ui\nPASSWORD='hunter$2'\nBROKERS=kafka:29092,kafka2:29092\nOPTIONS=-Db=kafka:29092 -Dp=hunter3`,
  'app.env': 'REGISTRY=https://ann:hunter4@registry:8081\nJAAS=kafka:29092 hunter5',
  'scripts/register.sh': 'curl -d @a.json http://connect:8083/connectors',
  'included.yaml':
    'services: { worker: { image: worker, depends_on: [kafka], environment: [B=kafka:29092] } }',
  'compose.yaml': `name: shop
include: [included.yaml]
services:${broker('kafka', 9_092)}${broker('kafka2', 9_093)}
  zookeeper: { image: zookeeper }
  registry: { image: confluentinc/cp-schema-registry, depends_on: [kafka] }
  connect: { image: debezium/connect, depends_on: { kafka: { condition: service_started }, db: { condition: service_healthy } } }
  init: { image: confluentinc/cp-kafka:7.6.1, depends_on: [kafka], command: "kafka-topics --bootstrap-server kafka:29092 --create --topic a" }
  db: { image: postgres, healthcheck: { test: pg_isready }, environment: { POSTGRES_PASSWORD: "\${PASSWORD}" } }
  migrate: { image: flyway, depends_on: [db] }
  debug: { image: busybox, profiles: [debug], depends_on: [kafka] }
  ui:
    image: kafbat/kafka-ui
    profiles: [ui]
    links: ["kafka:broker", db]
    environment: { BROKERS: "broker:29092", ZOOKEEPER: "zookeeper:2181" }
  register:
    image: curlimages/curl
    depends_on: [connect]
    volumes: ["./scripts:/scripts"]
    command: sh /scripts/register.sh
  sidecar: { image: exporter, network_mode: "service:kafka", command: ["--server=localhost:29092", "--token=\${PASSWORD}"] }
  baked: { image: baked, depends_on: [kafka] }
  app:
    image: app
    env_file: app.env
    extra_hosts: { other: 10.0.0.1 }
    depends_on:
      init: { condition: service_completed_successfully }
      migrate: { condition: service_completed_successfully, restart: true }
    entrypoint: sh -c 'until nc -z kafka2 29092; do sleep 1; done; exec app "$$HOME"'
    healthcheck: { test: [CMD, curl, "registry:8081"], interval: 5s }
    environment:
      - BROKERS
      - OPTIONS=\${OPTIONS}
      - MIXED=servers=\${BROKERS};password=\${PASSWORD};price=$$5
      - OUTER=\${UNSET:-host.docker.internal:9093}
      - KAFKA_HOST=kafka
      - KAFKA_PORT=29092`,
}
const NAMES = ['worker', 'db', 'migrate', 'ui', 'register', 'sidecar', 'baked', 'app']
let report: string[]

beforeAll(async () => {
  fs.mkdirSync(path.join(project, 'scripts'), { recursive: true })
  for (const [name, text] of Object.entries(FILES)) fs.writeFileSync(path.join(project, name), text)
  const { docker } = await readDeployment({ kind: 'compose', paths: [project], hasFreePorts: true }, {})
  report = handOver(docker, { access: ACCESS, folder, isInApp: false })
})

it('names every remaining service, and what it could not redirect', () => {
  expect(report.toSpliced(1, 1)).toEqual([
    `Loupe does not run ${NAMES.join(', ')}. This command starts them against this cluster:`,
    'ui: it cannot reach zookeeper:2181, because Loupe has no such port.',
    expect.stringMatching(`^app: in JAAS, replace kafka:29092 with ${FIRST}. `),
    expect.stringMatching(`^app: in OPTIONS, replace kafka:29092 with ${FIRST}. `),
    expect.stringMatching(/^register: it gets a copy of .*register.sh/),
    expect.stringMatching(/^baked: the file contains no Kafka address/),
    `Containers reach Kafka at ${FIRST},${SECOND}.`,
  ])
})

it('stores and prints no secret, and writes nothing into the project', () => {
  const texts = fs.readdirSync(folder).map((name) => fs.readFileSync(path.join(folder, name), 'utf8'))
  expect([...texts, ...report].join()).not.toContain('hunter')
  expect(fs.readdirSync(project, { recursive: true })).toHaveLength(Object.keys(FILES).length + 1)
})

it("gives a container whose image contains the address the broker's own name and port", async () => {
  const [innerPort, port] = await findFreePorts('127.0.0.1', 2)
  const file = path.join(root, 'baked.yaml')
  fs.writeFileSync(
    file,
    `services:${broker('kafka', port ?? 0).replace('29092', String(innerPort))}
  zookeeper: { image: zookeeper }
  app: { build: ., depends_on: [kafka] }`,
  )
  const source = {
    kind: 'compose',
    paths: [file],
    expectsContainers: true,
    containers: { bindHost: '127.0.0.1' },
  } as const
  const { docker, listeners } = await readDeployment(source, {})
  expect(listeners.at(-1)).toMatchObject({ name: 'CONTAINERS', port: innerPort })
  const { text, remarks } = planOverride(
    docker,
    { ...ACCESS, brokers: [`host.docker.internal:${innerPort}`] },
    root,
  )
  expect(text).toContain('- kafka:172.17.0.1')
  expect(remarks).toEqual([])
})

async function planBuiltService({ innerPort = 9_092, dockerfile = '', port = 0, others = '' }) {
  const context = createTemporaryFolder()
  fs.writeFileSync(path.join(context, 'Dockerfile'), dockerfile)
  fs.writeFileSync(path.join(context, 'docker.yaml'), `brokers: kafka:${innerPort}`)
  fs.writeFileSync(
    path.join(context, 'compose.yaml'),
    `services:${broker('kafka', 39_094).replace('29092', String(innerPort))}
  zookeeper: { image: zookeeper }
  app: { build: ., depends_on: [kafka] }${others}`,
  )
  const containers = { bindHost: '127.0.0.1', ...(port > 0 && { port }) }
  const { docker, listeners } = await readDeployment(
    { kind: 'compose', paths: [context], expectsContainers: true, containers },
    {},
  )
  const actualPort = listeners.at(-1)?.port
  const access = { ...ACCESS, brokers: [`host.docker.internal:${actualPort}`] }
  return { port: actualPort, ...planOverride(docker, access, root) }
}

it.each([9_092, 9_093, 9_094])('takes port %i for containers only on request', async (innerPort) => {
  const { port, remarks } = await planBuiltService({ innerPort })
  expect(port).toBeGreaterThan(23_000)
  expect(remarks).toEqual([expect.stringMatching(/^app: .*--container-port/)])
  expect(await planBuiltService({ innerPort, port: innerPort })).toMatchObject({
    port: innerPort,
    remarks: [],
    text: expect.stringContaining('- kafka:172.17.0.1'),
  })
})

it.each([
  ['FROM go AS build\nCOPY . .\nFROM scratch\nCOPY docker.yaml /app/config.yaml', '/app/config.yaml'],
  ['FROM go AS base\nWORKDIR /app\nFROM base\nCOPY --chown=1 ["docker.yaml", "."]', '/app/docker.yaml'],
  ['FROM go\nCOPY docker.yaml /app/\nFROM scratch', null],
  ['FROM go\nCOPY docker.yaml .', null],
  ['FROM go\nCOPY docker.yaml /app', null],
  ['FROM go\nCOPY --from=build docker.yaml /app/', null],
  ['FROM go\nCOPY docker.yaml /app/\nRUN sed -i s/a/b/ /app/docker.yaml', null],
])('redirects a file in the image only if its path and content are known: %j', async (dockerfile, target) => {
  const { port, copies } = await planBuiltService({ dockerfile })
  expect([...copies.values()]).toMatchObject(
    target === null ? [] : [{ target, text: `brokers: host.docker.internal:${port}` }],
  )
})

it('reports a file once if several services get a copy of it', async () => {
  const { remarks } = await planBuiltService({
    dockerfile: 'FROM go\nCOPY docker.yaml /app/',
    others: '\n  worker: { build: . }',
  })
  expect(remarks).toEqual([expect.stringMatching(/^app, worker: each gets a copy of .*docker\.yaml/)])
})

describe(
  'with Compose',
  skipUnless(
    COMPOSE !== '' && process.platform !== 'win32',
    'LOUPE_DOCKER_COMPOSE is not set, or sh is missing',
  ),
  () => {
    it('starts exactly the remaining services, in their order and with the addresses of the cluster', () => {
      const command = report[1]?.replace(' up -d ', ' config --format json ')
      const output = execFileSync('sh', ['-c', `docker() { shift; "$COMPOSE" "$@"; }; ${command}`], {
        cwd: root,
        env: { COMPOSE, PATH: process.env['PATH'], HOME: root },
        encoding: 'utf8',
      })
      // Compose doubles each dollar sign in its output.
      const { name, services } = JSON.parse(output.replaceAll('$$', '$'))
      const extraHosts = ['host.docker.internal=172.17.0.1']
      expect([name, Object.keys(services)]).toEqual(['shop', NAMES.toSorted()])
      expect(NAMES.map((each) => Object.keys(services[each].depends_on ?? {}).join())).toEqual([
        '',
        '',
        'db',
        'db',
        'db',
        '',
        '',
        'migrate',
      ])
      expect(services).toMatchObject({
        worker: { environment: { B: FIRST }, extra_hosts: extraHosts },
        ui: { links: ['db'], environment: { BROKERS: FIRST }, extra_hosts: extraHosts },
        register: { depends_on: { db: { condition: 'service_healthy' } }, extra_hosts: extraHosts },
        sidecar: { command: [`--server=${FIRST}`, '--token=hunter$2'], extra_hosts: extraHosts },
        app: {
          depends_on: { migrate: { condition: 'service_completed_successfully', restart: true } },
          extra_hosts: [...extraHosts, 'other=10.0.0.1'],
          entrypoint: [
            'sh',
            '-c',
            'until nc -z host.docker.internal 23241; do sleep 1; done; exec app "$HOME"',
          ],
          healthcheck: { test: ['CMD', 'curl', 'host.docker.internal:23810'], interval: '5s' },
          environment: {
            BROKERS: `${FIRST},${SECOND}`,
            REGISTRY: ACCESS.urls.schemaRegistry,
            MIXED: `servers=${FIRST},${SECOND};password=hunter$2;price=$5`,
            OUTER: SECOND,
            KAFKA_HOST: 'host.docker.internal',
            KAFKA_PORT: '23240',
          },
        },
      })
      expect([services.sidecar.network_mode, services.db.extra_hosts]).toEqual([undefined, undefined])
      const copy = services.register.volumes.find(
        ({ target }: { target: string }) => target === '/scripts/register.sh',
      )
      expect(fs.readFileSync(copy.source, 'utf8')).toBe(`curl -d @a.json ${ACCESS.urls.connect}/connectors`)
    })
  },
)
