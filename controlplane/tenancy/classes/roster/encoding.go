package roster

import (
	"bytes"
	"errors"
	"fmt"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/htmlindex"
	"golang.org/x/text/encoding/ianaindex"
	"golang.org/x/text/encoding/unicode/utf32"
)

// otherFormats has the first bytes of the files that people choose by mistake.
var otherFormats = []struct{ prefix, name string }{
	{"PK\x03\x04", "a workbook (.xlsx, .ods or .numbers)"},
	{"\xd0\xcf\x11\xe0", "an Excel workbook (.xls)"},
	{"%PDF-", "a PDF document"},
	{`{\rtf`, "an RTF document"},
	{"<?xml", "an XML document"},
	{"<!DOCTYPE", "a web page"},
	{"<!doctype", "a web page"},
	{"<html", "a web page"},
	{`[[{"`, "a JSON document"},
	{`[{"`, "a JSON document"},
}

// byteOrderMarks lists UTF-32 first, because its little-endian mark begins like that of UTF-16.
var byteOrderMarks = []struct{ prefix, name string }{
	{"\xff\xfe\x00\x00", "utf-32le"}, {"\x00\x00\xfe\xff", "utf-32be"},
	{"\xef\xbb\xbf", "utf-8"}, {"\xff\xfe", "utf-16le"}, {"\xfe\xff", "utf-16be"},
}

// aliases has common names that neither browsers nor IANA define.
var aliases = map[string]string{
	"cp874": "windows-874", "cp932": "shift_jis", "cp936": "gbk", "cp949": "euc-kr", "cp950": "big5",
	"latin-1": "latin1", "macroman": "macintosh",
}

// lineEnds also removes the byte order marks of joined files, and the end-of-file character of DOS.
var lineEnds = strings.NewReplacer("\r\r\n", "\n", "\r\n", "\n", "\r", "\n", "\ufeff", "", "\x1a", "")

// decode converts a file to UTF-8 with Unix line ends. An empty name detects the encoding.
func (r *Roster) decode(data []byte, name string) (string, error) {
	for _, f := range otherFormats {
		if bytes.HasPrefix(data, []byte(f.prefix)) {
			return "", fmt.Errorf("the file is %s, not a CSV file; in your spreadsheet, choose Save As and then CSV UTF-8", f.name)
		}
	}
	if r.Encoding = strings.ToLower(strings.TrimSpace(name)); r.Encoding == "" || r.Encoding == "utf-16" {
		r.Encoding, r.Guessed = detectEncoding(data)
	}
	enc := encodingNamed(r.Encoding)
	if enc == nil {
		return "", fmt.Errorf("unknown encoding %q; use a name such as utf-8, windows-1251 or shift_jis", name)
	}
	decoded, err := enc.NewDecoder().Bytes(data)
	if err != nil {
		return "", fmt.Errorf("read the file as %s: %w", r.Encoding, err)
	}
	text := lineEnds.Replace(string(decoded))
	if strings.ContainsFunc(text, func(c rune) bool { return c < '\t' }) {
		return "", errors.New("the file is not text; save the roster as CSV UTF-8")
	}
	if before, _, found := strings.Cut(text, "\ufffd"); found {
		return "", fmt.Errorf("line %d has a character that is not valid %s; correct the line, or specify the file's encoding",
			strings.Count(before, "\n")+1, r.Encoding)
	}
	return text, nil
}

// encodingNamed returns nil for an unknown name.
func encodingNamed(name string) encoding.Encoding {
	switch {
	case name == "utf-32le":
		return utf32.UTF32(utf32.LittleEndian, utf32.IgnoreBOM)
	case name == "utf-32be":
		return utf32.UTF32(utf32.BigEndian, utf32.IgnoreBOM)
	case aliases[name] != "":
		name = aliases[name]
	}
	if enc, err := htmlindex.Get(name); err == nil {
		return enc
	}
	enc, _ := ianaindex.IANA.Encoding(name) // it has the code pages of DOS
	return enc
}

func detectEncoding(data []byte) (name string, guessed bool) {
	for _, mark := range byteOrderMarks {
		if bytes.HasPrefix(data, []byte(mark.prefix)) {
			return mark.name, false
		}
	}
	var zeros [2]int // at even and odd offsets: in UTF-16, every separator and line end has a zero byte
	for i, b := range data {
		if b == 0 {
			zeros[i%2]++
		}
	}
	switch {
	case zeros[1] > max(zeros[0], len(data)/50):
		return "utf-16le", false
	case zeros[0] > max(zeros[1], len(data)/50):
		return "utf-16be", false
	case utf8.Valid(data) || mostlyUTF8(data):
		return "utf-8", false
	}
	return guessCodePage(data), true
}

// mostlyUTF8 recognizes UTF-8 with a few damaged lines. A code page would garble all the other lines.
func mostlyUTF8(data []byte) bool {
	balance := 0
	for line := range bytes.Lines(data) {
		if !utf8.Valid(line) {
			balance--
		} else if utf8.RuneCount(line) < len(line) {
			balance++
		}
	}
	return balance >= 0
}
