import { ENCRYPTION_TYPES, KerberosKey } from './kerberos-key.ts'

const FORMAT = 0x0502

/** A key of a principal such as `kafka/host@REALM`. */
export interface ServiceKey {
  readonly principal: string
  readonly key: KerberosKey
}

/** Returns the AES keys in a keytab, and none for another file or a damaged one. */
export function readKeytab(file: Buffer): ServiceKey[] {
  const keys: ServiceKey[] = []
  try {
    if (file.readUInt16BE() !== FORMAT) return []
    for (let position = 2; position < file.length;) {
      const sizeBytes = file.readInt32BE(position) // negative for a deleted entry
      if (sizeBytes === 0) break
      if (sizeBytes > 0) keys.push(...readEntry(file.subarray(position + 4, position + 4 + sizeBytes)))
      position += 4 + Math.abs(sizeBytes)
    }
    return keys
  } catch (error) {
    if (!(error instanceof RangeError)) throw error
    return [] // the caller names the file
  }
}

function readEntry(entry: Buffer): ServiceKey[] {
  let position = 2
  const readBytes = () => {
    const start = position + 2
    position = start + entry.readUInt16BE(position)
    return entry.subarray(start, position)
  }
  const realm = String(readBytes())
  const name = Array.from({ length: entry.readUInt16BE() }, readBytes).join('/')
  position += 11 // the type of the name, the time, the version of the key, and its type
  const type = entry.readUInt16BE(position - 2)
  const bytes = readBytes()
  return ENCRYPTION_TYPES.get(type)?.keyBytes === bytes.length
    ? [{ principal: `${name}@${realm}`, key: new KerberosKey(type, bytes) }]
    : []
}
