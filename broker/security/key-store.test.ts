import { createPrivateKey, X509Certificate } from 'node:crypto'
import { describe, expect, it } from 'vitest'
import { createAuthority } from './certificates.ts'
import { readKeyStore, readTrustStore } from './key-store.ts'

/** Key stores created by Java 17's `keytool`. The store password is `secret1`. The JKS key password is `secret2`. */
const BASE64_KEY_STORES = {
  'key.jks':
    '/u3+7QAAAAIAAAABAAAAAQAGb3JkZXJzAAABoqn6tZoAAAB/MH0wDgYKKwYBBAEqAhEBAQUABGvKLTHHlX1iCaKtc1RBawG2Y/PI' +
    '9N9y5XL+BG6K+XHQM+Bh1f6KptpmTcSuK9QBRPusrZOqPtj0MpYHahui0X4XuvCTGUER8ZYhbi+gtsm0mPExlwreLPSJnipzgfbZ' +
    'W9chEysyzO+Xw8I63AAAAAEABVguNTA5AAABQDCCATwwgeKgAwIBAgIJAM05mPl5dN8CMAoGCCqGSM49BAMCMBExDzANBgNVBAMT' +
    'Bm9yZGVyczAgFw0yNjAxMDEwMDAwMDBaGA8yMTI1MTIwODAwMDAwMFowETEPMA0GA1UEAxMGb3JkZXJzMFkwEwYHKoZIzj0CAQYI' +
    'KoZIzj0DAQcDQgAE0ffhSi05VrcA7oFzI1+hr8qOxNfh1+W3fklWAqe9g1up+iCY3UhlPaCjTl6k00634r7IH5/b4+5QTcv3WOEU' +
    'cqMhMB8wHQYDVR0OBBYEFO9WwgXtkf6dSkCpVtvkV01+K2nuMAoGCCqGSM49BAMCA0kAMEYCIQDphZDCyThidgss53cUEpvtmj89' +
    'GAGaE7+BszqR0Xf0awIhAPyJ/Qb1prcr1zHZPz0njbn1t95rIyiUarc0ZQBL3vg2ibVgBLV51xnxvEpKWNKj612TN/s=',
  'trust.jks':
    '/u3+7QAAAAIAAAABAAAAAgACY2EAAAGiqfrfDQAFWC41MDkAAAFAMIIBPDCB4qADAgECAgkAzTmY+Xl03wIwCgYIKoZIzj0EAwIw' +
    'ETEPMA0GA1UEAxMGb3JkZXJzMCAXDTI2MDEwMTAwMDAwMFoYDzIxMjUxMjA4MDAwMDAwWjARMQ8wDQYDVQQDEwZvcmRlcnMwWTAT' +
    'BgcqhkjOPQIBBggqhkjOPQMBBwNCAATR9+FKLTlWtwDugXMjX6Gvyo7E1+HX5bd+SVYCp72DW6n6IJjdSGU9oKNOXqTTTrfivsgf' +
    'n9vj7lBNy/dY4RRyoyEwHzAdBgNVHQ4EFgQU71bCBe2R/p1KQKlW2+RXTX4rae4wCgYIKoZIzj0EAwIDSQAwRgIhAOmFkMLJOGJ2' +
    'CyzndxQSm+2aPz0YAZoTv4GzOpHRd/RrAiEA/In9BvWmtyvXMdk/PSeNufW33msjKJRqtzRlAEve+DYInZlMUtnFcTxddAMVmnUq' +
    'RP8yYQ==',
  'key.p12':
    'MIID8AIBAzCCA5oGCSqGSIb3DQEHAaCCA4sEggOHMIIDgzCCASoGCSqGSIb3DQEHAaCCARsEggEXMIIBEzCCAQ8GCyqGSIb3DQEM' +
    'CgECoIG9MIG6MGYGCSqGSIb3DQEFDTBZMDgGCSqGSIb3DQEFDDArBBRwkQbmSnNl51iMEH/pYUgcyWFLtAICJxACASAwDAYIKoZI' +
    'hvcNAgkFADAdBglghkgBZQMEASoEEAKvPNKiq3YpUDC4YjOENrEEUJS6KzxuxvrqgBrssxbRcYehg0d8qkA7ewbRMa3eLpzUzVcO' +
    '0UoSIUrnOBE0xPEk6ehySvPfKA7XoVgdphBhRcVbTFJ4I3nh4Pjdkk6lyGMdMUAwGwYJKoZIhvcNAQkUMQ4eDABvAHIAZABlAHIA' +
    'czAhBgkqhkiG9w0BCRUxFAQSVGltZSAxNzk4MTQ4MTEzMzQ5MIICUQYJKoZIhvcNAQcGoIICQjCCAj4CAQAwggI3BgkqhkiG9w0B' +
    'BwEwZgYJKoZIhvcNAQUNMFkwOAYJKoZIhvcNAQUMMCsEFCbn/ofurxZ/O+EAIPuR3q+uI0hxAgInEAIBIDAMBggqhkiG9w0CCQUA' +
    'MB0GCWCGSAFlAwQBKgQQPMnNcoQRIMTda9ivbm6NaYCCAcA3aSvywcWMN3z7NSrRiBiR6yJyKAKtZEU/yoTD63K9kvDLT7QJuhXc' +
    '9qIcbz9kLrlJjGpIRC9ml8MENJsbpTZQJg7O5G22Lt7m5mXwK2MM0ByK9BCNeoaww/9+kcb+AcZxnGIIc6+iC6ztfjw5yj30dsDy' +
    'JvoxslEzaBrz1nczVs5DqTPxTOEyUP7lIAW0+wA7+5Hi1pV5CDnCnZ7OzEJePB0nP851DiGU8PU3CcrgN3o84MAKpFbyW+ghZHGM' +
    '4yLQVoZxAIJ7zadfWs80InvRgXrbveMzdDQuZIHrvksAhBGrECG573nR0Ic2bUiwYCtw1c43rCD3C78v8H1z/f+L4dwARcB0wh0c' +
    'fqzdYuSbVrfO5i6nJYQPYaB9s0L9rGD8v9rgehcFBjewrdbhQ31GxkJMRyHKBgtgI9jjkPvOSjjIzGFHwdenaIfgargXlmhKe6m2' +
    'Bx1KAA8w+haOOiDQXmqKSxAMIcoHXA24g49wOzbtVhcSLIdyVn5R/6ZlWfy7UIIWtboPW2TU/23pzY2MAMWKVpWGGmoORqC4zlaH' +
    'IYgWteKU4/DvqhG6tn1XSSjpg7506rSbrL9K4trDUMPUME0wMTANBglghkgBZQMEAgEFAAQgexJWV/8XJCugmFQzvWiK3PumjJ5q' +
    'lF8KZSWFIs0ny1gEFEIGYIE+PkEFtm1F3AO7gQ+aS643AgInEA==',
  'trust.p12':
    'MIICsgIBAzCCAlwGCSqGSIb3DQEHAaCCAk0EggJJMIICRTCCAkEGCSqGSIb3DQEHBqCCAjIwggIuAgEAMIICJwYJKoZIhvcNAQcB' +
    'MGYGCSqGSIb3DQEFDTBZMDgGCSqGSIb3DQEFDDArBBQgVgu4taLuwAkjgWFOnytBTXFI8wICJxACASAwDAYIKoZIhvcNAgkFADAd' +
    'BglghkgBZQMEASoEEGbZxXdoIjYQD7nlv7q5jfaAggGwCDfw7+h3N5bKVSdjZed5KP6ZRUF2HZ0a/A/cofTEwbkEA+K2HZ0YWOu0' +
    'UMicrrLeYS3ZuL/GiXapUXQDbzWMM4Bf+wciEccRH4dTDIjhviCJDV/imJp5HDCFLwLsh8g7OYhysv4++GFeAkzZscRI0ghDPFgm' +
    'nRGPGcE8gNG7F2Kyu3TaA4Gijx2hzJAnPl5nlkTqe82RJOCFCBpDAqnTCFmaTh7MBGPxamSIy7CM1jXjf6PCCerCfEiGqIhMOcXN' +
    'BdKuY0zHWTXv9FC10kSI0Kfwb91wJmKTrNNHh5UVI9+KaBWliKr4lW/NKc3t5G7ghT0dUHrYgxOvvJlncRSvcTuMyzzaPpCBoa08' +
    'cE/Cuz3owOLO3APzWF2AY6+g8Rj479p4s28t0lqdPfg+AJLQWQEW0OWxNgTVO/rvWQIU87o8AH1YISeoYbdBOMUY5ojeb4JsHhqJ' +
    's70von1ZbCk5R0FHZ4KDKtePYjPOjv8csDPEfum8gPqxx7Ys4H8VsoFFnXMTeXDaL2G0oDSMkOqRDPUFW4y3Pyg70dSO2tb6jZmu' +
    'SJ/SbXa3pNId5SnPPkKIME0wMTANBglghkgBZQMEAgEFAAQgkVkYTG96LSECNOs9vZxjmERPbCUCi25QZncAgljDuMoEFL2oXt1Y' +
    '89FZGjLqMH6IRWtRhHRSAgInEA==',
  /** Created with `-J-Dkeystore.pkcs12.legacy`: RC2 for the certificate, 3DES for the key. */
  'old.p12':
    'MIIDUAIBAzCCAwkGCSqGSIb3DQEHAaCCAvoEggL2MIIC8jCB3wYJKoZIhvcNAQcBoIHRBIHOMIHLMIHIBgsqhkiG9w0BDAoBAqB3' +
    'MHUwKQYKKoZIhvcNAQwBAzAbBBQmqrl2VWx8SiaiSenAoha+hlZfGwIDAMNQBEi6geUEEVrbIkH+wtLhgxUR0QY4nbYWliIowkl1' +
    'nECxbvjjhcVfjdW5c4C467lLN+Kzv19aSB6s1xxT2RSWDuPHXlZvno6P1v0xQDAbBgkqhkiG9w0BCRQxDh4MAG8AcgBkAGUAcgBz' +
    'MCEGCSqGSIb3DQEJFTEUBBJUaW1lIDE3OTgzNjYyMzQ0NjMwggIMBgkqhkiG9w0BBwagggH9MIIB+QIBADCCAfIGCSqGSIb3DQEH' +
    'ATApBgoqhkiG9w0BDAEGMBsEFPqP2ozrWRJqUrjXzmIwZfZV6G9RAgMAw1CAggG4Nmj6RfWsGaAxojlSIucVlSaBdegYr+9RNsk/' +
    '0rRi81AguuvwOkyTrRIvra97G6iAEmRR5C6KGiXWpxInNCBhYlpRO0UHj7cOZYhU2GNkAKreFBShxNwvCnaqEjSCKtYdoPW92DXo' +
    'CoZig/QGB5DFAcL0SmjSQcuWDcvTAePZaWCkI7kkpdC2Z/9Wd+a5aZolZZQAWr/CkluawJmXaxGmyC54MnYKyflnN9gMhTxxlIYE' +
    'aCrE4xzA5LiwWalfZ7DmqpH3CLJIDXjZjLqTbeoyu8qHzWogKN7z75+/I9s6Uy/UPZV5RLjq2kablCKhq/1N8GyoG21jf1L1lFYC' +
    '1PW5gwjwoWZvusFapkjbYuuyQ4njYg09sHIAYhm3G0J8BecVYSlcdnTZS3Nk945lXgIXEB0tF8C/4EuvAWM8KhJeGXGmS3zMk6Qn' +
    'c6euaMRJvozVzKP7frUivHHHd8YB/Z1hKWIWg3Go7JzKtW4pwmcfVwkRVYvb3DO+0wantE/0dhz3JeKCsSWu4yWE3oEy48aP1XQq' +
    'Ft4K8AkNxaG1Ki2hC3FbfPtOnlWInfAAzA+UEcn8C+y59/GULG8wPjAhMAkGBSsOAwIaBQAEFC26nwi50dp5JO7RVN9Dbo+qsa3c' +
    'BBSdyC2DRcY3LqHn/Fs+ZVrZFZozDAIDAYag',
} as const

const keyStoreBytes = (name: keyof typeof BASE64_KEY_STORES) => Buffer.from(BASE64_KEY_STORES[name], 'base64')

describe('readTrustStore', () => {
  it.each(['trust.jks', 'trust.p12', 'key.jks', 'old.p12'] as const)(
    'reads the certificate in %s',
    (name) => {
      const pem = readTrustStore({ bytes: keyStoreBytes(name), password: 'secret1' })
      expect(new X509Certificate(pem).subject).toBe('CN=orders')
    },
  )

  it('reads all certificates of a PEM file, and ignores other text', () => {
    const [firstAuthority, secondAuthority] = [
      createAuthority('one', Date.now()),
      createAuthority('two', Date.now()),
    ]
    const bytes = Buffer.from(
      `A comment\n${firstAuthority.certificate}\n# two\n${secondAuthority.certificate}`,
    )
    const pem = readTrustStore({ bytes, password: '' })
    expect(pem.match(/BEGIN CERTIFICATE/g)).toHaveLength(2)
    expect(new X509Certificate(pem).subject).toBe('CN=one')
  })

  it('reads a JKS file without a password, like Java', () => {
    const pem = readTrustStore({ bytes: keyStoreBytes('trust.jks'), password: '' })
    expect(new X509Certificate(pem).subject).toBe('CN=orders')
  })

  it.each(['trust.jks', 'trust.p12'] as const)('reports a wrong password for %s', (name) => {
    expect(() => readTrustStore({ bytes: keyStoreBytes(name), password: 'wrong' })).toThrow(
      /the password is incorrect/,
    )
  })

  it.each([
    ['an empty file', Buffer.alloc(0)],
    ['text', Buffer.from('bootstrap.servers=a:1')],
    ['half of a PKCS #12 file', keyStoreBytes('trust.p12').subarray(0, 300)],
  ])('rejects %s', (_name, bytes) => {
    expect(() => readTrustStore({ bytes, password: 'secret1' })).toThrow('is not a PEM, PKCS #12 or JKS file')
  })

  it('rejects a truncated JKS file', () => {
    const bytes = keyStoreBytes('trust.jks').subarray(0, 200)
    expect(() => readTrustStore({ bytes, password: '' })).toThrow('is a damaged JKS file')
  })
})

describe('readKeyStore', () => {
  it('decrypts the key of a JKS file', () => {
    const { pem = '' } = readKeyStore({ bytes: keyStoreBytes('key.jks'), password: 'secret1' }, 'secret2')
    expect(new X509Certificate(pem).checkPrivateKey(createPrivateKey(pem))).toBe(true)
  })

  it('reports a wrong key password', () => {
    const file = { bytes: keyStoreBytes('key.jks'), password: 'secret1' }
    expect(() => readKeyStore(file, '')).toThrow('the private key password is incorrect')
  })

  it('rejects files without a private key', () => {
    const file = { bytes: keyStoreBytes('trust.jks'), password: 'secret1' }
    expect(() => readKeyStore(file, '')).toThrow('contains no private key')
    const pem = Buffer.from(createAuthority('one', Date.now()).certificate)
    expect(() => readKeyStore({ bytes: pem, password: '' }, '')).toThrow('contains no private key')
  })

  it('converts a PKCS #12 file with RC2 and 3DES, which Node.js cannot open', () => {
    const { pem = '' } = readKeyStore({ bytes: keyStoreBytes('old.p12'), password: 'secret1' }, '')
    expect(new X509Certificate(pem).checkPrivateKey(createPrivateKey(pem))).toBe(true)
  })

  it('reports a wrong password for an old PKCS #12 file', () => {
    const file = { bytes: keyStoreBytes('old.p12'), password: 'wrong' }
    expect(() => readKeyStore(file, '')).toThrow('the password is incorrect')
  })

  it('returns PKCS #12 files unchanged if Node.js can open them', () => {
    const file = { bytes: keyStoreBytes('key.p12'), password: 'secret1' }
    expect(readKeyStore(file, '')).toEqual({ pkcs12: file.bytes, password: 'secret1' })
  })
})
