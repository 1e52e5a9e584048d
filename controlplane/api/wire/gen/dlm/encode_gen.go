// Code generated from gen/models and gen/members/dlm.txt; DO NOT EDIT.

package dlm

import (
	"maps"
	"slices"

	"github.com/micacloud/mica/controlplane/api/wire/document"
)

// AppendDocument implements document.Appender.
func (v *Action) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Name != nil {
			w.Name("Name")
			w.String(*v.Name)
		}
		if v.CrossRegionCopy != nil {
			w.Name("CrossRegionCopy")
			w.List()
			for _, e := range v.CrossRegionCopy {
				e.AppendDocument(w)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ArchiveRetainRule) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.RetentionArchiveTier != nil {
			w.Name("RetentionArchiveTier")
			v.RetentionArchiveTier.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ArchiveRule) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.RetainRule != nil {
			w.Name("RetainRule")
			v.RetainRule.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *CreateLifecyclePolicyResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.PolicyId != nil {
			w.Name("PolicyId")
			w.String(*v.PolicyId)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *CreateRule) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Location != nil {
			w.Name("Location")
			w.String(*v.Location)
		}
		if v.Interval != nil {
			w.Name("Interval")
			w.Int(*v.Interval)
		}
		if v.IntervalUnit != nil {
			w.Name("IntervalUnit")
			w.String(*v.IntervalUnit)
		}
		if v.Times != nil {
			w.Name("Times")
			w.List()
			for _, e := range v.Times {
				w.String(e)
			}
			w.EndList()
		}
		if v.CronExpression != nil {
			w.Name("CronExpression")
			w.String(*v.CronExpression)
		}
		if v.Scripts != nil {
			w.Name("Scripts")
			w.List()
			for _, e := range v.Scripts {
				e.AppendDocument(w)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *CrossRegionCopyAction) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Target != nil {
			w.Name("Target")
			w.String(*v.Target)
		}
		if v.EncryptionConfiguration != nil {
			w.Name("EncryptionConfiguration")
			v.EncryptionConfiguration.AppendDocument(w)
		}
		if v.RetainRule != nil {
			w.Name("RetainRule")
			v.RetainRule.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *CrossRegionCopyDeprecateRule) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Interval != nil {
			w.Name("Interval")
			w.Int(*v.Interval)
		}
		if v.IntervalUnit != nil {
			w.Name("IntervalUnit")
			w.String(*v.IntervalUnit)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *CrossRegionCopyRetainRule) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Interval != nil {
			w.Name("Interval")
			w.Int(*v.Interval)
		}
		if v.IntervalUnit != nil {
			w.Name("IntervalUnit")
			w.String(*v.IntervalUnit)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *CrossRegionCopyRule) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.TargetRegion != nil {
			w.Name("TargetRegion")
			w.String(*v.TargetRegion)
		}
		if v.Target != nil {
			w.Name("Target")
			w.String(*v.Target)
		}
		if v.Encrypted != nil {
			w.Name("Encrypted")
			w.Bool(*v.Encrypted)
		}
		if v.CmkArn != nil {
			w.Name("CmkArn")
			w.String(*v.CmkArn)
		}
		if v.CopyTags != nil {
			w.Name("CopyTags")
			w.Bool(*v.CopyTags)
		}
		if v.RetainRule != nil {
			w.Name("RetainRule")
			v.RetainRule.AppendDocument(w)
		}
		if v.DeprecateRule != nil {
			w.Name("DeprecateRule")
			v.DeprecateRule.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *CrossRegionCopyTarget) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.TargetRegion != nil {
			w.Name("TargetRegion")
			w.String(*v.TargetRegion)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DeleteLifecyclePolicyResponse) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DeprecateRule) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Count != nil {
			w.Name("Count")
			w.Int(*v.Count)
		}
		if v.Interval != nil {
			w.Name("Interval")
			w.Int(*v.Interval)
		}
		if v.IntervalUnit != nil {
			w.Name("IntervalUnit")
			w.String(*v.IntervalUnit)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *EncryptionConfiguration) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Encrypted != nil {
			w.Name("Encrypted")
			w.Bool(*v.Encrypted)
		}
		if v.CmkArn != nil {
			w.Name("CmkArn")
			w.String(*v.CmkArn)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *EventParameters) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.EventType != nil {
			w.Name("EventType")
			w.String(*v.EventType)
		}
		if v.SnapshotOwner != nil {
			w.Name("SnapshotOwner")
			w.List()
			for _, e := range v.SnapshotOwner {
				w.String(e)
			}
			w.EndList()
		}
		if v.DescriptionRegex != nil {
			w.Name("DescriptionRegex")
			w.String(*v.DescriptionRegex)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *EventSource) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Type != nil {
			w.Name("Type")
			w.String(*v.Type)
		}
		if v.Parameters != nil {
			w.Name("Parameters")
			v.Parameters.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *Exclusions) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.ExcludeBootVolumes != nil {
			w.Name("ExcludeBootVolumes")
			w.Bool(*v.ExcludeBootVolumes)
		}
		if v.ExcludeVolumeTypes != nil {
			w.Name("ExcludeVolumeTypes")
			w.List()
			for _, e := range v.ExcludeVolumeTypes {
				w.String(e)
			}
			w.EndList()
		}
		if v.ExcludeTags != nil {
			w.Name("ExcludeTags")
			w.List()
			for _, e := range v.ExcludeTags {
				e.AppendDocument(w)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *FastRestoreRule) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Count != nil {
			w.Name("Count")
			w.Int(*v.Count)
		}
		if v.Interval != nil {
			w.Name("Interval")
			w.Int(*v.Interval)
		}
		if v.IntervalUnit != nil {
			w.Name("IntervalUnit")
			w.String(*v.IntervalUnit)
		}
		if v.AvailabilityZones != nil {
			w.Name("AvailabilityZones")
			w.List()
			for _, e := range v.AvailabilityZones {
				w.String(e)
			}
			w.EndList()
		}
		if v.AvailabilityZoneIds != nil {
			w.Name("AvailabilityZoneIds")
			w.List()
			for _, e := range v.AvailabilityZoneIds {
				w.String(e)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *GetLifecyclePoliciesResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Policies != nil {
			w.Name("Policies")
			w.List()
			for _, e := range v.Policies {
				e.AppendDocument(w)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *GetLifecyclePolicyResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Policy != nil {
			w.Name("Policy")
			v.Policy.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *LifecyclePolicy) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.PolicyId != nil {
			w.Name("PolicyId")
			w.String(*v.PolicyId)
		}
		if v.Description != nil {
			w.Name("Description")
			w.String(*v.Description)
		}
		if v.State != nil {
			w.Name("State")
			w.String(*v.State)
		}
		if v.StatusMessage != nil {
			w.Name("StatusMessage")
			w.String(*v.StatusMessage)
		}
		if v.ExecutionRoleArn != nil {
			w.Name("ExecutionRoleArn")
			w.String(*v.ExecutionRoleArn)
		}
		if v.DateCreated != nil {
			w.Name("DateCreated")
			w.ISOTime(*v.DateCreated)
		}
		if v.DateModified != nil {
			w.Name("DateModified")
			w.ISOTime(*v.DateModified)
		}
		if v.PolicyDetails != nil {
			w.Name("PolicyDetails")
			v.PolicyDetails.AppendDocument(w)
		}
		if v.Tags != nil {
			w.Name("Tags")
			w.Map()
			for _, k := range slices.Sorted(maps.Keys(v.Tags)) {
				e := v.Tags[k]
				w.Name(k)
				w.String(e)
			}
			w.EndMap()
		}
		if v.PolicyArn != nil {
			w.Name("PolicyArn")
			w.String(*v.PolicyArn)
		}
		if v.DefaultPolicy != nil {
			w.Name("DefaultPolicy")
			w.Bool(*v.DefaultPolicy)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *LifecyclePolicySummary) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.PolicyId != nil {
			w.Name("PolicyId")
			w.String(*v.PolicyId)
		}
		if v.Description != nil {
			w.Name("Description")
			w.String(*v.Description)
		}
		if v.State != nil {
			w.Name("State")
			w.String(*v.State)
		}
		if v.Tags != nil {
			w.Name("Tags")
			w.Map()
			for _, k := range slices.Sorted(maps.Keys(v.Tags)) {
				e := v.Tags[k]
				w.Name(k)
				w.String(e)
			}
			w.EndMap()
		}
		if v.PolicyType != nil {
			w.Name("PolicyType")
			w.String(*v.PolicyType)
		}
		if v.DefaultPolicy != nil {
			w.Name("DefaultPolicy")
			w.Bool(*v.DefaultPolicy)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ListTagsForResourceResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Tags != nil {
			w.Name("Tags")
			w.Map()
			for _, k := range slices.Sorted(maps.Keys(v.Tags)) {
				e := v.Tags[k]
				w.Name(k)
				w.String(e)
			}
			w.EndMap()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *Parameters) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.ExcludeBootVolume != nil {
			w.Name("ExcludeBootVolume")
			w.Bool(*v.ExcludeBootVolume)
		}
		if v.NoReboot != nil {
			w.Name("NoReboot")
			w.Bool(*v.NoReboot)
		}
		if v.ExcludeDataVolumeTags != nil {
			w.Name("ExcludeDataVolumeTags")
			w.List()
			for _, e := range v.ExcludeDataVolumeTags {
				e.AppendDocument(w)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *PolicyDetails) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.PolicyType != nil {
			w.Name("PolicyType")
			w.String(*v.PolicyType)
		}
		if v.ResourceTypes != nil {
			w.Name("ResourceTypes")
			w.List()
			for _, e := range v.ResourceTypes {
				w.String(e)
			}
			w.EndList()
		}
		if v.ResourceLocations != nil {
			w.Name("ResourceLocations")
			w.List()
			for _, e := range v.ResourceLocations {
				w.String(e)
			}
			w.EndList()
		}
		if v.TargetTags != nil {
			w.Name("TargetTags")
			w.List()
			for _, e := range v.TargetTags {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.Schedules != nil {
			w.Name("Schedules")
			w.List()
			for _, e := range v.Schedules {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.Parameters != nil {
			w.Name("Parameters")
			v.Parameters.AppendDocument(w)
		}
		if v.EventSource != nil {
			w.Name("EventSource")
			v.EventSource.AppendDocument(w)
		}
		if v.Actions != nil {
			w.Name("Actions")
			w.List()
			for _, e := range v.Actions {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.PolicyLanguage != nil {
			w.Name("PolicyLanguage")
			w.String(*v.PolicyLanguage)
		}
		if v.ResourceType != nil {
			w.Name("ResourceType")
			w.String(*v.ResourceType)
		}
		if v.CreateInterval != nil {
			w.Name("CreateInterval")
			w.Int(*v.CreateInterval)
		}
		if v.RetainInterval != nil {
			w.Name("RetainInterval")
			w.Int(*v.RetainInterval)
		}
		if v.CopyTags != nil {
			w.Name("CopyTags")
			w.Bool(*v.CopyTags)
		}
		if v.CrossRegionCopyTargets != nil {
			w.Name("CrossRegionCopyTargets")
			w.List()
			for _, e := range v.CrossRegionCopyTargets {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.ExtendDeletion != nil {
			w.Name("ExtendDeletion")
			w.Bool(*v.ExtendDeletion)
		}
		if v.Exclusions != nil {
			w.Name("Exclusions")
			v.Exclusions.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *RetainRule) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Count != nil {
			w.Name("Count")
			w.Int(*v.Count)
		}
		if v.Interval != nil {
			w.Name("Interval")
			w.Int(*v.Interval)
		}
		if v.IntervalUnit != nil {
			w.Name("IntervalUnit")
			w.String(*v.IntervalUnit)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *RetentionArchiveTier) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Count != nil {
			w.Name("Count")
			w.Int(*v.Count)
		}
		if v.Interval != nil {
			w.Name("Interval")
			w.Int(*v.Interval)
		}
		if v.IntervalUnit != nil {
			w.Name("IntervalUnit")
			w.String(*v.IntervalUnit)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *Schedule) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Name != nil {
			w.Name("Name")
			w.String(*v.Name)
		}
		if v.CopyTags != nil {
			w.Name("CopyTags")
			w.Bool(*v.CopyTags)
		}
		if v.TagsToAdd != nil {
			w.Name("TagsToAdd")
			w.List()
			for _, e := range v.TagsToAdd {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.VariableTags != nil {
			w.Name("VariableTags")
			w.List()
			for _, e := range v.VariableTags {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.CreateRule != nil {
			w.Name("CreateRule")
			v.CreateRule.AppendDocument(w)
		}
		if v.RetainRule != nil {
			w.Name("RetainRule")
			v.RetainRule.AppendDocument(w)
		}
		if v.FastRestoreRule != nil {
			w.Name("FastRestoreRule")
			v.FastRestoreRule.AppendDocument(w)
		}
		if v.CrossRegionCopyRules != nil {
			w.Name("CrossRegionCopyRules")
			w.List()
			for _, e := range v.CrossRegionCopyRules {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.ShareRules != nil {
			w.Name("ShareRules")
			w.List()
			for _, e := range v.ShareRules {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.DeprecateRule != nil {
			w.Name("DeprecateRule")
			v.DeprecateRule.AppendDocument(w)
		}
		if v.ArchiveRule != nil {
			w.Name("ArchiveRule")
			v.ArchiveRule.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *Script) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Stages != nil {
			w.Name("Stages")
			w.List()
			for _, e := range v.Stages {
				w.String(e)
			}
			w.EndList()
		}
		if v.ExecutionHandlerService != nil {
			w.Name("ExecutionHandlerService")
			w.String(*v.ExecutionHandlerService)
		}
		if v.ExecutionHandler != nil {
			w.Name("ExecutionHandler")
			w.String(*v.ExecutionHandler)
		}
		if v.ExecuteOperationOnScriptFailure != nil {
			w.Name("ExecuteOperationOnScriptFailure")
			w.Bool(*v.ExecuteOperationOnScriptFailure)
		}
		if v.ExecutionTimeout != nil {
			w.Name("ExecutionTimeout")
			w.Int(*v.ExecutionTimeout)
		}
		if v.MaximumRetryCount != nil {
			w.Name("MaximumRetryCount")
			w.Int(*v.MaximumRetryCount)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ShareRule) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.TargetAccounts != nil {
			w.Name("TargetAccounts")
			w.List()
			for _, e := range v.TargetAccounts {
				w.String(e)
			}
			w.EndList()
		}
		if v.UnshareInterval != nil {
			w.Name("UnshareInterval")
			w.Int(*v.UnshareInterval)
		}
		if v.UnshareIntervalUnit != nil {
			w.Name("UnshareIntervalUnit")
			w.String(*v.UnshareIntervalUnit)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *Tag) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Key != nil {
			w.Name("Key")
			w.String(*v.Key)
		}
		if v.Value != nil {
			w.Name("Value")
			w.String(*v.Value)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *TagResourceResponse) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *UntagResourceResponse) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *UpdateLifecyclePolicyResponse) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}
