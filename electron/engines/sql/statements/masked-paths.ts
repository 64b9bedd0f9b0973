/** Says which masked fields a statement has read, so that only a result that masking can have changed gets a caveat. */

import { MASK, PLACEHOLDER_TAG_LENGTH, showsMask, ValueView } from '#broker/data'
import type { Shape } from '#broker/data/serde'
import type { ReadPaths } from '../topics/topic-content.ts'

/** A deeper field counts as its parent. */
const MAX_PATH_NAMES = 8

/** Returns the paths of the masked fields in a value. For a masked name, it returns the path of its object. */
export function listMaskedPaths(text: string): (readonly string[])[] {
  const visit = (value: ValueView, path: readonly string[], depth: number): (readonly string[])[] => {
    if (!showsMask(value.source)) return []
    const { type, children } = value
    if (children.length === 0 || depth >= MAX_PATH_NAMES || children.some(({ name }) => showsMask(name)))
      return [path]
    return children.flatMap((child) =>
      visit(child, type === 'array' ? path : [...path, child.name], depth + 1),
    )
  }
  const root = ValueView.open(text)
  const fields = root.type === 'object' ? root.children : []
  return fields.flatMap((field) => (showsMask(field.name) ? [[field.name]] : visit(field, [field.name], 1)))
}

const HIDDEN_FIELD = new RegExp(
  String.raw`"([^"\\]{1,200})\\{0,15}"\s{0,9}:\s{0,9}\\{0,15}"${MASK}[\w-]{0,${PLACEHOLDER_TAG_LENGTH}}\\{0,15}"`,
  'g',
)

/** Returns the names of the fields whose whole value is a placeholder. */
export function listHiddenNames(text: string): string[] {
  return [...text.matchAll(HIDDEN_FIELD)].map(([, name = '']) => name)
}

/**
 * True if a path of the statement leads to the masked field, to a struct around it, or into it. Such a path can start with an alias,
 * and can leave out wrappers, so only a parent that the table really has tells two fields with one name apart.
 */
export function readsMaskedPath(maskedPath: readonly string[], paths: ReadPaths, shape: Shape): boolean {
  const masked = maskedPath.flatMap((name) => [foldName(name), ...name.split('.').map(foldName)])
  const maskedName = foldName(maskedPath.at(-1)?.split('.').at(-1) ?? '')
  return paths.some((path) => {
    const names = path.map(foldName)
    return names.some((name, index) => {
      const isEnd =
        index === names.length - 1 || name === maskedName || name === foldName(maskedPath.at(-1) ?? '')
      const parent = names[index - 1]
      const isOtherField = parent !== undefined && !masked.includes(parent) && hasChild(shape, parent, name)
      return masked.includes(name) && isEnd && !isOtherField
    })
  })
}

function hasChild(shape: Shape, parent: string, name: string): boolean {
  return [...shape.fields, ...(shape.items === null ? [] : [shape.items])].some(
    (field) =>
      (foldName(field.name) === parent && field.fields.some((child) => foldName(child.name) === name)) ||
      hasChild(field, parent, name),
  )
}

/** A statement can name Protobuf's `routeId` as `route_id`. */
export function foldName(name: string): string {
  return name.replaceAll(/(?!^)_/g, '').toLowerCase()
}
