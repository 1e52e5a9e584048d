package fis

import (
	"context"
	"fmt"
	"math/rand/v2"
	"reflect"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

// The types of targets.
const (
	instanceTarget = "aws:ec2:instance"
	spotTarget     = "aws:ec2:spot-instance"
	subnetTarget   = "aws:ec2:subnet"
)

// targetType describes one kind of resource that experiments can act on.
type targetType struct {
	description string
	resource    string // the resource type in EC2's ARNs
	parameters  map[string]parameter
	limit       int          // how many resources a target may select; one transaction changes them all
	shape       reflect.Type // of candidate.description
	// list returns the caller's resources that match a target's type and parameters.
	list func(env *kit.Env, c *action.Call, t model.ExperimentTarget) ([]candidate, error)
}

func (t *targetType) arnPrefix(owner model.Owned) string { return owner.ARNOf("ec2", t.resource+"/") }

// candidate is a resource that a target may select.
type candidate struct {
	id          string
	tags        model.Tags
	description any // from EC2's Describe action, for filters
}

var targetTypes = map[string]*targetType{
	instanceTarget: {description: "An instance.", resource: "instance", limit: 200, shape: reflect.TypeFor[gen.Instance](), list: instances},
	spotTarget:     {description: "A Spot Instance.", resource: "instance", limit: 200, shape: reflect.TypeFor[gen.Instance](), list: instances},
	subnetTarget: {
		description: "A subnet.", resource: "subnet", limit: 30, shape: reflect.TypeFor[gen.Subnet](), list: subnets,
		parameters: map[string]parameter{
			"availabilityZoneIdentifier": {description: "The name or ID of the subnets' Availability Zone."},
			"vpc":                        {description: "The ID or ARN of the subnets' VPC."},
		},
	},
}

// instances leaves out terminated instances, which keep their tags for a while. Spot Instances must be running.
func instances(env *kit.Env, c *action.Call, t model.ExperimentTarget) (out []candidate, err error) {
	for in := (&gen.DescribeInstancesRequest{MaxResults: new(int64(1000))}); ; {
		page, err := kit.Do[gen.DescribeInstancesResult](env, c, "ec2:DescribeInstances", in)
		if err != nil {
			return nil, err
		}
		for _, reservation := range page.Reservations {
			for _, described := range reservation.Instances {
				i := store.Instances.Get(c, *described.InstanceId)
				if i != nil && i.Effective() != model.WantTerminated && (t.Type != spotTarget || isRunningSpot(i)) {
					out = append(out, candidate{i.ID, i.Tags, described})
				}
			}
		}
		in.NextToken = page.NextToken
		if page.NextToken == nil {
			return out, nil
		}
	}
}

func subnets(env *kit.Env, c *action.Call, t model.ExperimentTarget) (out []candidate, err error) {
	all, err := kit.Do[gen.DescribeSubnetsResult](env, c, "ec2:DescribeSubnets", &gen.DescribeSubnetsRequest{})
	if err != nil {
		return nil, err
	}
	matches := func(parameter string, names ...string) bool {
		value, given := t.Parameters[parameter]
		return !given || slices.Contains(names, value)
	}
	for _, described := range all.Subnets {
		s := store.Subnets.Get(c, *described.SubnetId)
		if matches("vpc", s.VPC, s.ARNOf("ec2", "vpc/"+s.VPC)) &&
			matches("availabilityZoneIdentifier", s.Zone, ptr.Val(described.AvailabilityZoneId)) {
			out = append(out, candidate{s.ID, s.Tags, described})
		}
	}
	return out, nil
}

// resolveTargets selects the resources of each target that an action uses. It only reads, so it runs outside a transaction.
// As at AWS, where a service-linked role does this, the experiment's role needs no permission for it.
func (a *api) resolveTargets(ctx context.Context, v store.View, e *model.Experiment) (map[string][]string, error) {
	resolved := map[string][]string{}
	for _, planned := range e.Plan.Actions {
		for _, name := range planned.Targets {
			resolved[name] = nil
		}
	}
	c, err := a.ActFor(ctx, v.ReadOnly(), e.Owned, model.Delegation{}, e.ARN())
	if err != nil {
		return nil, &failure{location: "targets", err: err}
	}
	for _, name := range sortedKeys(resolved) {
		if resolved[name], err = a.resolveTarget(c, &e.Plan, name); err != nil {
			return nil, &failure{location: "targets." + name, err: err}
		}
	}
	return resolved, nil
}

func (a *api) resolveTarget(c *action.Call, p *model.ExperimentPlan, name string) ([]string, error) {
	t := p.Targets[name]
	kind := targetTypes[t.Type]
	all, err := kind.list(a.Env, c, t)
	if err != nil {
		return nil, err
	}
	all = narrow(all, kind, t)
	found := kit.Map(all, func(c candidate) string { return c.id })
	if len(t.ARNs) > 0 {
		named := kit.Map(t.ARNs, func(resource string) string { return strings.TrimPrefix(resource, kind.arnPrefix(c.Owner())) })
		for _, id := range named {
			if !slices.Contains(found, id) && !p.SkipEmpty {
				return nil, apierr.New(codeTarget, "The target %s names %q, which does not exist or is not a usable %s.", name, apierr.Clip(id), t.Type)
			}
		}
		found = slices.DeleteFunc(found, func(id string) bool { return !slices.Contains(named, id) })
	}
	n, _ := selectionSize(t.Selection, len(found))
	switch {
	case n > kind.limit:
		return nil, apierr.New(codeTarget, "The target %s selects %d resources, but the limit is %d.", name, n, kind.limit)
	case len(found) == 0 && !p.SkipEmpty:
		return nil, apierr.New(codeTarget, "The target %s is empty: no %s matches its tags and filters.", name, t.Type)
	case n == 0 && !p.SkipEmpty:
		return nil, apierr.New(codeTarget, "The target %s is empty: %s of %d rounds down to 0.", name, t.Selection, len(found))
	}
	rand.Shuffle(len(found), reflect.Swapper(found))
	return slices.Sorted(slices.Values(found[:n])), nil
}

// narrow keeps the candidates that match all tags and all filters of a target.
func narrow(all []candidate, kind *targetType, t model.ExperimentTarget) []candidate {
	for key, want := range t.Tags {
		all = slices.DeleteFunc(all, func(c candidate) bool { value, ok := c.tags[key]; return !ok || value != want })
	}
	for _, f := range t.Filters {
		fields, ok := attributeAt(kind.shape, f.Path)
		all = slices.DeleteFunc(all, func(c candidate) bool { return !ok || !hasValue(reflect.ValueOf(c.description), fields, f.Values) })
	}
	return all
}

var selectionForm = regexp.MustCompile(`^(COUNT|PERCENT)\(([1-9]\d{0,8})\)$`)

// selectionSize returns how many of the matching resources a selection mode takes, and whether the mode is valid.
func selectionSize(mode string, matching int) (int, bool) {
	match := selectionForm.FindStringSubmatch(mode)
	if match == nil {
		return matching, mode == "ALL"
	}
	n, _ := strconv.Atoi(match[2]) // at most nine digits
	if match[1] == "COUNT" {
		return min(n, matching), true
	}
	return matching * n / 100, n <= 100
}

// attributeAt returns the field indexes that lead to a scalar in a generated type, such as State.Name in an instance.
func attributeAt(t reflect.Type, path string) (fields []int, ok bool) {
	isScalar := func(t reflect.Type) bool { return t.Kind() != reflect.Struct || t == reflect.TypeFor[time.Time]() }
	for name := range strings.SplitSeq(path, ".") {
		if isScalar(t) {
			return nil, false
		}
		field, found := t.FieldByNameFunc(func(other string) bool { return strings.EqualFold(other, name) })
		if !found {
			return nil, false
		}
		fields, t = append(fields, field.Index[0]), field.Type
		for t.Kind() == reflect.Pointer || t.Kind() == reflect.Slice {
			t = t.Elem()
		}
	}
	return fields, isScalar(t)
}

// hasValue reports whether an attribute has one of the values. Any item of a list on the way may match.
func hasValue(v reflect.Value, fields []int, values []string) bool {
	switch v = reflect.Indirect(v); {
	case !v.IsValid():
		return false
	case v.Kind() == reflect.Slice:
		for _, item := range v.Seq2() {
			if hasValue(item, fields, values) {
				return true
			}
		}
		return false
	case len(fields) > 0:
		return hasValue(v.Field(fields[0]), fields[1:], values)
	}
	if at, ok := v.Interface().(time.Time); ok {
		return slices.ContainsFunc(values, func(text string) bool {
			want, err := time.Parse(time.RFC3339, text)
			return err == nil && want.Unix() == at.Unix()
		})
	}
	return slices.Contains(values, fmt.Sprint(v.Interface()))
}
