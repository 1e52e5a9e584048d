package route53

import (
	"errors"
	"fmt"
	"strconv"
	"strings"

	"github.com/miekg/dns"

	"github.com/micacloud/mica/internal/aws/apierr"
)

// Route 53 writes a special byte as a backslash and three octal digits. Zone files, and therefore the stored names and
// values, have decimal digits.

// The limits of RFC 1035, section 2.3.4.
const (
	maxLabel  = 63
	maxName   = 255
	maxString = 255
)

// Faults of names and values, with Route 53's codes.
var (
	errLabelEmpty  = errors.New("DomainLabelEmpty (Domain label is empty)")
	errLabelLong   = errors.New("DomainLabelTooLong (Domain label is too long)")
	errNameLong    = errors.New("DomainNameTooLong (Domain name is too long)")
	errCharacter   = errors.New("UnsupportedCharacter (Value contains unsupported characters)")
	errEscape      = errors.New(`InvalidEscapeSequence (A backslash must be followed by a character, or by an octal number from 000 to 377)`)
	errUnquoted    = errors.New("InvalidCharacterString (Value should be enclosed in quotation marks)")
	errStringLong  = errors.New("CharacterStringTooLong (Value is too long)")
	errIPv4Address = errors.New("ARRDATAIllegalIPv4Address (Value is not a valid IPv4 address)")
	errIPv6Address = errors.New("AAAARRDATAIllegalIPv6Address (Value is not a valid IPv6 address)")
)

// fatal describes the fault of a name or value as Route 53 does.
func fatal(fault error, text string) string {
	return fmt.Sprintf("FATAL problem: %v encountered with '%s'", fault, apierr.Clip(text))
}

// nextByte reads one byte of text, which may be escaped.
func nextByte(text string) (c byte, escaped bool, rest string, err error) {
	switch {
	case text[0] != '\\':
		return text[0], false, text[1:], nil
	case len(text) == 1:
		return 0, false, "", errEscape
	case text[1] < '0' || text[1] > '9':
		return text[1], true, text[2:], nil
	}
	n, err := strconv.ParseUint(text[1:min(4, len(text))], 8, 8)
	if err != nil || len(text) < 4 {
		return 0, false, "", errEscape
	}
	return byte(n), true, text[4:], nil
}

// parseName returns the canonical form of a name that a client wrote. The final dot is optional.
func parseName(text string) (string, error) {
	if text == "." {
		return text, nil
	}
	packed, start := []byte{0}, 0 // start is the position of the current label's length
	for rest := text; rest != ""; {
		c, escaped, after, err := nextByte(rest)
		rest = after
		switch {
		case err != nil:
			return "", err
		case !escaped && (c <= ' ' || c > '~'):
			return "", errCharacter
		case !escaped && c == '.' && packed[start] == 0:
			return "", errLabelEmpty
		case !escaped && c == '.':
			packed, start = append(packed, 0), len(packed)
			continue
		case packed[start] == maxLabel:
			return "", errLabelLong
		case 'A' <= c && c <= 'Z':
			c += 'a' - 'A'
		}
		packed = append(packed, c)
		packed[start]++
	}
	if packed[start] != 0 {
		packed = append(packed, 0)
	}
	switch {
	case len(packed) == 1:
		return "", errLabelEmpty
	case len(packed) > maxName:
		return "", errNameLong
	}
	name, _, err := dns.UnpackDomainName(packed, 0)
	return name, err
}

// showName returns a canonical name as Route 53 writes it: "\052.example.com." for "*.example.com.".
func showName(name string) string {
	var packed [maxName + 1]byte
	if _, err := dns.PackDomainName(name, packed[:], 0, nil, false); err != nil || name == "." {
		return name
	}
	var b []byte
	for rest := packed[:]; rest[0] != 0; rest = rest[1+rest[0]:] {
		for _, c := range rest[1 : 1+rest[0]] {
			if ('a' <= c && c <= 'z') || ('0' <= c && c <= '9') || c == '-' || c == '_' {
				b = append(b, c)
			} else {
				b = fmt.Appendf(b, `\%03o`, c)
			}
		}
		b = append(b, '.')
	}
	return string(b)
}

func isWildcard(name string) bool { return strings.HasPrefix(name, "*.") }

// SameName reports whether two texts are spellings of one valid domain name.
func SameName(a, b string) bool {
	x, errA := parseName(a)
	y, errB := parseName(b)
	return errA == nil && errB == nil && x == y
}
