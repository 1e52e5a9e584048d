package stacktest

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"testing/fstest"
	"time"

	"github.com/micacloud/mica/controlplane/services"
	"github.com/micacloud/mica/controlplane/services/inspector/osv"
	"github.com/micacloud/mica/controlplane/services/kit/provider/value"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/proto/agentpb"
)

// debianInventory has lines as inventory.sh prints them on Debian 12. The fixed kernel is installed, but does not run yet.
const debianInventory = `@ debian:12 6.1.0-18-amd64 6.1.76-1
bsdutils 1:2.38.1-5+b1 amd64 util-linux 2.38.1-5
libssl3 3.0.11-1~deb12u2 amd64 openssl
linux-image-6.1.0-18-amd64 6.1.76-1 amd64 linux-signed-amd64 6.1.76+1
linux-image-6.1.0-20-amd64 6.1.85-1 amd64 linux-signed-amd64 6.1.85+1
linux-libc-dev 6.1.76-1 amd64 linux
`

func (c *Cloud) loadAdvisories(age time.Duration) {
	files := fstest.MapFS{}
	for n, x := range [][3]string{{"util-linux", "2.38.1-5+deb12u1", "low"}, {"openssl", "3.0.11-1~deb12u2", "low"}, {"linux", "6.1.76-2", "high"}} {
		files[x[0]+".json"] = &fstest.MapFile{Data: []byte(value.JSON(Map{
			"id": fmt.Sprint("DEBIAN-CVE-2000-", n), "modified": time.Now().Add(-age), "affected": []Map{{
				"package": Map{"ecosystem": "Debian:12", "name": x[0]}, "ecosystem_specific": Map{"urgency": x[2]},
				"ranges": []Map{{"type": "ECOSYSTEM", "events": []Map{{"introduced": "0"}, {"fixed": x[1]}}}},
			}},
		}))}
	}
	data, err := osv.Read(c.t.Context(), files, "debian:12")
	require.NoError(c.t, err)
	c.Write(func(tx *store.Tx) error { return osv.Save(tx, model.AdvisoryFeed{Release: "debian:12"}, data) })
}

// wantFindings reads one finding to a page.
func (c *Cloud) wantFindings(request Map, want ...string) {
	c.t.Helper()
	c.Pass(time.Minute)
	var got []string
	for page := Map(nil); page == nil || page.Has("NextToken"); {
		page = c.Do("inspector2:ListFindings", request.With(Map{"MaxResults": 1, "NextToken": page["NextToken"]}))
		got = append(got, page.Texts("Findings.*.Title")...)
	}
	if !slices.Equal(got, want) {
		c.t.Errorf("got the findings %q, want %q", got, want)
	}
}

func TestAnInstanceHasNoFindingsOnlyIfItWasChecked(t *testing.T) {
	var inventory atomic.Pointer[string]
	inventory.Store(new(debianInventory))
	guests := func(config *services.Config) {
		config.Command = func(context.Context, string, *agentpb.Command) (*agentpb.Reply, error) {
			return &agentpb.Reply{Data: []byte(*inventory.Load())}, nil
		}
	}

	Run(t, func(t *testing.T, c *Cloud) {
		const kernel, tools, unknown = "CVE-2000-2 - linux", "CVE-2000-0 - util-linux", "Not scanned - "
		change := func(pairs ...string) {
			inventory.Store(new(strings.NewReplacer(pairs...).Replace(*inventory.Load())))
			c.Pass(35 * time.Minute)
		}
		c.managedProfile()
		launch := Map{"ImageId": Image, "InstanceType": "t3.nano", "MinCount": 1, "MaxCount": 1, "IamInstanceProfile": Map{"Name": "managed"}}
		c.Do("ec2:RunInstances", launch)
		c.wantFindings(nil, unknown+"PENDING_INITIAL_SCAN")
		if store.Inventories.Len(c.DB.Stale()) != 0 {
			t.Error("packages were listed while Inspector was off")
		}

		c.Do("inspector2:Enable", Map{"ResourceTypes": "EC2"})
		c.wantFindings(nil, unknown+"UNSUPPORTED_OS")
		c.loadAdvisories(8 * 24 * time.Hour)
		c.wantFindings(nil, kernel, tools, unknown+"SCAN_ELIGIBILITY_EXPIRED")
		c.loadAdvisories(0)
		second := c.Do("ec2:RunInstances", launch).Text("Instances.0.InstanceId")
		c.wantFindings(nil, kernel, tools, kernel, tools)
		c.wantFindings(Map{"SortCriteria": Map{"Field": "SEVERITY", "SortOrder": "ASC"}}, tools, tools, kernel, kernel)
		c.wantFindings(Map{"FilterCriteria": Map{"VulnerablePackages": Map{"Name": Map{"Comparison": "PREFIX", "Value": "bsd"}}}}, tools, tools)
		for field, refusal := range map[string]string{
			"Severity": "ValidationException: CRITICAL", "FindingStatus": "ValidationException: ACTIVE", "AwsAccountId": "AccessDeniedException",
		} {
			c.Refused(refusal, "inspector2:ListFindings", Map{"FilterCriteria": Map{field: Map{"Comparison": "EQUALS", "Value": "high"}}})
		}

		change("@ debian:12 6.1.0-18-amd64 6.1.76-1", "@ debian:12 6.1.0-20-amd64", "util-linux 2.38.1-5", "util-linux 2.38.1-5+deb12u1")
		c.wantFindings(nil)
		c.want("inspector2:ListCoverage", nil, "CoveredResources.*.ScanStatus.StatusCode", `["ACTIVE","ACTIVE"]`)
		c.Do("ec2:StopInstances", Map{"InstanceIds": second})
		c.wantFindings(nil, unknown+"EC2_INSTANCE_STOPPED")
		c.Do("ec2:CreateTags", Map{"Resources": second, "Tags": Map{model.TagNotInspected: ""}})

		change(":12 6.1.0-20-amd64", ":12 6.9-custom")
		c.wantFindings(nil, unknown+"UNSUPPORTED_OS")
		change(" ", "?")
		c.Pass(2 * time.Hour)
		c.wantFindings(nil, unknown+"STALE_INVENTORY")
	}, guests)
}

func TestInspectorFindsOnlyReachablePorts(t *testing.T) {
	Run(t, func(_ *testing.T, c *Cloud) {
		c.Do("inspector2:Enable", Map{"ResourceTypes": "EC2"})
		group := c.Do("ec2:RunInstances", Map{"ImageId": Image, "InstanceType": "t3.nano", "MinCount": 1, "MaxCount": 1}).Map("Instances.0.SecurityGroups.0")
		for port, source := range map[int]string{22: "0.0.0.0/0", 5432: "0.0.0.0/0", 3306: "10.0.0.0/8"} {
			c.Do("ec2:AuthorizeSecurityGroupIngress", Map{"GroupId": group["GroupId"], "IpProtocol": "tcp", "FromPort": port, "ToPort": port, "CidrIp": source})
		}
		const ssh = "Port 22 is open to the internet - TCP"
		network := Map{"FilterCriteria": Map{"FindingType": Map{"Comparison": "EQUALS", "Value": "NETWORK_REACHABILITY"}}}
		c.wantFindings(network, "Port 5432 is open to the internet - TCP", ssh)

		c.Do("ec2:CreateNetworkAclEntry", c.Do("ec2:DescribeNetworkAcls", nil).Map("NetworkAcls.0").Pick("NetworkAclId").With(Map{
			"RuleNumber": 1, "Egress": false, "Protocol": "6", "RuleAction": "deny", "CidrBlock": "0.0.0.0/0", "PortRange": Map{"From": 5432, "To": 5432},
		}))
		c.wantFindings(network, ssh)
	})
}

func TestInspectorConsidersEveryAddressAndPort(t *testing.T) {
	Run(t, func(_ *testing.T, c *Cloud) {
		c.Do("inspector2:Enable", Map{"ResourceTypes": "EC2"})
		group := c.Do("ec2:RunInstances", Map{"ImageId": Image, "InstanceType": "t3.nano", "MinCount": 1, "MaxCount": 1}).Map("Instances.0.SecurityGroups.0")
		acl := c.Do("ec2:DescribeNetworkAcls", nil).Map("NetworkAcls.0").Pick("NetworkAclId")
		network := Map{"FilterCriteria": Map{"FindingType": Map{"Comparison": "EQUALS", "Value": "NETWORK_REACHABILITY"}}}
		admit := func(source string) {
			c.Do("ec2:AuthorizeSecurityGroupIngress", Map{"GroupId": group["GroupId"], "IpProtocol": "tcp", "FromPort": 8000, "ToPort": 9000, "CidrIp": source})
		}
		deny := func(number int, egress bool, block string, from, to int) {
			c.Do("ec2:CreateNetworkAclEntry", acl.With(Map{
				"RuleNumber": number, "Egress": egress, "Protocol": "6", "RuleAction": "deny", "CidrBlock": block, "PortRange": Map{"From": from, "To": to},
			}))
		}

		// No rule by itself admits more than one organization.
		admit("44.0.0.0/8")
		c.wantFindings(network)
		admit("45.0.0.0/8")
		c.wantFindings(network, "Port range 8000 to 9000 is open to the internet - TCP")

		const web = "Port 8080 is open to the internet - TCP"
		admit("0.0.0.0/0")
		deny(1, false, "0.0.0.0/0", 0, 8079)
		deny(2, false, "0.0.0.0/0", 8081, 65535)
		deny(3, false, "192.0.0.0/2", 0, 65535)
		deny(4, true, "0.0.0.0/0", 32768, 65535)
		c.wantFindings(network, web)

		deny(5, true, "0.0.0.0/1", 0, 65535)
		c.wantFindings(network, web)
		deny(6, true, "128.0.0.0/2", 0, 65535)
		c.wantFindings(network)
	})
}
