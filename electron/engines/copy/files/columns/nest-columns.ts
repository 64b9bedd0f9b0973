/** Turns columns such as `gross.amount` into the nested fields of a schema whose names cannot contain a dot. */
import { ValueView } from '#broker/data'

interface Column {
  readonly path: readonly string[]
  readonly json: string
}

/** `mayBeNull` says whether the field at a path is null if all its columns are empty. */
export function nestColumns(text: string, mayBeNull: (path: readonly string[]) => boolean): string {
  const { type, children } = ValueView.open(text)
  if (type !== 'object' || !children.some(({ name }) => NESTED_NAME.test(name))) return text
  const columns = children.map(({ name, source }) => ({
    path: NESTED_NAME.test(name) ? name.split('.') : [name],
    json: source,
  }))
  const write = (group: readonly Column[], depth: number): string => {
    const fields = [...Map.groupBy(group, ({ path }) => path[depth] ?? '')].flatMap(([name, members]) => {
      // If a row also has the whole field, the schema refuses the columns with a dot by their names.
      if (members.some(({ path }) => path.length === depth + 1))
        return members.map(({ path, json }) => `${JSON.stringify(path.slice(depth).join('.'))}:${json}`)
      const isEmpty = members.every(({ json }) => json === 'null')
      const isNull = isEmpty && mayBeNull(members[0]?.path.slice(0, depth + 1) ?? [])
      return `${JSON.stringify(name)}:${isNull ? 'null' : write(members, depth + 1)}`
    })
    return `{${fields.join()}}`
  }
  return write(columns, 0)
}

const NESTED_NAME = /^\w+(?:\.\w+){1,32}$/
