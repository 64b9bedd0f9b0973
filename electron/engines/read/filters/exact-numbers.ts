/** Puts the code of `exact/` into the sandbox of a JavaScript condition, which cannot receive objects (ADR 36). */
import { randomUUID } from 'node:crypto'
import { replaceBuiltIns, replaceJson } from './exact/built-ins.ts'
import { createNumbers } from './exact/numbers.ts'
import { createOperators } from './exact/operators.ts'

/** Returns an expression that replaces the built-in functions. Its value has the functions that rewritten code calls. */
export function createExactNumbersCode(): string {
  const [numbers, operators, builtIns, json] = [
    createNumbers,
    createOperators,
    replaceBuiltIns,
    replaceJson,
  ].map(String)
  return `((mark) => {
const numbers = (${numbers})(mark), operators = (${operators})(numbers);
(${builtIns})(numbers, operators);
(${json})(numbers, mark);
return operators
})('${randomUUID().slice(-12)}')`
}
