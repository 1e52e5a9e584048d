package ec2

import (
	"cmp"
	"encoding/base64"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/org"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/arn"
	"github.com/micacloud/mica/internal/base/ptr"
)

func (a *API) describeImageAttribute(c *action.Call, in *gen.DescribeImageAttributeRequest) (*gen.ImageAttribute, error) {
	i, err := ownImage(c, in.ImageId)
	if err != nil {
		return nil, err
	}
	out := &gen.ImageAttribute{ImageId: &i.ID}
	value := func(s string) *gen.AttributeValue { return &gen.AttributeValue{Value: ptr.NonZero(s)} }
	switch *in.Attribute {
	case "launchPermission":
		out.LaunchPermissions = launchPermissions(i)
	case "description":
		out.Description = value(i.Description)
	case "blockDeviceMapping":
		out.BlockDeviceMappings = imageMapping(i)
	case "productCodes":
		out.ProductCodes = []*gen.ProductCode{}
	case "kernel":
		out.KernelId = value("")
	case "ramdisk":
		out.RamdiskId = value("")
	case "sriovNetSupport":
		out.SriovNetSupport = value("simple")
	case "bootMode":
		out.BootMode = value(i.BootMode)
	case "tpmSupport":
		out.TpmSupport = value(i.TPM)
	case "uefiData":
		out.UefiData = value(base64.StdEncoding.EncodeToString(i.UefiData))
	case "lastLaunchedTime":
		out.LastLaunchedTime = value(lastLaunched(c, i))
	case "imdsSupport":
		out.ImdsSupport = value(i.IMDSSupport)
	case "deregistrationProtection":
		out.DeregistrationProtection = value(cmp.Or(i.Protection, unprotected))
	default:
		return nil, noAttribute(*in.Attribute)
	}
	return out, nil
}

// noAttribute returns EC2's error for an unknown attribute name.
func noAttribute(name string) error {
	return apierr.New("InvalidParameterValue", "Value (%s) for parameter attribute is invalid. Unknown attribute.", apierr.Clip(name))
}

func launchPermissions(i *model.Image) []*gen.LaunchPermission {
	out := []*gen.LaunchPermission{}
	if i.Public {
		out = append(out, &gen.LaunchPermission{Group: new("all")})
	}
	for _, u := range i.LaunchUsers {
		out = append(out, &gen.LaunchPermission{UserId: &u})
	}
	for _, u := range i.LaunchUnits {
		if strings.Contains(u, ":organization/") {
			out = append(out, &gen.LaunchPermission{OrganizationArn: &u})
		} else {
			out = append(out, &gen.LaunchPermission{OrganizationalUnitArn: &u})
		}
	}
	return out
}

func lastLaunched(c *action.Call, i *model.Image) string {
	var last time.Time
	for inst := range store.InstancesByImage.All(c.Tx, i.ID) {
		if inst.Created.After(last) {
			last = inst.Created
		}
	}
	if last.IsZero() {
		return ""
	}
	return last.UTC().Format(time.RFC3339)
}

func (a *API) modifyImageAttribute(c *action.Call, in *gen.ModifyImageAttributeRequest) (*gen.ModifyImageAttributeResult, error) {
	change, err := imageChange(c, in)
	if err != nil {
		return nil, err
	}
	i, err := ownImage(c, in.ImageId)
	if err != nil {
		return nil, err
	}
	next := *i
	next.LaunchUsers, next.LaunchUnits = slices.Clone(i.LaunchUsers), slices.Clone(i.LaunchUnits)
	change(&next)
	return &gen.ModifyImageAttributeResult{}, store.Images.Put(c.Tx, &next)
}

// imageChange reads which attribute a request changes, in its new form (a member of the
// attribute's name) or its old one (Attribute with Value, or with OperationType and
// lists).
func imageChange(r store.Reader, in *gen.ModifyImageAttributeRequest) (func(*model.Image), error) {
	add, remove := []*gen.LaunchPermission{}, []*gen.LaunchPermission{}
	if p := in.LaunchPermission; p != nil {
		add, remove = p.Add, p.Remove
	}
	old := slices.Concat(
		kit.Map(in.UserIds, func(u string) *gen.LaunchPermission { return &gen.LaunchPermission{UserId: &u} }),
		kit.Map(in.UserGroups, func(g string) *gen.LaunchPermission { return &gen.LaunchPermission{Group: &g} }),
		kit.Map(in.OrganizationArns, func(o string) *gen.LaunchPermission { return &gen.LaunchPermission{OrganizationArn: &o} }),
		kit.Map(in.OrganizationalUnitArns, func(u string) *gen.LaunchPermission { return &gen.LaunchPermission{OrganizationalUnitArn: &u} }),
	)
	switch op := ptr.Val(in.OperationType); {
	case len(old) > 0 && op == "add":
		add = append(add, old...)
	case len(old) > 0 && op == "remove":
		remove = append(remove, old...)
	case len(old) > 0:
		return nil, apierr.New("InvalidParameterValue", "Value (%s) for parameter operationType is invalid. Expecting add or remove.", apierr.Clip(op))
	}
	description := in.Description
	switch attribute := ptr.Val(in.Attribute); attribute {
	case "", "launchPermission", "LaunchPermission", "imdsSupport":
	case "description", "Description": // Ansible capitalizes the names
		if description == nil {
			description = &gen.AttributeValue{Value: in.Value}
		}
	case "productCodes":
		return nil, apierr.New("UnsupportedOperation", "Product codes are not supported.")
	default:
		return nil, noAttribute(attribute)
	}
	switch {
	case len(in.ProductCodes) > 0:
		return nil, apierr.New("UnsupportedOperation", "Product codes are not supported.")
	case len(add)+len(remove) > 0:
		return permissionChange(r, add, remove)
	case description != nil:
		return func(i *model.Image) { i.Description = ptr.Val(description.Value) }, nil
	case in.ImdsSupport != nil:
		v := ptr.Val(in.ImdsSupport.Value)
		if v != "v2.0" {
			return nil, apierr.New("InvalidParameterValue", "Value (%s) for parameter imdsSupport is invalid. Expecting v2.0.", apierr.Clip(v))
		}
		return func(i *model.Image) { i.IMDSSupport = v }, nil
	}
	return nil, apierr.New("InvalidParameterCombination", "No attributes specified.")
}

func permissionChange(r store.Reader, add, remove []*gen.LaunchPermission) (func(*model.Image), error) {
	for _, p := range slices.Concat(add, remove) {
		switch {
		case p == nil || cmp.Or(p.Group, p.UserId, p.OrganizationArn, p.OrganizationalUnitArn) == nil:
			return nil, apierr.New("MissingParameter", "The request must contain the parameter UserId or Group")
		case p.Group != nil && *p.Group != "all":
			return nil, apierr.New("InvalidAMIAttributeItemValue", "Invalid attribute item value \"%s\" for group item type.", apierr.Clip(*p.Group))
		case p.UserId != nil && !accountID(*p.UserId):
			return nil, apierr.New("InvalidAMIAttributeItemValue", "Invalid attribute item value \"%s\" for userId item type.", apierr.Clip(*p.UserId))
		}
	}
	for _, p := range add { // a permission for a deleted unit can still be removed
		if err := checkLaunchUnits(r, p); err != nil {
			return nil, err
		}
	}

	change := func(i *model.Image, p *gen.LaunchPermission, grant bool) {
		share(&i.Public, &i.LaunchUsers, p.Group, p.UserId, grant)
		share(nil, &i.LaunchUnits, nil, p.OrganizationArn, grant)
		share(nil, &i.LaunchUnits, nil, p.OrganizationalUnitArn, grant)
	}
	return func(i *model.Image) {
		for _, p := range add {
			change(i, p, true)
		}
		for _, p := range remove {
			change(i, p, false)
		}
	}, nil
}

// checkLaunchUnits refuses a permission for an organization or a unit that this cloud does not have.
func checkLaunchUnits(r store.Reader, p *gen.LaunchPermission) error {
	o := org.Get(r)
	if name := p.OrganizationArn; name != nil && (o == nil || *name != o.ARN()) {
		return apierr.New("InvalidAMIAttributeItemValue", "'%s' is not the ARN of this cloud's organization.", apierr.Clip(*name))
	}
	if name := p.OrganizationalUnitArn; name != nil {
		a, _ := arn.Parse(*name)
		if id := a.Name(); org.Node(r, id) == nil || org.Kind(id) != org.Unit || *name != o.ARNOf(org.Unit, id) {
			return apierr.New("InvalidAMIAttributeItemValue", "'%s' is not the ARN of an organizational unit in this cloud.", apierr.Clip(*name))
		}
	}
	return nil
}

// accountID reports whether s looks like an account's id.
func accountID(s string) bool {
	_, err := strconv.ParseUint(s, 10, 64)
	return err == nil && len(s) == 12
}
