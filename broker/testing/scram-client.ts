/** The client side of SCRAM for tests. */
import { createHash, createHmac, pbkdf2Sync } from 'node:crypto'
import { SCRAM_MECHANISMS, type ScramName } from '../security/sasl/scram.ts'

/** Sends a message and resolves with the response of the server. */
type Exchange = (message: Buffer) => Promise<Buffer>

/**
 * Runs a SCRAM exchange and returns true if the server signature is valid. A test can pass `tamper` to modify the
 * client-final message.
 */
export async function authenticateWithScram(
  exchange: Exchange,
  user: {
    readonly mechanism: ScramName
    readonly username: string
    readonly password: string
    readonly isDelegationToken?: boolean
  },
  tamper: (clientFinal: string) => string = (clientFinal) => clientFinal,
): Promise<boolean> {
  const { hash, keyBytes } = SCRAM_MECHANISMS[user.mechanism]
  const escapedUsername = user.username.replaceAll('=', '=3D').replaceAll(',', '=2C')
  const clientFirst = `n=${escapedUsername},r=nonce${user.isDelegationToken === true ? ',tokenauth=true' : ''}`
  const serverFirst = (await exchange(Buffer.from(`n,,${clientFirst}`))).toString()
  const [, nonce = '', salt = '', iterations = ''] = /^r=(.*),s=(.*),i=(.*)$/.exec(serverFirst) ?? []
  const saltedPassword = pbkdf2Sync(
    user.password,
    Buffer.from(salt, 'base64'),
    Number(iterations),
    keyBytes,
    hash,
  )
  const hmac = (key: Buffer, text: string) => createHmac(hash, key).update(text).digest()
  const clientKey = hmac(saltedPassword, 'Client Key')
  const clientFinalWithoutProof = `c=biws,r=${nonce}`
  const authMessage = `${clientFirst},${serverFirst},${clientFinalWithoutProof}`
  const signature = hmac(createHash(hash).update(clientKey).digest(), authMessage)
  const proof = Buffer.from(clientKey.map((byte, index) => byte ^ (signature[index] ?? 0)))
  const serverFinal = await exchange(
    Buffer.from(tamper(`${clientFinalWithoutProof},p=${proof.toString('base64')}`)),
  )
  return (
    serverFinal.toString() === `v=${hmac(hmac(saltedPassword, 'Server Key'), authMessage).toString('base64')}`
  )
}
