// Package pasted reads keys and certificates that people paste, join or save with an editor.
package pasted

import (
	"encoding/base64"
	"encoding/pem"
	"fmt"
	"regexp"
	"strings"

	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
)

// invisible removes the byte order marks of joined files, and the special spaces that web pages and mail programs insert.
var invisible = strings.NewReplacer("\ufeff", "", "\u200b", "", "\u00a0", " ", "\r\n", "\n", "\r", "\n")

// Text converts UTF-8 or UTF-16, with or without a byte order mark, to UTF-8 with Unix line ends.
func Text(b []byte) string {
	var withoutMark transform.Transformer = transform.Nop
	switch { // the text begins with an ASCII character, which has one zero byte in UTF-16
	case len(b) < 2:
	case b[0] != 0 && b[1] == 0:
		withoutMark = unicode.UTF16(unicode.LittleEndian, unicode.IgnoreBOM).NewDecoder()
	case b[0] == 0 && b[1] != 0:
		withoutMark = unicode.UTF16(unicode.BigEndian, unicode.IgnoreBOM).NewDecoder()
	}
	if decoded, _, err := transform.Bytes(unicode.BOMOverride(withoutMark), b); err == nil {
		b = decoded
	}
	return invisible.Replace(string(b))
}

var (
	comment = regexp.MustCompile(`(?m)^[ \t]*#.*$`)
	marker  = regexp.MustCompile(`-----(BEGIN|END) ([A-Z0-9 ]{1,40})-----`)
	// notData matches a block's headers, white space, and line ends that are escaped as in JSON.
	notData = regexp.MustCompile(`(?m)^.*:.*$|\s|\\[rn]`)
)

// WithoutComments empties the lines that begin with #.
func WithoutComments(text string) string { return comment.ReplaceAllString(text, "") }

// PEM returns all PEM blocks in a file, without their headers. Blocks may be indented, on one line, or joined without a
// line end. Unlike pem.Decode, PEM returns an error for a damaged block instead of skipping it.
func PEM(b []byte) ([]*pem.Block, error) {
	text := WithoutComments(Text(b))
	var blocks []*pem.Block
	for at := marker.FindAllStringSubmatchIndex(text, -1); len(at) > 0; at = at[2:] {
		n, kind := len(blocks)+1, text[at[0][4]:at[0][5]]
		if text[at[0][2]:at[0][3]] != "BEGIN" {
			return nil, fmt.Errorf("PEM block %d has no -----BEGIN %s----- line", n, kind)
		}
		if end := "-----END " + kind + "-----"; len(at) < 2 || text[at[1][0]:at[1][1]] != end {
			return nil, fmt.Errorf("PEM block %d has no %s line", n, end)
		}
		der, err := base64.StdEncoding.DecodeString(notData.ReplaceAllString(text[at[0][1]:at[1][0]], ""))
		if err != nil {
			return nil, fmt.Errorf("PEM block %d is not valid base64", n)
		}
		blocks = append(blocks, &pem.Block{Type: kind, Bytes: der})
	}
	return blocks, nil
}
