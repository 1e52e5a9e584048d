package iam

import (
	"encoding/json"
	"maps"
	"strconv"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/services/iam/policy"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/arn"
)

// CallerKeys are the condition keys that Mica sets from the caller, its session and the connection, rather than from a
// service's resources. A * stands for any characters, and case does not matter.
var CallerKeys = []string{
	// The principal.
	"aws:PrincipalAccount", "aws:PrincipalArn", "aws:PrincipalIsAWSService", "aws:PrincipalTag/*", "aws:PrincipalType",
	"aws:userid", "aws:username",
	// The organization.
	"aws:PrincipalOrgID", "aws:PrincipalOrgPaths", "aws:ResourceOrgID", "aws:ResourceOrgPaths",
	// Its session.
	"aws:Ec2InstanceSourcePrivateIPv4", "aws:Ec2InstanceSourceVpc", "aws:FederatedProvider", "aws:MultiFactorAuthAge",
	"aws:MultiFactorAuthPresent", "aws:SourceIdentity", "aws:TokenIssueTime", "ec2:SourceInstanceARN",
	// The claims of the web identity that assumed the role, after the name of its issuer.
	"*.*:amr", "*.*:aud", "*.*:sub",
	// The network.
	"aws:SecureTransport", "aws:SourceIp", "aws:SourceVpc", "aws:SourceVpcArn", "aws:SourceVpce", "aws:UserAgent", "aws:VpcSourceIp",
	"aws:Referer", "aws:VpceAccount",
	// The request.
	"aws:CalledVia", "aws:CalledViaFirst", "aws:CalledViaLast", "aws:CurrentTime", "aws:EpochTime", "aws:RequestedRegion",
	"aws:ResourceAccount", "aws:ViaAWSService", "ec2:Region",
	// A service that assumes a role or uses a resource. These are set only for trust policies and resource policies.
	"aws:PrincipalServiceName", "aws:PrincipalServiceNamesList", "aws:SourceAccount", "aws:SourceArn", "aws:SourceOwner",
}

// sessionKeyPrefix marks the entries of a session's Tags that are condition keys and not tags. Users cannot set tags
// that begin with aws:. As tags, the keys also reach a service that acts for the session later (kit.Delegate).
const sessionKeyPrefix = "aws:key/"

// TransitiveTags is the session key with the keys of the tags that a chained session inherits. Policies do not see it.
const TransitiveTags = "transitive"

// SetSessionKey gives a session a condition key that holds in all its requests.
func SetSessionKey(s *action.Session, key string, values ...string) {
	if len(values) == 0 {
		return
	}
	if s.Tags == nil {
		s.Tags = map[string]string{}
	}
	text, _ := json.Marshal(values) // it cannot fail for strings
	s.Tags[sessionKeyPrefix+key] = string(text)
}

// SessionKey returns the values that SetSessionKey gave to a key. The session may be nil.
func SessionKey(s *action.Session, key string) (values []string) {
	if s == nil || json.Unmarshal([]byte(s.Tags[sessionKeyPrefix+key]), &values) != nil {
		return nil
	}
	return values
}

// context returns the condition keys that do not depend on the resource.
func (who *caller) context(c *action.Call) policy.Context {
	out := keysOfPrincipal(who.Principal)
	tags := map[string]string{}
	if who.Identity != nil {
		maps.Copy(tags, who.Identity.Tags)
	}
	if s := who.session; s != nil {
		for k, v := range s.Tags {
			if key, ok := strings.CutPrefix(k, sessionKeyPrefix); ok {
				if key != TransitiveTags {
					out.Set(key, SessionKey(s, key)...)
				}
				continue
			}
			maps.DeleteFunc(tags, func(have, _ string) bool { return folded(have) == folded(k) }) // it replaces the role's tag
			tags[k] = v
		}
		setSessionKeys(out, c, s)
	}
	out.Tags("aws:PrincipalTag", tags)
	out.SetTime()
	setNetworkKeys(out, c)
	out.Set("aws:RequestedRegion", c.Region)
	out.Set("ec2:Region", c.Region)
	out.Set("aws:ResourceAccount", c.Account)
	maps.Copy(out, orgKeys(c, "aws:Principal", who.Principal.Account))
	maps.Copy(out, orgKeys(c, "aws:Resource", c.Account))
	out.Set("aws:PrincipalIsAWSService", "false")
	out.Set("aws:ViaAWSService", strconv.FormatBool(c.Identity.Via != ""))
	if via := c.Identity.Via; via != "" {
		out.Set("aws:CalledVia", via)
		out.Set("aws:CalledViaFirst", via)
		out.Set("aws:CalledViaLast", via)
	}
	return out
}

func setSessionKeys(out policy.Context, r store.Reader, s *action.Session) {
	out.Set("aws:TokenIssueTime", s.Issued.Format(time.RFC3339))
	out.Set("aws:MultiFactorAuthPresent", strconv.FormatBool(!s.MFA.IsZero()))
	if !s.MFA.IsZero() {
		out.Set("aws:MultiFactorAuthAge", strconv.Itoa(int(r.Now().Sub(s.MFA).Seconds())))
	}
	if s.Provider != "" {
		out.Set("aws:FederatedProvider", s.Provider)
	}
	if instance, ok := arn.Parse(s.Instance); ok {
		out.Set("ec2:SourceInstanceARN", s.Instance)
		if i := store.Instances.Get(r, instance.Name()); i != nil {
			setInstanceKeys(out, r, i)
		}
	}
}

// setInstanceKeys says where an instance's credentials were issued, so that a policy can deny their use elsewhere.
func setInstanceKeys(out policy.Context, r store.Reader, i *model.Instance) {
	if len(i.Interfaces) == 0 {
		return
	}
	if primary := store.Interfaces.Get(r, i.Interfaces[0]); primary != nil {
		out.Set("aws:Ec2InstanceSourceVpc", primary.VPC)
		if !primary.IPv6Only() {
			out.Set("aws:Ec2InstanceSourcePrivateIPv4", primary.PrivateIP.String())
		}
	}
}

func setNetworkKeys(out policy.Context, c *action.Call) {
	switch from := c.Identity; {
	case from.VPC != "":
		out.Set("aws:SourceVpc", from.VPC)
		out.Set("aws:VpcSourceIp", from.From)
		if from.Endpoint != "" {
			out.Set("aws:SourceVpce", from.Endpoint)
		}
		if vpc := store.VPCs.Get(c, from.VPC); vpc != nil {
			if from.Endpoint != "" {
				out.Set("aws:VpceAccount", vpc.Account)
			}
			out.Set("aws:SourceVpcArn", vpc.ARNOf("ec2", "vpc/"+vpc.ID))
		}
	case from.From != "":
		out.Set("aws:SourceIp", from.From)
	}
	if c.Identity.Agent != "" {
		out.Set("aws:UserAgent", c.Identity.Agent)
	}
	if c.Identity.Referer != "" {
		out.Set("aws:Referer", c.Identity.Referer)
	}
	out.Set("aws:SecureTransport", strconv.FormatBool(c.Identity.Secure))
}

// ServiceContext returns the condition keys of a service that assumes a role for the resource with the ARN source.
func ServiceContext(role *model.Identity, service, source string) policy.Context {
	return policy.ServiceContext(service, role.Account, source)
}

// setRoleKeys sets the keys of a role that is assumed. The front cannot, because the role may be in another account.
func setRoleKeys(out policy.Context, role *model.Identity) {
	out.Set("aws:ResourceAccount", role.Account)
	out.Tags("aws:ResourceTag", role.Tags)
	out.Tags("iam:ResourceTag", role.Tags)
}
