/** The client side of SCRAM for tests. */
import { createHash, createHmac, pbkdf2Sync } from 'node:crypto'
import { SCRAM_MECHANISMS, type ScramName } from '../security/sasl/scram.ts'

/** Sends a message and resolves with the response of the server. */
type Exchange = (message: Buffer) => Promise<Buffer>

/**
 * Authenticates and returns true if the server has proved that it knows the user. `tamper` lets a test tamper with the
 * client-final message.
 */
export async function authenticateWithScram(
  exchange: Exchange,
  user: {
    readonly mechanism: ScramName
    readonly username: string
    readonly password: string
    readonly isToken?: boolean
  },
  tamper: (final: string) => string = (final) => final,
): Promise<boolean> {
  const { hash, keyBytes } = SCRAM_MECHANISMS[user.mechanism]
  const name = user.username.replaceAll('=', '=3D').replaceAll(',', '=2C')
  const clientFirst = `n=${name},r=nonce${user.isToken === true ? ',tokenauth=true' : ''}`
  const first = (await exchange(Buffer.from(`n,,${clientFirst}`))).toString()
  const [, nonce = '', salt = '', iterations = ''] = /^r=(.*),s=(.*),i=(.*)$/.exec(first) ?? []
  const salted = pbkdf2Sync(user.password, Buffer.from(salt, 'base64'), Number(iterations), keyBytes, hash)
  const hmac = (key: Buffer, text: string) => createHmac(hash, key).update(text).digest()
  const clientKey = hmac(salted, 'Client Key')
  const withoutProof = `c=biws,r=${nonce}`
  const authMessage = `${clientFirst},${first},${withoutProof}`
  const signature = hmac(createHash(hash).update(clientKey).digest(), authMessage)
  const proof = Buffer.from(clientKey.map((byte, index) => byte ^ (signature[index] ?? 0)))
  const final = await exchange(Buffer.from(tamper(`${withoutProof},p=${proof.toString('base64')}`)))
  return final.toString() === `v=${hmac(hmac(salted, 'Server Key'), authMessage).toString('base64')}`
}
