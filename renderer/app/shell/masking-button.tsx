import { useHotkeys } from '@mantine/hooks'
import { useQueryClient } from '@tanstack/react-query'
import { Eye, EyeOff } from 'lucide-react'
import { useLayoutEffect, useRef } from 'react'
import {
  HAS_RECORDS_META,
  MASKING_SHORTCUT,
  useMasking,
  useMaskingKey,
} from '../../domain/records/use-masking.ts'
import { Badge } from '../../ui/badge.tsx'
import { IconButton } from '../../ui/button.tsx'

/**
 * Turns the masking of sensitive data on and off. Clears the cached Kafka records whenever the masking settings change.
 */
export function MaskingButton() {
  const { isMasking, toggle } = useMasking()
  const queryClient = useQueryClient()
  const maskingKey = useMaskingKey()
  const previousMaskingKey = useRef(maskingKey)
  useLayoutEffect(() => {
    if (previousMaskingKey.current !== maskingKey)
      void queryClient.resetQueries({ predicate: ({ meta }) => meta === HAS_RECORDS_META })
    previousMaskingKey.current = maskingKey
  }, [maskingKey, queryClient])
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
