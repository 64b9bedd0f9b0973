/** Finds reserved numbers that a later version uses again. Confluent's registry accepts this, so it is only a warning. */
import protobuf from 'protobufjs'
import { type Incompatibility, RISK } from '../schema-format.ts'

/** Compares the messages and enums of two versions of a file, including the nested types. */
export function findReusedNumbers(
  older: readonly protobuf.ReflectionObject[],
  newer: readonly protobuf.ReflectionObject[],
  parentPath = '#',
): Incompatibility[] {
  const olderTypes = new Map(older.map((type) => [type.name, type]))
  return newer.flatMap((type) => {
    const olderType = olderTypes.get(type.name)
    if (!(olderType instanceof protobuf.Type || olderType instanceof protobuf.Enum)) return []
    const path = `${parentPath}/${type.name}`
    const check = (subject: string, id: number) =>
      olderType.reserved?.some(
        (range) => typeof range !== 'string' && (range[0] ?? 0) <= id && id <= (range[1] ?? 0),
      )
        ? {
            type: RISK,
            path: `${path}/${id}`,
            message: `The ${subject} reuses the reserved number ${id}, so old records can be misread.`,
          }
        : []
    if (type instanceof protobuf.Enum)
      return Object.entries(type.values).flatMap(([name, id]) => check(`enum value ${name}`, id))
    if (!(type instanceof protobuf.Type && olderType instanceof protobuf.Type)) return []
    return [
      ...type.fieldsArray.flatMap(({ name, id }) => check(`field ${name}`, id)),
      ...findReusedNumbers(olderType.nestedArray, type.nestedArray, path),
    ]
  })
}
