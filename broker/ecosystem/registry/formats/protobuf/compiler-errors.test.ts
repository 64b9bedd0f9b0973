/** The verdicts are those of protoc 35.1. */
import { expect, it } from 'vitest'
import { InvalidSchemaError } from '../../../../data/serde/schema-source.ts'
import { protobufFormat } from './protobuf-format.ts'

const PROTO3 = 'syntax = "proto3";'
const PROTO2 = 'syntax = "proto2";'
const IMPORTS = [
  { name: 'b.proto', text: `${PROTO3} message B {}` },
  { name: 'a.proto', text: `${PROTO3} import "b.proto"; message A { B b = 1; }` },
  { name: 'p.proto', text: `${PROTO3} import public "b.proto";` },
]

const REFUSED = [
  `${PROTO3} enum E { X = 1; }`,
  `${PROTO3} enum E {}`,
  `${PROTO3} enum E { UNKNOWN = 0; } enum F { UNKNOWN = 0; }`,
  `${PROTO3} message M { enum E { x = 0; } int32 x = 1; }`,
  `${PROTO3} enum E { X = 0; Y = 0; }`,
  `${PROTO3} enum E { option allow_alias = true; X = 0; }`,
  `${PROTO3} enum Size { SIZE_BIG = 0; BIG = 1; }`,
  `${PROTO3} enum E { X = 0; Y = 1; reserved 1; }`,
  `${PROTO3} message M { int32 x = 19000; }`,
  `${PROTO3} message M { int32 x = 1; reserved 1; }`,
  `${PROTO3} message M { int32 x = 1; reserved "x"; }`,
  `${PROTO3} message M { int32 x = 1; int32 y = 1; }`,
  `${PROTO3} message M { int32 order_id = 1; int32 orderId = 2; }`,
  `${PROTO3} message M { int32 x = 1; int32 y = 2 [json_name = "x"]; }`,
  `${PROTO3} message M { int32 x = 1 [default = 2]; }`,
  `${PROTO3} message M { required int32 x = 1; }`,
  `${PROTO3} message M { repeated string x = 1 [packed = true]; }`,
  `${PROTO3} message M { int32 x = 1 [packed = true]; }`,
  `${PROTO3} message M { oneof o {} }`,
  `${PROTO3} message M { oneof o { repeated int32 x = 1; } }`,
  `${PROTO3} message M { map<float, int32> x = 1; }`,
  `${PROTO3} message M { extensions 5 to 9; }`,
  `${PROTO3} message M { int32 x = 1 }`,
  `${PROTO3} message M { int32 x = 1 [deprecatd = true]; }`,
  `${PROTO3} import "a.proto"; message M { B b = 1; }`,
  `${PROTO3} import "b.proto"; import "b.proto";`,
  `${PROTO3} message M { message N {} } message O { N n = 1; }`,
  `${PROTO3} package shop; message M { google.protobuf.Timestamp at = 1; }`,
  `${PROTO3} import "google/protobuf/timestamp.proto"; message M { Timestamp at = 1; }`,
  `${PROTO2} message M { int32 x = 1; }`,
]

const ACCEPTED = [
  `${PROTO2} enum E { X = 1; } message M { optional E e = 1 [default = X]; extensions 5 to 9; }`,
  `${PROTO2} message M { optional int32 order_id = 1; optional int32 orderId = 2; }`,
  `${PROTO3} enum E { option allow_alias = true; X = 0; Y = 0; }`,
  `${PROTO3} enum Size { SIZE = 0; SIZE_BIG = 1; SIZE_1_0 = 2; SIZE_A_B = 3; SIZE_AB = 4; }`,
  `${PROTO3} message M { enum E { UNKNOWN = 0; } } enum E { UNKNOWN = 0; }`,
  `${PROTO3} message M { optional int32 x = 18999; repeated int32 y = 20000 [packed = true]; reserved 2 to 9; }`,
  `${PROTO3} import "a.proto"; message M { A a = 1; map<string, A> all = 2; }`,
  `${PROTO3} import "p.proto"; message M { B b = 1; }`,
  `${PROTO3} package a.b; message M { message N {} } message O { M.N n = 1; b.M m = 2; .a.b.O o = 3 [deprecated = true]; }`,
  `${PROTO3} import "google/protobuf/timestamp.proto"; message M { google.protobuf.Timestamp at = 1; }`,
]

function isRefused(text: string): boolean {
  try {
    return protobufFormat.parse(text, IMPORTS).compilerErrors?.length !== 0
  } catch (error) {
    if (error instanceof InvalidSchemaError) return true
    throw error
  }
}

it('refuses what protoc refuses', () => expect(REFUSED.filter((text) => !isRefused(text))).toEqual([]))

it('accepts what protoc accepts', () => expect(ACCEPTED.filter(isRefused)).toEqual([]))
