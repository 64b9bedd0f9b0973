/** Tests the login to Amazon MSK from the settings of a connection to the signed token. AWS is a mock. */
import { beforeEach, describe, expect, it, vi } from 'vitest'
import { HOUR_MS, MINUTE_MS } from '#broker/base/units'
import { startExchange } from '#broker/client/connection/sasl-login'
import { systemRuntime } from '#broker/system'
import { type ConnectionSecurity, NO_CONNECTION_SECURITY } from '#contract/app/connections'
import { startFakeAws } from '../../testing/fake-aws.ts'
import { buildClientAccess } from './client-access.ts'

const ROLE = 'arn:aws:iam::123456789012:role/reader'
const keyLines = (id: string) => [`aws_access_key_id = ${id}`, 'aws_secret_access_key = secret']
const ssoProfile = (session: string) => [
  '[profile sso]',
  `sso_session = ${session}`,
  'sso_account_id = 123456789012',
  'sso_role_name = Reader',
  `[sso-session ${session}]`,
  'sso_region = us-east-1',
  'sso_start_url = http://127.0.0.1/start',
]

let aws: Awaited<ReturnType<typeof startFakeAws>>
beforeEach(async () => {
  aws = await startFakeAws()
})

/** Returns the access key id that signs the token of a login, `laterMs` from now. */
async function logIn(settings: Partial<ConnectionSecurity>, laterMs = 0): Promise<string | undefined> {
  const msk = { protocol: 'SASL_SSL', mechanism: 'AWS_MSK_IAM', region: 'eu-central-1' } as const
  const login = buildClientAccess(
    { ...NO_CONNECTION_SECURITY, ...msk, ...settings },
    { password: 'secret' },
  )?.sasl
  if (!login) return expect.fail('the connection uses SASL')
  const { value } = await startExchange(login, {
    nowMs: Date.now() + laterMs,
    host: 'b-1',
    route: systemRuntime,
  }).next()
  const token = /Bearer ([\w-]+)/.exec(String(value))?.[1] ?? ''
  return new URL(Buffer.from(token, 'base64url').toString()).searchParams
    .get('X-Amz-Credential')
    ?.split('/')[0]
}

describe('AWS_MSK_IAM', () => {
  it('prefers the profile to the access key, and the access key to the default credentials', async () => {
    aws.writeConfig('[default]', ...keyLines('DEFAULT'), '[profile dev]', ...keyLines('DEV'))
    expect(await logIn({ awsProfile: 'dev', username: 'TYPED' })).toBe('DEV')
    expect(await logIn({ username: 'TYPED' })).toBe('TYPED')
    expect(await logIn({})).toBe('DEFAULT')
    expect(aws.requests).toEqual([])
  })

  it('reads a profile again after a login tool has rewritten it', async () => {
    aws.writeConfig('[profile dev]', ...keyLines('OLD'))
    expect(await logIn({ awsProfile: 'dev' })).toBe('OLD')
    aws.writeConfig('[profile dev]', ...keyLines('NEW'))
    expect(await logIn({ awsProfile: 'dev' }, 2 * MINUTE_MS)).toBe('NEW')
  })

  it('names a missing profile, and uses no other identity', async () => {
    aws.writeConfig('[default]', ...keyLines('DEFAULT'))
    vi.stubEnv('AWS_ACCESS_KEY_ID', 'ENVIRONMENT').stubEnv('AWS_SECRET_ACCESS_KEY', 'secret')
    await expect(logIn({ awsProfile: 'dve' })).rejects.toThrow('no credentials for the profile dve')
  })

  it('assumes a role once for parallel logins, and again before its credentials expire', async () => {
    const settings = { username: 'TYPED', awsRoleArn: ROLE, awsExternalId: 'shop', awsStsRegion: 'eu-west-1' }
    expect(await Promise.all([logIn(settings), logIn(settings)])).toEqual(['ASIA1', 'ASIA1'])
    expect(await logIn(settings, 50 * MINUTE_MS)).toBe('ASIA1')
    expect(aws.requests).toMatchObject([
      {
        caller: 'TYPED eu-west-1',
        parameters: { RoleArn: ROLE, RoleSessionName: 'loupe', ExternalId: 'shop' },
      },
    ])
    expect(await logIn(settings, 57 * MINUTE_MS)).toBe('ASIA2')
  })

  it('assumes the role of a profile in the region of the cluster', async () => {
    aws.writeConfig(
      '[profile base]',
      ...keyLines('BASE'),
      '[profile dev]',
      `role_arn = ${ROLE}`,
      'source_profile = base',
    )
    expect(await logIn({ awsProfile: 'dev' })).toBe('ASIA1')
    expect(aws.requests).toMatchObject([{ caller: 'BASE eu-central-1', parameters: { RoleArn: ROLE } }])
  })

  it('asks for “aws sso login”, and then works without a restart', async () => {
    aws.writeConfig(...ssoProfile('first'))
    await expect(logIn({ awsProfile: 'sso' })).rejects.toThrow('aws sso login')
    aws.writeSsoToken('first', { accessToken: 'fresh', expiresAt: new Date(Date.now() + HOUR_MS) })
    expect(await logIn({ awsProfile: 'sso' })).toBe('ASIA1')
    expect(aws.requests).toMatchObject([{ caller: 'fresh', parameters: { role_name: 'Reader' } }])
  })

  it('renews an expired SSO token, and assumes a role with the SSO credentials', async () => {
    aws.writeConfig(...ssoProfile('second'))
    const client = { clientId: 'id', clientSecret: 'secret', refreshToken: 'refresh' }
    aws.writeSsoToken('second', { accessToken: 'expired', expiresAt: new Date(0), ...client })
    expect(await logIn({ awsProfile: 'sso', awsRoleArn: ROLE })).toBe('ASIA2')
    expect(aws.requests).toMatchObject([
      { action: 'CreateToken', parameters: { refreshToken: 'refresh' } },
      { action: 'GetRoleCredentials', caller: 'renewed' },
      { action: 'AssumeRole', caller: 'ASIA1 eu-central-1' },
    ])
  })

  it.each([
    [403, 'SASL', 'AccessDenied by STS'],
    [503, 'OTHER', 'ServiceUnavailable by STS'],
  ])('reports the HTTP status %i of STS as a %s error', async (status, code, reason) => {
    aws.settings.stsStatus = status
    await expect(logIn({ username: 'TYPED', awsRoleArn: ROLE })).rejects.toMatchObject({
      code,
      message: expect.stringMatching(`${ROLE} .*TYPED: ${RegExp.escape(reason)}$`),
    })
  })
})
