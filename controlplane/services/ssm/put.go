package ssm

import (
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen/ssm"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/org"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/bounded"
	"github.com/micacloud/mica/internal/base/ptr"
)

// The limits on parameters (AWS General Reference, "Systems Manager endpoints and quotas").
const (
	maxParameters = 10_000 // of an account in a region
	maxVersions   = 100
	maxStandard   = 4 << 10 // bytes of a value
	maxAdvanced   = 8 << 10
)

// The data types of values.
const (
	dataText  = "text"
	dataImage = "aws:ec2:image"
	// dataIntegration describes a webhook for Systems Manager Automation, which Mica lacks. It is only stored.
	dataIntegration = "aws:ssm:integration"
)

func (a *API) putParameter(c *action.Call, in *ssm.PutParameterRequest) (*ssm.PutParameterResult, error) {
	name := strings.Trim(*in.Name, " ")
	if err := checkName(name); err != nil {
		return nil, err
	}
	p, was := find(c, name), &model.ParameterVersion{DataType: dataText}
	switch {
	case p == nil && in.Type == nil:
		return nil, invalid("A parameter type is required when you create a parameter.")
	case p == nil:
		if n := store.ParametersByOwner.Count(c, store.Key(c.Account, c.Region)); n >= maxParameters {
			return nil, apierr.New("ParameterLimitExceeded",
				"The account already has %d parameters in this region, the maximum allowed. Delete parameters that you no longer need.", n)
		}
		p = &model.Parameter{ID: store.Key(c.Account, c.Region, name), Owned: c.Owner(), Name: name, Type: *in.Type}
	case !ptr.Val(in.Overwrite):
		return nil, apierr.New("ParameterAlreadyExists", "The parameter already exists. To overwrite this value, set the overwrite option in the request to true.")
	case in.Tags != nil:
		return nil, invalid("Invalid request: tags and overwrite can't be used together. To create a parameter with tags, please remove overwrite flag. " +
			"To update tags for an existing parameter, please use AddTagsToResource or RemoveTagsFromResource.")
	default:
		was = store.ParameterVersions.Get(c, versionID(p, p.Newest))
	}
	next := *p
	next.Type, next.Newest = ptr.Or(in.Type, p.Type), p.Newest+1
	if err := unsupported(in, next.Type); err != nil {
		return nil, err
	}
	v, err := newVersion(c, in, was, next.Newest)
	if err != nil {
		return nil, err
	}
	if v.DataType == dataIntegration && next.Type != ssm.ParameterTypeSecureString {
		return nil, invalid("The data type %s requires the type SecureString.", dataIntegration)
	}
	if v.Edit, err = kit.EditBy(c, "the parameter "+p.Name); err != nil {
		return nil, err
	}
	v.ID = versionID(p, v.Number)
	if err := a.encrypt(c, p, v, ptr.Val(in.KeyId)); err != nil {
		return nil, err
	}
	if next.Type != p.Type {
		if err := recordType(c, p); err != nil {
			return nil, err
		}
	}
	if next.Tags, err = tagRule.Add(p.Tags, in.RequestTags()); err != nil {
		return nil, err
	}
	if err := forget(c, &next); err != nil {
		return nil, err
	}
	if err := store.Parameters.Put(c.Tx, &next); err != nil {
		return nil, err
	}
	return &ssm.PutParameterResult{Version: new(int64(v.Number)), Tier: &v.Tier}, store.ParameterVersions.Put(c.Tx, v)
}

// recordType writes a parameter's type into its versions before the type changes. An earlier SecureString thus stays secret.
func recordType(c *action.Call, p *model.Parameter) error {
	if !c.Knows(schema.ParameterKeys) {
		return store.ErrUpgrading
	}
	for _, v := range slices.Collect(store.ParameterVersions.Prefix(c, versions(p))) {
		if v.Type == "" {
			next := *v
			next.Type = p.Type
			if err := store.ParameterVersions.Put(c.Tx, &next); err != nil {
				return err
			}
		}
	}
	return nil
}

// unsupported rejects settings that Mica would not honor although the caller relies on them.
func unsupported(in *ssm.PutParameterRequest, kind string) error {
	switch {
	case in.KeyId != nil && kind != ssm.ParameterTypeSecureString:
		return invalid("KeyId is required for SecureString type parameter only.")
	case hasPolicies(in):
		return invalid("Parameter policies are not supported. Omit Policies.")
	}
	return nil
}

func hasPolicies(in *ssm.PutParameterRequest) bool {
	return in.Policies != nil && *in.Policies != "[]" && *in.Policies != "{}"
}

// newVersion builds the row of a new version. Omitted settings keep their previous values.
func newVersion(c *action.Call, in *ssm.PutParameterRequest, was *model.ParameterVersion, number int) (*model.ParameterVersion, error) {
	v := &model.ParameterVersion{
		Number: number, Value: *in.Value, Written: c.Now(), By: c.Actor,
		Description: ptr.Or(in.Description, was.Description), Pattern: ptr.Or(in.AllowedPattern, was.Pattern), DataType: ptr.Or(in.DataType, was.DataType),
	}
	if v.Value == "" {
		return nil, invalid("The value of a parameter must not be empty.")
	}
	var err error
	if v.Tier, err = tier(ptr.Val(in.Tier), was.Tier, len(v.Value)); err != nil {
		return nil, err
	}
	if err := matches(v.Pattern, v.Value); err != nil {
		return nil, err
	}
	switch v.DataType {
	case dataText, "":
		v.DataType = dataText
	case dataImage:
		if i := store.Images.Get(c, v.Value); !ids.Valid(ids.Image, v.Value) || i == nil || !org.SeesImage(c, i, c.Account, c.Region) {
			return nil, invalid("The value %q is not the ID of an image that you can use, as the data type %s requires.", apierr.Clip(v.Value), dataImage)
		}
	case dataIntegration:
		if !c.Knows(schema.ParameterKeys) {
			return nil, store.ErrUpgrading
		}
	default:
		return nil, invalid("The data type %q is not supported. Use %s, %s or %s.", apierr.Clip(v.DataType), dataText, dataImage, dataIntegration)
	}
	return v, nil
}

// tier returns the tier of a value. Advanced parameters do not become standard ones again.
func tier(asked, was string, size int) (string, error) {
	switch {
	case size > maxAdvanced:
		return "", invalid("The value is %d bytes long. The maximum for an advanced-tier parameter is %d.", size, maxAdvanced)
	case asked == ssm.ParameterTierAdvanced, was == ssm.ParameterTierAdvanced && asked != ssm.ParameterTierStandard, asked == ssm.ParameterTierIntelligentTiering && size > maxStandard:
		return ssm.ParameterTierAdvanced, nil
	case was == ssm.ParameterTierAdvanced:
		return "", invalid("This parameter uses the advanced-parameter tier. You can't downgrade a parameter from the advanced-parameter tier to the standard-parameter tier. Delete it and create it again.")
	case size > maxStandard:
		return "", invalid("Standard tier parameters support a maximum parameter value of %d characters. To create a larger parameter value, upgrade the parameter to use the advanced-parameter tier.", maxStandard)
	}
	return ssm.ParameterTierStandard, nil
}

// matches checks a value against a parameter's own pattern.
func matches(pattern, value string) error {
	if pattern == "" {
		return nil
	}
	matched, err := recentMatches.Get(func() (bool, error) {
		form, err := bounded.Regexp(pattern, new(maxPatternSize))
		return err == nil && form.MatchString(value), err
	}, pattern, value)
	if err != nil {
		return apierr.New("InvalidAllowedPatternException", "AllowedPattern is not a supported regular expression: %s.",
			apierr.Clip(strings.TrimPrefix(err.Error(), "error parsing regexp: ")))
	}
	if !matched {
		return apierr.New("ParameterPatternMismatchException", "Parameter value, cannot be validated against allowedPattern: %s", apierr.Clip(pattern))
	}
	return nil
}

// maxPatternSize has room for a pattern that counts each character of the longest value.
const maxPatternSize = 10_000

var recentMatches = bounded.Memo[bool]{Bytes: 1 << 20}

// forget deletes the oldest version if the parameter would exceed its limit of versions.
func forget(c *action.Call, p *model.Parameter) error {
	oldest := store.ParameterVersions.Get(c, versionID(p, p.Newest-maxVersions))
	switch {
	case oldest == nil:
		return nil
	case len(oldest.Labels) > 0:
		return apierr.New("ParameterMaxVersionLimitExceeded", "You attempted to create a new version of %s by calling the PutParameter API with the overwrite flag. "+
			"Version %d, the oldest version, can't be deleted because it has a label associated with it. Move the label to another version of the parameter, and try again.", p.Name, oldest.Number)
	}
	return store.ParameterVersions.Delete(c.Tx, oldest.ID)
}
