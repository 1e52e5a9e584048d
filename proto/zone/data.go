package zone

import (
	"cmp"
	"errors"
	"fmt"
	"strings"

	"github.com/miekg/dns"
)

// Pack converts a record's value from the format of zone files to the form that Set.Data has.
func Pack(recordType, value string) ([]byte, error) {
	parser := dns.NewZoneParser(strings.NewReader(". 0 IN "+recordType+" "+value), ".", "") // unlike dns.NewRR, it refuses $INCLUDE
	rr, ok := parser.Next()
	if !ok {
		return nil, fmt.Errorf("%s record: %w", recordType, cmp.Or(parser.Err(), errors.New("no value")))
	}
	wire := make([]byte, dns.Len(rr)+1)
	end, err := dns.PackRR(rr, wire, 0, nil, false)
	if err != nil {
		return nil, fmt.Errorf("%s record: %w", recordType, err)
	}
	const header = 11 // the root's name, the type, the class, the TTL and the length
	return wire[header:end:end], nil
}

// unpack appends a set's records under the name owner. It skips data that is not valid for the set's type.
func unpack(out []dns.RR, owner string, set *Set) []dns.RR {
	for _, data := range set.Data {
		header := dns.RR_Header{Name: owner, Rrtype: uint16(set.Type), Class: dns.ClassINET, Ttl: set.Ttl, Rdlength: uint16(len(data))}
		if rr, _, err := dns.UnpackRRWithHeader(header, data, 0); err == nil && len(data) > 0 {
			out = append(out, rr)
		}
	}
	return out
}
