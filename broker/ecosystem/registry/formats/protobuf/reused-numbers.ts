/** Finds the numbers of removed fields and enum values that a later version uses again. Confluent's registry accepts this. */
import protobuf from 'protobufjs'
import { type Incompatibility, RISK } from '../schema-format.ts'

type Versions = Readonly<Record<'older' | 'latest' | 'newer', readonly protobuf.ReflectionObject[]>>

/** Compares the messages and enums of three versions of a file, including the nested types. A number that `latest` uses is no change. */
export function findReusedNumbers({ older, latest, newer }: Versions, parentPath = '#'): Incompatibility[] {
  const [olderTypes, latestTypes] = [older, latest].map(
    (types) => new Map(types.map((type) => [type.name, type])),
  )
  return newer.flatMap((type) => {
    const [olderType, latestType] = [olderTypes?.get(type.name), latestTypes?.get(type.name)]
    if (!(olderType instanceof protobuf.Type || olderType instanceof protobuf.Enum)) return []
    const path = `${parentPath}/${type.name}`
    const [olderNames, latestNames] = [listNames(olderType), listNames(latestType)]
    const risks = [...listNames(type)].flatMap(([id, name]) => {
      const isReserved = olderType.reserved?.some(
        (range) => typeof range !== 'string' && (range[0] ?? 0) <= id && id <= (range[1] ?? 0),
      )
      const olderName = olderNames.get(id) ?? name
      if (latestNames.has(id) || (!isReserved && olderName === name)) return []
      const subject = `${type instanceof protobuf.Enum ? 'enum value' : 'field'} ${name}`
      const number = isReserved ? `reserved number ${id}` : `number ${id} of ${olderName}`
      const message = `The ${subject} reuses the ${number}, so old records can be misread.`
      return { type: RISK, path: `${path}/${id}`, message }
    })
    const nested = { older: listNested(olderType), latest: listNested(latestType), newer: listNested(type) }
    return [...risks, ...findReusedNumbers(nested, path)]
  })
}

function listNames(type: protobuf.ReflectionObject | undefined): Map<number, string> {
  if (type instanceof protobuf.Enum)
    return new Map(Object.entries(type.values).map(([name, id]) => [id, name]))
  return new Map(type instanceof protobuf.Type ? type.fieldsArray.map(({ id, name }) => [id, name]) : [])
}

function listNested(type: protobuf.ReflectionObject | undefined): readonly protobuf.ReflectionObject[] {
  return type instanceof protobuf.Type ? type.nestedArray : []
}
