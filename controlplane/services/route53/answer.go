package route53

import (
	"strings"

	"github.com/miekg/dns"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen/route53"
	"github.com/micacloud/mica/controlplane/compute/nameserver"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
)

// testAnswer looks a name up as the name servers do, in one zone. Unlike Route 53, it also accepts a private zone.
// It asks no other server, so it shows the target's name for an alias to a name outside the cloud.
func (a *API) testAnswer(c *action.Call, in *route53.TestDNSAnswerRequest) (*route53.TestDNSAnswerResponse, error) {
	z, err := findZone(c, *in.HostedZoneId)
	if err != nil {
		return nil, err
	}
	name, err := parseName(*in.RecordName)
	if err != nil {
		return nil, invalid("%s", fatal(err, *in.RecordName))
	}
	if !model.NameWithin(name, z.Name) {
		return nil, invalid("The name %s is not in the zone %s", showName(name), showName(z.Name))
	}
	hosted := nameserver.Open(c, z)
	hosted.Region = a.regions[0]
	result := hosted.Lookup(name, dns.StringToType[*in.RecordType])
	return &route53.TestDNSAnswerResponse{
		Nameserver: &a.NameServers[0], RecordName: new(strings.TrimSuffix(showName(name), ".")), RecordType: in.RecordType,
		RecordData: kit.Map(result.Answer, dataOf), ResponseCode: new(dns.RcodeToString[result.Rcode]), Protocol: new("UDP"),
	}, nil
}
