import { flushSync } from 'react-dom'

const FIELDS = ':is(input:not([type]), input[type="text"], input[type="password"], textarea):enabled'

/**
 * Makes a choice that can reveal a field, and moves the focus to that field. In an element with `data-choice`, any new
 * field gets the focus. In a dialog or an element with `data-fields`, only an empty text field does. Elsewhere, a choice
 * switches a view, and the focus stays.
 */
export function revealField(origin: Element | null, choose: () => void): void {
  const scope = origin?.closest('[data-choice], [data-fields], .dialog-body')
  if (!scope) return choose()
  const listFields = () => [...scope.querySelectorAll<HTMLInputElement | HTMLTextAreaElement>(FIELDS)]
  const earlierFields = new Set(listFields())
  flushSync(choose)
  const field = listFields().find(
    (each) =>
      !earlierFields.has(each) &&
      each.checkVisibility() &&
      (scope.hasAttribute('data-choice') ||
        (each.value === '' && !each.readOnly && each.role !== 'combobox')),
  )
  field?.focus()
  if (field?.readOnly === false) field.select()
}
