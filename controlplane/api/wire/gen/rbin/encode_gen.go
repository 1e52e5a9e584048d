// Code generated from gen/models and gen/members/rbin.txt; DO NOT EDIT.

package rbin

import "github.com/micacloud/mica/controlplane/api/wire/document"

// AppendDocument implements document.Appender.
func (v *CreateRuleResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Identifier != nil {
			w.Name("Identifier")
			w.String(*v.Identifier)
		}
		if v.RetentionPeriod != nil {
			w.Name("RetentionPeriod")
			v.RetentionPeriod.AppendDocument(w)
		}
		if v.Description != nil {
			w.Name("Description")
			w.String(*v.Description)
		}
		if v.Tags != nil {
			w.Name("Tags")
			w.List()
			for _, e := range v.Tags {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.ResourceType != nil {
			w.Name("ResourceType")
			w.String(*v.ResourceType)
		}
		if v.ResourceTags != nil {
			w.Name("ResourceTags")
			w.List()
			for _, e := range v.ResourceTags {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.Status != nil {
			w.Name("Status")
			w.String(*v.Status)
		}
		if v.LockConfiguration != nil {
			w.Name("LockConfiguration")
			v.LockConfiguration.AppendDocument(w)
		}
		if v.LockState != nil {
			w.Name("LockState")
			w.String(*v.LockState)
		}
		if v.RuleArn != nil {
			w.Name("RuleArn")
			w.String(*v.RuleArn)
		}
		if v.ExcludeResourceTags != nil {
			w.Name("ExcludeResourceTags")
			w.List()
			for _, e := range v.ExcludeResourceTags {
				e.AppendDocument(w)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DeleteRuleResponse) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *GetRuleResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Identifier != nil {
			w.Name("Identifier")
			w.String(*v.Identifier)
		}
		if v.Description != nil {
			w.Name("Description")
			w.String(*v.Description)
		}
		if v.ResourceType != nil {
			w.Name("ResourceType")
			w.String(*v.ResourceType)
		}
		if v.RetentionPeriod != nil {
			w.Name("RetentionPeriod")
			v.RetentionPeriod.AppendDocument(w)
		}
		if v.ResourceTags != nil {
			w.Name("ResourceTags")
			w.List()
			for _, e := range v.ResourceTags {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.Status != nil {
			w.Name("Status")
			w.String(*v.Status)
		}
		if v.LockConfiguration != nil {
			w.Name("LockConfiguration")
			v.LockConfiguration.AppendDocument(w)
		}
		if v.LockState != nil {
			w.Name("LockState")
			w.String(*v.LockState)
		}
		if v.LockEndTime != nil {
			w.Name("LockEndTime")
			w.Time(*v.LockEndTime)
		}
		if v.RuleArn != nil {
			w.Name("RuleArn")
			w.String(*v.RuleArn)
		}
		if v.ExcludeResourceTags != nil {
			w.Name("ExcludeResourceTags")
			w.List()
			for _, e := range v.ExcludeResourceTags {
				e.AppendDocument(w)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ListRulesResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Rules != nil {
			w.Name("Rules")
			w.List()
			for _, e := range v.Rules {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.NextToken != nil {
			w.Name("NextToken")
			w.String(*v.NextToken)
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
			w.List()
			for _, e := range v.Tags {
				e.AppendDocument(w)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *LockConfiguration) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.UnlockDelay != nil {
			w.Name("UnlockDelay")
			v.UnlockDelay.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *LockRuleResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Identifier != nil {
			w.Name("Identifier")
			w.String(*v.Identifier)
		}
		if v.Description != nil {
			w.Name("Description")
			w.String(*v.Description)
		}
		if v.ResourceType != nil {
			w.Name("ResourceType")
			w.String(*v.ResourceType)
		}
		if v.RetentionPeriod != nil {
			w.Name("RetentionPeriod")
			v.RetentionPeriod.AppendDocument(w)
		}
		if v.ResourceTags != nil {
			w.Name("ResourceTags")
			w.List()
			for _, e := range v.ResourceTags {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.Status != nil {
			w.Name("Status")
			w.String(*v.Status)
		}
		if v.LockConfiguration != nil {
			w.Name("LockConfiguration")
			v.LockConfiguration.AppendDocument(w)
		}
		if v.LockState != nil {
			w.Name("LockState")
			w.String(*v.LockState)
		}
		if v.RuleArn != nil {
			w.Name("RuleArn")
			w.String(*v.RuleArn)
		}
		if v.ExcludeResourceTags != nil {
			w.Name("ExcludeResourceTags")
			w.List()
			for _, e := range v.ExcludeResourceTags {
				e.AppendDocument(w)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ResourceTag) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.ResourceTagKey != nil {
			w.Name("ResourceTagKey")
			w.String(*v.ResourceTagKey)
		}
		if v.ResourceTagValue != nil {
			w.Name("ResourceTagValue")
			w.String(*v.ResourceTagValue)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *RetentionPeriod) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.RetentionPeriodValue != nil {
			w.Name("RetentionPeriodValue")
			w.Int(*v.RetentionPeriodValue)
		}
		if v.RetentionPeriodUnit != nil {
			w.Name("RetentionPeriodUnit")
			w.String(*v.RetentionPeriodUnit)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *RuleSummary) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Identifier != nil {
			w.Name("Identifier")
			w.String(*v.Identifier)
		}
		if v.Description != nil {
			w.Name("Description")
			w.String(*v.Description)
		}
		if v.RetentionPeriod != nil {
			w.Name("RetentionPeriod")
			v.RetentionPeriod.AppendDocument(w)
		}
		if v.LockState != nil {
			w.Name("LockState")
			w.String(*v.LockState)
		}
		if v.RuleArn != nil {
			w.Name("RuleArn")
			w.String(*v.RuleArn)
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
func (v *UnlockDelay) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.UnlockDelayValue != nil {
			w.Name("UnlockDelayValue")
			w.Int(*v.UnlockDelayValue)
		}
		if v.UnlockDelayUnit != nil {
			w.Name("UnlockDelayUnit")
			w.String(*v.UnlockDelayUnit)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *UnlockRuleResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Identifier != nil {
			w.Name("Identifier")
			w.String(*v.Identifier)
		}
		if v.Description != nil {
			w.Name("Description")
			w.String(*v.Description)
		}
		if v.ResourceType != nil {
			w.Name("ResourceType")
			w.String(*v.ResourceType)
		}
		if v.RetentionPeriod != nil {
			w.Name("RetentionPeriod")
			v.RetentionPeriod.AppendDocument(w)
		}
		if v.ResourceTags != nil {
			w.Name("ResourceTags")
			w.List()
			for _, e := range v.ResourceTags {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.Status != nil {
			w.Name("Status")
			w.String(*v.Status)
		}
		if v.LockConfiguration != nil {
			w.Name("LockConfiguration")
			v.LockConfiguration.AppendDocument(w)
		}
		if v.LockState != nil {
			w.Name("LockState")
			w.String(*v.LockState)
		}
		if v.LockEndTime != nil {
			w.Name("LockEndTime")
			w.Time(*v.LockEndTime)
		}
		if v.RuleArn != nil {
			w.Name("RuleArn")
			w.String(*v.RuleArn)
		}
		if v.ExcludeResourceTags != nil {
			w.Name("ExcludeResourceTags")
			w.List()
			for _, e := range v.ExcludeResourceTags {
				e.AppendDocument(w)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *UntagResourceResponse) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *UpdateRuleResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Identifier != nil {
			w.Name("Identifier")
			w.String(*v.Identifier)
		}
		if v.RetentionPeriod != nil {
			w.Name("RetentionPeriod")
			v.RetentionPeriod.AppendDocument(w)
		}
		if v.Description != nil {
			w.Name("Description")
			w.String(*v.Description)
		}
		if v.ResourceType != nil {
			w.Name("ResourceType")
			w.String(*v.ResourceType)
		}
		if v.ResourceTags != nil {
			w.Name("ResourceTags")
			w.List()
			for _, e := range v.ResourceTags {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.Status != nil {
			w.Name("Status")
			w.String(*v.Status)
		}
		if v.LockState != nil {
			w.Name("LockState")
			w.String(*v.LockState)
		}
		if v.LockEndTime != nil {
			w.Name("LockEndTime")
			w.Time(*v.LockEndTime)
		}
		if v.RuleArn != nil {
			w.Name("RuleArn")
			w.String(*v.RuleArn)
		}
		if v.ExcludeResourceTags != nil {
			w.Name("ExcludeResourceTags")
			w.List()
			for _, e := range v.ExcludeResourceTags {
				e.AppendDocument(w)
			}
			w.EndList()
		}
	}
	w.EndMap()
}
