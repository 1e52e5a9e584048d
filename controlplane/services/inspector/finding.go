package inspector

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	api "github.com/micacloud/mica/controlplane/api/wire/gen/inspector2"
	"github.com/micacloud/mica/controlplane/services/inspector/osv"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/base/ptr"
)

// The kinds of findings.
const (
	inPackage = "PACKAGE_VULNERABILITY"
	inNetwork = "NETWORK_REACHABILITY"
)

var severities = []string{"CRITICAL", "HIGH", "MEDIUM", "LOW", "INFORMATIONAL", "UNTRIAGED"}

func rank(severity string) int { return slices.Index(severities, severity) }

// finding has a match or a rule. With neither, it says that the instance was not scanned.
type finding struct {
	on                    *subject
	kind, severity, title string

	match    *match
	packages []model.Package

	rule  *model.SecurityRule
	ports *api.NetworkReachabilityDetails
}

func (f *finding) arn() string {
	return f.on.ARNOf("inspector2", fmt.Sprintf("finding/%.16x", sha256.Sum256([]byte(f.on.ID+f.title))))
}

func (f *finding) fixAvailable() string {
	switch {
	case f.match == nil:
		return ""
	case f.match.fixed == "", f.lacksPro():
		return "NO"
	}
	return "YES"
}

// lacksPro reports whether the fix needs Ubuntu Pro, and the instance does not seem to have it. The inventory does not say
// whether an instance has a subscription, but an installed package from that archive does.
func (f *finding) lacksPro() bool {
	return f.match.pro && !slices.ContainsFunc(f.on.inventory.Packages, func(p model.Package) bool { return osv.FromPro(p.Version) })
}

// platform returns a name such as UBUNTU_24_04, or nil.
func (x *subject) platform() *string {
	return ptr.NonZero(strings.ToUpper(strings.NewReplacer(":", "_", ".", "_").Replace(x.inventory.System)))
}

func (f *finding) describe(c *action.Call) *api.Finding {
	x := f.on
	out := &api.Finding{
		FindingArn: new(f.arn()), AwsAccountId: &x.Account, Type: &f.kind, Title: &f.title, Severity: &f.severity, Status: new("ACTIVE"),
		Description: &x.why, FixAvailable: ptr.NonZero(f.fixAvailable()), NetworkReachabilityDetails: f.ports,
		Resources: []*api.Resource{{
			Type: new(instanceType), Id: &x.ID, Partition: new("aws"), Region: &x.Region, Tags: x.Tags.Clone(),
			Details: &api.ResourceDetails{AwsEc2Instance: &api.AwsEc2InstanceDetails{ImageId: &x.ImageID, LaunchedAt: &x.Created, Platform: x.platform()}},
		}},
	}

	advice, seen, causes := x.why, c.Now(), []time.Time{x.Created, ptr.Val(settingOf(c)).Enabled}
	if f.rule != nil {
		advice, causes = "Unless the service is public, restrict the source of the rule "+f.rule.ID+".", append(causes, f.rule.Created)
		out.Description = new("The security group " + f.rule.Group + " admits clients from the internet, and the subnet has a route to an internet gateway.")
	} else if f.match != nil {
		advice, seen, causes = "The distribution has no fix yet.", x.node.Inventoried, append(causes, f.match.Published)
		if f.match.fixed != "" {
			advice = "Upgrade to " + f.match.fixed + " or later."
			if f.match.pro {
				advice += " Only Ubuntu Pro has this version, so the instance needs a subscription."
			}
			if osv.IsKernel(f.packages[0].Source) {
				advice += " Then reboot."
			}
		}
		out.Description, out.InspectorScore = new(cmp.Or(f.match.Summary, f.title)), ptr.NonZero(f.match.Score)
		out.PackageVulnerabilityDetails = f.details()
	}

	out.FirstObservedAt, out.LastObservedAt = new(slices.MaxFunc(causes, time.Time.Compare)), new(slices.MaxFunc(append(causes, seen), time.Time.Compare))
	out.UpdatedAt, out.Remediation = out.LastObservedAt, &api.Remediation{Recommendation: &api.Recommendation{Text: &advice}}
	return out
}

func (f *finding) details() *api.PackageVulnerabilityDetails {
	m := f.match
	distribution, _, _ := strings.Cut(f.on.feed.Release, ":")
	out := &api.PackageVulnerabilityDetails{
		VulnerabilityId: &m.ID, Source: new(strings.ToUpper(distribution) + "_CVE"), SourceUrl: new("https://osv.dev/vulnerability/" + url.PathEscape(m.Record)),
		VendorSeverity: ptr.NonZero(m.Priority), VendorCreatedAt: ptr.NonZero(m.Published),
		VulnerablePackages: kit.Map(f.packages, func(p model.Package) *api.VulnerablePackage {
			v := osv.ParseVersion(p.Version)
			return &api.VulnerablePackage{
				Name: &p.Name, Epoch: new(int64(v.Epoch)), Version: &v.Version, Release: ptr.NonZero(v.Revision), Arch: new(strings.ToUpper(p.Architecture)),
				PackageManager: new("OS"), FixedInVersion: new(cmp.Or(m.fixed, "NotAvailable")),
			}
		}),
	}
	if version, _, ok := strings.Cut(strings.TrimPrefix(m.Vector, "CVSS:"), "/"); ok {
		out.Cvss = []*api.CvssScore{{BaseScore: &m.Score, ScoringVector: &m.Vector, Version: &version, Source: out.Source}}
	}
	return out
}
