package userdoc

import (
	"bytes"
	"encoding/xml"
	"fmt"
	"io"
	"regexp"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding/charmap"
)

var (
	xmlEncoding  = regexp.MustCompile(`^\s*<\?xml[^>]*\sencoding\s*=\s*["']([^"']+)`)
	encodingName = strings.NewReplacer(" ", "", "-", "", "_", "", "latin1", "iso88591", "cp125", "windows125")
)

// XMLText converts an XML file to UTF-8. It knows UTF-16, and the encodings of one byte that a declaration names. Any other
// byte becomes U+FFFD, so that a description in an unknown encoding does not make the file unusable.
func XMLText(file []byte) []byte {
	text := []byte(Text(file))
	if utf8.Valid(text) { // editors convert a file without changing its declaration
		return text
	}

	if m := xmlEncoding.FindSubmatch(text); m != nil {
		declared := encodingName.Replace(strings.ToLower(string(m[1])))
		for _, known := range charmap.All {
			if encodingName.Replace(strings.ToLower(fmt.Sprint(known))) != declared {
				continue
			}
			if converted, err := known.NewDecoder().Bytes(text); err == nil {
				return converted
			}
		}
	}
	return bytes.ToValidUTF8(text, []byte(string(utf8.RuneError)))
}

// NewXMLDecoder returns a decoder for the result of XMLText.
func NewXMLDecoder(text []byte) *xml.Decoder {
	d := xml.NewDecoder(bytes.NewReader(text))
	d.CharsetReader = func(_ string, converted io.Reader) (io.Reader, error) { return converted, nil }
	return d
}

// CheckXMLEnd returns an error if another document follows the one that a decoder has read.
func CheckXMLEnd(d *xml.Decoder) error {
	for {
		token, err := d.Token()
		if err != nil {
			return nil // some tools pad the file with zero bytes
		}
		if _, isElement := token.(xml.StartElement); isElement {
			line, _ := d.InputPos()
			return &Error{Line: line, Cause: "a second XML document begins here; use one file for each document"}
		}
	}
}
