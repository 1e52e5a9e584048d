package ssm

import (
	"crypto/sha256"
	"encoding/base64"
	"iter"
	"strconv"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/ssm"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/apierr"
	"github.com/micacloud/mica/internal/ptr"
)

// Value returns what a parameter says, the caller's own or a public one. It may be called with a
// version or label, as in name:3.
func (a *API) Value(c *action.Call, said string) (string, error) {
	p, err := a.get(c, said)
	if err != nil {
		return "", err
	}
	return *p.Value, nil
}

// get returns a parameter as answers have it.
func (a *API) get(c *action.Call, said string) (*ssm.Parameter, error) {
	name, selector := split(c, said)
	if strings.HasPrefix(name, publicRoot) {
		for p := range a.published(c, name) {
			if *p.Name == name && selector == "" {
				return p, nil
			}
		}
		return nil, notFound(said)
	}
	p := find(c, name)
	if p == nil {
		return nil, notFound(said)
	}
	v, err := version(c, p, selector)
	if err != nil {
		return nil, err
	}
	out := toParameter(p, v)
	if selector != "" {
		out.Selector = new(":" + selector)
	}
	return out, nil
}

func toParameter(p *model.Parameter, v *model.ParameterVersion) *ssm.Parameter {
	return &ssm.Parameter{
		Name: &p.Name, Type: &p.Type, Value: &v.Value, Version: new(int64(v.Number)), LastModifiedDate: &v.Written,
		ARN: new(arn(p.Account, p.Region, p.Name)), DataType: &v.DataType,
	}
}

// ownKey is the key that seals secure parameters, by AWS's name for it.
const ownKey = "alias/aws/ssm"

// veiled is a parameter as somebody gets it who may not have asked for what is secret in it.
func veiled(p *ssm.Parameter, open *bool) *ssm.Parameter {
	out := *p
	out.Value = veil(*p.Type, p.Value, store.Key(ptr.Val(p.ARN), strconv.FormatInt(ptr.Val(p.Version), 10)), open)
	return &out
}

// veil returns a value, or for a secret one that is not to be opened a text that stands for it: the same for the same
// version, and made of nothing secret.
func veil(kind string, value *string, version string, open *bool) *string {
	if kind != ssm.ParameterTypeSecureString || ptr.Val(open) {
		return value
	}
	sum := sha256.Sum256([]byte(version))
	return new("sealed:" + base64.StdEncoding.EncodeToString(sum[:]))
}

func (a *API) getParameter(c *action.Call, in *ssm.GetParameterRequest) (*ssm.GetParameterResult, error) {
	p, err := a.get(c, *in.Name)
	if err != nil {
		return nil, err
	}
	return &ssm.GetParameterResult{Parameter: veiled(p, in.WithDecryption)}, nil
}

// getParameters answers with those that are there; what is not is no error.
func (a *API) getParameters(c *action.Call, in *ssm.GetParametersRequest) (*ssm.GetParametersResult, error) {
	out := &ssm.GetParametersResult{Parameters: []*ssm.Parameter{}, InvalidParameters: []string{}}
	seen := map[string]bool{}
	for _, said := range in.Names {
		if seen[said] {
			continue
		}
		seen[said] = true
		if p, err := a.get(c, said); err != nil {
			out.InvalidParameters = append(out.InvalidParameters, said)
		} else {
			out.Parameters = append(out.Parameters, veiled(p, in.WithDecryption))
		}
	}
	return out, nil
}

// rows yields the caller's parameters whose names begin with a prefix, in the order of their
// names, from one on.
func rows(c *action.Call, prefix, from string) iter.Seq[*model.Parameter] {
	own := store.Key(c.Account, c.Region, "")
	return func(yield func(*model.Parameter) bool) {
		for p := range store.Parameters.From(c, own+max(prefix, from)) {
			if !strings.HasPrefix(p.ID, own+prefix) || !yield(p) {
				return
			}
		}
	}
}

// scope is what a page's token is good for.
func scope(c *action.Call, name string) string { return store.Key(name, c.Account, c.Region) }

// page reads a request's pagination; a page has most rows if the request does not say.
func page(c *action.Call, name string, most int64, size *int64, token *string) (wire.Page, error) {
	if size == nil {
		size = &most
	}
	return wire.PageLimits{Min: 1, Max: most}.Page(scope(c, name), 0, size, token)
}

// under reports whether a name is below a path, which ends in a slash; without recursion, right
// below it.
func under(path, name string, recursive bool) bool {
	rest, ok := strings.CutPrefix(name, path)
	return (ok || path == "/") && (recursive || !strings.Contains(strings.TrimPrefix(rest, "/"), "/"))
}

func (a *API) getParametersByPath(c *action.Call, in *ssm.GetParametersByPathRequest) (*ssm.GetParametersByPathResult, error) {
	if !strings.HasPrefix(*in.Path, "/") {
		return nil, invalid("The parameter path %q must begin with a slash.", apierr.Clip(*in.Path))
	}
	path := strings.TrimSuffix(*in.Path, "/") + "/"
	p, err := page(c, "GetParametersByPath "+path, 10, in.MaxResults, in.NextToken)
	if err != nil {
		return nil, err
	}
	match, err := compile(c, in.ParameterFilters, "Type", "KeyId", "Label", "DataType")
	if err != nil {
		return nil, err
	}
	all := a.below(c, path, p.After(), match)
	if strings.HasPrefix(path, publicRoot) {
		all = a.published(c, path)
	}
	found, next := wire.Take(p, all, func(p *ssm.Parameter) string { return *p.Name }, func(p *ssm.Parameter) bool { return under(path, *p.Name, ptr.Val(in.Recursive)) })
	if found == nil {
		found = []*ssm.Parameter{}
	}
	for i := range found {
		found[i] = veiled(found[i], in.WithDecryption)
	}
	return &ssm.GetParametersByPathResult{Parameters: found, NextToken: next}, nil
}

// below yields the caller's parameters below a path, with the version that a filter chooses.
func (a *API) below(c *action.Call, path, after string, match filter) iter.Seq[*ssm.Parameter] {
	prefix := path
	if path == "/" {
		prefix = "" // names without a slash are below it too
	}
	return func(yield func(*ssm.Parameter) bool) {
		for p := range rows(c, prefix, after) {
			if v := match(p); v != nil && !yield(toParameter(p, v)) {
				return
			}
		}
	}
}

func (a *API) getParameterHistory(c *action.Call, in *ssm.GetParameterHistoryRequest) (*ssm.GetParameterHistoryResult, error) {
	name, _ := split(c, *in.Name)
	p := find(c, name)
	if p == nil {
		return nil, notFound(*in.Name)
	}
	pg, err := page(c, "GetParameterHistory "+p.Name, 50, in.MaxResults, in.NextToken)
	if err != nil {
		return nil, err
	}
	found, next := wire.Take(pg, store.ParameterVersions.Prefix(c, "id", versions(p)), func(v *model.ParameterVersion) string { return v.ID }, func(*model.ParameterVersion) bool { return true })
	out := &ssm.GetParameterHistoryResult{Parameters: []*ssm.ParameterHistory{}, NextToken: next}
	for _, v := range found {
		labels := v.Labels
		if labels == nil {
			labels = []string{}
		}
		out.Parameters = append(out.Parameters, &ssm.ParameterHistory{
			Name: &p.Name, Type: &p.Type, LastModifiedDate: &v.Written, LastModifiedUser: &v.By, Description: ptr.NonZero(v.Description), Value: veil(p.Type, &v.Value, v.ID, in.WithDecryption),
			AllowedPattern: ptr.NonZero(v.Pattern), Version: new(int64(v.Number)), Labels: labels, Tier: &v.Tier, Policies: []*ssm.ParameterInlinePolicy{}, DataType: &v.DataType,
		})
	}
	return out, nil
}

// versions is how the keys of a parameter's versions begin.
func versions(p *model.Parameter) string { return store.Key(p.ID, "") }
