package ssm

import (
	"iter"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen/ssm"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/arn"
	"github.com/micacloud/mica/internal/base/ptr"
)

// Value returns a parameter's value for another service. The reference may have a version or label, as in name:3.
// The caller needs ssm:GetParameters, unless the parameter is public. A SecureString with a customer managed key
// also needs kms:Decrypt.
func (a *API) Value(c *action.Call, reference string) (string, error) {
	if name, _ := split(c, reference); !strings.HasPrefix(name, publicRoot) {
		res := parameter(c, reference)
		res.Action = "ssm:GetParameters"
		if err := a.env.Require(c, res); err != nil { // before the lookup, so that a refusal does not reveal whether it exists
			return "", err
		}
	}
	p, err := a.get(c, reference, true)
	if err != nil {
		return "", err
	}
	return *p.Value, nil
}

// get returns a parameter in the form of a response.
func (a *API) get(c *action.Call, reference string, decrypt bool) (*ssm.Parameter, error) {
	name, selector := split(c, reference)
	if strings.HasPrefix(name, publicRoot) {
		for p := range a.published(c, name) {
			if *p.Name == name && selector == "" {
				return p, nil
			}
		}
		return nil, publicNotFound(c, reference, name, selector)
	}
	p := find(c, name)
	if p == nil {
		return nil, missing(reference, name)
	}
	v, err := version(c, p, selector)
	if err != nil {
		return nil, err
	}
	out, err := a.toParameter(c, p, v, decrypt, []string{selector})
	if err != nil {
		return nil, err
	}
	if !arn.Is(reference) {
		out.Name = &name // with or without the leading slash, as the request has it
	}
	if selector != "" {
		out.Selector = new(":" + selector)
	}
	return out, nil
}

// read returns a version's value for a response. Background work is then limited to the rights of the version's author,
// and of the users who attached the labels that may have selected it.
func (a *API) read(c *action.Call, p *model.Parameter, v *model.ParameterVersion, decrypt bool, labels []string) (string, error) {
	edits := []model.Edit{v.Edit}
	for _, label := range labels {
		edits = append(edits, v.Labeled[label])
	}
	if err := a.env.UseInput(c, edits...); err != nil {
		return "", err
	}

	return a.valueOf(c, p, v, decrypt)
}

func (a *API) toParameter(c *action.Call, p *model.Parameter, v *model.ParameterVersion, decrypt bool, labels []string) (*ssm.Parameter, error) {
	value, err := a.read(c, p, v, decrypt, labels)
	return &ssm.Parameter{
		Name: &p.Name, Type: new(p.TypeOf(v)), Value: &value, Version: new(int64(v.Number)), LastModifiedDate: &v.Written,
		ARN: new(parameterARN(p.Account, p.Region, p.Name)), DataType: &v.DataType,
	}, err
}

func (a *API) getParameter(c *action.Call, in *ssm.GetParameterRequest) (*ssm.GetParameterResult, error) {
	p, err := a.get(c, *in.Name, ptr.Val(in.WithDecryption))
	if err != nil {
		return nil, err
	}
	return &ssm.GetParameterResult{Parameter: p}, nil
}

// getParameters lists the names that do not exist as invalid. A value that cannot be decrypted fails the whole call.
func (a *API) getParameters(c *action.Call, in *ssm.GetParametersRequest) (*ssm.GetParametersResult, error) {
	out := &ssm.GetParametersResult{Parameters: []*ssm.Parameter{}, InvalidParameters: []string{}}
	for i, reference := range in.Names {
		if slices.Contains(in.Names[:i], reference) {
			continue
		}
		switch p, err := a.get(c, reference, ptr.Val(in.WithDecryption)); {
		case err == nil:
			out.Parameters = append(out.Parameters, p)
		case apierr.Is(err, "ParameterNotFound"), apierr.Is(err, "ParameterVersionNotFound"), apierr.Is(err, "ValidationException"):
			out.InvalidParameters = append(out.InvalidParameters, reference)
		default:
			return nil, err
		}
	}
	return out, nil
}

// rows returns the Listing.From of the caller's parameters whose names begin with a prefix.
func rows(c *action.Call, prefix string) func(name string) iter.Seq[*model.Parameter] {
	own := store.Key(c.Account, c.Region, "")
	return func(from string) iter.Seq[*model.Parameter] {
		return func(yield func(*model.Parameter) bool) {
			for p := range store.Parameters.From(c, own+max(prefix, from)) {
				if !strings.HasPrefix(p.ID, own+prefix) || !yield(p) {
					return
				}
			}
		}
	}
}

func pager(most int64) kit.Pager {
	return kit.Pager{Max: most, Invalid: "ValidationException", BadToken: "InvalidNextToken"}
}

// under reports whether a name is below a path, which ends in a slash. Unless recursive is set, the name must be
// directly below it.
func under(path, name string, recursive bool) bool {
	rest, ok := strings.CutPrefix(name, path)
	return (ok || path == "/") && (recursive || !strings.Contains(strings.TrimPrefix(rest, "/"), "/"))
}

func (a *API) getParametersByPath(c *action.Call, in *ssm.GetParametersByPathRequest) (*ssm.GetParametersByPathResult, error) {
	if !strings.HasPrefix(*in.Path, "/") || !nameForm.MatchString(*in.Path) {
		return nil, invalid("The parameter path %q must begin with a slash, and can contain only letters, numbers and the symbols .-_/",
			apierr.Clip(*in.Path))
	}
	path := strings.TrimSuffix(*in.Path, "/") + "/"
	match, err := compile(c, in.ParameterFilters, "Type", "KeyId", "Label", "DataType")
	if err != nil {
		return nil, err
	}
	listing, recursive := "GetParametersByPath "+path, ptr.Val(in.Recursive)
	out := &ssm.GetParametersByPathResult{Parameters: []*ssm.Parameter{}}
	if strings.HasPrefix(path, publicRoot) {
		found, next, err := kit.Page(c, pager(10), in.MaxResults, in.NextToken, kit.Listing[*ssm.Parameter]{
			Name: listing, Rows: a.published(c, path), Key: func(p *ssm.Parameter) string { return *p.Name },
			Match: func(p *ssm.Parameter) bool { return under(path, *p.Name, recursive) },
		})
		out.Parameters, out.NextToken = append(out.Parameters, found...), next
		return out, err
	}
	prefix := path
	if path == "/" {
		prefix = "" // names without a slash are below it too
	}
	found, next, err := kit.Page(c, pager(10), in.MaxResults, in.NextToken, kit.Listing[*model.Parameter]{
		Name: listing, From: rows(c, prefix), Key: func(p *model.Parameter) string { return p.Name },
		Match: func(p *model.Parameter) bool { return under(path, p.Name, recursive) && match(p) != nil },
	})
	for _, p := range found {
		x, err := a.toParameter(c, p, match(p), ptr.Val(in.WithDecryption), labelsIn(in.ParameterFilters))
		if err != nil {
			return nil, err
		}
		out.Parameters = append(out.Parameters, x)
	}
	out.NextToken = next
	return out, err
}

// labelsIn returns the values of the Label filter.
func labelsIn(filters []*ssm.ParameterStringFilter) []string {
	for _, f := range filters {
		if key, _, _ := strings.Cut(*f.Key, ":"); key == "Label" {
			return f.Values
		}
	}
	return nil
}

func (a *API) getParameterHistory(c *action.Call, in *ssm.GetParameterHistoryRequest) (*ssm.GetParameterHistoryResult, error) {
	p, _, err := lookUp(c, *in.Name)
	if err != nil {
		return nil, err
	}
	found, next, err := kit.Page(c, pager(50), in.MaxResults, in.NextToken, kit.Listing[*model.ParameterVersion]{
		Name: "GetParameterHistory " + p.Name, Rows: store.ParameterVersions.Prefix(c, versions(p)),
		Key: func(v *model.ParameterVersion) string { return v.ID },
	})
	out := &ssm.GetParameterHistoryResult{Parameters: []*ssm.ParameterHistory{}, NextToken: next}
	for _, v := range found {
		value, err := a.read(c, p, v, ptr.Val(in.WithDecryption), v.Labels)
		if err != nil {
			return nil, err
		}
		out.Parameters = append(out.Parameters, &ssm.ParameterHistory{
			Name: &p.Name, Type: new(p.TypeOf(v)), KeyId: ptr.NonZero(keyIDOf(p, v)), Value: &value, Version: new(int64(v.Number)),
			LastModifiedDate: &v.Written, LastModifiedUser: &v.By, Description: ptr.NonZero(v.Description), AllowedPattern: ptr.NonZero(v.Pattern),
			Labels: append([]string{}, v.Labels...), Tier: &v.Tier, Policies: []*ssm.ParameterInlinePolicy{}, DataType: &v.DataType,
		})
	}
	return out, err
}

// versions returns the key prefix of a parameter's versions.
func versions(p *model.Parameter) string { return store.Key(p.ID, "") }
