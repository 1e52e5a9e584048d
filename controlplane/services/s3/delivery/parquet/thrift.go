package parquet

import (
	"encoding/binary"
)

// value is a value in Thrift's compact protocol.
type value struct {
	kind byte // 0 is an absent field
	data []byte
}

const (
	kindI32    = 5
	kindI64    = 6
	kindBinary = 8
	kindList   = 9
	kindStruct = 12
)

// fields are the fields of a struct by their numbers. Larger numbers could need another form of header.
type fields [16]value

func i32(n int) value { return value{kindI32, binary.AppendVarint(nil, int64(n))} }

func i64(n int) value { return value{kindI64, binary.AppendVarint(nil, int64(n))} }

func str(s string) value {
	return value{kindBinary, append(binary.AppendUvarint(nil, uint64(len(s))), s...)}
}

// list needs at least one item.
func list(items ...value) value {
	const long = 15 // the length follows the header
	data := []byte{byte(min(len(items), long))<<4 | items[0].kind}
	if len(items) >= long {
		data = binary.AppendUvarint(data, uint64(len(items)))
	}
	for _, item := range items {
		data = append(data, item.data...)
	}
	return value{kindList, data}
}

func record(all fields) value {
	var data []byte
	previous := 0
	for number, f := range all {
		if f.kind != 0 {
			data = append(append(data, byte(number-previous)<<4|f.kind), f.data...)
			previous = number
		}
	}
	return value{kindStruct, append(data, 0)}
}
