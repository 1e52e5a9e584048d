package cloudformation

import (
	"errors"
	"io"
	"net/http"
	"net/url"
	"regexp"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	api "github.com/micacloud/mica/controlplane/api/wire/gen/cloudformation"
	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/controlplane/services/cloudformation/template"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/s3/delivery"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/bounded"
	"github.com/micacloud/mica/internal/base/ptr"
)

// readText returns a text that a request has in one of two members, such as TemplateBody and TemplateURL.
func (s *Service) readText(c *action.Call, member string, body, address *string) (string, error) {
	switch {
	case body != nil && address != nil:
		return "", invalid("Specify either %sBody or %sURL, not both.", member, member)
	case address == nil:
		return ptr.Val(body), nil
	}

	text, _, err := s.readObject(c, member, *address)
	return text, err
}

// readObject returns the text at the URL in a member such as TemplateURL, and when it was written.
func (s *Service) readObject(c *action.Call, member, address string) (text string, modified time.Time, err error) {
	// The URL only names an object. Mica never fetches it.
	u, err := url.Parse(address)
	if err != nil || u.Host == "" {
		return "", modified, invalid("%sURL must be the URL of an S3 object. For a local file, run aws cloudformation package first.", member)
	}
	bucket, key := s.objectAt(c, u)
	if bucket == nil {
		return "", modified, invalid("%sURL must name a bucket of this cloud, but %s does not.", member, apierr.Clip(u.Host+u.Path))
	}
	response, err := delivery.Read(s.env, c, bucket, key, u.Query().Get("versionId"))
	if err != nil {
		if e := apierr.From(err); e.Status < http.StatusInternalServerError {
			err = invalid("Cannot read %s: %s", apierr.Clip(u.Host+u.Path), e.Message)
		}
		return "", modified, err
	}
	defer response.Body.Close()

	text, err = readWithin(response.Body, bounded.BudgetOf(c))
	return text, writtenAt(response.Header, c.Now()), err
}

// writtenAt returns the cloud's time at which an object was written, rounded down. Its store has another clock, so only the
// object's age can be used. An object without a time counts as new.
func writtenAt(h http.Header, now time.Time) time.Time {
	modified, err := http.ParseTime(h.Get("Last-Modified"))
	if err != nil {
		return now
	}
	sent, err := http.ParseTime(h.Get("Date"))
	if err != nil {
		return modified
	}

	age := sent.Sub(modified) + time.Second // both times lack their fractions
	return now.Add(-age)
}

// readWithin reads an object, and pays for its text. It stops soon after the size of the largest template, which Parse refuses.
func readWithin(object io.Reader, budget *bounded.Budget) (string, error) {
	const chunk = 32 << 10
	var text strings.Builder
	for text.Len() <= template.MaxBytes+chunk {
		if err := template.Spend(budget, chunk); err != nil {
			return "", err
		}

		_, err := io.CopyN(&text, object, chunk)
		if errors.Is(err, io.EOF) {
			break
		}
		if err != nil {
			return "", err
		}
	}
	return text.String(), nil
}

var bucketInHost = regexp.MustCompile(`^(.+)\.s3[.-]`)

// objectAt understands s3://BUCKET/KEY, https://BUCKET.s3.DOMAIN/KEY and https://DOMAIN/BUCKET/KEY.
func (s *Service) objectAt(c *action.Call, u *url.URL) (bucket *objects.Bucket, key string) {
	name, key := u.Host, strings.TrimPrefix(u.Path, "/")
	if m := bucketInHost.FindStringSubmatch(u.Host); m != nil && u.Scheme != "s3" {
		name = m[1]
	} else if u.Scheme != "s3" {
		name, key, _ = strings.Cut(key, "/")
	}
	return s.env.Bucket(c, name), key
}

// readTemplate returns the template of a request, and its text. It reads the text as it read that of an earlier version.
func (s *Service) readTemplate(c *action.Call, body, address *string, like *model.StackVersion) (*template.Template, string, error) {
	if body == nil && address == nil {
		return nil, "", invalid("Specify TemplateBody or TemplateURL.")
	}
	text, err := s.readText(c, "Template", body, address)
	if err != nil {
		return nil, "", err
	}

	how := readingOf(like)
	how.Stored = like.Template == templateKey(c.Account, text)
	t, err := template.Read(text, how, bounded.BudgetOf(c))
	if err != nil {
		return nil, "", err
	}
	return t, text, s.checkDeclarations(t)
}

func getTemplate(c *action.Call, in *api.GetTemplateInput) (*api.GetTemplateOutput, error) {
	var version string
	if in.ChangeSetName != nil {
		set, _, err := findChangeSet(c, ptr.Val(in.StackName), *in.ChangeSetName)
		if err != nil {
			return nil, err
		}
		version = set.Version
	} else {
		stack, err := findStack(c, ptr.Val(in.StackName))
		if err != nil {
			return nil, err
		}
		version = stack.Version
		if stack.Status == model.StackInReview {
			return &api.GetTemplateOutput{TemplateBody: new(""), StagesAvailable: []string{}}, nil
		}
	}
	body, err := bodyOf(c, versionOf(c, version))
	return &api.GetTemplateOutput{TemplateBody: &body, StagesAvailable: []string{"Original"}}, err
}

func (s *Service) getSummary(c *action.Call, in *api.GetTemplateSummaryInput) (*api.GetTemplateSummaryOutput, error) {
	body, like := in.TemplateBody, precedent(c, &model.Stack{})
	if in.StackName != nil {
		stack, err := findStack(c, *in.StackName)
		if err != nil {
			return nil, err
		}
		like = precedent(c, stack)

		stored, err := getTemplate(c, &api.GetTemplateInput{StackName: in.StackName})
		if err != nil {
			return nil, err
		}
		body = stored.TemplateBody
	}

	var t *template.Template
	err := withBudget(c, func(c *action.Call) (err error) {
		t, _, err = s.readTemplate(c, body, in.TemplateURL, like)
		return err
	})
	if err != nil {
		return nil, err
	}

	out := &api.GetTemplateSummaryOutput{
		Description: ptr.NonZero(t.Description), Metadata: ptr.NonZero(t.Metadata()), Version: new("2010-09-09"),
		Capabilities: []string{}, DeclaredTransforms: t.Transforms,
		ResourceTypes: kit.Map(t.Declared(), func(r *template.Resource) string { return r.Type }),
		Parameters: kit.Map(t.Parameters, func(p *template.Parameter) *api.ParameterDeclaration {
			return &api.ParameterDeclaration{
				ParameterKey: &p.Name, ParameterType: &p.Type, Description: ptr.NonZero(p.Description), DefaultValue: p.Default,
				NoEcho: &p.NoEcho, ParameterConstraints: &api.ParameterConstraints{AllowedValues: p.Allowed},
			}
		}),
	}
	if capability, types := s.capabilityFor(t.Declared()); capability != "" {
		out.Capabilities = []string{capability}
		out.CapabilitiesReason = new("The following resource(s) require capabilities: [" + strings.Join(types, ", ") + "]")
	}
	return out, nil
}

func (s *Service) validateTemplate(c *action.Call, in *api.ValidateTemplateInput) (*api.ValidateTemplateOutput, error) {
	sum, err := s.getSummary(c, &api.GetTemplateSummaryInput{TemplateBody: in.TemplateBody, TemplateURL: in.TemplateURL})
	if err != nil {
		return nil, err
	}
	return &api.ValidateTemplateOutput{
		Description: sum.Description, Capabilities: sum.Capabilities, CapabilitiesReason: sum.CapabilitiesReason,
		DeclaredTransforms: sum.DeclaredTransforms,
		Parameters: kit.Map(sum.Parameters, func(p *api.ParameterDeclaration) *api.TemplateParameter {
			return &api.TemplateParameter{ParameterKey: p.ParameterKey, Description: p.Description, DefaultValue: p.DefaultValue, NoEcho: p.NoEcho}
		}),
	}, nil
}
