/** Logins with tokens. `az`, `gcloud` and the token endpoint are stand-ins. */
import { generateKeyPairSync } from 'node:crypto'
import { once } from 'node:events'
import fs from 'node:fs'
import http from 'node:http'
import type { AddressInfo } from 'node:net'
import path from 'node:path'
import { text } from 'node:stream/consumers'
import { Worker } from 'node:worker_threads'
import { jwtVerify, UnsecuredJWT } from 'jose'
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest'
import { startExchange } from '#broker/client/connection/sasl-login'
import type { RunningCluster } from '#broker/launch'
import { systemRuntime } from '#broker/system'
import { resumeLogins } from '#broker/system/http/cancelled-logins'
import { LoginPrompts } from '#broker/system/http/login-prompts'
import { runProgram } from '#broker/system/http/user-program'
import { REQUIRES_LINUX } from '#broker/testing/requirements'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import { scaleTimeout } from '#broker/testing/time-limits'
import { ConnectionInput, type ConnectionSecurity, NO_CONNECTION_SECURITY } from '#contract/app/connections'
import { ConnectionId } from '#contract/values'
import { readSettings } from '#logic/client-config/read-settings'
import { buildClientAccess } from '../../electron/services/connections/client-access.ts'
import { createCommandFixture } from '../../electron/testing/command-fixture.ts'
import { createConnections } from '../../electron/testing/connections-fixture.ts'

const CALL = { signal: new AbortController().signal }
const TOKEN = new UnsecuredJWT({ sub: 'admin' }).setIssuedAt().setExpirationTime('2h').encode()
const OAUTH = 'security.protocol=SASL_PLAINTEXT\nsasl.mechanism=OAUTHBEARER\n'
const GOOGLE =
  'sasl.mechanism=OAUTHBEARER\nsasl.login.callback.handler.class=com.google.cloud.hosted.kafka.auth.GcpLoginCallbackHandler'
const command = createCommandFixture()
const inFolder = (name: string) => path.join(command.dataDirectory, name)
const connections = createConnections(fs.mkdtempSync(inFolder('app')))
const requests = new Map<string | undefined, { headers: http.IncomingHttpHeaders; form: URLSearchParams }>()
const server = http.createServer(async (request, response) => {
  requests.set(request.url?.split('?')[0], {
    headers: request.headers,
    form: new URLSearchParams(await text(request)),
  })
  const replies: Record<string, object> = {
    '/token': { access_token: TOKEN },
    '/own': { access_token: 'own' },
    '/': { version: '4.3.0', commit: 'a', kafka_cluster_id: 'b' },
  }
  response.end(JSON.stringify(replies[request.url ?? ''] ?? []))
})
let url: string
let cluster: RunningCluster

beforeAll(async () => {
  cluster = await startTestCluster({
    brokers: 1,
    combined: true,
    security: 'sasl_plaintext',
    configs: { 'sasl.enabled.mechanisms': 'PLAIN,OAUTHBEARER' },
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  url = `http://127.0.0.1:${(server.address() as AddressInfo).port}` // it is a TCP server
  vi.stubEnv('PATH', command.dataDirectory)
  Object.assign(command.env, { PATH: command.dataDirectory })
})
afterAll(async () => {
  vi.unstubAllEnvs()
  server.close()
  await connections.dispose()
  await cluster.stop()
  command.remove()
})

function install(name: string, script: string): void {
  fs.rmSync(inFolder('ran'), { force: true })
  fs.writeFileSync(inFolder(name), `#!/bin/sh\necho "$@" >> '${inFolder('ran')}'\n${script}`, { mode: 0o755 })
}

/** The result always points at the test's cluster. */
function paste(config: string, change: Partial<ConnectionSecurity> = {}): ConnectionInput {
  const settings = readSettings(config)
  if (settings === null || 'problem' in settings) throw new TypeError('the config is readable')
  expect(settings.unused).toEqual([])
  return ConnectionInput.parse({
    ...settings,
    bootstrapServers: cluster.bootstrap,
    name: 'pasted',
    color: 1,
    environment: 'staging',
    guard: 'ask',
    security: { ...NO_CONNECTION_SECURITY, ...settings.security, ...change },
  })
}

async function test(settings: ConnectionInput): Promise<string> {
  let steps = ''
  for await (const { step, outcome, detail } of connections.service.test(settings, CALL))
    steps += `${step} ${outcome}: ${detail}\n`
  expect(steps).not.toContain(TOKEN.split('.')[1])
  return steps
}

describe('a token command', REQUIRES_LINUX, () => {
  it('runs once for the brokers and Connect', async () => {
    install('az', `echo '{"accessToken":"${TOKEN}"}'`)
    const steps = await test(
      paste(`${OAUTH}bootstrap.servers=shop.servicebus.windows.net:9093`, {
        protocol: 'SASL_PLAINTEXT',
        needsAcceptance: false,
        connectUrls: url,
        connectOauth: { source: 'brokers' },
      }),
    )
    expect(steps).toMatch(/^token ok: From az for admin[^]*metadata ok[^]*connectCluster ok/)
    expect(fs.readFileSync(inFolder('ran'), 'utf8')).toBe(
      'account get-access-token --output json --resource https://shop.servicebus.windows.net\n',
    )
    expect(requests.get('/connectors')?.headers.authorization).toBe(`Bearer ${TOKEN}`)
  })

  it('works in the command, also in the thread that reads', async () => {
    install('token', `echo ${TOKEN}`)
    fs.writeFileSync(inFolder('plain.properties'), OAUTH)
    const flags = [
      '-b',
      cluster.bootstrap,
      '--command-config',
      'plain.properties',
      '--token-command',
      './token "a b"',
    ]
    expect(await command.run(['topics', 'create', 'orders', '--yes', ...flags])).toMatchObject({ status: 0 })
    expect(await command.run(['consume', 'orders', ...flags])).toMatchObject({ status: 0 })
  })

  it('shows its device code in the terminal while it waits', async () => {
    install('token', `echo 'Enter the code HJ4K-77QD, not ${TOKEN}' >&2; /bin/sleep 2; echo ${TOKEN}`)
    fs.writeFileSync(inFolder('plain.properties'), OAUTH)
    const flags = ['-b', cluster.bootstrap, '--command-config', 'plain.properties']
    expect(await command.run(['topics', 'list', ...flags, '--token-command', './token'])).toMatchObject({
      status: 0,
      stderr: expect.stringContaining('token: Enter the code HJ4K-77QD, not …\n'),
    })
  })

  it('can be cancelled while it waits', async () => {
    install('token', 'echo Open https://login.example.org/device >&2; exec /bin/sleep 600')
    const prompts = new LoginPrompts()
    onTestFinished(() => prompts.close())
    onTestFinished(() => void resumeLogins())
    const steps = test(paste(OAUTH, { tokenSource: 'command', tokenCommand: 'token' }))
    await expect
      .poll(() => prompts.list(), { timeout: scaleTimeout(15_000) })
      .toMatchObject([{ program: 'token', text: 'Open https://login.example.org/device' }])
    for (const { id } of prompts.list()) prompts.cancel(id)
    expect(await steps).toContain('token failed: The token command token was cancelled')
    expect(prompts.list()).toEqual([])
  })

  it('stays cancelled in every thread, until the user retries the connection', async () => {
    install('token', 'echo Enter the code HJ4K >&2; exec /bin/sleep 600')
    const prompts = new LoginPrompts()
    onTestFinished(() => prompts.close())
    onTestFinished(() => void resumeLogins())
    const input = paste(OAUTH, { tokenSource: 'command', tokenCommand: 'token' })
    const connectionId = ConnectionId.parse((await connections.service.save(input, CALL)).id)
    onTestFinished(async () => {
      await connections.service.remove({ connectionId }, CALL)
    })
    const program = { command: ['token'], environment: { PATH: command.dataDirectory } }
    const runs = Promise.allSettled([1, 2].map(() => runProgram(program, { maxBytes: 1 })))
    await expect.poll(() => prompts.list(), { timeout: scaleTimeout(15_000) }).toHaveLength(2)
    prompts.cancel(prompts.list()[0]?.id ?? '')
    const cancellation = /^token .*cancelled/
    const message = expect.stringMatching(cancellation)
    expect(await runs).toMatchObject([{ reason: { message } }, { reason: { message } }])

    install('token', `echo ${TOKEN}`)
    const module = new URL('../../broker/system/http/user-program.ts', import.meta.url).href
    const code = `import('${module}').then((module) => module.startProgram(${JSON.stringify(program)}))`
    await expect(once(new Worker(code, { eval: true }), 'exit')).rejects.toThrow(cancellation)
    await expect(runProgram(program, { maxBytes: 1_000 })).rejects.toThrow(cancellation)
    expect(fs.existsSync(inFolder('ran'))).toBe(false)
    expect(await connections.service.retry({ connectionId }, CALL)).toMatchObject({ state: 'connected' })
  })

  it("gets Google's wrapping", async () => {
    install(
      'gcloud',
      `echo '{"configuration":{"properties":{"core":{"account":"me@example.org"}}},"credential":{"access_token":"ya29.a","token_expiry":"2100-01-01T00:00:00Z"}}'`,
    )
    const sasl = buildClientAccess(paste(GOOGLE, { needsAcceptance: false }).security, {})?.sasl
    const message = sasl && (await startExchange(sasl, { nowMs: 0, host: '', route: systemRuntime }).next())
    expect(
      /Bearer ([\w.-]+)/
        .exec(String(message?.value))?.[1]
        ?.split('.')
        .map((part) => String(Buffer.from(part, 'base64url'))),
    ).toEqual([
      '{"typ":"JWT","alg":"GOOG_OAUTH2_TOKEN"}',
      '{"exp":4102444800,"iat":0,"iss":"Google","scope":"kafka","sub":"me@example.org"}',
      'ya29.a',
    ])
  })

  it.each([
    ['printed no token', `echo Your token is ${TOKEN}`],
    ['failed: Run az login', `echo ${TOKEN}; echo Run az login ${TOKEN} >&2; exit 1`],
    ['printed a token that has expired', `echo '{"accessToken":"a","expires_on":1}'`],
    ['printed more than', `while :; do echo ${TOKEN}; done`],
  ])('is named if it %s', async (cause, script) => {
    install('token', script)
    expect(await test(paste(OAUTH, { tokenSource: 'command', tokenCommand: 'token' }))).toContain(
      `token failed: The token command token ${cause}`,
    )
  })

  it('does not run from a pasted, imported or named config before it is accepted', async () => {
    install('gcloud', '')
    await expect(test(paste(GOOGLE))).rejects.toThrow('want to run gcloud')
    const file = {
      text: JSON.stringify({
        loupeConnections: [
          paste(GOOGLE, { needsAcceptance: false, connectUrls: url, connectOauth: { source: 'brokers' } }),
        ],
      }),
      passphrase: '',
      isPreview: false,
    }
    await connections.service.import(file, CALL)
    expect(await connections.service.import(file, CALL)).toMatchObject([{ outcome: 'skipped' }])
    const imported = connections.profiles().at(-1)
    expect(() => imported && connections.client(imported.id)).toThrow('want to run gcloud')
    fs.writeFileSync(inFolder('google.properties'), GOOGLE)
    const args = ['connections', 'test', '-b', cluster.bootstrap, '--command-config', 'google.properties']
    expect((await command.run(args)).stderr).toMatch(/wants to run gcloud .* --accept-config/)
    expect(fs.existsSync(inFolder('ran'))).toBe(false)
    expect((await command.run([...args, '--accept-config'])).stderr).toContain('printed no token')
  })
})

it.each([
  ['RS256', generateKeyPairSync('rsa', { modulusLength: 2_048 })],
  ['ES256', generateKeyPairSync('ec', { namedCurve: 'P-256' })],
])(
  'signs an assertion with %s, and gives the registry its own token',
  async (alg, { privateKey, publicKey }) => {
    fs.writeFileSync(
      inFolder('key'),
      privateKey.export({ type: 'pkcs8', format: 'pem', cipher: 'aes-128-cbc', passphrase: 'open' }),
    )
    fs.writeFileSync(inFolder('template'), '{"header":{"kid":"k"}}')
    const config = `${OAUTH}sasl.oauthbearer.token.endpoint.url=${url}/token
sasl.oauthbearer.jwt.retriever.class=org.apache.kafka.common.security.oauthbearer.JwtBearerJwtRetriever
sasl.oauthbearer.assertion.private.key.file=${inFolder('key')}
sasl.oauthbearer.assertion.private.key.passphrase=open
sasl.oauthbearer.assertion.template.file=${inFolder('template')}
sasl.oauthbearer.assertion.claim.iss=shop
sasl.oauthbearer.assertion.claim.aud=kafka
schema.registry.url=${url}
bearer.auth.credentials.source=OAUTHBEARER
bearer.auth.issuer.endpoint.url=${url}/own
bearer.auth.client.id=a
bearer.auth.client.secret=b
bearer.auth.logical.cluster=lsrc-1
bearer.auth.identity.pool.id=pool-1`
    await expect(test(paste(config))).rejects.toThrow('want to use')
    expect(await test(paste(config, { needsAcceptance: false }))).toMatch(/metadata ok[^]*registry ok/)
    const form = requests.get('/token')?.form
    expect(form?.get('grant_type')).toBe('urn:ietf:params:oauth:grant-type:jwt-bearer')
    expect(
      await jwtVerify(form?.get('assertion') ?? '', publicKey, { issuer: 'shop', audience: 'kafka' }),
    ).toMatchObject({ protectedHeader: { alg, kid: 'k' } })
    expect(requests.get('/own')?.headers.authorization).toBe(`Basic ${btoa('a:b')}`)
    expect(requests.get('/subjects')?.headers).toMatchObject({
      authorization: 'Bearer own',
      'target-sr-cluster': 'lsrc-1',
      'confluent-identity-pool-id': 'pool-1',
    })
  },
)
