package route53

import (
	"strings"
	"testing"

	"github.com/miekg/dns"
)

func TestNames(t *testing.T) {
	long := strings.Repeat("a", 63) + "."
	for _, c := range []struct{ text, stored, shown string }{
		{"WWW.Example.org", "www.example.org.", "www.example.org."},
		{"*.a.", "*.a.", `\052.a.`},
		{`\052.a`, "*.a.", `\052.a.`},
		{`\101\056b\040\344@.a`, `a\.b\ \228\@.a.`, `a\056b\040\344\100.a.`},
		{"0/26.2.in-addr.arpa", "0/26.2.in-addr.arpa.", `0\05726.2.in-addr.arpa.`},
		{long + long + long + long[2:], long + long + long + long[2:], long + long + long + long[2:]},
	} {
		if got, err := parseName(c.text); got != c.stored || err != nil || showName(got) != c.shown {
			t.Errorf("%s: stored as %s and shown as %s, %v", c.text, got, showName(got), err)
		}
	}
	for text, want := range map[string]error{
		"": errLabelEmpty, "a..b": errLabelEmpty, ".a": errLabelEmpty, "a" + long: errLabelLong, long + long + long + long[1:]: errNameLong,
		"a b": errCharacter, "bücher.de": errCharacter, `a\`: errEscape, `a\400`: errEscape, `a\09`: errEscape, `a\01`: errEscape,
	} {
		if _, err := parseName(text); err != want {
			t.Errorf("%q: got %v, want %v", text, err, want)
		}
	}
}

var validValues = []struct{ recordType, text, stored string }{
	{"A", " 198.51.100.1 ", "198.51.100.1"},
	{"AAAA", "2001:0DB8:0::1", "2001:db8::1"},
	{"CNAME", "web.example.org", "web.example.org."},
	{"CNAME", `\052.a;b`, `*.a\;b.`},
	{"NS", "ns1.example.org.", "ns1.example.org."},
	{"PTR", "db.corp", "db.corp."},
	{"MX", "10  mail.example.org", "10 mail.example.org."},
	{"MX", "0 .", "0 ."},
	{"SRV", "1 10 5269 xmpp.example.org", "1 10 5269 xmpp.example.org."},
	{"SOA", "ns.a. root.a. 1 7200 900 1209600 86400", "ns.a. root.a. 1 7200 900 1209600 86400"},
	{"TXT", `"v=DKIM1; k=rsa (x)"`, `"v=DKIM1; k=rsa (x)"`},
	{"TXT", `"a""b" "c"`, `"a" "b" "c"`},
	{"TXT", `"say \"hi\" \\ \101\344"`, `"say \"hi\" \\ A\228"`},
	{"TXT", "\"line\n$INCLUDE /etc/passwd\"", `"line\010$INCLUDE /etc/passwd"`},
	{"TXT", `""`, `""`},
	{"TXT", `"` + strings.Repeat(`\073`, 255) + `"`, `"` + strings.Repeat(";", 255) + `"`},
	{"SPF", `"v=spf1 -all"`, `"v=spf1 -all"`},
	{"CAA", `0 issue "ca.example.net; account=1"`, `0 issue "ca.example.net; account=1"`},
	{"NAPTR", `100 50 "u" "E2U+sip" "!^(\\+44.*)$!sip:\\1@example.org!" .`, `100 50 "u" "E2U+sip" "!^(\\+44.*)$!sip:\\1@example.org!" .`},
	{"DS", "123 13 1 1234567890abcdef1234567890abcdef12345678", "123 13 1 1234567890ABCDEF1234567890ABCDEF12345678"},
	{"TLSA", "3 1 1 d2abde24", "3 1 1 d2abde24"},
	{"SSHFP", "4 2 09f6a01d", "4 2 09F6A01D"},
	{"HTTPS", `1 . alpn="h2,h3" port=8443`, `1 . alpn="h2,h3" port="8443"`},
	{"SVCB", "0 svc.example.org", "0 svc.example.org."},
}

func TestValues(t *testing.T) {
	for _, c := range validValues {
		if got, _, err := parseValue(c.recordType, c.text); got != c.stored || err != nil {
			t.Errorf("%s %s: got %s, %v", c.recordType, c.text, got, err)
		}
	}
	for _, c := range [][3]string{
		{"A", "1.2.3", "IllegalIPv4Address"}, {"A", "::1", "IllegalIPv4Address"}, {"A", "", "IllegalIPv4Address"},
		{"A", "1.2.3.4 ; comment", "IllegalIPv4Address"}, {"AAAA", "1.2.3.4", "IllegalIPv6Address"}, {"AAAA", "fe80::1%eth0", "IllegalIPv6Address"},
		{"CNAME", "a b", "NotOneFields"}, {"CNAME", "a..b", "IllegalValue"}, {"CNAME", "a\nb", "UnsupportedCharacter"},
		{"MX", "mail.example.org", "MXRRDATANotTwoFields"}, {"MX", "70000 mail", "IllegalValue"}, {"MX", `\# 0`, "IllegalValue"},
		{"SRV", "1 2 x", "SRVRRDATANotFourFields"}, {"CAA", "0 issue ca", "quotation marks"}, {"TLSA", "3 1 1 xyz", "IllegalValue"},
		{"TXT", "text", "quotation marks"}, {"TXT", `"a" b`, "quotation marks"}, {"TXT", `"a`, "quotation marks"}, {"TXT", "", "quotation marks"},
		{"TXT", `"` + strings.Repeat("a", 256) + `"`, "CharacterStringTooLong"}, {"HTTPS", "1", "TooFewFields"}, {"HTTPS", "1 . port=x", "IllegalValue"},
	} {
		if got, _, err := parseValue(c[0], c[1]); err == nil || !strings.Contains(err.Error(), c[2]) {
			t.Errorf("%s %q: got %q, %v, want %s", c[0], c[1], got, err, c[2])
		}
	}
}

// Whatever is accepted can be parsed and sent by a name server.
func FuzzValue(f *testing.F) {
	for i, c := range validValues {
		f.Add(uint8(i), c.text)
	}
	f.Fuzz(func(t *testing.T, kind uint8, text string) {
		if name, err := parseName(text); err == nil {
			if again, _ := parseName(showName(name)); again != name {
				t.Errorf("the name %q became %q", name, again)
			}
		}
		recordType := validValues[int(kind)%len(validValues)].recordType
		value, _, err := parseValue(recordType, text)
		if err != nil {
			return
		}
		rr, err := dns.NewRR("a. 60 IN " + recordType + " " + value)
		if err == nil {
			_, err = (&dns.Msg{Answer: []dns.RR{rr}}).Pack()
		}
		if err != nil {
			t.Errorf("%s %q is stored as %q: %v", recordType, text, value, err)
		}
	})
}
