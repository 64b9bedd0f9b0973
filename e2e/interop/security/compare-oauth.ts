/** Logs in with generated config files, from Java and from Loupe, and compares what a token endpoint receives. */
import { createPublicKey, generateKeyPairSync, type KeyObject } from 'node:crypto'
import { once } from 'node:events'
import fs from 'node:fs'
import http from 'node:http'
import type { AddressInfo } from 'node:net'
import path from 'node:path'
import { text } from 'node:stream/consumers'
import { pathToFileURL } from 'node:url'
import { compactVerify, decodeJwt, SignJWT } from 'jose'
import { createSecuredNetwork, KafkaClient } from '#broker/client'
import { systemRuntime } from '#broker/system'
import { readSettings } from '#logic/client-config/read-settings'
import { SeededRandom } from '../../../broker/base/random.ts'
import { startCluster } from '../../../broker/launch/start-cluster.ts'
import { forgetAccessTokens } from '../../../broker/system/http/access-token.ts'
import { NO_CONNECTION_SECURITY } from '../../../contract/app/connections.ts'
import { buildClientAccess } from '../../../electron/services/connections/client-access.ts'
import { CheckFailure, expectEqual } from '../checks.ts'
import type { Program, RunContext } from '../program.ts'
import { newKafkaCommand } from '../toolchains.ts'
import { generateOauthConfig, KEY_PASSPHRASE, WRONG } from './oauth-configs.ts'

const CONFIG_COUNT = 400

export const oauthProgram: Program = {
  name: 'OAuth configs',
  toolchain: 'new-kafka',
  package: 'kafka',
  isSingleBroker: true,
  timeoutMs: 60_000 + CONFIG_COUNT * 1_000,
  checksDescription:
    'for generated configs, Kafka’s or Strimzi’s login and Loupe send the same token requests, and both log in or both fail',
  run: async (run) => {
    const { material, keys, jwksFile } = await createMaterial(run)
    const endpoint = await startTokenEndpoint(material.token, keys)
    const cluster = await startCluster({
      brokers: 1,
      combined: true,
      security: 'sasl_plaintext',
      configs: {
        'sasl.enabled.mechanisms': 'PLAIN,OAUTHBEARER',
        'sasl.oauthbearer.jwks.endpoint.url': pathToFileURL(jwksFile).href,
        'sasl.oauthbearer.allow.unverified.audience': 'true',
        'sasl.oauthbearer.allow.unverified.issuer': 'true',
      },
    })
    try {
      const files = Array.from({ length: CONFIG_COUNT }, (_, seed) => {
        const file = path.join(run.folder, `${seed}.properties`)
        const tokenUrl = `${endpoint.url}/${seed}`
        const lines = generateOauthConfig(new SeededRandom(seed), { ...material, tokenUrl })
        fs.writeFileSync(file, [`bootstrap.servers=${cluster.bootstrap}`, ...lines].join('\n'))
        return file
      })
      await compareLogins(run, files, endpoint.takeRequests)
    } finally {
      endpoint.close()
      await cluster.stop()
    }
  },
}

async function compareLogins(
  run: RunContext,
  files: readonly string[],
  takeRequests: (seed: number) => string[],
): Promise<void> {
  const lines = (await run.commands.run(newKafkaCommand('LogIn', files))).split('\n')
  const differences: string[] = []
  let loginCount = 0
  for (const [seed, file] of files.entries()) {
    const config = fs.readFileSync(file, 'utf8')
    const outcome = lines.find((line) => line.startsWith(`${file} `))?.slice(file.length + 1)
    const java = { outcome, requests: takeRequests(seed) }
    const loupe = { outcome: await logIn(config).catch(String), requests: takeRequests(seed) }
    loginCount += Number(outcome === 'ok')
    if (
      (java.outcome === 'ok') !== (loupe.outcome === 'ok') ||
      java.requests.join() !== loupe.requests.join()
    )
      differences.push(`${config}\nJava: ${JSON.stringify(java)}\nLoupe: ${JSON.stringify(loupe)}`)
  }
  if (differences.length > 0) {
    process.stderr.write(`${differences.join('\n\n')}\n`)
    throw new CheckFailure(`${differences.length} of ${files.length} configs differ`)
  }
  expectEqual(
    'most logins work, and some fail',
    loginCount > files.length / 2 && loginCount < files.length,
    true,
  )
}

async function logIn(config: string): Promise<string> {
  const settings = readSettings(config)
  if (settings === null || 'problem' in settings) return 'unreadable'
  const security = { ...NO_CONNECTION_SECURITY, ...settings.security, needsAcceptance: false }
  const access = buildClientAccess(security, settings.secrets)
  if (access === null) return 'no login'
  forgetAccessTokens()
  const client = new KafkaClient({
    clientId: 'loupe',
    bootstrapServers: [settings.bootstrapServers ?? ''],
    runtime: { ...systemRuntime, network: createSecuredNetwork(systemRuntime, access) },
  })
  return client.admin
    .describeCluster()
    .then(() => 'ok')
    .finally(() => client.close())
}

async function createMaterial({ folder, commands }: RunContext) {
  const rsa = generateKeyPairSync('rsa', { modulusLength: 2_048 }).privateKey
  const ec = generateKeyPairSync('ec', { namedCurve: 'P-256' }).privateKey
  const write = (name: string, content: string | Buffer) => {
    fs.writeFileSync(path.join(folder, name), content)
    return path.join(folder, name)
  }
  const sign = (sub: string) =>
    new SignJWT({ sub, scope: 'kafka' })
      .setProtectedHeader({ alg: 'RS256', kid: 'k' })
      .setIssuedAt()
      .setExpirationTime('2h')
      .sign(rsa)
  const [token, assertion] = [await sign('admin'), await sign('billing')]
  const pem = { type: 'pkcs8', format: 'pem' } as const
  // Java 17 cannot read the PBES2 that Node.js writes.
  const args = ['pkcs8', '-topk8', '-v1', 'PBE-SHA1-3DES', '-passout', `pass:${KEY_PASSPHRASE}`]
  const lockedKey = await commands.run({ file: 'openssl', args, input: String(rsa.export(pem)) })
  const files = {
    rsa: write('rsa.pem', rsa.export(pem)),
    ec: write('ec.pem', ec.export(pem)),
    locked: write('locked.pem', lockedKey),
    template: write('template.json', '{"header":{"kid":"k1"},"payload":{"aud":"other","tenant":{"id":7}}}'),
    assertion: write('assertion.jwt', assertion),
    token: write('token.jwt', token),
  }
  const jwk = { ...createPublicKey(rsa).export({ format: 'jwk' }), kid: 'k', alg: 'RS256' }
  return {
    material: { files, token, assertion },
    keys: { RS256: createPublicKey(rsa), ES256: createPublicKey(ec) },
    jwksFile: write('jwks.json', JSON.stringify({ keys: [jwk] })),
  }
}

/** The path of a request is the seed of its config. Repeated requests count once, because the retries may differ. */
async function startTokenEndpoint(token: string, keys: Readonly<Record<string, KeyObject>>) {
  const requests = new Map<number, Set<string>>()
  const server = http.createServer(async (request, response) => {
    const fields = [...new URLSearchParams(await text(request))].map(async ([name, value]) =>
      name.endsWith('assertion') ? `${name}=${await describeAssertion(value, keys)}` : `${name}=${value}`,
    )
    const login = Buffer.from(request.headers.authorization?.replace('Basic ', '') ?? '', 'base64')
    const description = [`Basic ${login.toString()}`, ...(await Promise.all(fields)).sort()].join(' & ')
    const seed = Number(request.url?.slice(1))
    requests.set(seed, (requests.get(seed) ?? new Set<string>()).add(description))
    const isRefused = description.includes(WRONG)
    response.writeHead(isRefused ? 401 : 200, { 'content-type': 'application/json' })
    response.end(
      JSON.stringify(isRefused ? { error: 'invalid_client' } : { access_token: token, expires_in: 3_600 }),
    )
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`, // it is a TCP server
    takeRequests: (seed: number) => {
      const taken = [...(requests.get(seed) ?? [])]
      requests.delete(seed)
      return taken
    },
    close: () => server.close(),
  }
}

/** Checks the signature, and replaces what differs between two correct assertions: the time and the id. */
async function describeAssertion(
  assertion: string,
  keys: Readonly<Record<string, KeyObject>>,
): Promise<string> {
  const header = await compactVerify(assertion, ({ alg }) => keys[alg] ?? new Uint8Array()).then(
    ({ protectedHeader }) => protectedHeader,
    () => ({ signature: 'invalid' }),
  )
  const { iat = 0, nbf = iat, exp = iat, jti, ...claims } = decodeJwt(assertion)
  const times = { nbf: nbf - iat, exp: exp - iat, jti: jti !== undefined }
  const sortFields = (part: object) => Object.entries(part).sort(([a], [b]) => a.localeCompare(b))
  return JSON.stringify([header, { ...claims, ...times }].map(sortFields))
}
