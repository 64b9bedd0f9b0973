import { describe, expect, it } from 'vitest'
import { readSigningOptions, readUpdateFeed } from './release-settings.ts'

const NOTARY = { APPLE_ID: 'id', APPLE_APP_SPECIFIC_PASSWORD: 'secret', APPLE_TEAM_ID: 'team' }

describe('the release settings', () => {
  it('are off if the variables are missing or empty, as unset secrets of a workflow are', () => {
    for (const env of [{}, { APPLE_SIGNING_IDENTITY: '', APPLE_ID: '', LOUPE_UPDATE_URL: '' }]) {
      expect(readSigningOptions(env, 'linux')).toEqual({})
      expect(readUpdateFeed(env)).toBeNull()
    }
  })

  it('sign and notarise with the credentials, and do not ignore a failure', () => {
    const windows = { WINDOWS_CERTIFICATE_FILE: 'a.pfx', WINDOWS_CERTIFICATE_PASSWORD: 'word' }
    expect(
      readSigningOptions({ APPLE_SIGNING_IDENTITY: 'name', ...NOTARY, ...windows }, 'darwin'),
    ).toMatchObject({
      osxSign: { identity: 'name', continueOnError: false },
      osxNotarize: { appleId: 'id', appleIdPassword: 'secret', teamId: 'team' },
      windowsSign: { certificateFile: 'a.pfx', certificatePassword: 'word', continueOnError: false },
    })
  })

  it('sign a Mac app ad hoc without credentials, and a Windows app by a thumbprint', () => {
    expect(readSigningOptions({}, 'darwin').osxSign).toMatchObject({
      identity: '-',
      identityValidation: false,
    })
    expect(readSigningOptions({ WINDOWS_CERTIFICATE_SHA1: 'ab12' }, 'win32').windowsSign).toMatchObject({
      signWithParams: ['/sha1', 'ab12'],
    })
  })

  it.each([
    [NOTARY, 'Set APPLE_SIGNING_IDENTITY.'],
    [{ APPLE_ID: 'id' }, 'Set APPLE_APP_SPECIFIC_PASSWORD and APPLE_TEAM_ID.'],
    [{ WINDOWS_CERTIFICATE_FILE: 'a.pfx' }, 'Set WINDOWS_CERTIFICATE_PASSWORD.'],
  ])('name what is missing in %j', (env, message) => {
    expect(() => readSigningOptions(env, 'linux')).toThrow(message)
  })

  it('accept only an encrypted update feed', () => {
    const url = 'https://example.org/loupe'
    expect(readUpdateFeed({ LOUPE_UPDATE_URL: url })).toMatchObject({ provider: 'generic', url })
    for (const invalidUrl of ['http://example.org/loupe', 'example.org'])
      expect(() => readUpdateFeed({ LOUPE_UPDATE_URL: invalidUrl })).toThrow('must be an https address')
  })
})
