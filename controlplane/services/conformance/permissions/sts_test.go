package permissions

import (
	"encoding/base64"
	"encoding/json"
	"strings"

	"github.com/micacloud/mica/controlplane/api/wire/gen/iam"
	"github.com/micacloud/mica/controlplane/api/wire/gen/sts"
	"github.com/micacloud/mica/controlplane/services/kit/authref"
)

func init() {
	exempt["sts"] = map[string]string{"AssumeRole* RoleArn": "the caller assumes the role, and its trust policy decides"}
	fixtures["sts"] = func(w *world) {
		w.set(map[string]string{"RoleArn": w.role})
		// Each documented issuer gets a token with its documented claims. Finding the resources does not verify it.
		const name = "AssumeRoleWithWebIdentity"
		tokens := map[string]map[string]any{}
		for _, row := range authref.Of("sts:" + name) {
			for _, key := range row.Keys {
				issuer, claim, _ := strings.Cut(strings.ReplaceAll(key, "*", "x"), ":")
				if !strings.Contains(issuer, ".") || issuer == "graph.facebook.com" || issuer == "www.amazon.com" {
					continue
				}
				if tokens[issuer] == nil {
					tokens[issuer] = map[string]any{
						"iss": "https://" + issuer, "aud": "x", "google": map[string]any{"organization_number": 1},
						"https://aws.amazon.com/source_identity": "x",
						"https://aws.amazon.com/tags":            map[string]any{"principal_tags": map[string]any{"team": []string{"a"}}, "transitive_tag_keys": []string{"team"}},
					}
				}
				tokens[issuer][claim] = "x"
			}
		}
		for issuer, claims := range tokens {
			do[iam.CreateOpenIDConnectProviderResponse](w, "iam:CreateOpenIDConnectProvider",
				&iam.CreateOpenIDConnectProviderRequest{Url: new("https://" + issuer), ClientIDList: []string{"x"}})
			payload, _ := json.Marshal(claims)
			token := "header." + base64.RawURLEncoding.EncodeToString(payload) + ".signature"
			w.extra[name] = append(w.extra[name], &sts.AssumeRoleWithWebIdentityRequest{RoleArn: &w.role, WebIdentityToken: &token})
		}
	}
}
