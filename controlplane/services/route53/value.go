package route53

import (
	"fmt"
	"net/netip"
	"strings"

	"github.com/miekg/dns"
)

// fieldCounts are the numbers of fields in the types' values. TXT, SPF, HTTPS and SVCB have no fixed number.
var fieldCounts = map[string]int{
	"A": 1, "AAAA": 1, "CNAME": 1, "NS": 1, "PTR": 1, "MX": 2, "CAA": 3, "SSHFP": 3, "SRV": 4, "DS": 4, "TLSA": 4, "NAPTR": 6, "SOA": 7,
}

var numberWords = []string{"Zero", "One", "Two", "Three", "Four", "Five", "Six", "Seven"}

// parseValue converts a record's value from Route 53's format to that of a zone file. It also returns the record's length in
// a message.
func parseValue(recordType, text string) (value string, length int, err error) {
	split := splitFields
	if recordType == "TXT" || recordType == "SPF" {
		split = splitStrings
	}
	fields, err := split(text)
	if err == nil {
		err = checkFields(recordType, fields)
	}
	if err != nil {
		return "", 0, err
	}
	// The record goes through a packet and back, so that only what a name server can send is stored.
	rr, err := readRecord(recordType, strings.Join(fields, " "))
	if err == nil {
		value = dataOf(rr)
		_, err = readRecord(recordType, value)
	}
	if err != nil {
		return "", 0, fmt.Errorf("%sRRDATAIllegalValue (Value is not a valid %[1]s record)", recordType)
	}
	return value, dns.Len(rr), nil
}

// dataOf returns a record's data in the format of a zone file.
func dataOf(rr dns.RR) string { return strings.TrimPrefix(rr.String(), rr.Header().String()) }

func readRecord(recordType, value string) (dns.RR, error) {
	rr, err := dns.NewRR(". 0 IN " + recordType + " " + value)
	if err != nil {
		return nil, err
	}
	packed := make([]byte, dns.Len(rr)+1)
	n, err := dns.PackRR(rr, packed, 0, nil, false)
	if err != nil {
		return nil, err
	}
	rr, _, err = dns.UnpackRR(packed[:n], 0)
	return rr, err
}

func checkFields(recordType string, fields []string) error {
	address, _ := netip.ParseAddr(strings.Join(fields, " "))
	want, fixed := fieldCounts[recordType]
	switch {
	case recordType == "A" && !address.Is4():
		return errIPv4Address
	case recordType == "AAAA" && (!address.Is6() || address.Zone() != ""):
		return errIPv6Address
	case fixed && len(fields) != want:
		return fmt.Errorf("%sRRDATANot%sFields (%[1]s record doesn't have %[3]d fields)", recordType, numberWords[want], want)
	case (recordType == "HTTPS" || recordType == "SVCB") && len(fields) < 2:
		return fmt.Errorf("%sRRDATATooFewFields (%[1]s record must have a priority and a target name)", recordType)
	case recordType == "CAA" && !strings.HasPrefix(fields[2], `"`):
		return errUnquoted
	}
	return nil
}

// appendByte appends a byte so that a zone file's parser takes it literally.
func appendByte(b []byte, c byte, escaped bool) []byte {
	if escaped || c < ' ' || c > '~' || strings.IndexByte(";()@", c) >= 0 {
		return fmt.Appendf(b, `\%03d`, c)
	}
	return append(b, c)
}

// splitFields splits a value at the spaces outside quotes, and converts its escapes.
func splitFields(text string) (fields []string, err error) {
	var field []byte
	quoted := false
	for rest := text; rest != ""; {
		c, escaped, after, err := nextByte(rest)
		rest = after
		switch {
		case err != nil:
			return nil, err
		case escaped || (quoted && c != '"'):
		case c == '"':
			quoted = !quoted
		case c == ' ' || c == '\t':
			if field != nil {
				fields, field = append(fields, string(field)), nil
			}
			continue
		case c < ' ' || c > '~':
			return nil, errCharacter
		}
		field = appendByte(field, c, escaped)
	}
	if quoted {
		return nil, errUnquoted
	}
	if field != nil {
		fields = append(fields, string(field))
	}
	return fields, nil
}

// splitStrings returns the quoted strings of a TXT value. Terraform writes them without spaces in between.
func splitStrings(text string) (fields []string, err error) {
	for rest := strings.TrimLeft(text, " \t"); rest != "" || fields == nil; rest = strings.TrimLeft(rest, " \t") {
		var field string
		if field, rest, err = cutString(rest); err != nil {
			return nil, err
		}
		fields = append(fields, field)
	}
	return fields, nil
}

// cutString reads the quoted string at the start of text.
func cutString(text string) (field, rest string, err error) {
	rest, opened := strings.CutPrefix(text, `"`)
	b := []byte{'"'}
	for length := 0; opened && rest != ""; length++ {
		c, escaped, after, err := nextByte(rest)
		rest = after
		switch {
		case err != nil:
			return "", "", err
		case c == '"' && !escaped:
			return string(append(b, c)), rest, nil
		case length == maxString:
			return "", "", errStringLong
		}
		b = appendByte(b, c, escaped)
	}
	return "", "", errUnquoted
}
