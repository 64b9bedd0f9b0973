import { useHotkeys } from '@mantine/hooks'
import { useQueryClient } from '@tanstack/react-query'
import { Eye, EyeOff } from 'lucide-react'
import { useLayoutEffect, useRef } from 'react'
import { HAS_RECORDS, MASKING_SHORTCUT, useMasking, useMaskingKey } from '../../domain/use-masking.ts'
import { Badge } from '../../ui/badge.tsx'
import { IconButton } from '../../ui/button.tsx'

/** Turns masking on and off, and removes the cached records after each change. */
export function MaskingButton() {
  const { isMasking, toggle } = useMasking()
  const queries = useQueryClient()
  const key = useMaskingKey()
  const cachedKey = useRef(key)
  useLayoutEffect(() => {
    if (cachedKey.current !== key)
      void queries.resetQueries({ predicate: ({ meta }) => meta === HAS_RECORDS })
    cachedKey.current = key
  }, [key, queries])
  useHotkeys([[MASKING_SHORTCUT, toggle]], [], true)
  return (
    <>
      {isMasking && <Badge tone="accent">Masked</Badge>}
      <IconButton
        label="Mask sensitive data"
        shortcut={MASKING_SHORTCUT}
        icon={isMasking ? <EyeOff size={15} /> : <Eye size={15} />}
        aria-pressed={isMasking}
        onClick={toggle}
      />
    </>
  )
}
