package sso

import (
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/services/sts/issuer"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/lazy"
)

// AnyDomain in the trusted domains trusts every address that the provider sends.
const AnyDomain = "*"

// maxTrustedDomains bounds the row.
const maxTrustedDomains = 100

var domainName = lazy.Regexp(`^[a-z0-9-]{1,63}(\.[a-z0-9-]{1,63}){0,8}$`)

// TrustedDomains checks the domains that an operator has named, and returns them as they are stored.
func TrustedDomains(given []string) (domains []string, err error) {
	for _, name := range given {
		domain := lowerASCII(strings.TrimPrefix(name, "@"))
		if domain != AnyDomain && !domainName().MatchString(domain) {
			return nil, apierr.New("InvalidParameterValue",
				"%q is not a domain; name each domain in full, such as students.example.edu, or use * for all", apierr.Clip(name))
		}
		domains = append(domains, domain)
	}

	if len(domains) > maxTrustedDomains {
		return nil, apierr.New("LimitExceeded", "single sign-on can trust at most %d domains", maxTrustedDomains)
	}

	slices.Sort(domains)
	return slices.Compact(domains), nil
}

func trusts(domains []string, domain string) bool {
	return slices.Contains(domains, AnyDomain) || slices.Contains(domains, domain)
}

// email returns the address in the claims, if the provider has verified it or the operator trusts its domain.
func (c claims) email(trustedDomains []string) string {
	if verified := issuer.VerifiedEmail(c); verified != "" {
		return verified
	}

	address, _ := c["email"].(string)
	if _, domain, ok := strings.Cut(address, "@"); ok && trusts(trustedDomains, lowerASCII(domain)) {
		return address
	}
	return ""
}
