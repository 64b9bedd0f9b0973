/** Turns the binary forms of MySQL's decimals and times into the text that a query returns. */

const GROUP_DIGITS = 9
const pad = (value: number | bigint, length = 2) => String(value).padStart(length, '0')
const groupBytes = (digitCount: number) => Math.min(4, Math.ceil(digitCount / 2))

/** Returns the size of a decimal, and its reader. Digits are stored in groups of nine, counted from the point. */
export function packedDecimal(precision: number, scale: number) {
  const split = (digitCount: number) =>
    Array.from({ length: Math.ceil(digitCount / GROUP_DIGITS) }, (_, index) =>
      Math.min(GROUP_DIGITS, digitCount - index * GROUP_DIGITS),
    )
  const groups = [...split(precision - scale).reverse(), ...split(scale)]
  const format = (stored: Buffer) => {
    const isNegative = stored.readUInt8(0) < 0x80
    let digits = '0'
    let position = 0
    for (const digitCount of groups) {
      let group = 0
      for (const end = position + groupBytes(digitCount); position < end; position += 1)
        group =
          group * 256 + (stored.readUInt8(position) ^ (isNegative ? 0xff : 0) ^ (position === 0 ? 0x80 : 0))
      digits += pad(group, digitCount)
    }
    const text = scale === 0 ? digits : `${digits.slice(0, -scale)}.${digits.slice(-scale)}`
    return (isNegative ? '-' : '') + text.replace(/^0+(?=\d)/, '')
  }
  return { sizeBytes: groups.reduce((sum, digitCount) => sum + groupBytes(digitCount), 0), format }
}

/** Reads a big-endian TIME or DATETIME as MySQL's packed number, whose lowest 24 bits are microseconds. */
export function readPackedTime(bytes: Buffer, fractionBytes: number): bigint {
  const value = BigInt(`0x${bytes.toString('hex')}`) - (1n << BigInt(bytes.length * 8 - 1))
  const unit = 1n << BigInt(fractionBytes * 8)
  return (value / unit) * 2n ** 24n + (value % unit) * 100n ** BigInt(3 - fractionBytes)
}

/** Formats a packed TIME, with six fraction digits. */
export function formatPackedTime(packed: bigint): string {
  if (packed < 0n) return `-${formatPackedTime(-packed)}`
  const time = Number(packed >> 24n)
  return `${pad(time >> 12)}:${pad((time >> 6) & 63)}:${pad(time & 63)}.${pad(packed & 0xffffffn, 6)}`
}

/** Formats a packed DATETIME, with six fraction digits. */
export function formatPackedDateTime(packed: bigint): string {
  return `${formatPackedDate(Number(packed >> 41n), 13)} ${formatPackedTime(BigInt.asUintN(41, packed))}`
}

/** A DATE counts 16 months to the year, and a DATETIME 13. */
export function formatPackedDate(date: number, monthsPerYear: number): string {
  const months = date >> 5
  return `${pad(Math.floor(months / monthsPerYear), 4)}-${pad(months % monthsPerYear)}-${pad(date & 31)}`
}

/** Formats a TIMESTAMP in UTC. The value 0 stands for the zero date. */
export function formatTimestamp(seconds: number, micros: number): string {
  if (seconds + micros === 0) return '0000-00-00 00:00:00'
  return `${new Date(seconds * 1_000).toISOString().slice(0, 19).replace('T', ' ')}.${pad(micros, 6)}`
}
