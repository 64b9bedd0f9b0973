/** A mock of AWS STS, SSO and SSO OIDC on 127.0.0.1, with AWS config files in a temporary home folder. */
import { createHash } from 'node:crypto'
import fs from 'node:fs'
import type http from 'node:http'
import type { AddressInfo } from 'node:net'
import os from 'node:os'
import path from 'node:path'
import { text } from 'node:stream/consumers'
import { onTestFinished, vi } from 'vitest'
import { HOUR_MS } from '#broker/base/units'
import { nodeHttp } from '#broker/system/http/node-http'

/** A request to the mock. `caller` is the access key id with the region of the signature, or the SSO token. */
interface AwsRequest {
  readonly action: string
  readonly caller: string
  readonly parameters: Readonly<Record<string, string>>
}

/**
 * Starts the mock for the current test, and changes the environment so that the AWS SDK can reach nothing else. The
 * mock issues the access key ids `ASIA1`, `ASIA2` and so on, which are valid for an hour.
 */
export async function startFakeAws() {
  const requests: AwsRequest[] = []
  const settings = { stsStatus: 200 }
  let issuedCount = 0
  const issueKey = () => ({ id: `ASIA${++issuedCount}`, expiration: new Date(Date.now() + HOUR_MS) })
  const respond = (request: http.IncomingMessage, body: string): [status: number, body: string] => {
    if (request.url === '/token') {
      requests.push({ action: 'CreateToken', caller: '', parameters: JSON.parse(body) })
      return [200, JSON.stringify({ accessToken: 'renewed', expiresIn: 3_600 })]
    }
    if (request.method === 'GET') {
      const parameters = Object.fromEntries(new URLSearchParams(request.url?.split('?')[1]))
      requests.push({
        action: 'GetRoleCredentials',
        caller: String(request.headers['x-amz-sso_bearer_token']),
        parameters,
      })
      const { id, expiration } = issueKey()
      const secrets = { secretAccessKey: 'secret', sessionToken: 'session' }
      return [
        200,
        JSON.stringify({
          roleCredentials: { accessKeyId: id, ...secrets, expiration: expiration.getTime() },
        }),
      ]
    }
    const [, keyId, region] =
      /Credential=(\w+)\/\d+\/([\w-]+)/.exec(request.headers.authorization ?? '') ?? []
    requests.push({
      action: 'AssumeRole',
      caller: `${keyId} ${region}`,
      parameters: Object.fromEntries(new URLSearchParams(body)),
    })
    if (settings.stsStatus !== 200) {
      const code = settings.stsStatus === 403 ? 'AccessDenied' : 'ServiceUnavailable'
      return [
        settings.stsStatus,
        `<ErrorResponse><Error><Code>${code}</Code><Message>${code} by STS</Message></Error></ErrorResponse>`,
      ]
    }
    const { id, expiration } = issueKey()
    const credentials = `<AccessKeyId>${id}</AccessKeyId><SecretAccessKey>secret</SecretAccessKey><SessionToken>session</SessionToken><Expiration>${expiration.toISOString()}</Expiration>`
    return [
      200,
      `<AssumeRoleResponse><AssumeRoleResult><Credentials>${credentials}</Credentials></AssumeRoleResult></AssumeRoleResponse>`,
    ]
  }
  const server = nodeHttp.createServer((request, response) => {
    void text(request).then((requestBody) => {
      const [status, body] = respond(request, requestBody)
      response.writeHead(status, { connection: 'close' }).end(body)
    })
  })
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  const home = fs.mkdtempSync(path.join(os.tmpdir(), 'loupe-aws-'))
  const cacheFolder = path.join(home, '.aws', 'sso', 'cache')
  fs.mkdirSync(cacheFolder, { recursive: true })
  const configFile = path.join(home, '.aws', 'config')
  isolateEnvironment(home, `http://127.0.0.1:${(server.address() as AddressInfo).port}`) // the server listens on TCP
  onTestFinished(() => {
    vi.unstubAllEnvs()
    server.close()
    fs.rmSync(home, { recursive: true })
  })
  return {
    requests,
    settings,
    writeConfig: (...lines: string[]) => fs.writeFileSync(configFile, lines.join('\n')),
    /** Stores a token as `aws sso login` does. */
    writeSsoToken: (session: string, token: object) =>
      fs.writeFileSync(
        path.join(cacheFolder, `${createHash('sha1').update(session).digest('hex')}.json`),
        JSON.stringify(token),
      ),
  }
}

function isolateEnvironment(home: string, url: string): void {
  for (const name of Object.keys(process.env)) if (name.startsWith('AWS_')) vi.stubEnv(name, undefined)
  const variables = {
    HOME: home,
    AWS_CONFIG_FILE: path.join(home, '.aws', 'config'),
    AWS_SHARED_CREDENTIALS_FILE: path.join(home, '.aws', 'credentials'),
    AWS_EC2_METADATA_DISABLED: 'true',
    AWS_ENDPOINT_URL: url,
    AWS_ENDPOINT_URL_STS: url,
    AWS_ENDPOINT_URL_SSO: url,
    AWS_ENDPOINT_URL_SSO_OIDC: url,
    AWS_MAX_ATTEMPTS: '1',
  }
  for (const [name, value] of Object.entries(variables)) vi.stubEnv(name, value)
}
