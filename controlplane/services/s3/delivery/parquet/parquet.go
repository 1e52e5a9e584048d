// Package parquet writes small Apache Parquet files: one row group of optional columns, each with one gzipped page.
// The numbers of fields and enum values are those of the format's parquet.thrift.
package parquet

import (
	"bytes"
	"compress/gzip"
	"encoding/binary"
	"slices"
	"strconv"
)

// Type is the type of a column.
type Type int

// The supported types.
const (
	Int32  Type = 1
	Int64  Type = 2
	String Type = 6
)

const (
	magic = "PAR1"

	encodingPlain = 0
	encodingRLE   = 3
	codecGzip     = 2
	dataPage      = 0
	optional      = 1
	convertedUTF8 = 0
)

// Column collects the values of one column.
type Column struct {
	Name string
	Type Type

	rows    int
	present []byte // a bit for each row
	values  []byte
}

// Add appends a value. It appends null if text is empty, or is not a value of the column's type.
func (c *Column) Add(text string) {
	if c.rows%8 == 0 {
		c.present = append(c.present, 0)
	}
	if text != "" && c.appendValue(text) {
		c.present[c.rows/8] |= 1 << (c.rows % 8)
	}
	c.rows++
}

func (c *Column) appendValue(text string) bool {
	if c.Type == String {
		c.values = append(binary.LittleEndian.AppendUint32(c.values, uint32(len(text))), text...)
		return true
	}
	switch n, err := strconv.ParseInt(text, 10, 64); {
	case err != nil, c.Type == Int32 && n != int64(int32(n)):
		return false
	case c.Type == Int32:
		c.values = binary.LittleEndian.AppendUint32(c.values, uint32(n))
	default:
		c.values = binary.LittleEndian.AppendUint64(c.values, uint64(n))
	}
	return true
}

// page returns the column's page with its header, and its size without compression.
func (c *Column) page() (page []byte, plainSize int) {
	levels := append(binary.AppendUvarint(nil, uint64(len(c.present))<<1|1), c.present...) // one bit-packed run
	plain := slices.Concat(binary.LittleEndian.AppendUint32(nil, uint32(len(levels))), levels, c.values)
	var packed bytes.Buffer
	z := gzip.NewWriter(&packed)
	_, _ = z.Write(plain) // a buffer does not fail
	_ = z.Close()
	header := record(fields{
		1: i32(dataPage), 2: i32(len(plain)), 3: i32(packed.Len()),
		5: record(fields{1: i32(c.rows), 2: i32(encodingPlain), 3: i32(encodingRLE), 4: i32(encodingRLE)}),
	}).data
	return append(header, packed.Bytes()...), len(header) + len(plain)
}

// Encode returns a file. There must be a column, and all columns must have the same number of values.
func Encode(columns []Column) []byte {
	file, rows, total := []byte(magic), columns[0].rows, 0
	schema := []value{record(fields{4: str("schema"), 5: i32(len(columns))})}
	var chunks []value
	for _, c := range columns {
		element := fields{1: i32(int(c.Type)), 3: i32(optional), 4: str(c.Name)}
		if c.Type == String {
			element[6] = i32(convertedUTF8)
		}
		page, plainSize := c.page()
		metadata := record(fields{
			1: i32(int(c.Type)), 2: list(i32(encodingPlain), i32(encodingRLE)), 3: list(str(c.Name)), 4: i32(codecGzip),
			5: i64(rows), 6: i64(plainSize), 7: i64(len(page)), 9: i64(len(file)),
		})
		schema, chunks = append(schema, record(element)), append(chunks, record(fields{2: i64(0), 3: metadata}))
		file, total = append(file, page...), total+plainSize
	}
	group := record(fields{1: list(chunks...), 2: i64(total), 3: i64(rows)})
	footer := record(fields{1: i32(1), 2: list(schema...), 3: i64(rows), 4: list(group)}).data
	return append(binary.LittleEndian.AppendUint32(append(file, footer...), uint32(len(footer))), magic...)
}
