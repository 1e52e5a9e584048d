// Code generated from gen/models and gen/members/ssm.txt; DO NOT EDIT.

package ssm

import "github.com/micacloud/mica/controlplane/api/wire/document"

// AppendDocument implements document.Appender.
func (v *AddTagsToResourceResult) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DeleteParameterResult) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DeleteParametersResult) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.DeletedParameters != nil {
			w.Name("DeletedParameters")
			w.List()
			for _, e := range v.DeletedParameters {
				w.String(e)
			}
			w.EndList()
		}
		if v.InvalidParameters != nil {
			w.Name("InvalidParameters")
			w.List()
			for _, e := range v.InvalidParameters {
				w.String(e)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DescribeParametersResult) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Parameters != nil {
			w.Name("Parameters")
			w.List()
			for _, e := range v.Parameters {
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
func (v *GetParameterHistoryResult) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Parameters != nil {
			w.Name("Parameters")
			w.List()
			for _, e := range v.Parameters {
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
func (v *GetParameterResult) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Parameter != nil {
			w.Name("Parameter")
			v.Parameter.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *GetParametersByPathResult) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Parameters != nil {
			w.Name("Parameters")
			w.List()
			for _, e := range v.Parameters {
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
func (v *GetParametersResult) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Parameters != nil {
			w.Name("Parameters")
			w.List()
			for _, e := range v.Parameters {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.InvalidParameters != nil {
			w.Name("InvalidParameters")
			w.List()
			for _, e := range v.InvalidParameters {
				w.String(e)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *LabelParameterVersionResult) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.InvalidLabels != nil {
			w.Name("InvalidLabels")
			w.List()
			for _, e := range v.InvalidLabels {
				w.String(e)
			}
			w.EndList()
		}
		if v.ParameterVersion != nil {
			w.Name("ParameterVersion")
			w.Int(*v.ParameterVersion)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ListTagsForResourceResult) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.TagList != nil {
			w.Name("TagList")
			w.List()
			for _, e := range v.TagList {
				e.AppendDocument(w)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *Parameter) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Name != nil {
			w.Name("Name")
			w.String(*v.Name)
		}
		if v.Type != nil {
			w.Name("Type")
			w.String(*v.Type)
		}
		if v.Value != nil {
			w.Name("Value")
			w.String(*v.Value)
		}
		if v.Version != nil {
			w.Name("Version")
			w.Int(*v.Version)
		}
		if v.Selector != nil {
			w.Name("Selector")
			w.String(*v.Selector)
		}
		if v.SourceResult != nil {
			w.Name("SourceResult")
			w.String(*v.SourceResult)
		}
		if v.LastModifiedDate != nil {
			w.Name("LastModifiedDate")
			w.Time(*v.LastModifiedDate)
		}
		if v.ARN != nil {
			w.Name("ARN")
			w.String(*v.ARN)
		}
		if v.DataType != nil {
			w.Name("DataType")
			w.String(*v.DataType)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ParameterHistory) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Name != nil {
			w.Name("Name")
			w.String(*v.Name)
		}
		if v.Type != nil {
			w.Name("Type")
			w.String(*v.Type)
		}
		if v.KeyId != nil {
			w.Name("KeyId")
			w.String(*v.KeyId)
		}
		if v.LastModifiedDate != nil {
			w.Name("LastModifiedDate")
			w.Time(*v.LastModifiedDate)
		}
		if v.LastModifiedUser != nil {
			w.Name("LastModifiedUser")
			w.String(*v.LastModifiedUser)
		}
		if v.Description != nil {
			w.Name("Description")
			w.String(*v.Description)
		}
		if v.Value != nil {
			w.Name("Value")
			w.String(*v.Value)
		}
		if v.AllowedPattern != nil {
			w.Name("AllowedPattern")
			w.String(*v.AllowedPattern)
		}
		if v.Version != nil {
			w.Name("Version")
			w.Int(*v.Version)
		}
		if v.Labels != nil {
			w.Name("Labels")
			w.List()
			for _, e := range v.Labels {
				w.String(e)
			}
			w.EndList()
		}
		if v.Tier != nil {
			w.Name("Tier")
			w.String(*v.Tier)
		}
		if v.Policies != nil {
			w.Name("Policies")
			w.List()
			for _, e := range v.Policies {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.DataType != nil {
			w.Name("DataType")
			w.String(*v.DataType)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ParameterInlinePolicy) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.PolicyText != nil {
			w.Name("PolicyText")
			w.String(*v.PolicyText)
		}
		if v.PolicyType != nil {
			w.Name("PolicyType")
			w.String(*v.PolicyType)
		}
		if v.PolicyStatus != nil {
			w.Name("PolicyStatus")
			w.String(*v.PolicyStatus)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ParameterMetadata) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Name != nil {
			w.Name("Name")
			w.String(*v.Name)
		}
		if v.ARN != nil {
			w.Name("ARN")
			w.String(*v.ARN)
		}
		if v.Type != nil {
			w.Name("Type")
			w.String(*v.Type)
		}
		if v.KeyId != nil {
			w.Name("KeyId")
			w.String(*v.KeyId)
		}
		if v.LastModifiedDate != nil {
			w.Name("LastModifiedDate")
			w.Time(*v.LastModifiedDate)
		}
		if v.LastModifiedUser != nil {
			w.Name("LastModifiedUser")
			w.String(*v.LastModifiedUser)
		}
		if v.Description != nil {
			w.Name("Description")
			w.String(*v.Description)
		}
		if v.AllowedPattern != nil {
			w.Name("AllowedPattern")
			w.String(*v.AllowedPattern)
		}
		if v.Version != nil {
			w.Name("Version")
			w.Int(*v.Version)
		}
		if v.Tier != nil {
			w.Name("Tier")
			w.String(*v.Tier)
		}
		if v.Policies != nil {
			w.Name("Policies")
			w.List()
			for _, e := range v.Policies {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.DataType != nil {
			w.Name("DataType")
			w.String(*v.DataType)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *PutParameterResult) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Version != nil {
			w.Name("Version")
			w.Int(*v.Version)
		}
		if v.Tier != nil {
			w.Name("Tier")
			w.String(*v.Tier)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *RemoveTagsFromResourceResult) AppendDocument(w *document.Writer) {
	w.Map()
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
func (v *UnlabelParameterVersionResult) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.RemovedLabels != nil {
			w.Name("RemovedLabels")
			w.List()
			for _, e := range v.RemovedLabels {
				w.String(e)
			}
			w.EndList()
		}
		if v.InvalidLabels != nil {
			w.Name("InvalidLabels")
			w.List()
			for _, e := range v.InvalidLabels {
				w.String(e)
			}
			w.EndList()
		}
	}
	w.EndMap()
}
