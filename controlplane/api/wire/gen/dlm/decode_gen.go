// Code generated from gen/models and gen/members/dlm.txt; DO NOT EDIT.

package dlm

import "github.com/micacloud/mica/controlplane/api/wire/query"

// DecodeQuery implements query.Decodable.
func (v *Action) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Name":
			v.Name = d.Text(k)
			d.Length(k, v.Name, 0, 120)
		case "CrossRegionCopy":
			v.CrossRegionCopy = []*CrossRegionCopyAction{}
			for k := range d.Items(k, "") {
				e := new(CrossRegionCopyAction)
				e.DecodeQuery(d, k)
				v.CrossRegionCopy = append(v.CrossRegionCopy, e)
			}
			d.Count(k, len(v.CrossRegionCopy), 0, 3)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Name != nil, n, "Name")
	d.Require(v.CrossRegionCopy != nil, n, "CrossRegionCopy")
}

// DecodeQuery implements query.Decodable.
func (v *ArchiveRetainRule) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "RetentionArchiveTier":
			if e := new(RetentionArchiveTier); d.Given(e, k) {
				v.RetentionArchiveTier = e
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.RetentionArchiveTier != nil, n, "RetentionArchiveTier")
}

// DecodeQuery implements query.Decodable.
func (v *ArchiveRule) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "RetainRule":
			if e := new(ArchiveRetainRule); d.Given(e, k) {
				v.RetainRule = e
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.RetainRule != nil, n, "RetainRule")
}

// DecodeQuery implements query.Decodable.
func (v *CreateLifecyclePolicyRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ExecutionRoleArn":
			v.ExecutionRoleArn = d.Text(k)
			d.Length(k, v.ExecutionRoleArn, 0, 2048)
		case "Description":
			v.Description = d.Text(k)
			d.Length(k, v.Description, 0, 500)
		case "State":
			v.State = d.Enum(k, valuesSettablePolicyStateValues)
		case "PolicyDetails":
			if e := new(PolicyDetails); d.Given(e, k) {
				v.PolicyDetails = e
			}
		case "Tags":
			v.Tags = map[string]string{}
			for name, k := range d.Entries(k, "entry", "key", "value") {
				if e := d.Text(k); e != nil {
					v.Tags[name] = *e
				}
			}
			d.Count(k, len(v.Tags), 1, 200)
		case "DefaultPolicy":
			v.DefaultPolicy = d.Enum(k, valuesDefaultPolicyTypeValues)
		case "CreateInterval":
			v.CreateInterval = d.Int(k, 32)
			d.InRange(k, v.CreateInterval, 1, 9223372036854775807)
		case "RetainInterval":
			v.RetainInterval = d.Int(k, 32)
			d.InRange(k, v.RetainInterval, 1, 9223372036854775807)
		case "CopyTags":
			v.CopyTags = d.Bool(k)
		case "ExtendDeletion":
			v.ExtendDeletion = d.Bool(k)
		case "CrossRegionCopyTargets":
			v.CrossRegionCopyTargets = []*CrossRegionCopyTarget{}
			for k := range d.Items(k, "") {
				e := new(CrossRegionCopyTarget)
				e.DecodeQuery(d, k)
				v.CrossRegionCopyTargets = append(v.CrossRegionCopyTargets, e)
			}
			d.Count(k, len(v.CrossRegionCopyTargets), 0, 3)
		case "Exclusions":
			if e := new(Exclusions); d.Given(e, k) {
				v.Exclusions = e
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ExecutionRoleArn != nil, n, "ExecutionRoleArn")
	d.Require(v.Description != nil, n, "Description")
	d.Require(v.State != nil, n, "State")
}

// DecodeQuery implements query.Decodable.
func (v *CreateRule) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Location":
			v.Location = d.Enum(k, valuesLocationValues)
		case "Interval":
			v.Interval = d.Int(k, 32)
			d.InRange(k, v.Interval, 1, 9223372036854775807)
		case "IntervalUnit":
			v.IntervalUnit = d.Enum(k, valuesIntervalUnitValues)
		case "Times":
			v.Times = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.Times = append(v.Times, *e)
				}
			}
			d.Count(k, len(v.Times), 0, 1)
		case "CronExpression":
			v.CronExpression = d.Text(k)
			d.Length(k, v.CronExpression, 17, 106)
		case "Scripts":
			v.Scripts = []*Script{}
			for k := range d.Items(k, "") {
				e := new(Script)
				e.DecodeQuery(d, k)
				v.Scripts = append(v.Scripts, e)
			}
			d.Count(k, len(v.Scripts), 0, 1)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *CrossRegionCopyAction) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Target":
			v.Target = d.Text(k)
			d.Length(k, v.Target, 0, 2048)
		case "EncryptionConfiguration":
			if e := new(EncryptionConfiguration); d.Given(e, k) {
				v.EncryptionConfiguration = e
			}
		case "RetainRule":
			if e := new(CrossRegionCopyRetainRule); d.Given(e, k) {
				v.RetainRule = e
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Target != nil, n, "Target")
	d.Require(v.EncryptionConfiguration != nil, n, "EncryptionConfiguration")
}

// DecodeQuery implements query.Decodable.
func (v *CrossRegionCopyDeprecateRule) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Interval":
			v.Interval = d.Int(k, 32)
			d.InRange(k, v.Interval, 1, 9223372036854775807)
		case "IntervalUnit":
			v.IntervalUnit = d.Enum(k, valuesRetentionIntervalUnitValues)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *CrossRegionCopyRetainRule) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Interval":
			v.Interval = d.Int(k, 32)
			d.InRange(k, v.Interval, 1, 9223372036854775807)
		case "IntervalUnit":
			v.IntervalUnit = d.Enum(k, valuesRetentionIntervalUnitValues)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *CrossRegionCopyRule) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "TargetRegion":
			v.TargetRegion = d.Text(k)
			d.Length(k, v.TargetRegion, 0, 16)
		case "Target":
			v.Target = d.Text(k)
			d.Length(k, v.Target, 0, 2048)
		case "Encrypted":
			v.Encrypted = d.Bool(k)
		case "CmkArn":
			v.CmkArn = d.Text(k)
			d.Length(k, v.CmkArn, 0, 2048)
		case "CopyTags":
			v.CopyTags = d.Bool(k)
		case "RetainRule":
			if e := new(CrossRegionCopyRetainRule); d.Given(e, k) {
				v.RetainRule = e
			}
		case "DeprecateRule":
			if e := new(CrossRegionCopyDeprecateRule); d.Given(e, k) {
				v.DeprecateRule = e
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Encrypted != nil, n, "Encrypted")
}

// DecodeQuery implements query.Decodable.
func (v *CrossRegionCopyTarget) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "TargetRegion":
			v.TargetRegion = d.Text(k)
			d.Length(k, v.TargetRegion, 0, 16)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DeleteLifecyclePolicyRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "policyId":
			v.PolicyId = d.Text(k)
			d.Length(k, v.PolicyId, 0, 64)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.PolicyId != nil, n, "policyId")
}

// DecodeQuery implements query.Decodable.
func (v *DeprecateRule) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Count":
			v.Count = d.Int(k, 32)
			d.InRange(k, v.Count, 1, 1000)
		case "Interval":
			v.Interval = d.Int(k, 32)
			d.InRange(k, v.Interval, 1, 9223372036854775807)
		case "IntervalUnit":
			v.IntervalUnit = d.Enum(k, valuesRetentionIntervalUnitValues)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *EncryptionConfiguration) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Encrypted":
			v.Encrypted = d.Bool(k)
		case "CmkArn":
			v.CmkArn = d.Text(k)
			d.Length(k, v.CmkArn, 0, 2048)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Encrypted != nil, n, "Encrypted")
}

// DecodeQuery implements query.Decodable.
func (v *EventParameters) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "EventType":
			v.EventType = d.Enum(k, valuesEventTypeValues)
		case "SnapshotOwner":
			v.SnapshotOwner = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.SnapshotOwner = append(v.SnapshotOwner, *e)
				}
			}
			d.Count(k, len(v.SnapshotOwner), 0, 50)
		case "DescriptionRegex":
			v.DescriptionRegex = d.Text(k)
			d.Length(k, v.DescriptionRegex, 0, 1000)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.EventType != nil, n, "EventType")
	d.Require(v.SnapshotOwner != nil, n, "SnapshotOwner")
	d.Require(v.DescriptionRegex != nil, n, "DescriptionRegex")
}

// DecodeQuery implements query.Decodable.
func (v *EventSource) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Type":
			v.Type = d.Enum(k, valuesEventSourceValues)
		case "Parameters":
			if e := new(EventParameters); d.Given(e, k) {
				v.Parameters = e
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Type != nil, n, "Type")
}

// DecodeQuery implements query.Decodable.
func (v *Exclusions) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ExcludeBootVolumes":
			v.ExcludeBootVolumes = d.Bool(k)
		case "ExcludeVolumeTypes":
			v.ExcludeVolumeTypes = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.ExcludeVolumeTypes = append(v.ExcludeVolumeTypes, *e)
				}
			}
			d.Count(k, len(v.ExcludeVolumeTypes), 0, 6)
		case "ExcludeTags":
			v.ExcludeTags = []*Tag{}
			for k := range d.Items(k, "") {
				e := new(Tag)
				e.DecodeQuery(d, k)
				v.ExcludeTags = append(v.ExcludeTags, e)
			}
			d.Count(k, len(v.ExcludeTags), 0, 50)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *FastRestoreRule) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Count":
			v.Count = d.Int(k, 32)
			d.InRange(k, v.Count, 1, 1000)
		case "Interval":
			v.Interval = d.Int(k, 32)
			d.InRange(k, v.Interval, 1, 9223372036854775807)
		case "IntervalUnit":
			v.IntervalUnit = d.Enum(k, valuesRetentionIntervalUnitValues)
		case "AvailabilityZones":
			v.AvailabilityZones = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.AvailabilityZones = append(v.AvailabilityZones, *e)
				}
			}
			d.Count(k, len(v.AvailabilityZones), 1, 10)
		case "AvailabilityZoneIds":
			v.AvailabilityZoneIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.AvailabilityZoneIds = append(v.AvailabilityZoneIds, *e)
				}
			}
			d.Count(k, len(v.AvailabilityZoneIds), 1, 10)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *GetLifecyclePoliciesRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "policyIds":
			v.PolicyIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.PolicyIds = append(v.PolicyIds, *e)
				}
			}
		case "state":
			v.State = d.Enum(k, valuesGettablePolicyStateValues)
		case "resourceTypes":
			v.ResourceTypes = []string{}
			for k := range d.Items(k, "") {
				if e := d.Enum(k, valuesResourceTypeValues); e != nil {
					v.ResourceTypes = append(v.ResourceTypes, *e)
				}
			}
			d.Count(k, len(v.ResourceTypes), 1, 1)
		case "targetTags":
			v.TargetTags = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.TargetTags = append(v.TargetTags, *e)
				}
			}
			d.Count(k, len(v.TargetTags), 1, 50)
		case "tagsToAdd":
			v.TagsToAdd = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.TagsToAdd = append(v.TagsToAdd, *e)
				}
			}
			d.Count(k, len(v.TagsToAdd), 0, 50)
		case "defaultPolicyType":
			v.DefaultPolicyType = d.Enum(k, valuesDefaultPoliciesTypeValues)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *GetLifecyclePolicyRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "policyId":
			v.PolicyId = d.Text(k)
			d.Length(k, v.PolicyId, 0, 64)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.PolicyId != nil, n, "policyId")
}

// DecodeQuery implements query.Decodable.
func (v *ListTagsForResourceRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "resourceArn":
			v.ResourceArn = d.Text(k)
			d.Length(k, v.ResourceArn, 0, 2048)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ResourceArn != nil, n, "resourceArn")
}

// DecodeQuery implements query.Decodable.
func (v *Parameters) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ExcludeBootVolume":
			v.ExcludeBootVolume = d.Bool(k)
		case "NoReboot":
			v.NoReboot = d.Bool(k)
		case "ExcludeDataVolumeTags":
			v.ExcludeDataVolumeTags = []*Tag{}
			for k := range d.Items(k, "") {
				e := new(Tag)
				e.DecodeQuery(d, k)
				v.ExcludeDataVolumeTags = append(v.ExcludeDataVolumeTags, e)
			}
			d.Count(k, len(v.ExcludeDataVolumeTags), 0, 50)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *PolicyDetails) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "PolicyType":
			v.PolicyType = d.Enum(k, valuesPolicyTypeValues)
		case "ResourceTypes":
			v.ResourceTypes = []string{}
			for k := range d.Items(k, "") {
				if e := d.Enum(k, valuesResourceTypeValues); e != nil {
					v.ResourceTypes = append(v.ResourceTypes, *e)
				}
			}
			d.Count(k, len(v.ResourceTypes), 1, 1)
		case "ResourceLocations":
			v.ResourceLocations = []string{}
			for k := range d.Items(k, "") {
				if e := d.Enum(k, valuesResourceLocationValues); e != nil {
					v.ResourceLocations = append(v.ResourceLocations, *e)
				}
			}
			d.Count(k, len(v.ResourceLocations), 1, 1)
		case "TargetTags":
			v.TargetTags = []*Tag{}
			for k := range d.Items(k, "") {
				e := new(Tag)
				e.DecodeQuery(d, k)
				v.TargetTags = append(v.TargetTags, e)
			}
			d.Count(k, len(v.TargetTags), 1, 50)
		case "Schedules":
			v.Schedules = []*Schedule{}
			for k := range d.Items(k, "") {
				e := new(Schedule)
				e.DecodeQuery(d, k)
				v.Schedules = append(v.Schedules, e)
			}
			d.Count(k, len(v.Schedules), 1, 4)
		case "Parameters":
			if e := new(Parameters); d.Given(e, k) {
				v.Parameters = e
			}
		case "EventSource":
			if e := new(EventSource); d.Given(e, k) {
				v.EventSource = e
			}
		case "Actions":
			v.Actions = []*Action{}
			for k := range d.Items(k, "") {
				e := new(Action)
				e.DecodeQuery(d, k)
				v.Actions = append(v.Actions, e)
			}
			d.Count(k, len(v.Actions), 1, 1)
		case "PolicyLanguage":
			v.PolicyLanguage = d.Enum(k, valuesPolicyLanguageValues)
		case "ResourceType":
			v.ResourceType = d.Enum(k, valuesResourceTypeValues)
		case "CreateInterval":
			v.CreateInterval = d.Int(k, 32)
			d.InRange(k, v.CreateInterval, 1, 9223372036854775807)
		case "RetainInterval":
			v.RetainInterval = d.Int(k, 32)
			d.InRange(k, v.RetainInterval, 1, 9223372036854775807)
		case "CopyTags":
			v.CopyTags = d.Bool(k)
		case "CrossRegionCopyTargets":
			v.CrossRegionCopyTargets = []*CrossRegionCopyTarget{}
			for k := range d.Items(k, "") {
				e := new(CrossRegionCopyTarget)
				e.DecodeQuery(d, k)
				v.CrossRegionCopyTargets = append(v.CrossRegionCopyTargets, e)
			}
			d.Count(k, len(v.CrossRegionCopyTargets), 0, 3)
		case "ExtendDeletion":
			v.ExtendDeletion = d.Bool(k)
		case "Exclusions":
			if e := new(Exclusions); d.Given(e, k) {
				v.Exclusions = e
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *RetainRule) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Count":
			v.Count = d.Int(k, 32)
			d.InRange(k, v.Count, 0, 1000)
		case "Interval":
			v.Interval = d.Int(k, 32)
			d.InRange(k, v.Interval, 0, 9223372036854775807)
		case "IntervalUnit":
			v.IntervalUnit = d.Enum(k, valuesRetentionIntervalUnitValues)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *RetentionArchiveTier) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Count":
			v.Count = d.Int(k, 32)
			d.InRange(k, v.Count, 1, 1000)
		case "Interval":
			v.Interval = d.Int(k, 32)
			d.InRange(k, v.Interval, 1, 9223372036854775807)
		case "IntervalUnit":
			v.IntervalUnit = d.Enum(k, valuesRetentionIntervalUnitValues)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *Schedule) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Name":
			v.Name = d.Text(k)
			d.Length(k, v.Name, 0, 120)
		case "CopyTags":
			v.CopyTags = d.Bool(k)
		case "TagsToAdd":
			v.TagsToAdd = []*Tag{}
			for k := range d.Items(k, "") {
				e := new(Tag)
				e.DecodeQuery(d, k)
				v.TagsToAdd = append(v.TagsToAdd, e)
			}
			d.Count(k, len(v.TagsToAdd), 0, 45)
		case "VariableTags":
			v.VariableTags = []*Tag{}
			for k := range d.Items(k, "") {
				e := new(Tag)
				e.DecodeQuery(d, k)
				v.VariableTags = append(v.VariableTags, e)
			}
			d.Count(k, len(v.VariableTags), 0, 45)
		case "CreateRule":
			if e := new(CreateRule); d.Given(e, k) {
				v.CreateRule = e
			}
		case "RetainRule":
			if e := new(RetainRule); d.Given(e, k) {
				v.RetainRule = e
			}
		case "FastRestoreRule":
			if e := new(FastRestoreRule); d.Given(e, k) {
				v.FastRestoreRule = e
			}
		case "CrossRegionCopyRules":
			v.CrossRegionCopyRules = []*CrossRegionCopyRule{}
			for k := range d.Items(k, "") {
				e := new(CrossRegionCopyRule)
				e.DecodeQuery(d, k)
				v.CrossRegionCopyRules = append(v.CrossRegionCopyRules, e)
			}
			d.Count(k, len(v.CrossRegionCopyRules), 0, 3)
		case "ShareRules":
			v.ShareRules = []*ShareRule{}
			for k := range d.Items(k, "") {
				e := new(ShareRule)
				e.DecodeQuery(d, k)
				v.ShareRules = append(v.ShareRules, e)
			}
			d.Count(k, len(v.ShareRules), 0, 1)
		case "DeprecateRule":
			if e := new(DeprecateRule); d.Given(e, k) {
				v.DeprecateRule = e
			}
		case "ArchiveRule":
			if e := new(ArchiveRule); d.Given(e, k) {
				v.ArchiveRule = e
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *Script) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Stages":
			v.Stages = []string{}
			for k := range d.Items(k, "") {
				if e := d.Enum(k, valuesStageValues); e != nil {
					v.Stages = append(v.Stages, *e)
				}
			}
			d.Count(k, len(v.Stages), 1, 2)
		case "ExecutionHandlerService":
			v.ExecutionHandlerService = d.Enum(k, valuesExecutionHandlerServiceValues)
		case "ExecutionHandler":
			v.ExecutionHandler = d.Text(k)
			d.Length(k, v.ExecutionHandler, 0, 200)
		case "ExecuteOperationOnScriptFailure":
			v.ExecuteOperationOnScriptFailure = d.Bool(k)
		case "ExecutionTimeout":
			v.ExecutionTimeout = d.Int(k, 32)
			d.InRange(k, v.ExecutionTimeout, 10, 120)
		case "MaximumRetryCount":
			v.MaximumRetryCount = d.Int(k, 32)
			d.InRange(k, v.MaximumRetryCount, 0, 3)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ExecutionHandler != nil, n, "ExecutionHandler")
}

// DecodeQuery implements query.Decodable.
func (v *ShareRule) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "TargetAccounts":
			v.TargetAccounts = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.TargetAccounts = append(v.TargetAccounts, *e)
				}
			}
			d.Count(k, len(v.TargetAccounts), 1, 2147483647)
		case "UnshareInterval":
			d.Refuse(k, "false", "0")
		case "UnshareIntervalUnit":
			d.Refuse(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.TargetAccounts != nil, n, "TargetAccounts")
}

// DecodeQuery implements query.Decodable.
func (v *Tag) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Key":
			v.Key = d.Text(k)
			d.Length(k, v.Key, 0, 500)
		case "Value":
			v.Value = d.Text(k)
			d.Length(k, v.Value, 0, 500)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Key != nil, n, "Key")
	d.Require(v.Value != nil, n, "Value")
}

// DecodeQuery implements query.Decodable.
func (v *TagResourceRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "resourceArn":
			v.ResourceArn = d.Text(k)
			d.Length(k, v.ResourceArn, 0, 2048)
		case "Tags":
			v.Tags = map[string]string{}
			for name, k := range d.Entries(k, "entry", "key", "value") {
				if e := d.Text(k); e != nil {
					v.Tags[name] = *e
				}
			}
			d.Count(k, len(v.Tags), 1, 200)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ResourceArn != nil, n, "resourceArn")
	d.Require(v.Tags != nil, n, "Tags")
}

// DecodeQuery implements query.Decodable.
func (v *UntagResourceRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "resourceArn":
			v.ResourceArn = d.Text(k)
			d.Length(k, v.ResourceArn, 0, 2048)
		case "tagKeys":
			v.TagKeys = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.TagKeys = append(v.TagKeys, *e)
				}
			}
			d.Count(k, len(v.TagKeys), 1, 200)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ResourceArn != nil, n, "resourceArn")
	d.Require(v.TagKeys != nil, n, "tagKeys")
}

// DecodeQuery implements query.Decodable.
func (v *UpdateLifecyclePolicyRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "policyId":
			v.PolicyId = d.Text(k)
			d.Length(k, v.PolicyId, 0, 64)
		case "ExecutionRoleArn":
			v.ExecutionRoleArn = d.Text(k)
			d.Length(k, v.ExecutionRoleArn, 0, 2048)
		case "State":
			v.State = d.Enum(k, valuesSettablePolicyStateValues)
		case "Description":
			v.Description = d.Text(k)
			d.Length(k, v.Description, 0, 500)
		case "PolicyDetails":
			if e := new(PolicyDetails); d.Given(e, k) {
				v.PolicyDetails = e
			}
		case "CreateInterval":
			v.CreateInterval = d.Int(k, 32)
			d.InRange(k, v.CreateInterval, 1, 9223372036854775807)
		case "RetainInterval":
			v.RetainInterval = d.Int(k, 32)
			d.InRange(k, v.RetainInterval, 1, 9223372036854775807)
		case "CopyTags":
			v.CopyTags = d.Bool(k)
		case "ExtendDeletion":
			v.ExtendDeletion = d.Bool(k)
		case "CrossRegionCopyTargets":
			v.CrossRegionCopyTargets = []*CrossRegionCopyTarget{}
			for k := range d.Items(k, "") {
				e := new(CrossRegionCopyTarget)
				e.DecodeQuery(d, k)
				v.CrossRegionCopyTargets = append(v.CrossRegionCopyTargets, e)
			}
			d.Count(k, len(v.CrossRegionCopyTargets), 0, 3)
		case "Exclusions":
			if e := new(Exclusions); d.Given(e, k) {
				v.Exclusions = e
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.PolicyId != nil, n, "policyId")
}

var valuesDefaultPoliciesTypeValues = []string{"VOLUME", "INSTANCE", "ALL"}

var valuesDefaultPolicyTypeValues = []string{"VOLUME", "INSTANCE"}

var valuesEventSourceValues = []string{"MANAGED_CWE"}

var valuesEventTypeValues = []string{"shareSnapshot"}

var valuesExecutionHandlerServiceValues = []string{"AWS_SYSTEMS_MANAGER"}

var valuesGettablePolicyStateValues = []string{"ENABLED", "DISABLED", "ERROR"}

var valuesIntervalUnitValues = []string{"HOURS"}

var valuesLocationValues = []string{"CLOUD", "OUTPOST_LOCAL", "LOCAL_ZONE"}

var valuesPolicyLanguageValues = []string{"SIMPLIFIED", "STANDARD"}

var valuesPolicyTypeValues = []string{"EBS_SNAPSHOT_MANAGEMENT", "IMAGE_MANAGEMENT", "EVENT_BASED_POLICY"}

var valuesResourceLocationValues = []string{"CLOUD", "OUTPOST", "LOCAL_ZONE"}

var valuesResourceTypeValues = []string{"VOLUME", "INSTANCE"}

var valuesRetentionIntervalUnitValues = []string{"DAYS", "WEEKS", "MONTHS", "YEARS"}

var valuesSettablePolicyStateValues = []string{"ENABLED", "DISABLED"}

var valuesStageValues = []string{"PRE", "POST"}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CreateLifecyclePolicyRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CreateLifecyclePolicyRequest) Idempotency() (token *string, has bool) { return nil, false }

// RequestTags implements wire.Tagging.
func (v *CreateLifecyclePolicyRequest) RequestTags() (out []query.Tag) {
	return query.TagsOfMap(v.Tags)
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteLifecyclePolicyRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteLifecyclePolicyRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetLifecyclePoliciesRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetLifecyclePoliciesRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetLifecyclePolicyRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetLifecyclePolicyRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListTagsForResourceRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListTagsForResourceRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *TagResourceRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *TagResourceRequest) Idempotency() (token *string, has bool) { return nil, false }

// RequestTags implements wire.Tagging.
func (v *TagResourceRequest) RequestTags() (out []query.Tag) {
	return query.TagsOfMap(v.Tags)
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *UntagResourceRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *UntagResourceRequest) Idempotency() (token *string, has bool) { return nil, false }

// RemovedTagKeys implements wire.Untagging.
func (v *UntagResourceRequest) RemovedTagKeys() []string { return v.TagKeys }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *UpdateLifecyclePolicyRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *UpdateLifecyclePolicyRequest) Idempotency() (token *string, has bool) { return nil, false }
