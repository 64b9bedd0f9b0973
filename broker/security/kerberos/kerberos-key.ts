/** Kerberos's encryption with AES: RFC 3961 and RFC 3962 for SHA-1, and RFC 8009 for SHA-2. */
import { createCipheriv, createDecipheriv, createHmac, randomBytes, timingSafeEqual } from 'node:crypto'
import { authenticationError } from '../sasl/mechanism.ts'

const BLOCK_BYTES = 16
const ZERO_BLOCK = Buffer.alloc(BLOCK_BYTES)
const PURPOSE = { checksum: 0x99, encryption: 0xaa, integrity: 0x55 } as const

/** The supported encryption types, by their number. */
export const ENCRYPTION_TYPES = new Map([
  [17, { keyBytes: 16, hash: 'sha1', macBytes: 12 }],
  [18, { keyBytes: 32, hash: 'sha1', macBytes: 12 }],
  [19, { keyBytes: 16, hash: 'sha256', macBytes: 16 }],
  [20, { keyBytes: 32, hash: 'sha384', macBytes: 24 }],
])

/** A key of a service or a session. `usage` is a key usage number of RFC 4120 or RFC 4121. */
export class KerberosKey {
  readonly type: number
  readonly macBytes: number
  readonly #hash: string
  readonly #bytes: Buffer

  /** @throws KafkaError SASL_AUTHENTICATION_FAILED. */
  constructor(type: number, bytes: Buffer) {
    const profile = ENCRYPTION_TYPES.get(type)
    if (profile?.keyBytes !== bytes.length)
      throw authenticationError(`The broker supports only AES, and not the encryption type ${type}`)
    this.type = type
    this.macBytes = profile.macBytes
    this.#hash = profile.hash
    this.#bytes = bytes
  }

  checksum(usage: number, message: Buffer): Buffer {
    return this.#mac(this.#derive(usage, PURPOSE.checksum), message)
  }

  /** CBC with ciphertext stealing: the last two blocks change places, and the padding is cut. `message` is not empty. */
  encrypt(usage: number, message: Buffer): Buffer {
    const plain = Buffer.concat([randomBytes(BLOCK_BYTES), message])
    const blocks = encryptBlocks(
      this.#derive(usage, PURPOSE.encryption),
      Buffer.concat([plain], Math.ceil(plain.length / BLOCK_BYTES) * BLOCK_BYTES),
    )
    const cipher = Buffer.concat(
      [
        blocks.subarray(0, -2 * BLOCK_BYTES),
        blocks.subarray(-BLOCK_BYTES),
        blocks.subarray(-2 * BLOCK_BYTES),
      ],
      plain.length,
    )
    return Buffer.concat([cipher, this.#integrityOf(usage, { plain, cipher })])
  }

  /** Returns null if another key has encrypted the message, or if it was changed. */
  decrypt(usage: number, message: Buffer): Buffer | null {
    const cipher = message.subarray(0, -this.macBytes)
    if (cipher.length <= BLOCK_BYTES) return null
    const key = this.#derive(usage, PURPOSE.encryption)
    const tailBytes = cipher.length % BLOCK_BYTES || BLOCK_BYTES
    const lastBlock = cipher.subarray(-tailBytes - BLOCK_BYTES, -tailBytes)
    const stolenBytes = decryptBlocks(key, lastBlock).subarray(tailBytes)
    const blocks = Buffer.concat([
      cipher.subarray(0, -tailBytes - BLOCK_BYTES),
      cipher.subarray(-tailBytes),
      stolenBytes,
      lastBlock,
    ])
    const plain = decryptBlocks(key, blocks).subarray(0, cipher.length)
    return timingSafeEqual(this.#integrityOf(usage, { plain, cipher }), message.subarray(cipher.length))
      ? plain.subarray(BLOCK_BYTES)
      : null
  }

  #integrityOf(
    usage: number,
    { plain, cipher }: { readonly plain: Buffer; readonly cipher: Buffer },
  ): Buffer {
    return this.#mac(
      this.#derive(usage, PURPOSE.integrity),
      this.#hash === 'sha1' ? plain : Buffer.concat([ZERO_BLOCK, cipher]),
    )
  }

  #mac(key: Buffer, message: Buffer, sizeBytes = this.macBytes): Buffer {
    return createHmac(this.#hash, key).update(message).digest().subarray(0, sizeBytes)
  }

  #derive(usage: number, purpose: number): Buffer {
    const label = Buffer.from([0, 0, 0, usage, purpose])
    if (this.#hash === 'sha1')
      return encryptBlocks(this.#bytes, Buffer.concat([foldToBlock(label)], this.#bytes.length))
    const sizeBytes = purpose === PURPOSE.encryption ? this.#bytes.length : this.macBytes
    const input = Buffer.from([0, 0, 0, 1, ...label, 0, 0, 0, 0, 0])
    input.writeUInt32BE(sizeBytes * 8, input.length - 4)
    return this.#mac(this.#bytes, input, sizeBytes)
  }
}

/** The n-fold of 5 bytes: 16 copies, each rotated by 13 more bits, are added in blocks with end-around carry. */
function foldToBlock(label: Buffer): Buffer {
  const copy = Buffer.from(label)
  const block = Buffer.alloc(BLOCK_BYTES)
  for (let index = 0; index < BLOCK_BYTES; index += 1) {
    for (const [offset, byte] of copy.entries())
      for (
        let carry = byte, position = index * copy.length + offset;
        carry > 0;
        carry >>= 8, position += BLOCK_BYTES - 1
      ) {
        carry += block.readUInt8(position % BLOCK_BYTES)
        block[position % BLOCK_BYTES] = carry & 0xff
      }
    const value = copy.readUIntBE(0, copy.length)
    copy.writeUIntBE(Math.floor(value / 2 ** 13) + (value % 2 ** 13) * 2 ** 27, 0, copy.length)
  }
  return block
}

function encryptBlocks(key: Buffer, blocks: Buffer): Buffer {
  return createCipheriv(`aes-${key.length * 8}-cbc`, key, ZERO_BLOCK)
    .setAutoPadding(false)
    .update(blocks)
}

function decryptBlocks(key: Buffer, blocks: Buffer): Buffer {
  return createDecipheriv(`aes-${key.length * 8}-cbc`, key, ZERO_BLOCK)
    .setAutoPadding(false)
    .update(blocks)
}
