package nameserver

import (
	"crypto/sha256"
	"fmt"
	"strings"

	"github.com/miekg/dns"

	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/proto/zone"
)

// ValidationRecord returns the CNAME record with which a zone lets an account get certificates for a domain name. As in ACM,
// it is the same for all of the account's certificates, and for a name and its wildcard.
//
// A CA asks for the TXT records of the record's name, and follows the CNAME. The target is in the same zone, and the listener
// answers for it while an order is open.
func ValidationRecord(account, domain string) (name, target string) {
	domain = strings.TrimPrefix(domain, "*.")
	sum := sha256.Sum256([]byte(account + " " + domain))
	return "_acme-challenge." + domain + ".", fmt.Sprintf("%s%x.%s.", zone.ChallengePrefix, sum[:12], domain)
}

// HasValidationRecord reports whether the DNS listener answers with an account's ValidationRecord.
func HasValidationRecord(r store.Reader, account, domain string) bool {
	name, target := ValidationRecord(account, domain)
	z := PublicZone(r, name)
	return z != nil && dns.CanonicalName(Open(r, z).Lookup(name, dns.TypeTXT).Next) == target
}

// challenges returns the TXT records of the open ACME challenges at a name, or nil.
func challenges(r store.Reader, name string) *zone.Set {
	var data [][]byte
	for c := range store.DNSChallengesByName.All(r, name) {
		data = append(data, append([]byte{byte(len(c.Value))}, c.Value...)) // a value is a digest of 43 characters
	}
	if data == nil {
		return nil
	}
	return &zone.Set{Name: name, Type: uint32(dns.TypeTXT), Ttl: 1, Data: data}
}
