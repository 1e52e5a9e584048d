// Package document writes responses as documents: JSON, or CBOR with the same names. The generated encoders for those
// protocols use it, as the XML encoders use package xmlenc.
package document

import (
	"encoding/base64"
	"encoding/json"
	"math"
	"strconv"
	"time"
)

// Appender is a generated response structure. AppendDocument writes all of it, as one value.
type Appender interface {
	AppendDocument(w *Writer)
}

// Writer appends one value after the other to a document. In a map each value comes after
// its Name.
type Writer struct {
	b    []byte
	cbor bool
}

// JSON appends a structure to b.
func JSON(b []byte, v Appender) []byte {
	w := Writer{b: b}
	v.AppendDocument(&w)
	return w.b
}

// CBOR appends a structure to b.
func CBOR(b []byte, v Appender) []byte {
	w := Writer{b: b, cbor: true}
	v.AppendDocument(&w)
	return w.b
}

// The initial bytes of CBOR's data items (RFC 8949, section 3). Maps and lists have indefinite length, and end with a
// break.
const (
	cborUint     = 0 << 5
	cborNegative = 1 << 5
	cborBytes    = 2 << 5
	cborText     = 3 << 5
	cborList     = 4<<5 | 31
	cborMap      = 5<<5 | 31
	cborTime     = 6<<5 | 1 // seconds since 1970
	cborFalse    = 7<<5 | 20
	cborDouble   = 7<<5 | 27
	cborEnd      = 7<<5 | 31
)

// head appends the beginning of a CBOR item with its number.
func (w *Writer) head(major byte, n uint64) {
	switch {
	case n < 24:
		w.b = append(w.b, major|byte(n))
	case n <= math.MaxUint8:
		w.b = append(w.b, major|24, byte(n))
	case n <= math.MaxUint16:
		w.b = append(w.b, major|25, byte(n>>8), byte(n))
	case n <= math.MaxUint32:
		w.b = append(w.b, major|26, byte(n>>24), byte(n>>16), byte(n>>8), byte(n))
	default:
		w.b = append(w.b, major|27, byte(n>>56), byte(n>>48), byte(n>>40), byte(n>>32), byte(n>>24), byte(n>>16), byte(n>>8), byte(n))
	}
}

// next appends the comma that JSON has between values.
func (w *Writer) next() {
	if w.cbor || len(w.b) == 0 {
		return
	}
	switch w.b[len(w.b)-1] {
	case '{', '[', ':':
	default:
		w.b = append(w.b, ',')
	}
}

func (w *Writer) open(cbor, json byte) {
	w.next()
	if w.cbor {
		json = cbor
	}
	w.b = append(w.b, json)
}

func (w *Writer) close(json byte) {
	if w.cbor {
		json = cborEnd
	}
	w.b = append(w.b, json)
}

// Map begins a map.
func (w *Writer) Map() { w.open(cborMap, '{') }

// EndMap ends it.
func (w *Writer) EndMap() { w.close('}') }

// List begins a list.
func (w *Writer) List() { w.open(cborList, '[') }

// EndList ends it.
func (w *Writer) EndList() { w.close(']') }

// Name begins an entry of a map.
func (w *Writer) Name(name string) {
	w.String(name)
	if !w.cbor {
		w.b = append(w.b, ':')
	}
}

// String writes text.
func (w *Writer) String(s string) {
	w.next()
	if w.cbor {
		w.head(cborText, uint64(len(s)))
		w.b = append(w.b, s...)
		return
	}
	for i := range len(s) {
		if c := s[i]; c < ' ' || c > '~' || c == '"' || c == '\\' {
			text, _ := json.Marshal(s) // a string always encodes
			w.b = append(w.b, text...)
			return
		}
	}
	w.b = append(append(append(w.b, '"'), s...), '"')
}

// Int writes an integer.
func (w *Writer) Int(i int64) {
	w.next()
	switch {
	case !w.cbor:
		w.b = strconv.AppendInt(w.b, i, 10)
	case i < 0:
		w.head(cborNegative, uint64(-1-i))
	default:
		w.head(cborUint, uint64(i))
	}
}

// Float writes a number. JSON cannot represent infinity or NaN, so it gets them as strings.
func (w *Writer) Float(f float64) {
	if !w.cbor && (math.IsInf(f, 0) || math.IsNaN(f)) {
		w.String(map[bool]string{true: "NaN", false: map[bool]string{true: "Infinity", false: "-Infinity"}[f > 0]}[f != f])
		return
	}
	w.next()
	if !w.cbor {
		w.b = strconv.AppendFloat(w.b, f, 'g', -1, 64)
		return
	}
	n := math.Float64bits(f)
	w.b = append(w.b, cborDouble, byte(n>>56), byte(n>>48), byte(n>>40), byte(n>>32), byte(n>>24), byte(n>>16), byte(n>>8), byte(n))
}

// Bool writes true or false.
func (w *Writer) Bool(v bool) {
	w.next()
	switch {
	case !w.cbor:
		w.b = strconv.AppendBool(w.b, v)
	case v:
		w.b = append(w.b, cborFalse+1)
	default:
		w.b = append(w.b, cborFalse)
	}
}

// Time writes seconds since 1970, with milliseconds if there are any.
func (w *Writer) Time(t time.Time) {
	w.next()
	ms := t.UnixMilli()
	if !w.cbor {
		w.b = strconv.AppendFloat(w.b, float64(ms)/1000, 'f', -1, 64)
		return
	}
	w.b = append(w.b, cborTime)
	if ms%1000 == 0 {
		w.Int(ms / 1000)
		return
	}
	w.Float(float64(ms) / 1000)
}

// ISOTime writes a time as text, which the models of a few services ask for.
func (w *Writer) ISOTime(t time.Time) { w.String(t.UTC().Format("2006-01-02T15:04:05.999Z")) }

// Blob writes bytes.
func (w *Writer) Blob(v []byte) {
	w.next()
	if w.cbor {
		w.head(cborBytes, uint64(len(v)))
		w.b = append(w.b, v...)
		return
	}
	w.b = append(base64.StdEncoding.AppendEncode(append(w.b, '"'), v), '"')
}
