import { expect, it } from 'vitest'
import { parsePrincipalMapping } from '../../../security/principal-mapping.ts'
import { limitNameRule } from './limit-name-rule.ts'

it('finds no user for a name on which a rule backtracks without end', () => {
  const mapPrincipal = limitNameRule(parsePrincipalMapping('RULE:^CN=((?:[a-z]+-?)+)$/$1/'))
  expect(mapPrincipal(`CN=${'a'.repeat(60)},O=Shop`)).toBeNull()
  expect(mapPrincipal('CN=order-service')).toBe('order-service')
})
