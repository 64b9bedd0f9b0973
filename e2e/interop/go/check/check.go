// Package check contains functions that compare results, and the test records of all Go programs.
package check

import (
	"fmt"
	"os"
	"reflect"
)

// Failf prints the reason for the failure and exits. `npm run interop` shows this reason.
func Failf(format string, args ...any) {
	fmt.Printf("FAILED: "+format+"\n", args...)
	os.Exit(1)
}

// OK fails the test program if err is not nil.
func OK(what string, err error) {
	if err != nil {
		Failf("%s: %v", what, err)
	}
}

// Same fails the test program if the values differ.
func Same(what string, actual, expected any) {
	if !reflect.DeepEqual(actual, expected) {
		Failf("%s: expected %v, got %v", what, expected, actual)
	}
}

// Record is a record that a client sends and must receive unchanged. A nil key or value is a null key or value in Kafka.
type Record struct {
	Key, Value []byte
	Headers    map[string]string
}

// Records returns a long record, a record with headers, a record without a key, a tombstone and a record with an empty
// value.
func Records(codec string) []Record {
	long := make([]byte, 20_000)
	for i := range long {
		long[i] = byte('a' + i%7)
	}
	return []Record{
		{Key: []byte(codec), Value: long},
		{Key: []byte("headers"), Value: []byte("ü"), Headers: map[string]string{"codec": codec, "empty": ""}},
		{Key: nil, Value: []byte("no key")},
		{Key: []byte("tombstone"), Value: nil},
		{Key: []byte("empty"), Value: []byte{}},
	}
}

// SameRecords fails the test program if the records differ. A null value does not equal an empty value.
func SameRecords(what string, actual, expected []Record) {
	Same(what+": number of records", len(actual), len(expected))
	for i := range expected {
		name := fmt.Sprintf("%s: record %d", what, i)
		Same(name+" has a null key", actual[i].Key == nil, expected[i].Key == nil)
		Same(name+" has a null value", actual[i].Value == nil, expected[i].Value == nil)
		Same(name+" key", string(actual[i].Key), string(expected[i].Key))
		if string(actual[i].Value) != string(expected[i].Value) {
			Failf("%s has a different value", name)
		}
		Same(name+" headers", fmt.Sprint(actual[i].Headers), fmt.Sprint(expected[i].Headers))
	}
}
