package sts

import (
	"encoding/base64"
	"encoding/json"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/sts"
	"github.com/micacloud/mica/controlplane/services/iam"
	"github.com/micacloud/mica/controlplane/services/sts/issuer"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/aws/arn"
	"github.com/micacloud/mica/internal/base/ptr"
)

// keyClaims are the claims that AWS documents as condition keys, ISSUER:claim, and groups. Mica sets them for every issuer, because
// a private cloud often has its own GitLab or GitHub.
var keyClaims = []string{
	"sub", "amr", "groups",
	// GitHub
	"actor", "actor_id", "enterprise_id", "environment", "job_workflow_ref", "ref", "repository", "repository_id", "repository_owner_id",
	"workflow",
	// GitLab
	"namespace_id", "pipeline_source", "project_id", "ref_protected", "runner_environment", "user_access_level", "user_email", "user_id",
	"user_login",
	// Buildkite
	"build_branch", "cluster_id", "cluster_name", "organization_id", "organization_slug", "pipeline_id", "pipeline_slug",
	// CircleCI and Oracle Cloud
	"oidc.circleci.com/project-id", "rpst_id",
}

// awsClaim begins the names of the claims that an issuer addresses to STS.
const awsClaim = "https://aws.amazon.com/"

// claims is a JSON object in a token.
type claims map[string]any

// texts returns a claim that is a string, a number, a boolean or a list of those.
func (c claims) texts(name string) (out []string) {
	list, isList := c[name].([]any)
	if !isList {
		list = []any{c[name]}
	}
	for _, item := range list {
		switch item := item.(type) {
		case string:
			out = append(out, item)
		case json.Number:
			out = append(out, item.String())
		case bool:
			out = append(out, strconv.FormatBool(item))
		}
	}
	return out
}

func (c claims) text(name string) string {
	text, _ := c[name].(string)
	return text
}

func (c claims) object(name string) claims {
	object, _ := c[name].(map[string]any)
	return object
}

// idToken is what a request's token says. It can only be trusted after vouch has verified that token.
type idToken struct {
	claims
	// provider is the issuer as the role's account knows it, or nil.
	provider *model.OIDCProvider
	// audience is the provider's client that the token is for, or empty.
	audience string
}

// readToken reads a request's token without verifying it. A malformed token has no claims.
func readToken(c *action.Call, in *sts.AssumeRoleWithWebIdentityRequest) (t idToken) {
	if parts := strings.Split(ptr.Val(in.WebIdentityToken), "."); len(parts) == 3 {
		decoder := json.NewDecoder(base64.NewDecoder(base64.RawURLEncoding, strings.NewReader(parts[1])))
		decoder.UseNumber()
		_ = decoder.Decode(&t.claims)
	}
	role, _ := arn.Parse(ptr.Val(in.RoleArn))
	if t.provider = iam.IssuerOf(c, role.Account, t.text("iss")); t.provider == nil {
		return t
	}
	for _, audience := range append(t.texts("azp"), t.texts("aud")...) {
		if t.audience == "" && slices.Contains(t.provider.Clients, audience) {
			t.audience = audience
		}
	}
	return t
}

// assumption returns the request with what the token adds: condition keys, session tags and a source identity.
func (t idToken) assumption(in *sts.AssumeRoleWithWebIdentityRequest) assumption {
	a := assumption{
		role:        wire.Resource{ARN: ptr.Val(in.RoleArn), Action: "sts:AssumeRoleWithWebIdentity"},
		sessionName: ptr.Val(in.RoleSessionName), sourceIdentity: t.text(awsClaim + "source_identity"),
	}
	if t.provider == nil {
		return a
	}
	prefix, roles := t.provider.URL+":", strings.Split(strings.Join(t.texts(awsClaim+"roles"), ";"), ";")
	a.role = a.role.With("aws:FederatedProvider", t.provider.ID).With(prefix+"aud", t.audience).With(prefix+"oaud", t.texts("aud")...).
		With(prefix+"google/organization_number", t.object("google").texts("organization_number")...).
		With("sts:RoleAuthorizedByIdp", strconv.FormatBool(slices.Contains(roles, a.role.ARN)))
	for _, name := range keyClaims {
		a.role = a.role.With(prefix+name, t.texts(name)...)
	}
	if address := issuer.VerifiedEmail(t.claims); address != "" { // at many issuers, users can enter any address
		a.role = a.role.With(prefix+"email", address)
	}

	// Tags are in one nested claim, or in one flat claim each.
	tags := claims{}
	maps.Copy(tags, t.object(awsClaim+"tags").object("principal_tags"))
	for name, value := range t.claims {
		if key, ok := strings.CutPrefix(name, awsClaim+"tags/principal_tags/"); ok {
			tags[key] = value
		}
	}
	for _, key := range slices.Sorted(maps.Keys(tags)) {
		for _, value := range tags.texts(key) { // several values are refused as duplicates
			a.tags = append(a.tags, wire.Tag{Key: &key, Value: &value})
		}
	}
	a.transitive = append(t.object(awsClaim+"tags").texts("transitive_tag_keys"), t.texts(awsClaim+"tags/transitive_tag_keys")...)
	return a
}
