package sts

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/sts"
	"github.com/micacloud/mica/controlplane/services/iam"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/arn"
	"github.com/micacloud/mica/internal/base/lazy"
	"github.com/micacloud/mica/internal/base/ptr"
)

var unsetKeys = map[string]string{
	"saml:*":                           "SAML is not supported",
	"graph.facebook.com:*":             "OAuth 2.0 access tokens are not supported",
	"www.amazon.com:*":                 "OAuth 2.0 access tokens are not supported",
	"AssumeRole accounts.google.com:*": "it is set only for web identity sessions, not by the request",
	"AssumeRole cognito-identity.*":    "it is set only for web identity sessions, not by the request",
}

// resources returns the permissions that a request needs. The front decides those of GetFederationToken. The handlers
// decide those on a role, because its trust policy counts too.
func resources(c *action.Call, _ string, in wire.Input) []wire.Resource {
	switch in := in.(type) {
	case *sts.AssumeRoleRequest:
		return assumptionOf(c, in).permissions()
	case *sts.AssumeRoleWithWebIdentityRequest:
		return readToken(c, in).assumption(in).permissions()
	case *sts.GetFederationTokenRequest:
		user := wire.Resource{ARN: arn.Of("sts", "", c.Account, "federated-user/"+ptr.Val(in.Name))}
		if len(in.Tags) > 0 {
			return []wire.Resource{user, {ARN: user.ARN, Action: "sts:TagSession"}}
		}
		return []wire.Resource{user}
	}
	return nil
}

// assumption is a request to assume a role, by either action.
type assumption struct {
	role           wire.Resource // with the action, and the keys that only this action has
	sessionName    string
	sourceIdentity string
	tags           []wire.Tag
	transitive     []string // keys of tags
}

// assumptionOf reads a request. The new session inherits the source identity and the transitive tags of the caller's.
func assumptionOf(c *action.Call, in *sts.AssumeRoleRequest) assumption {
	from := c.Identity.Session
	inherited := iam.SessionKey(from, iam.TransitiveTags)
	a := assumption{
		role:           wire.Resource{ARN: ptr.Val(in.RoleArn), Action: "sts:AssumeRole"}.With("sts:ExternalId", ptr.Val(in.ExternalId)),
		sessionName:    ptr.Val(in.RoleSessionName),
		sourceIdentity: cmp.Or(sourceIdentityOf(from), ptr.Val(in.SourceIdentity)),
		tags:           in.RequestTags(),
		transitive:     slices.Concat(in.TransitiveTagKeys, inherited),
	}
	for _, key := range inherited {
		a.tags = append(a.tags, wire.Tag{Key: &key, Value: new(from.Tags[key])})
	}
	return a
}

func sourceIdentityOf(s *action.Session) string {
	return strings.Join(iam.SessionKey(s, "aws:SourceIdentity"), "")
}

// permissions returns the actions that the request needs on the role. The front cannot set the tag keys, because tags
// also come from a token or from the caller's session.
func (a assumption) permissions() []wire.Resource {
	r := a.role.With("sts:RoleSessionName", a.sessionName).With("sts:SourceIdentity", a.sourceIdentity).With("sts:TransitiveTagKeys", a.transitive...)
	keys := map[string][]string{}
	maps.Copy(keys, r.Keys)
	for _, t := range a.tags {
		keys["aws:TagKeys"] = append(keys["aws:TagKeys"], ptr.Val(t.Key))
		keys["aws:RequestTag/"+ptr.Val(t.Key)] = []string{ptr.Val(t.Value)}
	}
	out := []wire.Resource{{ARN: r.ARN, Action: r.Action, Keys: keys}}
	if len(a.tags) > 0 {
		out = append(out, wire.Resource{ARN: r.ARN, Action: "sts:TagSession", Keys: keys})
	}
	if a.sourceIdentity != "" {
		out = append(out, wire.Resource{ARN: r.ARN, Action: "sts:SetSourceIdentity", Keys: keys})
	}
	return out
}

var sessionName = lazy.Regexp(`^[A-Za-z0-9_+=,.@-]{2,64}$`)

// session checks the request and returns the session that it asks for, still without its role and its end.
func (a assumption) session(c *action.Call) (s action.Session, err error) {
	if !sessionName.MatchString(a.sessionName) {
		return s, invalid("RoleSessionName must consist of 2 to 64 letters, digits and the characters +=,.@_-.")
	}
	if a.sourceIdentity != "" && !sessionName.MatchString(a.sourceIdentity) {
		return s, invalid("SourceIdentity must consist of 2 to 64 letters, digits and the characters +=,.@_-.")
	}
	s = action.Session{Name: a.sessionName, Issued: c.Now(), Person: ptr.Val(c.Identity.Session).Person}
	if s.Tags, err = sessionTags(a.tags); err != nil {
		return s, err
	}
	var transitive []string
	for _, key := range a.transitive {
		at := slices.IndexFunc(a.tags, func(t wire.Tag) bool { return strings.EqualFold(*t.Key, key) })
		if at < 0 {
			return s, apierr.New("InvalidParameterValue", "The transitive tag key %q is not among the session's tags.", apierr.Clip(key))
		}
		transitive = append(transitive, *a.tags[at].Key)
	}
	slices.Sort(transitive)
	iam.SetSessionKey(&s, iam.TransitiveTags, slices.Compact(transitive)...)
	if a.sourceIdentity != "" {
		iam.SetSessionKey(&s, "aws:SourceIdentity", a.sourceIdentity)
	}
	return s, nil
}

var tagRule = kit.TagRule{Invalid: "ValidationError", FoldCase: true}

func sessionTags(tags []wire.Tag) (map[string]string, error) {
	out, err := tagRule.Add(nil, tags)
	if err == nil && len(out) < len(tags) {
		return nil, apierr.New("InvalidParameterValue", "Duplicate tag keys found. Keys are case insensitive, and inherited transitive tags count too.")
	}
	return out, err
}
