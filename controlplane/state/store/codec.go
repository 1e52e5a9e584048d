package store

import (
	"bytes"

	"github.com/fxamacker/cbor/v2"
)

// The structures that wrap rows in the log and in snapshots are also encoded as core deterministic CBOR, so that each
// value has exactly one encoding. The encoding of rows is in rowcodec.go.
var (
	encMode = must(func() (cbor.UserBufferEncMode, error) {
		o := cbor.CoreDetEncOptions()
		o.Time = cbor.TimeRFC3339NanoUTC
		return o.UserBufferEncMode()
	}())
	// strict decodes data of the current schema, which cannot have unknown fields.
	strict = must(decOptions(cbor.ExtraDecErrorUnknownField).DecMode())
	// lenient decodes data of older schemas, which may have fields that were removed since.
	lenient = must(decOptions(cbor.ExtraDecErrorNone).DecMode())
)

func decOptions(extra cbor.ExtraDecErrorCond) cbor.DecOptions {
	return cbor.DecOptions{
		DupMapKey:         cbor.DupMapKeyQuiet,
		FieldNameMatching: cbor.FieldNameMatchingCaseSensitive,
		ExtraReturnErrors: extra,
	}
}

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// encodeTo appends the encoding of v. On failure, buf is left unchanged.
func encodeTo(buf *bytes.Buffer, v any) error {
	mark := buf.Len()
	if err := encMode.MarshalToBuffer(v, buf); err != nil {
		buf.Truncate(mark)
		return err
	}
	return nil
}

// decoder returns the decoding mode for data that was written with a schema.
func decoder(schema int) cbor.DecMode {
	if schema < Schema {
		return lenient
	}
	return strict
}
