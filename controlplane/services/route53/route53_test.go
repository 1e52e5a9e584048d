package route53_test

import (
	_ "embed"
	"fmt"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/services"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/route53"
	"github.com/micacloud/mica/controlplane/services/servicetest"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/ids"
)

//go:embed testdata/client.py
var client string

func TestWithBoto3(t *testing.T) {
	cloud := servicetest.New(t, nil)
	cloud.Boto(servicetest.Account, client, cloud.URL)
}

const (
	region     = servicetest.Region
	newPublic  = `CreateHostedZone {"Name":%q,"CallerReference":%q}`
	newPrivate = `CreateHostedZone {"Name":%q,"CallerReference":%q,"VPC":%s}`
	changeSets = `ChangeResourceRecordSets {"Id":"$zone","ChangeBatch":{"Changes":[%s]}}`
	newCheck   = `CreateHealthCheck {"CallerReference":%q,"HealthCheckConfig":{%s}}`
	tcp        = `"Type":"TCP","IPAddress":"198.51.100.1","Port":22`
)

// setup sets $zone to a public zone example.org.
func setup(t *testing.T, changes ...func(*services.Config)) *servicetest.Caller {
	c := servicetest.NewCaller(t, "route53", changes...)
	c.Vars["zone"] = public(c, "example.org")
	return c
}

func public(c *servicetest.Caller, name string) string {
	return strings.TrimPrefix(c.Do(newPublic, name, ids.UUID()).Get("HostedZone.Id"), "/hostedzone/")
}

// newVPC returns the ID of a new VPC, and the structure that names it.
func newVPC(c *servicetest.Caller) (id, member string) {
	id = c.Do(`ec2:CreateVpc {"CidrBlock":"10.0.0.0/16"}`).Get("Vpc.VpcId")
	return id, fmt.Sprintf(`{"VPCId":%q,"VPCRegion":%q}`, id, region)
}

// set returns a change. head is the action, the name and the type, and may be followed by more members in JSON.
func set(head string, values ...string) string {
	records := kit.Map(values, func(v string) string { return fmt.Sprintf(`{"Value":%q}`, v) })
	return changeOf(head, `"TTL":60,"ResourceRecords":[`+strings.Join(records, ",")+"]")
}

func alias(head, zone, target string) string {
	return changeOf(head, fmt.Sprintf(`"AliasTarget":{"HostedZoneId":%q,"DNSName":%q,"EvaluateTargetHealth":false}`, zone, target))
}

func changeOf(head, data string) string {
	f := strings.SplitN(head, " ", 4)
	return fmt.Sprintf(`{"Action":%q,"ResourceRecordSet":{"Name":%q,"Type":%q,%s}}`, f[0], f[1], f[2], strings.Join(append(f[3:], data), ","))
}

func all(changes ...string) string { return strings.Join(changes, ",") }

func findings(t *testing.T, c *servicetest.Caller) string {
	return fmt.Sprint(c.Env.Findings(t.Context(), c.DB.Stale()))
}

func TestRefusedBatches(t *testing.T) {
	c := setup(t)
	c.Vars["check"] = c.Do(newCheck, "a", tcp).Get("HealthCheck.Id")
	const ip, secondary = "198.51.100.1", `"Failover":"SECONDARY","SetIdentifier":`
	c.Do(changeSets, all(set("CREATE a.example.org A", ip), set("CREATE c.example.org CNAME", "a.example.org"),
		alias("CREATE b.example.org A", "$zone", "a.example.org"), set(`CREATE f.example.org A `+secondary+`"1"`, ip)))
	second := public(c, "example.net")
	before := c.DB.Stale().Version()
	for want, changes := range map[string]string{
		"[name='a.example.org.', type='A'] but it already exists": set("CREATE A.example.org. A", ip),
		"type='AAAA'] but it was not found":                       set("DELETE a.example.org AAAA", "::1"),
		"do not match the current values":                         set("DELETE a.example.org A", "198.51.100.2"),
		"aexample.org. is not permitted in zone example.org.":     set("CREATE aexample.org A", ip),
		"is not permitted at apex":                                set("CREATE example.org CNAME", "x"),
		"permitted only at apex":                                  set("CREATE x.example.org SOA", "a. b. 1 2 3 4 5"),
		"because it is a wildcard":                                set("CREATE *.example.org NS", "ns.example.net"),
		"conflicts with other records":                            set("CREATE a.example.org CNAME", "x"),
		"a conflicting RRSet of type CNAME":                       set("CREATE c.example.org TXT", `"x"`),
		"exactly one resource record":                             set("CREATE x.example.org CNAME", "x", "y"),
		"Duplicate Resource Record":                               set("CREATE x.example.org MX", "1 x", "1 X."),
		"ARRDATAIllegalIPv4Address":                               set("CREATE x.example.org A", "x"),
		"DomainLabelEmpty":                                        set("CREATE x..example.org A", ip),
		"invalid set of changes":                                  all(set("UPSERT x.example.org A", ip), set("UPSERT x.example.org A", ip)),
		"a non-weighted set exists":                               set(`CREATE a.example.org A "Weight":1,"SetIdentifier":"1"`, ip),
		"a failover set exists":                                   set("CREATE f.example.org A", ip),
		"another SECONDARY failover set":                          set(`CREATE f.example.org A `+secondary+`"2"`, ip),
		"must have an associated health check":                    set(`CREATE f.example.org A "Failover":"PRIMARY","SetIdentifier":"2"`, ip),
		"exactly one value":                                       set(`CREATE m.example.org A "MultiValueAnswer":true,"SetIdentifier":"1"`, ip, "10.0.0.1"),
		"that target was not found":                               alias("CREATE x.example.org AAAA", "$zone", "a.example.org"),
		"does not lie within the target zone":                     alias("CREATE x.example.org A", "$zone", "a.example.net"),
		"not the ID of a hosted zone":                             alias("CREATE x.example.org A", "", "cdn.example.net"),
		"that name is in the zone":                                alias("CREATE x.example.org A", "ZELSEWHERE", "a.example.org"),
		"another of your hosted zones":                            alias("CREATE x.example.org A", second, "example.net"),
		"loop of aliases":                                         alias("UPSERT a.example.org A", "$zone", "b.example.org"),
		"RDATA character limit":                                   set("UPSERT x.example.org TXT", strings.Fields(strings.Repeat(strings.Repeat("x", 4000)+" ", 5))...),
		"Number of records limit":                                 set("UPSERT x.example.org A", strings.Fields(strings.Repeat(ip+" ", 501))...),
		"exactly one SOA record": changeOf("DELETE example.org SOA",
			`"TTL":900,"ResourceRecords":[{"Value":"ns.mica.invalid. hostmaster.mica.invalid. 1 7200 900 1209600 86400"}]`),
		"at least one NS record": changeOf("DELETE example.org NS", `"TTL":172800,"ResourceRecords":[{"Value":"ns.mica.invalid"}]`),
	} {
		c.Refused("InvalidChangeBatch: "+want, changeSets, all(set("CREATE good.example.org A", ip), changes))
	}
	c.Refused("InvalidInput: found none", changeSets, changeOf("CREATE x.example.org A", `"TTL":60`))
	c.Refused("InvalidInput: Missing field 'SetIdentifier'", changeSets, set(`CREATE x.example.org A "Weight":1`, ip))
	c.Refused("InvalidInput: found none", changeSets, set(`CREATE x.example.org A "SetIdentifier":"1"`, ip))
	c.Refused("Unsupported: TrafficPolicyInstanceId", changeSets, set(`CREATE x.example.org A "TrafficPolicyInstanceId":"1"`, ip))
	c.Refused("NoSuchHealthCheck", changeSets, set(`CREATE x.example.org A "HealthCheckId":"x"`, ip))
	c.Refused("HostedZoneNotEmpty", `DeleteHostedZone {"Id":"$zone"}`)
	if c.DB.Stale().Version() != before {
		t.Error("a refused batch changed the state")
	}
	// One batch replaces a CNAME, in either order, and an alias may come before its target.
	c.Do(changeSets, all(alias("CREATE c.example.org A", "/hostedzone/$zone", "d.example.org"), set("CREATE d.example.org A", ip),
		set("DELETE c.example.org CNAME", "A.example.org.")))
	c.Do(`TestDNSAnswer {"hostedzoneid":"$zone","recordname":"c.example.org","recordtype":"A"}`).Want("RecordData.0", ip)
	c.Do(`TestDNSAnswer {"hostedzoneid":"$zone","recordname":"no.example.org","recordtype":"A"}`).Want("ResponseCode", "NXDOMAIN")
}

func TestAliasToLoadBalancer(t *testing.T) {
	c := setup(t)
	vpc, _ := newVPC(c)
	subnet := c.Do(`ec2:CreateSubnet {"VpcId":%q,"CidrBlock":"10.0.0.0/24"}`, vpc).Get("Subnet.SubnetId")
	b := c.Do(`elasticloadbalancing:CreateLoadBalancer {"Name":"Web","Type":"network","Scheme":"internal","Subnets":[%q]}`, subnet)
	zone, name := b.Get("LoadBalancers.0.CanonicalHostedZoneId"), "dualstack."+b.Get("LoadBalancers.0.DNSName")
	c.Do(changeSets, alias("CREATE example.org A", zone, name))
	c.Refused("InvalidChangeBatch: only A and AAAA", changeSets, alias("CREATE example.org TXT", zone, name))

	const published = "Z26RNL4JYFTOTI" // external-dns has it from AWS's table
	c.Do(changeSets, alias("CREATE x.example.org A", published, name))
	c.Do(`ListResourceRecordSets {"Id":"$zone","name":"x.example.org"}`).Want("ResourceRecordSets.0.AliasTarget.HostedZoneId", published)
	c.Do(changeSets, alias("DELETE x.example.org A", published, name))

	other := c.Root(servicetest.Operator, region)
	other.Refused("InvalidChangeBatch: that target was not found", strings.Replace(changeSets, "$zone", public(other, "example.net"), 1),
		alias("CREATE example.net A", zone, name))

	if got := findings(t, c); got != "[]" {
		t.Errorf("findings: %s", got)
	}
	c.Update(func(tx *store.Tx) error {
		return store.LoadBalancers.Delete(tx, b.Get("LoadBalancers.0.LoadBalancerArn"))
	})
	if got := findings(t, c); !strings.Contains(got, "no longer exists") {
		t.Errorf("findings: %s", got)
	}
	c.Do(changeSets, alias("DELETE example.org A", zone, name))
}

func TestPublicNamesAreClaimed(t *testing.T) {
	c := setup(t, func(cfg *services.Config) {
		cfg.Route53 = route53.Config{NameServers: []string{"ns1.owner.example"}, ServerNames: []string{"api.site.example"}}
	})
	c.Update(func(tx *store.Tx) error {
		return store.CloudDomains.Put(tx, &model.CloudDomain{ID: model.CloudDomainID, Domain: "cloud.home.arpa"})
	})
	const third = "333333333333"
	other, operator := c.Root(third, region), c.Root(servicetest.Operator, region)
	consent := func(owner *servicetest.Caller, zone, name string) {
		owner.Do(strings.Replace(changeSets, "$zone", zone, 1), set("CREATE _mica-account."+name+" TXT", `"`+third+`"`))
	}
	for _, name := range []string{
		"org", "co.uk", "lan", ".", "*.a.org", "amazonaws.com", "x.elb.amazonaws.com", "mica.internal",
		"owner.example", "ns1.owner.example", "site.example", "home.arpa", "team.cloud.home.arpa",
	} {
		c.Refused("InvalidDomainName", newPublic, name, "r")
	}
	operator.Refused("InvalidDomainName: reserved", newPublic, "amazonaws.com", "r")
	c.Refused("ConflictingDomainExists: already exists", newPublic, "Example.ORG.", "r")
	other.Refused("ConflictingDomainExists: already exists", newPublic, "example.org", "r")
	public(c, "own.example.org")
	public(other, "myexample.org")

	other.Refused("ConflictingDomainExists: _mica-account.team.example.org.", newPublic, "team.example.org", "r")
	consent(c, c.Vars["zone"], "team.example.org")
	operator.Refused("ConflictingDomainExists", newPublic, "team.example.org", "r") // the consent is for one account
	other.Refused("ConflictingDomainExists", newPublic, "x.team.example.org", "r")  // and for one name
	public(other, "team.example.org")
	c.Refused("ConflictingDomainExists", newPublic, "x.team.example.org", "r")

	child := public(c, "app.example.net")
	public(c, "deep.app.example.net")
	other.Refused("ConflictingDomainExists", newPublic, "example.net", "r")
	consent(c, child, "app.example.net")
	public(other, "example.net")

	consent(operator, public(operator, "home.arpa"), "team.cloud.home.arpa")
	public(other, "team.cloud.home.arpa")
}

func TestPrivateZonesAcrossAccounts(t *testing.T) {
	c := setup(t)
	other := c.Root(servicetest.Operator, region)
	ownID, own := newVPC(c)
	theirID, theirs := newVPC(other)
	request := func(action, vpc string) string { return action + ` {"Id":"$zone","VPC":` + vpc + `}` }
	const associate, disassociate = "AssociateVPCWithHostedZone", "DisassociateVPCFromHostedZone"
	c.Refused("PublicZoneVPCAssociation", "%s", request(associate, own))
	c.Refused("InvalidVPCId", newPrivate, "corp", "r", theirs)
	c.Refused("InvalidInput", `CreateHostedZone {"Name":"corp","CallerReference":"r","HostedZoneConfig":{"PrivateZone":true}}`)
	c.Vars["zone"] = c.Do(newPrivate, "corp", "r", own).Want("HostedZone.Config.PrivateZone", "true").Get("HostedZone.Id")
	c.Refused("HostedZoneAlreadyExists", newPrivate, "second", "r", own)
	c.Refused("ConflictingDomainExists", newPrivate, "corp", "s", own)
	c.Refused("LastVPCAssociation", "%s", request(disassociate, own))

	other.Refused("NoSuchHostedZone", "%s", request(associate, theirs))
	c.Do("%s", request("CreateVPCAssociationAuthorization", theirs))
	c.Refused("InvalidVPCId", "%s", request(associate, theirs)) // only the VPC's owner can associate it
	c.Root("333333333333", region).Refused("NoSuchHostedZone", "%s", request(associate, theirs))
	change := other.Do("%s", request(associate, theirs)).Get("ChangeInfo.Id")
	other.Do(`GetChange {"Id":%q}`, change).Want("ChangeInfo.Status", "INSYNC")
	c.Refused("NoSuchChange", `GetChange {"Id":%q}`, change)
	const byVPC = `ListHostedZonesByVPC {"vpcid":%q,"vpcregion":"` + region + `"}`
	other.Do(byVPC, theirID).Want("HostedZoneSummaries.0.Owner.OwningAccount", servicetest.Account)
	other.Refused("AccessDenied: is not owned by you", byVPC, ownID)
	other.Refused("NoSuchHostedZone", `ListResourceRecordSets {"Id":"$zone"}`)
	other.Refused("NoSuchHostedZone", "%s", request(disassociate, own))

	c.Do(`ec2:DeleteVpc {"VpcId":%q}`, ownID)
	c.Do(`GetHostedZone {"Id":"$zone"}`).Want("VPCs.#", "1").Want("VPCs.0.VPCId", theirID)
	other.Do("%s", request(disassociate, theirs))
	other.Do("%s", request(associate, theirs))
	c.Do(`ListVPCAssociationAuthorizations {"Id":"$zone"}`).Want("VPCs.#", "1")
	other.Do(`ec2:DeleteVpc {"VpcId":%q}`, theirID)
	c.Do(`GetHostedZone {"Id":"$zone"}`).Want("VPCs.#", "0")
	c.Do(`ListVPCAssociationAuthorizations {"Id":"$zone"}`).Want("VPCs.#", "0")
	if got := findings(t, c); !strings.Contains(got, "no VPC is associated") {
		t.Errorf("findings: %s", got)
	}
	c.Do(`DeleteHostedZone {"Id":"$zone"}`)
}

func TestHealthChecks(t *testing.T) {
	c := setup(t)
	for want, config := range map[string]string{
		"must have Port":           `"Type":"TCP","IPAddress":"198.51.100.1"`,
		"must have IPAddress":      `"Type":"HTTP"`,
		"must have SearchString":   `"Type":"HTTP_STR_MATCH","IPAddress":"198.51.100.1"`,
		"cannot have ResourcePath": tcp + `,"ResourcePath":"/"`,
		"cannot have Port":         `"Type":"CALCULATED","Port":1`,
		"10 or 30":                 tcp + `,"RequestInterval":20`,
		"not the IPv4 or IPv6":     `"Type":"HTTP","IPAddress":"0.0.0.0"`,
		"not a host name":          `"Type":"HTTP","FullyQualifiedDomainName":"a\r\nb"`,
		"printable ASCII":          `"Type":"HTTP","FullyQualifiedDomainName":"a","ResourcePath":"/ HTTP/1.0\r\n"`,
		"child health check x":     `"Type":"CALCULATED","ChildHealthChecks":["x"]`,
		"does not exist in the":    `"Type":"CLOUDWATCH_METRIC","AlarmIdentifier":{"Name":"hot","Region":"` + region + `"}`,
	} {
		c.Refused("InvalidInput: "+want, newCheck, "r", config)
	}
	const https = `"Type":"HTTPS","FullyQualifiedDomainName":"web.example.org","ResourcePath":"/up"`
	c.Vars["check"] = c.Do(newCheck, "web", https).Want("HealthCheck.HealthCheckConfig.Port", "443").
		Want("HealthCheck.HealthCheckConfig.EnableSNI", "true").Get("HealthCheck.Id")
	c.Do(newCheck, "web", https).Want("HealthCheck.Id", c.Vars["check"])
	c.Refused("HealthCheckAlreadyExists", newCheck, "web", tcp)

	const update = `UpdateHealthCheck {"HealthCheckId":"$check",%s}`
	c.Do(update, `"HealthCheckVersion":1,"Port":8443,"ResetElements":["ResourcePath"]`).Want("HealthCheck.HealthCheckVersion", "2").
		Want("HealthCheck.HealthCheckConfig.Port", "8443").Want("HealthCheck.HealthCheckConfig.ResourcePath", "")
	c.Refused("HealthCheckVersionMismatch", update, `"HealthCheckVersion":1`)
	c.Refused("InvalidInput: must have IPAddress", update, `"ResetElements":["FullyQualifiedDomainName"]`)

	c.Update(func(tx *store.Tx) error {
		return store.DNSHealth.Put(tx, &model.DNSHealth{ID: c.Vars["check"], Healthy: true, Report: "Success: up", Failure: "Failure: down"})
	})
	const report = "HealthCheckObservations.0.StatusReport.Status"
	c.Do(`GetHealthCheckStatus {"HealthCheckId":"$check"}`).Want(report, "Success: up")
	c.Do(`GetHealthCheckLastFailureReason {"HealthCheckId":"$check"}`).Want(report, "Failure: down")

	const calculated = `"Type":"CALCULATED","ChildHealthChecks":["$check"]`
	c.Root(servicetest.Operator, region).Refused("InvalidInput", newCheck, "r", calculated)
	parent := c.Do(newCheck, "parent", calculated).Get("HealthCheck.Id")
	c.Refused("HealthCheckInUse", `DeleteHealthCheck {"HealthCheckId":"$check"}`)
	c.Do(`DeleteHealthCheck {"HealthCheckId":%q}`, parent)
	c.Do(changeSets, set(`CREATE a.example.org A "Weight":0,"SetIdentifier":"1","HealthCheckId":"$check"`, "198.51.100.1"))
	c.Do(`DeleteHealthCheck {"HealthCheckId":"$check"}`)
	if got := findings(t, c); !strings.Contains(got, "health check was deleted") || store.DNSHealth.Get(c.DB.Stale(), c.Vars["check"]) != nil {
		t.Errorf("the result was kept, or the findings lack the record: %s", got)
	}
}

func TestQuotas(t *testing.T) {
	c := setup(t, func(cfg *services.Config) {
		cfg.EC2.Quotas = map[string]int{"hosted-zones": 2, "public-hosted-zones": 1, "record-sets-per-zone": 4, "record-sets": 6, "health-checks": 0}
	})
	_, vpc := newVPC(c)
	c.Refused("TooManyHostedZones: public-hosted-zones", newPublic, "example.net", "r")
	private := c.Do(newPrivate, "corp", "r", vpc).Get("HostedZone.Id")
	c.Refused("TooManyHostedZones: quota hosted-zones", newPrivate, "more", "s", vpc)
	c.Refused("TooManyHealthChecks", newCheck, "r", tcp)
	c.Do(changeSets, all(set("CREATE a.example.org A", "10.0.0.1"), set("CREATE b.example.org A", "10.0.0.1")))
	c.Refused("InvalidChangeBatch: record-sets-per-zone", changeSets, set("CREATE c.example.org A", "10.0.0.1"))
	c.Do(changeSets, set("UPSERT a.example.org A", "10.0.0.2"))
	c.Do(`GetHostedZoneLimit {"Id":"$zone","Type":"MAX_RRSETS_BY_ZONE"}`).Want("Count", "4").Want("Limit.Value", "4")
	c.Vars["zone"] = private
	c.Refused("InvalidChangeBatch: quota record-sets)", changeSets, set("CREATE a.corp A", "10.0.0.1"))
}

func TestOldChangesAreForgotten(t *testing.T) {
	c := setup(t)
	var last string
	for range 1005 {
		last = c.Do(changeSets, set("UPSERT a.example.org A", "10.0.0.1")).Get("ChangeInfo.Id")
	}
	c.Do(`GetChange {"Id":%q}`, last)
	if n := store.ZoneChangesByAge.Count(c.DB.Stale(), ""); n != 1000 {
		t.Errorf("%d changes are kept", n)
	}
}

func TestPolicies(t *testing.T) {
	c := setup(t)
	const key = "route53:ChangeResourceRecordSets"
	acme := c.User(`{"Effect":"Allow","Action":"` + key + `","Resource":"arn:aws:route53:::hostedzone/$zone","Condition":{` +
		`"ForAllValues:StringLike":{"` + key + `NormalizedRecordNames":"_acme-challenge.*","` + key + `RecordTypes":"TXT"}}}`)
	acme.Do(changeSets, set("UPSERT _ACME-challenge.example.org. TXT", `"x"`))
	acme.Denied(changeSets, all(set("UPSERT _acme-challenge.example.org TXT", `"x"`), set("UPSERT example.org TXT", `"x"`)))
	acme.Denied(changeSets, set("UPSERT _acme-challenge.example.org A", "10.0.0.1"))

	everything := kit.AllowAll("route53:*")
	c.User(everything, servicetest.DenyIf("ForAnyValue:StringEquals", key+"NormalizedRecordNames", "www.example.org")).
		Denied(changeSets, set(`UPSERT \127ww.example.org. A`, "10.0.0.1"))
	barred := c.User(everything, servicetest.DenyOn("*", "arn:aws:route53:::hostedzone/$zone"))
	barred.Denied(`GetHostedZone {"Id":"/hostedzone/$zone"}`)
	barred.Denied(`ListTagsForResources {"ResourceType":"hostedzone","ResourceIds":["Z","hostedzone/$zone"]}`)
	barred.Denied(`CreateReusableDelegationSet {"CallerReference":"r","HostedZoneId":"$zone"}`)

	id, vpc := newVPC(c)
	c.User(everything, servicetest.DenyIf("StringEquals", "route53:VPCs", "VPCId="+id+",VPCRegion="+region)).Denied(newPrivate, "corp", "r", vpc)
	c.Do(`ChangeTagsForResource {"ResourceType":"hostedzone","ResourceId":"$zone","AddTags":[{"Key":"team","Value":"a"}]}`)
	c.User(everything, servicetest.DenyIf("StringEquals", "aws:ResourceTag/team", "a")).Denied(`DeleteHostedZone {"Id":"$zone"}`)
}
