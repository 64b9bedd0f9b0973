/** Makes the compiler check each `data-form` attribute against the registry. */
import type { FormName } from './form-names.ts'

declare module 'react' {
  interface HTMLAttributes<T> {
    'data-form'?: FormName
  }
}
