// Code generated from gen/models and gen/members/tagging.txt; DO NOT EDIT.

package tagging

import (
	"maps"
	"slices"

	"github.com/micacloud/mica/controlplane/api/wire/document"
)

// AppendDocument implements document.Appender.
func (v *ComplianceDetails) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.NoncompliantKeys != nil {
			w.Name("NoncompliantKeys")
			w.List()
			for _, e := range v.NoncompliantKeys {
				w.String(e)
			}
			w.EndList()
		}
		if v.KeysWithNoncompliantValues != nil {
			w.Name("KeysWithNoncompliantValues")
			w.List()
			for _, e := range v.KeysWithNoncompliantValues {
				w.String(e)
			}
			w.EndList()
		}
		if v.MissingTagKeys != nil {
			w.Name("MissingTagKeys")
			w.List()
			for _, e := range v.MissingTagKeys {
				w.String(e)
			}
			w.EndList()
		}
		if v.ComplianceStatus != nil {
			w.Name("ComplianceStatus")
			w.Bool(*v.ComplianceStatus)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *FailureInfo) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.StatusCode != nil {
			w.Name("StatusCode")
			w.Int(*v.StatusCode)
		}
		if v.ErrorCode != nil {
			w.Name("ErrorCode")
			w.String(*v.ErrorCode)
		}
		if v.ErrorMessage != nil {
			w.Name("ErrorMessage")
			w.String(*v.ErrorMessage)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *GetResourcesOutput) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.PaginationToken != nil {
			w.Name("PaginationToken")
			w.String(*v.PaginationToken)
		}
		if v.ResourceTagMappingList != nil {
			w.Name("ResourceTagMappingList")
			w.List()
			for _, e := range v.ResourceTagMappingList {
				e.AppendDocument(w)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *GetTagKeysOutput) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.PaginationToken != nil {
			w.Name("PaginationToken")
			w.String(*v.PaginationToken)
		}
		if v.TagKeys != nil {
			w.Name("TagKeys")
			w.List()
			for _, e := range v.TagKeys {
				w.String(e)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *GetTagValuesOutput) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.PaginationToken != nil {
			w.Name("PaginationToken")
			w.String(*v.PaginationToken)
		}
		if v.TagValues != nil {
			w.Name("TagValues")
			w.List()
			for _, e := range v.TagValues {
				w.String(e)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ResourceTagMapping) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.ResourceARN != nil {
			w.Name("ResourceARN")
			w.String(*v.ResourceARN)
		}
		if v.Tags != nil {
			w.Name("Tags")
			w.List()
			for _, e := range v.Tags {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.ComplianceDetails != nil {
			w.Name("ComplianceDetails")
			v.ComplianceDetails.AppendDocument(w)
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
func (v *TagResourcesOutput) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.FailedResourcesMap != nil {
			w.Name("FailedResourcesMap")
			w.Map()
			for _, k := range slices.Sorted(maps.Keys(v.FailedResourcesMap)) {
				e := v.FailedResourcesMap[k]
				w.Name(k)
				e.AppendDocument(w)
			}
			w.EndMap()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *UntagResourcesOutput) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.FailedResourcesMap != nil {
			w.Name("FailedResourcesMap")
			w.Map()
			for _, k := range slices.Sorted(maps.Keys(v.FailedResourcesMap)) {
				e := v.FailedResourcesMap[k]
				w.Name(k)
				e.AppendDocument(w)
			}
			w.EndMap()
		}
	}
	w.EndMap()
}
