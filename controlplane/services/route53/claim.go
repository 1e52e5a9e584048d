package route53

import (
	"slices"
	"strings"

	"golang.org/x/net/publicsuffix"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// All accounts share one public name server, so a public zone claims its name and all names below it.

// consentLabel begins the name of the TXT record with which a zone's owner lets another account's zone overlap it.
const consentLabel = "_mica-account."

// reservedDomains have names that the cloud itself answers or refers to. No public zone may overlap them.
var reservedDomains = []string{model.AmazonDomain, "compute.internal", "ec2.internal", "mica.internal"}

// checkClaim returns an error unless the caller may create a public zone with a name.
func (a *API) checkClaim(c *action.Call, name string) error {
	overlaps := func(domain string) bool {
		return model.NameWithin(name, domain+".") || model.NameWithin(domain+".", name)
	}
	switch {
	case isPublicSuffix(name):
		return apierr.New("InvalidDomainName", "%s is a top-level domain or a public suffix. Choose a name below it.", showName(name))
	case slices.ContainsFunc(reservedDomains, overlaps):
		return apierr.New("InvalidDomainName", "%s is reserved by this cloud. Choose another name.", showName(name))
	case store.HostedZonesByPublic.Has(c, model.ReversedName(name)):
		return apierr.New("ConflictingDomainExists",
			"A public hosted zone named %s already exists in this cloud. A name can have only one, because all zones share the name servers.",
			showName(name))
	}
	parent := publicZoneAbove(c, name)
	if parent != nil && parent.Account != c.Account && !consents(c, parent, name, c.Account) {
		return errClaimed(c, name, showName(consentLabel+name))
	}
	operators := slices.Concat(store.CloudDomain(c).All(), a.NameServers, a.ServerNames)
	granted := c.Account == a.env.Operator || (parent != nil && parent.Account == a.env.Operator)
	if !granted && slices.ContainsFunc(operators, overlaps) {
		return apierr.New("InvalidDomainName", "%s overlaps the names of this cloud, so only the operator's account can use it.", showName(name))
	}
	for child := range store.HostedZonesByPublic.Prefix(c, model.ReversedName(name)) {
		if child.Account == c.Account || consents(c, child, child.Name, c.Account) {
			continue
		}
		if above := publicZoneAbove(c, child.Name); above == nil || !model.NameWithin(above.Name, name) { // no zone lies in between
			return errClaimed(c, name, consentLabel+"<the name of its zone>")
		}
	}
	return nil
}

func errClaimed(c *action.Call, name, record string) error {
	return apierr.New("ConflictingDomainExists", "%s overlaps a public hosted zone of another account. "+
		`That account can allow your zone with a TXT record named %s that has the value "%s".`, showName(name), record, c.Account)
}

// isPublicSuffix reports whether a name is one like "com." or "co.uk.", whose zone would claim everybody's names.
func isPublicSuffix(name string) bool {
	name = strings.TrimSuffix(name, ".")
	suffix, icann := publicsuffix.PublicSuffix(name)
	const home = "home.arpa" // the list has it, but it is meant for one household's zone (RFC 8375)
	return suffix == name && name != home && (icann || !strings.Contains(name, "."))
}

// publicZoneAbove returns the closest public zone that contains a name and has a shorter one, or nil.
func publicZoneAbove(r store.Reader, name string) *model.HostedZone {
	labels := model.NameLabels(name)
	for i := 1; i < len(labels); i++ {
		if z := store.HostedZonesByPublic.First(r, model.ReversedName(strings.Join(labels[i:], "."))); z != nil {
			return z
		}
	}
	return nil
}

// consents reports whether a zone has the consent record for an account at a name.
func consents(r store.Reader, z *model.HostedZone, name, account string) bool {
	set := store.RecordSets.Get(r, model.RecordSetID(z.ID, consentLabel+name, "TXT", ""))
	return set != nil && slices.Contains(set.Values, `"`+account+`"`)
}
